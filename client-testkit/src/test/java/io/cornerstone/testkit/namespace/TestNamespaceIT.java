package io.cornerstone.testkit.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TestNamespaceIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final TestClusterConfig CONFIG =
      TestClusterConfig.DEFAULT.withClient(client -> client.withCallTimeout(PATIENCE));

  @Test
  void removesKeysLeasesWatchersAndHistory() {
    try (TestNamespace last = TestNamespace.open(CONFIG);
        Client whole = Client.connect(CONFIG.clientConfig(last.endpoints()))) {
      final LeaseId lease;
      final KeepAlive kept;
      final String prefix;
      try (TestNamespace keys = TestNamespace.open(CONFIG)) {
        prefix = keys.prefix();
        Client client = keys.newClient();
        lease = client.leases().grant(TTL).join().id();
        kept = client.leases().grantAndKeepAlive(TTL).join();
        client.kv().put("a", "b", PutOptions.DEFAULT.withLease(lease)).join();
        client.watch().listen(event -> {}).created().join();
        assertThat(client.leases().list().join().leases())
            .containsExactlyInAnyOrder(lease, kept.id());
        assertThat(last.newClient().leases().list().join().leases()).isEmpty();
        assertThat(whole.kv().get(KeyRange.prefix(prefix)).join().count()).isEqualTo(1);
      }
      Polling.await(
          PATIENCE,
          "the keys and leases to be deleted",
          () ->
              whole.kv().get(KeyRange.prefix(prefix)).join().count() == 0
                  && Collections.disjoint(
                      whole.leases().list().join().leases(), List.of(lease, kept.id())));
      assertThat(kept.ended()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void allowsPutAll() {
    try (TestNamespace keys = TestNamespace.open(CONFIG)) {
      Client client = keys.newClient();
      client.kv().putAll(Map.of("a", "1", "b", "2")).join();
      assertThat(client.kv().get(KeyRange.all()).join().count()).isEqualTo(2);
    }
  }

  @Test
  void aSharedClusterThatHasStoppedIsRestarted() {
    TestClusterConfig config = CONFIG.withFlags("--snapshot-count=12345"); // For this test only.
    SharedCluster.of(config).members().get(0).kill();

    try (TestNamespace keys = TestNamespace.open(config)) {
      assertThat(keys.newClient().kv().get("a").join().kvs()).isEmpty();
    }
  }

  @Test
  void compactsTheHistoryThatNoTestNeeds() {
    for (int round = 0; round < 2; round++) {
      try (TestNamespace keys = TestNamespace.open(CONFIG)) {
        Client client = keys.newClient();
        CompletableFuture.allOf(
                IntStream.range(0, (int) SharedHistory.STEP)
                    .mapToObj(i -> client.kv().put("a", "b" + i))
                    .toArray(CompletableFuture<?>[]::new))
            .join();
      }
    }
    Polling.await(PATIENCE, "a compaction", TestNamespaceIT::isCompacted);
  }

  /** A namespace that is opened before the earlier ones are cleaned keeps their history. */
  private static boolean isCompacted() {
    try (TestNamespace keys = TestNamespace.open(CONFIG)) {
      GetOptions old = GetOptions.DEFAULT.withRevision(2);
      return keys.newClient().kv().get("a", old).handle((got, failure) -> failure).join()
          instanceof CompactedException;
    }
  }

  /** Otherwise the first test could block the cleanup after all tests. */
  @Test
  void theSettingsOfAClientDoNotAffectTheSharedCluster() {
    TestClusterConfig config =
        notYetRunning(10_001).withClient(client -> client.withCallbackExecutor(callback -> {}));

    assertThat(CompletableFuture.runAsync(() -> TestNamespace.open(config).close()))
        .succeedsWithin(PATIENCE);
  }

  @Test
  void aFailedCleanupDoesNotPreventLaterCompactions() {
    SharedCluster cluster = SharedCluster.of(notYetRunning(10_002));
    SharedHistory history = cluster.history();
    long start = history.open();
    cluster.stop();

    cluster.clean("a", List.of(), start);

    Polling.await(
        PATIENCE,
        "a later compaction",
        () -> history.close(history.open(), SharedHistory.STEP) == SharedHistory.STEP);
  }

  @Test
  void aClusterThatCannotStartIsTriedThreeTimes() {
    TestClusterConfig missing =
        TestClusterConfig.DEFAULT.withBackend(Backend.parse("etcd:/no/such/program"));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> TestNamespace.open(missing)).hasMessageStartingWith("cannot run ");
    }
    assertThatThrownBy(() -> TestNamespace.open(missing))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("no further attempt after 3 failures: cannot run /no/such/program");
  }

  @Test
  void unusableSettingsOfOneTestDoNotAffectAnother() {
    try (TestCluster running = TestCluster.start(1)) {
      TestClusterConfig usable =
          TestClusterConfig.DEFAULT.withBackend(new Backend.Endpoints(running.endpoints()));
      TestClusterConfig unusable =
          usable.withClient(client -> {
            throw new IllegalStateException("unusable");
          });
      for (int i = 0; i < 4; i++) {
        assertThatThrownBy(() -> TestNamespace.open(unusable)).hasMessageContaining("unusable");
      }
      try (TestNamespace keys = TestNamespace.open(usable)) {
        assertThat(keys.newClient().kv().put("a", "b").join().revision()).isPositive();
      }
    }
  }

  private static TestClusterConfig notYetRunning(int snapshotCount) {
    return TestClusterConfig.DEFAULT
        .withBackend(new Backend.InJvm())
        .withFlags("--snapshot-count=" + snapshotCount);
  }

  /** A cancelled test may still run in another thread when its namespace is closed. */
  @Test
  void refusesAClientThatIsCreatedDuringTheClose() {
    List<TestNamespace> opened = new ArrayList<>();
    TestClusterConfig closing =
        CONFIG.withClient(client -> {
          opened.forEach(TestNamespace::close);
          return client;
        });
    try (TestNamespace keys = TestNamespace.open(closing)) {
      opened.add(keys);

      assertThatThrownBy(keys::newClient).hasMessage("the namespace is closed");
    }
  }

  /** A lock is a key of the test, which the conditions of a guard must find. */
  @Test
  void guardsWorkInTheNamespaceAndBelowIt() {
    try (TestNamespace keys = TestNamespace.open(CONFIG)) {
      Client client = keys.newClient();
      Guard held = () -> List.of(Compare.exists("lock"));
      Namespace tenant = Namespace.of(client, "tenant/");
      Op nested = Op.when().guardedBy(held).then(Op.put("c", "d"));

      assertThat(client.txn().guardedBy(held).commit().join().succeeded()).isFalse();
      client.kv().put("lock", "mine").join();
      assertThat(client.txn().guardedBy(held).then(nested).commit().join().succeeded()).isTrue();
      assertThat(tenant.txn().guardedBy(held).commit().join().succeeded()).isTrue();
      assertThat(client.kv().get("c").join().count()).isEqualTo(1);
    }
  }

  @Test
  void refusesCallsThatAffectOtherTests() {
    try (TestNamespace keys = TestNamespace.open(CONFIG)) {
      Client client = keys.newClient();
      List<Runnable> calls =
          List.of(
              () -> client.kv().withTimeout(PATIENCE).compact(1),
              () -> client.cluster().memberRemove(1),
              () -> client.maintenance().moveLeader(1),
              () -> client.auth().enable(),
              () -> client.lockService().lock("a", LeaseId.NONE),
              () -> client.electionService().leader("a"));

      assertThat(calls)
          .allSatisfy(call ->
              assertThatThrownBy(call::run)
                  .isInstanceOf(UnsupportedOperationException.class)
                  .hasMessageContaining("isolation = Isolation.CLUSTER"));
      assertThat(client.cluster().memberList().join().members()).hasSize(1);
    }
  }
}
