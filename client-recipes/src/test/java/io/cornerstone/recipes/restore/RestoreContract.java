package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Backup;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.FaultProxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores, lost data and foreign clusters, on real ports and files. */
abstract class RestoreContract {
  private static final Duration TTL = Duration.ofMinutes(2);

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  abstract Backend backend();

  /** Takes a backup. Returns the action that restores it with a raised revision. */
  Runnable prepareRaisedRestore(TestCluster cluster) {
    Backup backup = cluster.faults().backup();
    return () -> cluster.faults().restore(backup, Disaster.INCREASE);
  }

  @AfterEach
  void closeAll() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void everythingRecovers(Disaster disaster) {
    RestoreScenario.run(new Real(start(config())), disaster);
  }

  @Test
  void usersWithFewPermissionsNoticeARestore() {
    TestCluster cluster = start(config().withAccessControl());
    KeyRange own = KeyRange.prefix("own/");
    Client reader = closing(cluster.newClient("reader", Permission.read(own)));
    Client writer = closing(cluster.newClient("writer", Permission.write(own)));
    Backup backup = cluster.faults().backup();
    long last = 0;
    for (int i = 0; i < 5; i++) {
      last = writer.kv().withTimeout(TestCluster.PATIENCE).put("own/k", "lost").join().revision();
    }
    Session session = Session.open(writer, TTL).join();
    Watcher watcher = reader.watch().range(own).from(last).listen(event -> {});
    watcher.created().join();

    cluster.faults().restore(backup);

    cluster.await("the end of the watcher", watcher.ended()::isDone);
    assertThat(watcher.ended().join())
        .isInstanceOfSatisfying(
            WatchEnd.Refused.class,
            end -> assertThat(end.reason()).endsWith("its revision is 1, but 6 was seen before"));
    writer
        .kv()
        .withTimeout(TestCluster.PATIENCE)
        .put("own/k", "new")
        .exceptionally(e -> null)
        .join();
    cluster.await("the end of the session", session.lost()::isDone);
    assertThat(session.lossDetail()).isPresent();
  }

  @Test
  void anEndpointOfAnotherClusterIsNotUsed() {
    TestCluster own = start(config());
    TestCluster foreign = start(config());
    connect(own.endpoints()).kv().put("k", "own").join();
    FaultProxy toForeign = closing(FaultProxy.before(foreign.endpoints().get(0)));
    toForeign.refuse();
    Client client = connect(List.of(own.endpoints().get(0), toForeign.endpoint()));
    assertThat(client.kv().get("k").join().kvs()).hasSize(1); // The only answer decides.
    toForeign.heal();
    foreign.await(
        "the other endpoint to be in use",
        () -> {
          client.cluster().memberList().join(); // The client does not check this response.
          return !client.diagnose().join().endpoints().get(1).isAvoided();
        });
    // One of two calls goes to the other endpoint, whose refusal has no header.
    LeaseId lease = connect(own.endpoints()).leases().grant(TTL).join().id();
    for (int i = 0; i < 2; i++) {
      client.kv().put(Bytes.of("leased"), Bytes.EMPTY, PutOptions.DEFAULT.withLease(lease)).join();
    }
    Watcher watcher = client.watch().key("k").listen(event -> {});
    Hold hold = new Mutex(Session.open(client, TTL).join(), "lock").acquire().join();

    for (int i = 0; i < 10; i++) {
      assertThat(client.kv().get("k").join().kvs()).hasSize(1);
    }

    assertThat(hold.isHeld()).isTrue();
    assertThat(watcher.ended()).isNotDone();
  }

  @Test
  void aClusterWithAnotherIdReplacesTheFirst() {
    TestCluster first = start(config());
    TestCluster second = start(config());
    connect(first.endpoints()).kv().put("k", "first").join();
    connect(second.endpoints()).kv().put("k", "second").join();
    FaultProxy toSecond = closing(FaultProxy.before(second.endpoints().get(0)));
    toSecond.refuse();
    Client client = connect(List.of(first.endpoints().get(0), toSecond.endpoint()));
    Cache<String> cache = Cache.open(client, "k", Codec.UTF8).ready().join();
    Hold hold = new Mutex(Session.open(client, TTL).join(), "lock").acquire().join();

    first.member(0).kill();
    toSecond.heal();

    second.await("the other value", () -> cache.get("k").orElseThrow().value().equals("second"));
    second.await("the loss", hold.lost()::isDone);
    assertThat(hold.lossDetail()).get().asString().contains("its cluster id is");
  }

  /** etcd waits for an election timeout at every start. */
  private TestClusterConfig config() {
    return TestClusterConfig.DEFAULT
        .withBackend(backend())
        .withMembers(1)
        .withFlags("--heartbeat-interval=10", "--election-timeout=50");
  }

  private TestCluster start(TestClusterConfig config) {
    return closing(TestCluster.start(config));
  }

  private Client connect(List<String> endpoints) {
    return closing(
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(endpoints)
                .withCallTimeout(TestCluster.PATIENCE)
                .withBackoff(Duration.ofMillis(10), Duration.ofMillis(100))));
  }

  private <T extends AutoCloseable> T closing(T resource) {
    open.push(resource);
    return resource;
  }

  private final class Real implements Stage {
    private final TestCluster cluster;

    Real(TestCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public Client newClient() {
      return connect(cluster.endpoints());
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
      cluster.await(what, condition);
    }

    @Override
    public Runnable prepare(Disaster disaster) {
      if (disaster == Disaster.RESTORE) {
        Backup backup = cluster.faults().backup();
        return () -> cluster.faults().restore(backup);
      }
      return disaster == Disaster.WIPE ? cluster.faults()::wipeAll : prepareRaisedRestore(cluster);
    }

    @Override
    public void outlive(List<LeaseId> leases) {
      Client client = newClient();
      client.leases().list().join().leases().stream()
          .filter(leases::contains)
          .forEach(lease -> client.leases().revoke(lease).join());
    }
  }
}
