package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A search shows the match, or where to look for it. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class SearchBrowserIT extends BrowserFixture {
  private void search(String page, String text) {
    browser.open(console.url(), page);
    browser.type("text", text + ENTER);
  }

  @Test
  void aFolderIsSearchedForAPath() {
    client.kv().put("config/checkout", "").join();
    client.kv().put("config/banner", "").join();
    search("keys?prefix=config/", "config/ch");
    browser.awaitText("[aria-label=Keys]", "containing “config/ch”", "checkout");
    assertThat(browser.text("tbody")).doesNotContain("banner");
  }

  @Test
  void aFolderWithoutAMatchLeadsToAllKeys() {
    client.kv().put("orders/latest", "").join();
    search("keys?prefix=config/", "latest");
    browser.click("Search all keys");
    browser.awaitText("tbody", "orders/latest");
  }

  @Test
  void theListOfTimersLeadsToATimerWithThatKey() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
      timers.set("order-7", Schedule.every(Duration.ofDays(3_650)), "call back");
      timers.set("tenant-3", Schedule.every(Duration.ofDays(3_650)), "report");
      search("timers", "order-7");
      browser.awaitText("main", "Look for a timer with this key in");
      browser.screenshot("search-timers");
      browser.click("reminders");
      browser.awaitText("[aria-label=Timers]", "order-7", "call back");
      assertThat(browser.text("main")).doesNotContain("tenant-3");

      browser.leave();
      search("timer?name=reminders&failed=1", "order-7");
      browser.click("Search the timers without dead letters too");
      browser.awaitText("[aria-label=Timers]", "order-7", "call back");

      browser.leave();
      search("timer?name=reminders", "der-7");
      browser.click("Search for keys that contain it");
      browser.awaitText("[aria-label=Keys] tbody", "order-7");
    }
  }

  @Test
  void aListOfRecipesLeadsToTheKeysThatContainTheText() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator.queue("queues/emails", Codec.UTF8).put("hello");
      search("queues", "emails");
      browser.click("Search for keys that contain it");
      browser.awaitText("[aria-label=Keys] tbody", "queues/emails/");
    }
  }
}
