package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The page of the cluster does not contradict the banner of an outage. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class OutageBrowserIT extends BrowserFixture {
  /** Notes each state of the page that has both. */
  private static final String OBSERVE =
      """
      new MutationObserver(() => {
        window.hadBoth ||= Boolean(document.querySelector('main > [role=alert]')
            && document.querySelector('main .dot.good'));
      }).observe(document.body, {subtree: true, childList: true, attributes: true})
      """;

  private void assertNeverHealthyDuring(RunningConsole own, Runnable outage) throws IOException {
    browser.open(own.url(), "cluster");
    browser.awaitText("main", "Healthy");
    browser.evaluate(OBSERVE);
    outage.run();
    browser.awaitText("main > [role=alert]", "unreachable", "This data may be old");
    browser.screenshot("outage");
    assertThat(browser.evaluate("window.hadBoth").getAsBoolean()).isFalse();
  }

  @Test
  void allMembersAreDown() throws IOException {
    try (TestCluster single = TestCluster.start(1);
        RunningConsole own =
            new RunningConsole(
                RunningConsole.config(single).withCallTimeout(Duration.ofSeconds(5)), false)) {
      own.startWatching(single);
      TestMember member = single.awaitLeader();
      assertNeverHealthyDuring(own, member::kill);
      member.restart();
      browser.awaitText("main", "Healthy");
      assertThat(browser.evaluate("window.hadBoth").getAsBoolean()).isFalse();
    }
  }

  @Test
  void theConsoleIsDown() throws IOException {
    try (RunningConsole own = new RunningConsole(RunningConsole.config(cluster), false)) {
      own.startWatching(cluster);
      assertNeverHealthyDuring(own, own::close);
    }
  }
}
