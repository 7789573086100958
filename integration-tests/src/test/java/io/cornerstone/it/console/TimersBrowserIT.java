package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Timers and delayed items in headless Chromium. {@code tools/console/test} runs it. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TimersBrowserIT {
  private Browser browser;
  private TestCluster cluster;
  private Client client;
  private RunningConsole console;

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

  private void confirm(String verb) {
    browser.click(verb);
    browser.awaitText("dialog", verb);
    browser.click(verb);
  }

  @Test
  void timersAreFoundRetriedAndCancelled() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
      AtomicBoolean hasFailed = new AtomicBoolean();
      timers.set("order-7", Schedule.at(Instant.now()), "call back");
      timers.set("tenant-3", Schedule.cron("0 6 1 1 *", ZoneId.of("Asia/Tokyo")), "<b>report</b>");
      browser.open(console.url(), "timers");
      browser.awaitText("main", "reminders", "No handler");
      timers.onDue(
          1,
          timer -> {
            if (!hasFailed.getAndSet(true)) {
              throw new PermanentFailureException("no such order");
            }
          });
      browser.click("reminders");
      browser.awaitText(
          "main", "order-7", "no such order", "tenant-3", "Asia/Tokyo", "<b>report</b>");
      browser.screenshot("timers");

      confirm("Retry");
      browser.await("the run", () -> !browser.text("main").contains("order-7"));
      timers.set("order-8", Schedule.every(Duration.ofDays(3_650)), "write");
      browser.awaitText("main", "order-8");
      browser.open(console.url(), "timer?name=reminders&key=ten");
      browser.await("the search", () -> browser.text("main").matches("(?!.*order-8).*tenant-3.*"));
      confirm("Cancel timer");
      browser.awaitText("main", "No timer was found");
      assertThat(timers.list("", "", 9)).extracting(TimerStatus::key).containsExactly("order-8");
    }
  }

  @Test
  void aHungHandlerIsNamedWithItsBacklog() throws Exception {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    Instant hourAgo = Instant.now().minus(Duration.ofHours(1));
    try (Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withInstanceName("billing-2"))) {
      CoordinatedTimers<String> timers = coordinator.timers("dunning", Codec.UTF8);
      try {
        timers.set("invoice-17", Schedule.at(hourAgo.minusSeconds(300)), "call the bank");
        timers.onDue(1, timer -> end.join());
        browser.open(console.url(), "timer?name=dunning");
        browser.awaitText("main", "Busy");
        for (int i = 18; i < 38; i++) {
          timers.set("invoice-" + i, Schedule.at(hourAgo.plusSeconds(60L * (i - 18))), "remind");
        }
        browser.awaitText(
            "main",
            "Overdue for 1 h",
            "handlers on billing-2 are busy",
            "at least",
            "Running on billing-2",
            "invoice-37");
        browser.screenshot("timers-hung");
        browser.click("Overview");
        browser.awaitText("main", "Timers with problems", "Overdue for 1 h", "busy: billing-2");
        browser.screenshot("overview-hung");

        browser.click("dunning");
      } finally {
        end.complete(true);
      }
      browser.awaitText("main", "No timer was found");
      browser.await("the end of the problem", () -> !browser.text("main").contains("Overdue"));
    }
  }

  @Test
  void aDeadLetterIsDismissed() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("reports", Codec.UTF8);
      timers.set("tenant-5", Schedule.every(Duration.ofDays(7), Instant.now()), "report");
      timers.onDue(
          1,
          timer -> {
            throw new PermanentFailureException("no such tenant");
          });
      browser.open(console.url(), "timer?name=reports");
      browser.awaitText("main", "tenant-5", "no such tenant");
      confirm("Dismiss");
      browser.await("the dismissal", () -> !browser.text("main").contains("no such tenant"));
      assertThat(timers.get("tenant-5").orElseThrow().deadLetter()).isEmpty();
      timers.cancel("tenant-5");
    }
  }

  @Test
  void aTimerIsPausedRunAndResumed() throws Exception {
    Semaphore runs = new Semaphore(0);
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("exports", Codec.UTF8);
      timers.set("tenant-9", Schedule.at(Instant.parse("2099-07-15T12:00:00Z")), "export");
      browser.open(console.url(), "timer?name=exports");
      confirm("Pause");
      browser.awaitText("[aria-label=Timers] tbody", "tenant-9", "Paused", "Resume");
      browser.awaitText("[data-key=Paused] strong", "1");
      assertThat(browser.text("[aria-label=Timers] tbody")).doesNotContain(" days");
      assertThat(timers.get("tenant-9").orElseThrow().isPaused()).isTrue();
      browser.screenshot("timer-paused");
      browser.click("Timers");
      browser.awaitText("tbody", "exports", "1 paused");
      browser.click("exports");

      confirm("Run now");
      browser.await("the request", () -> browser.text("dialog").isEmpty());
      confirm("Run now"); // No handler has taken the first run.
      browser.awaitText("dialog [role=alert]", "has not ended");
      assertThat(browser.text("dialog")).doesNotContain("may have been made");
      browser.click("Cancel");
      timers.onDue(1, timer -> runs.release());
      cluster.await("the run", () -> runs.availablePermits() == 1);

      confirm("Resume");
      browser.awaitText("[aria-label=Timers] tbody", " days", "Jul 2099", "Pause");
      assertThat(timers.get("tenant-9").orElseThrow().isPaused()).isFalse();
      timers.cancel("tenant-9");
    }
  }

  @Test
  void aDelayedItemIsCancelled() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedQueue<String> queue = coordinator.queue("photos", Codec.UTF8);
      queue.put("photo 7", ItemOptions.DEFAULT.withDelay(Duration.ofDays(9)));
      browser.open(console.url(), "queue?name=photos");
      browser.awaitText("main", "due at a later time");
      browser.click("due at a later time");
      browser.awaitText("main", "photo 7", "in 8 days");
      browser.screenshot("delayed");
      confirm("Cancel item");
      browser.awaitText("main", "No delayed item was found");
      assertThat(queue.async().counts().join().delayed()).isZero();
    }
  }
}
