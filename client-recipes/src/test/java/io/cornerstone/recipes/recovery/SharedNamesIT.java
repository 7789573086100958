package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedReadWriteLock;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.ShardedCounter;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One name for two kinds of recipes works, fails at once, or is named in a warning. */
@WithCluster
@Timeout(120)
class SharedNamesIT {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private TestCluster cluster;
  private Client client;
  private Coordinator anna;
  private Coordinator bert;
  private CapturedLog log;

  @BeforeEach
  void open(TestCluster cluster, Client client) {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withSessionTtl(Duration.ofMinutes(1))
            .withCloseTimeout(Duration.ofSeconds(2));
    this.cluster = cluster;
    this.client = client;
    this.log = new CapturedLog();
    this.anna = Coordinator.of(client, options.withInstanceName("anna"));
    this.bert = Coordinator.of(client, options.withInstanceName("bert"));
  }

  @AfterEach
  void close() {
    anna.close();
    bert.close();
    log.close();
  }

  @Test
  void theSecondKindFailsAtOnceUntilTheFirstIsClosed() throws Exception {
    CoordinatedEntry<String> instance = anna.service("orders", Codec.UTF8).register("a:1");
    anna.runEvery("report", Duration.ofHours(1), hold -> {});
    anna.counter("count").increment();

    assertThatThrownBy(() -> anna.lead("orders", hold -> {}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("orders", "an election", "a service");
    assertThatThrownBy(() -> anna.group("orders").join(Bytes.EMPTY))
        .hasMessageContainingAll("a group", "a service");
    assertThatThrownBy(() -> anna.lock("report").run(WAIT, hold -> {}))
        .hasMessageContainingAll("report", "a lock", "a periodic job");
    assertThatThrownBy(() -> anna.barrier("count").raise())
        .hasMessageContainingAll("a barrier", "a counter");
    instance.close();
    anna.lock("orders").run(WAIT, hold -> {});
  }

  @Test
  void aServiceSharesItsNameWithRecipesThatHaveKeysOfTheirOwn() throws Exception {
    anna.service("billing", Codec.UTF8).register("a:1");
    anna.service("billing/v2", Codec.UTF8).register("a:2");
    client.kv().put("billing/shard-9", "a:3").join();
    CoordinatedQueue<String> queue =
        anna.queue("billing", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(9));
    queue.put("card 4111", ItemOptions.DEFAULT.withDeduplicationKey("anna"));
    queue.put("later", ItemOptions.DEFAULT.withDelay(Duration.ofHours(1)));
    queue.put("failing");
    queue.async().take().get();
    queue.async().take().get().fail(new IllegalStateException("down")).get();
    new ShardedCounter(client, "billing", 2).increment().get();
    assertThat(anna.readWriteLock("billing").asReadWriteLock().readLock().tryLock()).isTrue();
    assertThat(anna.lock("billing/17").asLock().tryLock()).isTrue();

    assertThat(bert.service("billing", Codec.UTF8).instances())
        .containsExactlyInAnyOrder("a:1", "a:3");
  }

  @Test
  void aCounterBelowAServiceIsNamedInAWarning() throws Exception {
    anna.service("api", Codec.UTF8).register("8080");
    anna.counter("api/hits").increment();

    assertThat(bert.service("api", Codec.UTF8).instances()).contains("8080");
    assertThat(log.lines("looks like a counter"))
        .isNotEmpty()
        .allMatch(line -> line.contains("api/hits"));
  }

  @Test
  void portsOfOtherToolsCountForOldAndNewViews() throws Exception {
    CoordinatedEntry<String> own = anna.service("web", Codec.UTF8).register("a:1");
    anna.service("web-B", Codec.UTF8).register("b:1");
    String ofGo = "{\"Op\":0,\"Addr\":\"c:1\",\"Metadata\":null}";
    client.kv().put("web/c:1", ofGo).join();
    client.kv().put("web/d", "8080").join();

    CoordinatedService<String> old = bert.service("web", Codec.UTF8);
    assertThat(old.instances()).containsExactlyInAnyOrder("a:1", ofGo, "8080");
    own.close();
    cluster.await("the end of the registration", () -> !instancesOf(old).contains("a:1"));
    assertThat(old.instances()).containsExactlyInAnyOrder(ofGo, "8080");
    assertThat(log.lines("looks like a counter"))
        .isNotEmpty()
        .allMatch(line -> line.contains("web/d") && line.contains("the service web"));
    try (Coordinator late = Coordinator.of(client)) {
      assertThat(late.service("web", Codec.UTF8).instances()).isEqualTo(old.instances());
    }
  }

  @Test
  void recipesWithMarkedKeysBelowAServiceAreNoInstances() throws Exception {
    anna.service("app", Codec.UTF8).register("a:1");
    anna.group("app/admins").join(Bytes.of("g:1"));
    anna.once("app/migration", hold -> {});
    anna.rateLimiter("app/calls", 5, Duration.ofSeconds(1)).tryAcquire(WAIT);
    anna.timers("app/reminders", Codec.UTF8).set("t", Schedule.every(Duration.ofDays(1)), "t:1");
    client.kv().put(new PartitionKeys("app/shards").checkpointKey(4, 0), Bytes.of("p:1")).join();

    assertThat(bert.service("app", Codec.UTF8).instances()).containsExactly("a:1");
  }

  @Test
  void aKeyWithoutAnAddressCountsAndIsNamedOnce() throws Exception {
    try (SessionKeeper sessions = SessionKeeper.start(client, WAIT);
        EphemeralKey status = EphemeralKey.start(sessions, "db/status", Bytes.of("starting"))) {
      status.created().get();
      CoordinatedService<String> db = bert.service("db", Codec.UTF8);
      assertThat(db.instances()).containsExactly("starting");
      client.kv().put("db/other", "up").join();
      cluster.await("both keys", () -> instancesOf(db).size() == 2);

      assertThat(log.lines("counts as an instance"))
          .singleElement()
          .asString()
          .contains("db/status", "the service db");
    }
  }

  private static List<String> instancesOf(CoordinatedService<String> service) {
    return assertDoesNotThrow(service::instances);
  }

  @Test
  void aCandidateOfAnotherProcessWarnsAndIsNoInstance() throws Exception {
    anna.service("shop", Codec.UTF8).register("a:1");
    bert.lead("shop", hold -> {});

    awaitLine("the name shop is used for an election, and by anna for a service");
    assertThat(anna.service("shop", Codec.UTF8).instances()).containsExactly("a:1");
  }

  @Test
  void aServiceOrALockWithTheNameOfAnElectionIsNoLeader() throws Exception {
    anna.service("orders", Codec.UTF8).register("a:1");

    assertThat(bert.leader("orders")).isEmpty();
    anna.lock("report").run(WAIT, hold -> assertThat(bert.leader("report")).isEmpty());
  }

  @Test
  void aTimeoutNamesTheOtherKind() throws Exception {
    CountDownLatch ran = new CountDownLatch(1);
    anna.runEvery("nightly", Duration.ofHours(1), hold -> ran.countDown());
    ran.await();

    String message;
    do { // The holder is read with a short timeout, which a busy machine can miss.
      message =
          catchThrowable(() -> bert.lock("nightly").run(Duration.ofMillis(1), hold -> {}))
              .toString();
    } while (!message.contains("held by anna"));
    assertThat(message).endsWith("which uses the name for an election");
  }

  @Test
  void oneCoordinatorRefusesALockBesideAReadWriteLock() throws Exception {
    CoordinatedReadWriteLock sides = anna.readWriteLock("stock");
    for (CoordinatedAccess lock :
        List.of(anna.lock("stock"), anna.cohortLock("stock"), anna.locks("stock", "other"))) {
      for (CoordinatedAccess side : List.of(sides.write(), sides.read())) {
        lock.run(WAIT, hold -> assertIsRefused(side));
        side.run(WAIT, hold -> assertIsRefused(lock));
      }
    }
  }

  private static void assertIsRefused(CoordinatedAccess access) {
    assertThat(catchThrowable(() -> access.run(WAIT, hold -> {})))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("the name stock", "use one kind of lock");
  }

  @Test
  void aLockBesideAReadWriteLockOfAnotherProcessWarns() throws Exception {
    anna.readWriteLock("price")
        .write()
        .run(
            WAIT,
            hold ->
                bert.lock("price")
                    .run(
                        WAIT,
                        other ->
                            awaitLine(
                                "the name price is used for a lock, and by anna for a read-write lock")));

    assertThat(log.lines("the name price is used for a lock"))
        .singleElement()
        .asString()
        .contains("do not exclude each other");
  }

  @Test
  void dataThatTheServerMustScanGetsOneWarning() throws Exception {
    for (int from = 0; from < 1_200; from += 100) {
      client
          .txn()
          .then(IntStream.range(from, from + 100).mapToObj(i -> Op.put("users/" + i, "")).toList())
          .commit()
          .join();
    }

    anna.lock("users").run(WAIT, hold -> {});
    anna.lock("users").run(WAIT, hold -> {});

    assertThat(log.lines("such as locks/users")).hasSize(1);
  }

  private void awaitLine(String text) {
    cluster.await("the warning: " + text, () -> !log.lines(text).isEmpty());
  }
}
