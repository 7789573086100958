package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** A browser, a cluster and a console that allows writes, which the tests of a class share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BrowserFixture {
  static final String ENTER = "\uE007";
  static final int DESKTOP = 1280;
  static final int PHONE = 390;

  Browser browser;
  TestCluster cluster;
  Client client;
  RunningConsole console;

  @BeforeAll
  void start() throws IOException {
    browser = Browser.start();
    cluster = TestCluster.start(1);
    client = Client.connect(RunningConsole.config(cluster));
    console = new RunningConsole(RunningConsole.config(cluster), true);
    console.startWatching(cluster);
  }

  @AfterEach
  void noScriptHasFailed() {
    browser.leave();
    assertThat(browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    browser.close();
    console.close();
    client.close();
    cluster.close();
  }

  /** Clicks a button, and then the button with the same label in its dialog. */
  void confirm(String verb) {
    browser.click(verb);
    browser.awaitText("dialog", verb);
    browser.click(verb);
  }

  /** Waits until an expression is true in the page. */
  void awaitScript(String expression) {
    browser.await(expression, () -> browser.evaluate("Boolean(" + expression + ")").getAsBoolean());
  }
}
