package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A list whose last page becomes empty shows its first page. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class PagedListsBrowserIT extends BrowserFixture {
  private static final Duration LONG = Duration.ofDays(9);

  private void openSecondPage(String page) {
    browser.open(console.url(), page);
    browser.click("Next page");
    browser.awaitText("main footer", "First page");
  }

  private void awaitFirstPage(String entry) {
    browser.awaitText("main", "so this is its first page", entry);
    assertThat(browser.evaluate("location.hash").getAsString()).doesNotContain("from=");
  }

  @Test
  void deadLetters() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedQueue<String> queue = coordinator.queue("mails", Codec.UTF8);
      for (int i = 10; i < 37; i++) {
        queue.put("mail " + i);
      }
      queue.onItem(
          1,
          mail -> {
            throw new PermanentFailureException("refused");
          });
      cluster.await("the dead letters", () -> queue.async().counts().join().dead() == 27);
      openSecondPage("queue?name=mails");
      confirm("Drop");
      browser.awaitText("main footer", "1 on this page");
      awaitScript("!document.querySelector('dialog')");
      confirm("Drop");
      awaitFirstPage("mail 10");
      browser.screenshot("first-page");
    }
  }

  @Test
  void timers() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
      for (int i = 10; i < 36; i++) {
        timers.set("order-" + i, Schedule.at(Instant.now().plus(LONG)), "call");
      }
      openSecondPage("timer?name=reminders&key=order");
      confirm("Cancel timer");
      awaitFirstPage("order-10");
      assertThat(browser.evaluate("location.hash").getAsString()).contains("key=order");
    }
  }

  @Test
  void delayedItems() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedQueue<String> queue = coordinator.queue("photos", Codec.UTF8);
      for (int i = 10; i < 36; i++) {
        queue.put("photo " + i, ItemOptions.DEFAULT.withDelay(LONG.plusHours(i)));
      }
      openSecondPage("delayed?name=photos");
      confirm("Cancel item");
      awaitFirstPage("photo 10");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys?prefix=users/", "keys?search=users/"})
  void keys(String page) {
    for (int i = 100; i <= 200; i++) {
      client.kv().put("users/u" + i, "").join();
    }
    openSecondPage(page);
    client.kv().delete("users/u200").join();
    awaitFirstPage("u100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sessions", "locks?prefix=account/"})
  void sessionsAndRecipes(String page) {
    List<Session> sessions = new ArrayList<>();
    try {
      for (int i = 0; i < 52; i++) {
        sessions.add(Session.open(client, Duration.ofMinutes(10)).join());
      }
      sessions.sort(Comparator.comparing(one -> one.leaseId().value(), Long::compareUnsigned));
      for (int i = 0; i < sessions.size(); i++) {
        new Mutex(sessions.get(i), "account/" + (100 + i)).acquire().join();
      }
      openSecondPage(page);
      sessions.subList(1, sessions.size()).forEach(Session::close);
      awaitFirstPage("account/100");
    } finally {
      sessions.forEach(Session::close);
    }
  }
}
