package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The pages in headless Chromium. {@code tools/console/test} runs this class. */
@EnabledIfSystemProperty(named = "cornerstone.browser", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleBrowserIT {
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final String ENTER = "\uE007";
  private static final String MEMBERS = "[aria-label=Members]";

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

  private Coordinator instance(String name) {
    return Coordinator.of(
        client, CoordinatorOptions.DEFAULT.withInstanceName(name).withSessionTtl(TTL));
  }

  private Mutex mutex(Coordinator instance, String name, String description) {
    cluster.await("a session", () -> instance.sessions().current().isPresent());
    return new Mutex(instance.sessions().current().orElseThrow(), name, description);
  }

  @Test
  void aLockOfAProcessThatDoesNotDescribeItselfIsFound() {
    try (Session session = Session.open(client, TTL).join()) {
      new Mutex(session, "plain", "an old process").acquire().join();
      browser.open(console.url(), "locks?prefix=plain");
      browser.click("plain");
      browser.awaitText("main", "probably", session.leaseId().hex(), "an old process");
    }
  }

  @Test
  void pagesWorkAtAnAddressWithAToken() {
    client.kv().put("behind-a-token", "shown").join();
    ClientConfig config = RunningConsole.config(cluster).withCredentials(new Credentials("a", "b"));
    try (RunningConsole own = new RunningConsole(config, false)) {
      browser.open(own.url(), "keys");
      browser.click("behind-a-token");
      browser.awaitText("main", "shown");
      browser.leave();
    }
  }

  private String value(String key) {
    return client.kv().get(key).join().first().orElseThrow().value().utf8();
  }

  @Test
  void aLockChangesHandsAndThePageFollows() {
    try (Coordinator anna = instance("anna");
        Coordinator bert = instance("bert")) {
      Hold hold = mutex(anna, "report", "sales").acquire().join();
      browser.open(console.url(), "locks?prefix=report");
      browser.click("report");
      browser.awaitText("tbody", "anna", "Holds", "sales");
      CompletableFuture<Hold> next = mutex(bert, "report", "stock").acquire();
      browser.awaitText("tbody", "anna", "Holds", "bert", "Waits");

      hold.onReleaseRequested(request -> hold.close());
      browser.click("Ask to release");
      browser.type("grace", "600" + ENTER);
      browser.awaitText("tbody tr:first-child", "bert", "Holds");
      browser.awaitText("[aria-label^=Hand-overs] tbody", "anna", "bert");
      next.join().release().join();
      browser.awaitText("main", "It is free", "nobody");
    }
  }

  @Test
  void thePageOfASemaphoreFollowsItsNumberOfPermits() throws Exception {
    try (Coordinator anna = instance("anna")) {
      CoordinatedSemaphore uploads = anna.semaphore("uploads", 3);
      var _ = uploads.async().acquire(3).join();
      CompletableFuture<Hold> waiter = uploads.async().acquire();
      browser.open(console.url(), "locks?prefix=uploads");
      browser.click("uploads");
      browser.awaitText("main", "with 3 permits", "Holds, 3 permits", "Waits");

      uploads.setPermits(1);
      browser.awaitText("main", "with 1 permit", "Holds, 3 permits", "Waits");
      browser.screenshot("semaphore");

      uploads.setPermits(4);
      waiter.join();
      browser.awaitText("main", "with 4 permits");
      browser.awaitText("tbody tr:nth-child(2)", "Holds");
    }
  }

  @Test
  void aLeaderIsKilledAndThenTheQuorumIsLost() {
    try (TestCluster three = TestCluster.start(3);
        RunningConsole own = new RunningConsole(RunningConsole.config(three), false)) {
      browser.open(own.url(), "cluster");
      browser.awaitText("main", "Healthy", "3 of 3");
      TestMember leader = three.awaitLeader();
      leader.kill();
      browser.awaitText("main", "Degraded", "2 of 3");
      browser.awaitText(MEMBERS, leader.name(), "Unreachable");
      browser.awaitText(MEMBERS, "Leader");

      three.awaitLeader().kill();
      browser.awaitText(".content:not(.is-old) .bad", "Majority lost");
      browser.awaitText("[role=alert].bad", "No leader", "majority");
      browser.click("Locks");
      browser.awaitText("[role=alert].bad", "No leader");
      browser.click("Cluster");

      leader.restart();
      browser.awaitText("[role=status]", "Live");
      browser.awaitText(".content:not(.is-old)", "Degraded");
    }
  }

  @Test
  void deadLettersShowTheirCauseAndAreRetried() throws InterruptedException {
    AtomicBoolean isBroken = new AtomicBoolean(true);
    List<String> sent = new CopyOnWriteArrayList<>();
    try (Coordinator coordinator = instance("mailer")) {
      CoordinatedQueue<String> queue =
          coordinator.queue("mails", Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
      queue.onItem(
          1,
          mail -> {
            if (isBroken.get()) {
              throw new IOException("the <b>mailbox is full");
            }
            sent.add(mail);
          });
      for (String mail : List.of("anna", "bert", "carl")) {
        queue.put(mail);
      }
      browser.open(console.url(), "queues");
      browser.click("mails");
      assertShowsAsText(
          "[aria-label='Dead letters']", "anna", "carl", "<b>mailbox is full", "mailer");
      isBroken.set(false);

      browser.click("Retry");
      browser.awaitText("dialog", "Retry this item?");
      assertThat(sent).isEmpty();
      browser.click("Retry");
      browser.awaitText("[data-key='Dead letters'] strong", "2");
      browser.click("Retry all");
      browser.click("Retry");
      browser.awaitText("main", "There are no dead letters");
      cluster.await("the mails", () -> sent.equals(List.of("anna", "bert", "carl")));
    }
  }

  @Test
  void theListOfServicesFollowsTheInstancesOfOtherTools() throws InterruptedException {
    try (Coordinator coordinator = instance("shop")) {
      coordinator.service("pay", Codec.UTF8).register("10.0.0.1:80");
      browser.open(console.url(), "services?prefix=pay");
      browser.awaitText("td.right", "1");
      client.kv().put("pay/host-2", "{\"Addr\":\"10.0.0.2:80\"}").join();
      browser.awaitText("td.right", "2");
      client.kv().delete("pay/host-2").join();
      browser.awaitText("td.right", "1");
    }
  }

  @Test
  void anEditConflicts() {
    client.kv().put("config/limit", "size 1").join();
    browser.open(console.url(), "keys?key=config/%5Cx6Cimit"); // The events spell it "limit".
    browser.click("Edit");
    browser.type("value", "size 2");
    client.kv().put("config/limit", "size 3").join();
    browser.awaitText("[aria-label=History]", "Version 2", "- size 1", "+ size 3");
    browser.click("Save");
    browser.awaitText("dialog", "The other change", "+ size 3", "nothing was written");
    assertThat(value("config/limit")).isEqualTo("size 3");

    browser.click("Apply my text to version 2");
    browser.click("Save");
    browser.awaitText("[aria-label=History]", "Version 3", "- size 3", "+ size 2");
    assertThat(value("config/limit")).isEqualTo("size 2");
  }

  @Test
  void aUserWithOnePrefixSeesNothingElse() {
    try (TestCluster guarded = TestCluster.start(TestClusterConfig.DEFAULT.withAccessControl());
        Client root = guarded.newClient();
        Session session = Session.open(root, TTL).join();
        RunningConsole own = new RunningConsole(RunningConsole.config(guarded), false)) {
      guarded.newClient("anna", Permission.read(KeyRange.prefix("shop/"))).close();
      List.of("secret/a", "shop/a").forEach(name -> new Mutex(session, name).acquire().join());
      browser.open(own.url(), "locks");
      browser.type("user", "anna");
      browser.type("password", "anna" + ENTER);
      browser.awaitText("main", "shop/a");
      List.of("secret/b", "shop/b").forEach(name -> new Mutex(session, name).acquire().join());
      for (String section : List.of("Locks", "Sessions", "Keys")) {
        browser.click(section);
        browser.awaitText("main", section, section.equals("Keys") ? "shop/" : "shop/b");
        assertThat(browser.text("body")).contains("Read-only").doesNotContain("secret", "New key");
      }
      browser.open(own.url(), "lock?name=secret/a");
      browser.awaitText("[role=alert]", "no permission");
      browser.click("Log out");
      browser.awaitText("body", "Log in as your etcd user");
    }
  }

  @Test
  void markupStaysText() {
    String markup = "<img src=x onerror=window.ran=1><b>bold";
    client.kv().put("markup/" + markup, "<script>window.ran=1</script>" + markup).join();
    client
        .kv()
        .put(Bytes.of("markup/").concat(Bytes.fromHex("ff00")), Bytes.fromHex("00ff3c"))
        .join();
    try (Coordinator holder = instance("<i>name")) {
      mutex(holder, "<i>lock", markup).acquire().join();
      browser.open(console.url(), "keys?prefix=markup/");
      browser.click("\\xff\\x00");
      browser.awaitText(".value", "00 ff 3c", "..<");
      browser.click(markup);
      assertShowsAsText(".value", "<script>window.ran=1</script>" + markup);
      browser.click("Locks");
      assertShowsAsText("tbody", "<i>lock", "<i>name", markup);
      browser.click("<i>lock");
      assertShowsAsText("main", "<i>lock", "Holds", markup);
    }
  }

  private void assertShowsAsText(String selector, String... texts) {
    browser.awaitText(selector, texts);
    String harm = "Boolean(window.ran || document.querySelector('main :is(img, b, i, script)'))";
    assertThat(browser.evaluate(harm).getAsBoolean()).isFalse();
  }

  @Test
  void theKeyboardReachesAKeyAndItsAddressCanBeShared() {
    client.kv().put("deep/er/needle", "{\"id\":9007199254740993}").join();
    browser.open(console.url(), "cluster");
    browser.awaitText("main", "Members");
    browser.press("gk");
    browser.awaitText("main", "deep/");
    browser.press("/NEEDLE" + ENTER);
    browser.awaitText("tbody", "deep/er/needle");
    browser.press("j" + ENTER);
    browser.awaitText(".value", "\"id\": 9007199254740993");
    String address = browser.evaluate("location.hash").getAsString();
    browser.leave();
    browser.open(console.url(), address.substring("#/".length()));
    browser.awaitText("main", "containing “NEEDLE”", "\"id\": 9007199254740993");
  }

  @Test
  void theDemonstrationFillsEachPage() {
    try (ConsoleCommandIT.Run demo =
        new ConsoleCommandIT.Run(Map.of(), "--demo", "--listen-addr=127.0.0.1:0")) {
      URI url = demo.url();
      Map.of(
              "locks",
              "locks/stock-count",
              "elections",
              "leaders/scheduler",
              "jobs",
              "exchange-rates",
              "timers",
              "reminders",
              "partitions",
              "tenants",
              "queues",
              "queues/emails",
              "services",
              "services/checkout",
              "sessions",
              "checkout-1")
          .forEach((page, name) -> {
            browser.open(url, page);
            browser.awaitText("[aria-current=page]", page.substring(1));
            browser.click(name);
            browser.awaitText("h1", name);
          });
      browser.click("Overview");
      browser.awaitText(
          "main",
          "answered 503",
          "limits/partner-api",
          "5 per 10 s",
          "add-gift-cards",
          "Completed");
      browser.leave();
    }
  }

  @Test
  void theKeyPanelReturnsAfterAFailureOfTheList() {
    client.kv().put("passing/a", "still here").join();
    browser.open(console.url(), "keys?prefix=passing/&key=passing/a");
    browser.awaitText("main", "still here");
    for (String name : List.of("first", "second")) { // The page's first changes read the key again.
      client.kv().put("passing/" + name, "").join();
      browser.awaitText("[aria-label=Keys]", name);
    }
    browser.evaluate(
        "void (window.real = fetch, window.fetch = (url, options) =>"
            + " real(String(url).replace('api/keys?', 'api/none?'), options))");
    client.kv().put("passing/b", "").join();
    browser.awaitText("main", "There is no such call.");
    browser.evaluate("void (window.fetch = real)");
    browser.awaitText("main", "still here");
  }

  @Test
  void aLeaseOutsideOfRecipesIsMarkedAndAlive() {
    LeaseId lease = client.leases().grant(TTL).join().id();
    for (String name : List.of("a", "b", "c", "d")) {
      LeaseId own = name.equals("c") ? lease : LeaseId.NONE;
      client.kv().put("cache/" + name, "", PutOptions.DEFAULT.withLease(own)).join();
    }
    browser.open(console.url(), "keys?prefix=cache/&key=cache/c");
    browser.awaitText("[aria-label=Keys] tr:has(.badge)", "c lease");
    assertThat(browser.text("[aria-label=Keys] .badge")).isEqualTo("lease");
    browser.click(lease.hex());
    browser.awaitText("main", "This lease is alive", "cache/c");
    client.leases().revoke(lease).join();
    browser.awaitText("main", "This lease has ended");
  }

  @Test
  void aPhoneShowsEachColumn() throws InterruptedException {
    try (Coordinator anna = instance("anna")) {
      mutex(anna, "narrow/lock", "the monthly report of all sales").acquire().join();
      anna.queue("narrow/queue", Codec.UTF8).put("a");
      QueueOptions slow = QueueOptions.DEFAULT.withBackoff(TTL, TTL);
      CoordinatedQueue<String> failing = anna.queue("narrow/failing", Codec.UTF8, slow);
      failing.put("a");
      failing.onItem(
          1,
          item -> {
            throw new IOException("the mailbox is full");
          });
      browser.resize(390);
      Map.of(
              "cluster",
              "in use",
              "recipes?prefix=narrow/",
              "No consumer",
              "lock?name=narrow/lock",
              "Ask to release",
              "queue?name=narrow/queue",
              "items and no consumer",
              "queue?name=narrow/failing",
              "the mailbox is full",
              "sessions",
              "narrow/lock")
          .forEach((page, text) -> {
            browser.open(console.url(), page);
            browser.awaitText("main", text);
            String hides =
                "[...document.querySelectorAll('html, .scroll')]"
                    + ".some(one => one.scrollWidth > one.clientWidth)";
            assertThat(browser.evaluate(hides).getAsBoolean()).as(page).isFalse();
          });
    } finally {
      browser.resize(1280);
    }
  }

  @Test
  void aJobIsRunAndPausedAndShowsItsError() {
    try (Client prefixed = Client.connect(RunningConsole.config(cluster).withKeyPrefix("app/"));
        Coordinator coordinator = Coordinator.of(prefixed)) {
      coordinator.schedule(
          "<i>bills",
          Schedule.every(Duration.ofDays(365)),
          run -> {
            throw new IOException("<b>no paper");
          });
      browser.open(console.url(), "jobs?prefix=app/<i>");
      browser.click("app/<i>bills");
      browser.awaitText("main", "Scheduled", "It has not run yet");
      for (String verb : List.of("Pause", "Run now", "Resume")) {
        browser.click(verb);
        browser.awaitText("dialog", verb);
        browser.click(verb);
        assertShowsAsText("main", verb.equals("Pause") ? "Paused" : "<b>no paper");
      }
      browser.click("Jobs");
      browser.click("With problems");
      assertShowsAsText("tbody", "<i>bills", "Failed", "<b>no paper");
    }
  }
}
