package io.cornerstone.it.console;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Each kind of recipe leads to its keys. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
class RecipeKeysBrowserIT extends BrowserFixture {
  private void assertLeadsTo(String page, String link, String key) {
    browser.leave();
    browser.open(console.url(), page);
    browser.click(link);
    browser.awaitText("[aria-label=Keys]:has(tbody)", key);
  }

  private void assertShowsKeys(String page, String key) {
    assertLeadsTo(page, "Show its keys", key);
  }

  @Test
  void timers() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator
          .timers("reminders", Codec.UTF8)
          .set("order-7", Schedule.every(Duration.ofDays(3_650)), "call");
      assertShowsKeys("timer?name=reminders", "key/");
    }
  }

  @Test
  void aLockOfShedLock() {
    LeaseId lease = client.leases().grant(Duration.ofMinutes(10)).join().id();
    client
        .kv()
        .put("shedlock/report", "600000ms host-1", PutOptions.DEFAULT.withLease(lease))
        .join();
    assertShowsKeys("lock?name=shedlock/report&shape=timed", "report");
    browser.awaitText(".value", "600000ms host-1");
  }

  @Test
  void aJobUnderAKeyPrefix() throws Exception {
    try (Client prefixed = Client.connect(RunningConsole.config(cluster).withKeyPrefix("app/"));
        Coordinator coordinator = Coordinator.of(prefixed)) {
      coordinator.schedule("bills", Schedule.every(Duration.ofDays(3_650)), run -> {});
      String page = "job?name=app/bills&keyPrefix=app/";
      browser.open(console.url(), page);
      confirm("Run now");
      browser.awaitText("[aria-label=History]", "Succeeded");
      assertShowsKeys(page, "state");
      assertLeadsTo(page, "Show the keys of its history", "revision");
    }
  }

  @Test
  void partitionsLimitersAndOneTimeTasks() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator.partitions("tenants", 2, (partition, hold) -> new CountDownLatch(1).await());
      coordinator.rateLimiter("partner", 5, Duration.ofSeconds(10)).acquire();
      coordinator.once("migration", hold -> {});
      assertShowsKeys("shares?name=tenants", "owners/");
      assertShowsKeys("limiters", "partner!limiter");
      assertShowsKeys("once", "migration!once");
    }
  }

  @Test
  void recipesWithTheirKeysUnderTheirName() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator.lock("stock").async().acquire().join();
      coordinator.semaphore("uploads", 2).async().acquire().join();
      coordinator.readWriteLock("prices").async().acquireRead().join();
      coordinator.lead("scheduler", hold -> new CountDownLatch(1).await());
      coordinator.service("pay", Codec.UTF8).register("10.0.0.1:80");
      coordinator.group("cache").join(Bytes.of("shard"));
      coordinator.queue("mails", Codec.UTF8).put("hello");
      for (String page :
          List.of(
              "lock?name=stock",
              "lock?name=uploads",
              "election?name=scheduler",
              "service?name=pay",
              "service?name=cache")) {
        assertShowsKeys(page, "lease");
      }
      assertShowsKeys("lock?name=prices&shape=read-write", "read/");
      assertShowsKeys("queue?name=mails", "ready/");
    }
  }
}
