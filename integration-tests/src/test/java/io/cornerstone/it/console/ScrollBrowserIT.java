package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is in view after a click far down a list, and after Back. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class ScrollBrowserIT extends BrowserFixture {
  private int scrolled() {
    return browser.evaluate("Math.round(scrollY)").getAsInt();
  }

  /** Brings a link to the middle of the window, and returns the position of the page. */
  private int scrollTo(String link) {
    browser.awaitText("tbody", link);
    browser.evaluate(
        "[...document.links].find(one => one.innerText === '%s').scrollIntoView({block: 'center'})"
            .formatted(link));
    assertThat(scrolled()).isGreaterThan(500);
    return scrolled();
  }

  private void awaitInView(String selector) {
    awaitScript(
        "(box => box && box.top >= 0 && box.bottom <= innerHeight)(document.querySelector(`%s`)?.getBoundingClientRect())"
            .formatted(selector));
  }

  @ParameterizedTest
  @ValueSource(ints = {DESKTOP, PHONE})
  void theValueOfAKeyFarDownIsInView(int width) throws IOException {
    for (int i = 1; i <= 130; i++) {
      client.kv().put("users/u%03d".formatted(i), "value " + i).join();
    }
    browser.resize(width);
    browser.open(console.url(), "keys?prefix=users/");
    int place = scrollTo("u090");
    browser.click("u090");
    browser.awaitText(".value", "value 90");
    awaitInView("[aria-label='users/u090']");
    browser.screenshot("key-far-down-" + width);
    if (width == DESKTOP) {
      assertThat(scrolled()).isEqualTo(place);
    }
    browser.evaluate("history.back()");
    browser.awaitText("main", "Choose a key");
    awaitScript("Math.round(scrollY) === " + place);
  }

  @Test
  void theButtonsOfTheOldValueAreGoneWhileTheNextLoads() {
    client.kv().put("flags/old", "first").join();
    client.kv().put("flags/new", "second").join();
    browser.open(console.url(), "keys?prefix=flags/&key=flags/old");
    browser.awaitText("main", "Edit", "Delete", "first");
    browser.evaluate(
        "void (window.real = fetch, window.gate = new Promise(open => window.load = open),"
            + " window.fetch = (url, init) => url.startsWith('api/key?')"
            + " ? gate.then(() => real(url, init)) : real(url, init))");
    browser.click("new");
    browser.awaitText("[aria-busy=true]", "flags/");
    assertThat(browser.text("main")).doesNotContain("Edit", "Delete");
    browser.evaluate("load()");
    browser.awaitText("main", "Edit", "Delete", "second");
  }

  @ParameterizedTest
  @ValueSource(ints = {DESKTOP, PHONE})
  void aJobBeginsAtTheTopAndBackReturnsToItsRow(int width) throws IOException {
    try (Coordinator coordinator = Coordinator.of(client)) {
      for (int i = 10; i < 45; i++) {
        coordinator.schedule("job-" + i, Schedule.every(Duration.ofDays(3_650)), run -> {});
      }
      browser.resize(width);
      browser.open(console.url(), "jobs");
      browser.await("all jobs", () -> browser.text("tbody").split("Scheduled", -1).length == 36);
      // However short the page of a job is, the browser does not have to scroll up for it.
      browser.evaluate("void (document.body.style.minHeight = '10000px')");
      int place = scrollTo("job-30");
      browser.click("job-30");
      browser.awaitText("h1", "job-30");
      assertThat(scrolled()).isZero();
      browser.evaluate("void (document.body.style.minHeight = '')");
      browser.screenshot("job-top-" + width);

      browser.evaluate("history.back()");
      browser.awaitText("h1", "Jobs");
      awaitScript("Math.round(scrollY) === " + place);
    }
  }

  @Test
  void backClosesADialog() {
    client.kv().put("banner", "sale").join();
    browser.open(console.url(), "keys");
    browser.click("banner");
    browser.click("Delete");
    browser.awaitText("dialog", "Delete banner?");
    browser.evaluate("history.back()");
    awaitScript("!document.querySelector('dialog')");
  }
}
