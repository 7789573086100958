package io.cornerstone.it.console;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A row shows when its work is due, and not only how long that is away. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class DueTimesBrowserIT extends BrowserFixture {
  /** In the same month and year in every time zone. */
  private static final Instant FAR = Instant.parse("2099-07-15T12:00:00Z");

  @ParameterizedTest
  @ValueSource(ints = {DESKTOP, PHONE})
  void timersAndDelayedItemsShowTheDateWithItsYear(int width) throws Exception {
    browser.resize(width);
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator.timers("renewals", Codec.UTF8).set("order-7", Schedule.at(FAR), "renew");
      coordinator
          .queue("photos", Codec.UTF8)
          .put("photo", ItemOptions.DEFAULT.withDelay(Duration.between(Instant.now(), FAR)));
      for (String page : List.of("timers", "timer?name=renewals", "delayed?name=photos")) {
        browser.leave();
        browser.open(console.url(), page);
        browser.awaitText("tbody", " days", " Jul 2099", ":");
        browser.evaluate("document.querySelector('tbody').scrollIntoView()");
        browser.screenshot("due-" + page.split("\\?", -1)[0] + "-" + width);
      }
    }
  }

  @Test
  void daysComeWithTheirHours() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      Instant due = Instant.now().plus(Duration.ofHours(70).plusMinutes(50));
      coordinator.timers("trials", Codec.UTF8).set("tenant-3", Schedule.at(due), "end");
      browser.open(console.url(), "timer?name=trials");
      browser.awaitText("tbody", "in 2 days 22 h");
    }
  }
}
