package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A change whose answer does not arrive is not reported as one that has failed. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class LostAnswerBrowserIT extends BrowserFixture {
  private static final String UNCERTAIN = "The change may have been made";
  private static final String HALF = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{";

  static Stream<Named<String>> cuts() {
    return Stream.of(
        Named.of("half an answer", HALF),
        Named.of("no answer, so the browser sends the request again", ""),
        Named.of(
            "the timeout of a proxy",
            "HTTP/1.1 504 Timeout\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}"));
  }

  @ParameterizedTest
  @MethodSource("cuts")
  void aSavedValueMayHaveBeenWritten(String cut) throws IOException {
    client.kv().put("limit", "1").join();
    try (CuttingProxy proxy = new CuttingProxy(console.url())) {
      browser.open(proxy.url(), "keys?key=limit");
      browser.click("Edit");
      browser.type("value", "2");
      proxy.cutNextAnswer(cut);
      browser.click("Save");
      browser.awaitText("dialog", UNCERTAIN);
      browser.screenshot("lost-answer");
      assertThat(client.kv().get("limit").join().first().orElseThrow().value().utf8())
          .isEqualTo("2");
    }
  }

  @Test
  void aJobMayHaveBeenRequested() throws IOException {
    try (Coordinator coordinator = Coordinator.of(client);
        CuttingProxy proxy = new CuttingProxy(console.url())) {
      coordinator.schedule("bills", Schedule.every(Duration.ofDays(3_650)), run -> {});
      browser.open(proxy.url(), "job?name=bills");
      proxy.cutNextAnswer(HALF);
      confirm("Run now");
      browser.awaitText("dialog", UNCERTAIN);
      browser.awaitText("[aria-label=History]", "Succeeded");
    }
  }

  @Test
  void aDialogThatWasClosedMeanwhileReturnsWithTheWarning() {
    client.kv().put("banner", "sale").join();
    browser.open(console.url(), "keys?key=banner");
    browser.evaluate(
        "void (window.real = fetch, window.fetch = (url, init) => init.method !== 'POST'"
            + " ? real(url, init) : new Promise((_, reject) => window.cut = reject))");
    confirm("Delete");
    browser.click("Cancel");
    awaitScript("!document.querySelector('dialog')");
    browser.evaluate("cut(new TypeError())");
    browser.awaitText("dialog", UNCERTAIN);
  }
}
