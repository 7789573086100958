package io.cornerstone.recipes.recovery;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static io.cornerstone.testkit.cluster.TestClusterConfig.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.AuthStatusResult;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Outdated tokens end nothing, and a refusal affects only what was refused. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class AccessRecoveryContract {
  private static final TestClusterConfig ACCESS =
      TestClusterConfig.DEFAULT
          .withAccessControl()
          .withClient(config -> config.withCallTimeout(PATIENCE));
  private static final Permission APP = Permission.readWrite(KeyRange.prefix("app/"));
  private static final Duration TTL = Duration.ofMinutes(5);

  /** Issues JSON web tokens, which each change of a role or user invalidates. */
  @SuppressWarnings("NullAway.Init")
  private TestCluster cluster;

  @SuppressWarnings("NullAway.Init")
  private Client root;

  /** Adds the backend, with tokens that are signed by HS256. */
  abstract TestClusterConfig withJwt(TestClusterConfig config, Path key);

  /** Adds the backend, with simple tokens that expire after a second without use. */
  abstract TestClusterConfig withShortTokens(TestClusterConfig config);

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(4));
    cluster = TestCluster.start(withJwt(ACCESS, key));
    root = cluster.newClient();
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      root.close();
      cluster.close();
    }
  }

  @Test
  void anIdleClientGetsItsFirstWatcherAndKeepsItsLock() {
    try (TestCluster own = TestCluster.start(withShortTokens(ACCESS));
        Client other = own.newClient();
        Client idle = own.newClient()) {
      Hold hold = new Mutex(Session.open(idle, TTL).join(), "lock").acquire().join();
      // Each use of a token extends it, so a lease measures the time.
      LeaseId clock = other.leases().grant(Duration.ofSeconds(2)).join().id();
      own.await("expiry", () -> !other.leases().list().join().leases().contains(clock));

      CompletableFuture<LossCause> lost = hold.lost();
      assertThat(idle.watch().key("k").listen(event -> {}).created()).succeedsWithin(PATIENCE);
      assertThat(hold.isHeld()).isTrue();
      other.kv().delete(hold.key()).join();
      assertThat(lost).succeedsWithin(PATIENCE).isEqualTo(LossCause.KEY_DELETED);
    }
  }

  /** etcd 3.5 and 3.6 refuse the first attempt, which has no token. */
  @Test
  void aClientWithATokenOfRootReadsTheAuthRevision() {
    AuthStatusResult status = root.auth().status().exceptionally(failure -> null).join();
    assumeTrue(status != null, "etcd 3.4 has no such call");
    Credentials login = root.config().credentials().orElseThrow();
    String token = root.auth().authenticate(login.user(), login.password()).join();
    try (Client client = Client.connect(root.config().withTokenSupplier(() -> token))) {
      assertThat(client.auth().status().join().authRevision()).isEqualTo(status.authRevision());
    }
  }

  @Test
  void aRequestGivesWayWithoutPermissionForNotes() throws Exception {
    Permission[] locks = {
      Permission.readWrite(KeyRange.prefix("n1/")), Permission.readWrite(KeyRange.prefix("n2/"))
    };
    try (Client nora = cluster.newClient("nora", locks);
        Session session = Session.open(nora, TTL).join()) {
      Lock outer = new Mutex(session, "n1").asLock();
      Lock inner = new Mutex(session, "n2").asLock();
      outer.lock();
      CompletableFuture<Hold> both = new MultiLock(session, List.of("n1", "n2")).acquire();
      cluster.await("the request", () -> root.kv().get(KeyRange.prefix("n2/")).join().count() == 1);

      inner.lockInterruptibly();

      inner.unlock();
      outer.unlock();
      assertThat(both).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void timersNeedOnlyTheirOwnPrefix() throws Exception {
    try (Client tina =
            cluster.newClient("tina", Permission.readWrite(KeyRange.prefix("t!timers")));
        Coordinator coordinator = Coordinator.of(tina)) {
      var timers = coordinator.timers("t", Codec.UTF8);
      timers.set("good", Schedule.at(Instant.EPOCH), "");
      timers.set("bad", Schedule.at(Instant.EPOCH), "");
      timers.onDue(
          1,
          run -> {
            if (run.key().equals("bad")) {
              throw new PermanentFailureException("bad");
            }
          });

      cluster.await(
          "the end of both runs",
          () ->
              assertDoesNotThrow(
                  () -> timers.get("good").isEmpty() && timers.deadLetters("", "", 2).size() == 1));
    }
  }

  @Test
  void watchersAndLeasesOutliveASeriesOfNewRoles() {
    try (Client anna = cluster.newClient("anna", APP)) {
      List<Long> revisions = new CopyOnWriteArrayList<>();
      Watcher first = anna.watch().key("app/k").listen(e -> revisions.add(e.modRevision()));
      first.created().join();
      List<Long> written = new CopyOnWriteArrayList<>();
      for (int i = 0; i < 3; i++) {
        LeaseId id = anna.leases().grant(TTL).join().id();
        anna.kv().put("app/leased", "", PutOptions.DEFAULT.withLease(id)).join();
        root.auth().roleAdd("role" + i).join();
        Watcher further = anna.watch().key("app/other").listen(event -> {});
        KeepAlive lease = anna.leases().keepAlive(id, state -> {});
        root.auth().roleAdd("later" + i).join();
        written.add(root.kv().put("app/k", "v").join().revision());
        assertThat(further.created()).succeedsWithin(PATIENCE);
        awaitActive(lease);
      }
      cluster.await("all events", () -> revisions.size() >= written.size());
      assertThat(revisions).isEqualTo(written);
      assertThat(anna.diagnose().join().endpoints().get(0).lastFailure()).isEmpty();
    }
  }

  @Test
  void streamsFromBeforeAccessControlLogInWhenItIsSwitchedOn() {
    root.auth().disable().join();
    try (Client early = connect(ROOT)) {
      try {
        early.watch().key("a").listen(event -> {}).created().join();
        awaitActive(keepNewLease(early));
      } finally {
        root.auth().enable().join();
      }
      assertThat(early.watch().key("b").listen(event -> {}).created()).succeedsWithin(PATIENCE);
      awaitActive(keepNewLease(early));
    }
  }

  @Test
  void deniedWatchersEndAndLeaveTheStreamAlone() {
    try (Client bert = cluster.newClient("bert", APP)) {
      bert.watch().key("app/k").listen(event -> {}).created().join();
      long opened = bert.diagnose().join().watches().opened();
      List<Watcher> denied =
          IntStream.range(0, 5).mapToObj(i -> bert.watch().key("x" + i).listen(e -> {})).toList();
      denied.forEach(watcher -> assertRefused(watcher, EtcdError.PERMISSION_DENIED));
      assertThat(bert.diagnose().join().watches().opened()).isEqualTo(opened);

      root.auth().roleAdd("outdates-tokens").join();
      assertRefused(bert.watch().key("y").listen(event -> {}), EtcdError.PERMISSION_DENIED);
      assertThat(bert.diagnose().join().watchers().running()).isEqualTo(1);
    }
  }

  @Test
  void aNewWatcherWaitsUntilItsUserExists() {
    try (CapturedLog log = new CapturedLog();
        Client early = connect(new Credentials("dora", "secret"))) {
      Watcher watcher = early.watch().key("k").listen(event -> {});
      cluster.await("a refusal", () -> !log.lines("the login of dora is refused").isEmpty());
      root.auth().userAdd("dora", "other").join();
      root.auth().userGrantRole("dora", "root").join();
      root.auth().userChangePassword("dora", "secret").join();
      assertThat(watcher.created()).succeedsWithin(PATIENCE);
      assertThat(log.lines("the login of dora is refused")).hasSize(1);
    }
  }

  @Test
  void leasesThatMayNotBeRenewedDoNotHarmTheOthers() {
    try (Client carl = cluster.newClient("carl", APP)) {
      List<LeaseId> ids = LongStream.rangeClosed(1, 10).mapToObj(LeaseId::new).toList();
      ids.forEach(id -> root.leases().grant(id, TTL).join());
      List<LeaseId> foreign = List.of(ids.get(0), ids.get(4));
      foreign.forEach(
          id -> root.kv().put("secret/" + id, "", PutOptions.DEFAULT.withLease(id)).join());
      assumeTrue(
          carl.leases().keepAliveOnce(ids.get(0)).handle((ok, e) -> e != null).join(),
          "this server lets each user renew all leases");

      List<KeepAlive> kept = ids.stream().map(id -> carl.leases().keepAlive(id, s -> {})).toList();
      kept.stream().filter(lease -> !foreign.contains(lease.id())).forEach(this::awaitActive);
      assertThat(kept.get(0).state()).isEqualTo(new LeaseState.AtRisk());

      root.auth().roleGrant("carl", Permission.readWrite(KeyRange.prefix("secret/"))).join();
      kept.forEach(this::awaitActive);
    }
  }

  @Test
  void aStopNeedsOnlyTheRightsToTheJobs() throws InterruptedException {
    Permission jobs = Permission.readWrite(KeyRange.prefix("cornerstone/jobs/"));
    try (Client client = cluster.newClient("operator", jobs);
        Coordinator operator = Coordinator.of(client);
        Coordinator application = Coordinator.of(root)) {
      CountDownLatch runs = new CountDownLatch(1);
      Schedule never = Schedule.onDemand();
      JobRun.Work work =
          run -> {
            runs.countDown();
            new CountDownLatch(1).await();
          };
      application.service("billing", Codec.UTF8).register("a"); // Another key of its session.
      application.schedule("invoices", never, work).runNow();
      runs.await();

      assertThat(operator.job("invoices").stop()).isTrue();
    }
  }

  private Client connect(Credentials user) {
    ClientConfig config = ACCESS.clientConfig(cluster.endpoints());
    return Client.connect(config.withCredentials(user));
  }

  /** A lease that becomes active with its first renewal. */
  private KeepAlive keepNewLease(Client client) {
    return client.leases().keepAlive(root.leases().grant(TTL).join().id(), state -> {});
  }

  private void awaitActive(KeepAlive lease) {
    cluster.await("renewal of " + lease.id(), () -> lease.state() instanceof LeaseState.Active);
  }

  private static void assertRefused(Watcher watcher, EtcdError error) {
    assertThat(watcher.ended())
        .succeedsWithin(PATIENCE)
        .isInstanceOfSatisfying(
            WatchEnd.Refused.class, end -> assertThat(end.error()).contains(error));
  }
}
