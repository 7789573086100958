package io.cornerstone.testkit.namespace;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.seam.ExitOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A cluster that runs until the JVM exits, with a client that removes what tests leave behind. */
final class SharedCluster {
  private static final Map<TestClusterConfig, SharedCluster> RUNNING = new ConcurrentHashMap<>();

  /** The failed starts of each cluster, with the client settings if they matter. */
  private static final Map<TestClusterConfig, List<RuntimeException>> FAILED =
      new ConcurrentHashMap<>();

  /** A failed start can take half a minute, which thousands of tests must not wait for. */
  private static final int START_ATTEMPTS = 3;

  private static final Duration EXIT_PATIENCE = Duration.ofSeconds(5);

  /** Takes the place of the clients' settings where configurations are compared. */
  private static final UnaryOperator<ClientConfig> ANY_CLIENT = UnaryOperator.identity();

  private final TestCluster cluster;
  private final Client cleaner;
  private final boolean isOurs;
  private final SharedHistory history = new SharedHistory();
  private final SpareClient spare;

  private SharedCluster(TestClusterConfig config) {
    this.isOurs = isOurs(config);
    this.cluster = TestCluster.start(config);
    this.cleaner =
        GrpcClient.start(
            config
                .clientConfig(cluster.endpoints())
                .withCallTimeout(TestCluster.PATIENCE)
                .withCallbackExecutor(Runnable::run)); // That of a test may be blocked or closed.
    TestClusterConfig plain = config.withClient(TestClusterConfig.DEFAULT.client());
    this.spare = new SpareClient(() -> GrpcClient.start(plain.clientConfig(cluster.endpoints())));
  }

  private static boolean isOurs(TestClusterConfig config) {
    return config.backend().capabilities().contains(Capability.START);
  }

  /**
   * Returns the cluster with this configuration. Starts it if this is the first call. The first
   * test's settings for clients apply only to a cluster that others have started, which may require
   * them, for instance for TLS.
   */
  static SharedCluster of(TestClusterConfig config) {
    TestClusterConfig settled = config.withBackend(config.backend());
    SharedCluster shared =
        RUNNING.computeIfAbsent(
            settled.withClient(ANY_CLIENT), same -> tried(isOurs(settled) ? same : settled));
    shared.revive();
    return shared;
  }

  /** Restarts members that have stopped by themselves or were killed from outside. */
  private void revive() {
    if (!isServing()) {
      synchronized (this) {
        if (!isServing()) {
          cluster.restartAll();
        }
      }
    }
  }

  List<TestMember> members() {
    return cluster.members();
  }

  private boolean isServing() {
    return members().stream().allMatch(TestMember::isRunning);
  }

  private static SharedCluster tried(TestClusterConfig config) {
    List<RuntimeException> failures = FAILED.computeIfAbsent(config, first -> new ArrayList<>());
    if (failures.size() == START_ATTEMPTS) {
      RuntimeException last = failures.get(START_ATTEMPTS - 1);
      throw new IllegalStateException(
          "no further attempt after %d failures: %s".formatted(START_ATTEMPTS, last.getMessage()),
          last);
    }
    try {
      return started(config);
    } catch (UnsupportedOperationException e) {
      throw e;
    } catch (RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        failures.add(e);
      }
      throw e;
    }
  }

  private static SharedCluster started(TestClusterConfig config) {
    SharedCluster started = new SharedCluster(config);
    try {
      started.warmUp();
      ExitOrder.OF_JVM.stopAtExit(started::exit);
      return started;
    } catch (RuntimeException e) {
      started.stop();
      throw e;
    }
  }

  /**
   * Loads the classes of the first calls, which on a busy machine takes longer than the clients of
   * tests wait.
   */
  private void warmUp() {
    LeaseId lease = Waiting.join(cleaner.leases().grant(Duration.ofMinutes(1))).id();
    Waiting.join(cleaner.leases().revoke(lease));
  }

  List<String> endpoints() {
    return cluster.endpoints();
  }

  SharedHistory history() {
    return history;
  }

  String describe() {
    return cluster.describe();
  }

  /** Returns a new client with the settings of a test, which sees the whole store. */
  Client newClient(TestClusterConfig config) {
    return config.client().equals(TestClusterConfig.DEFAULT.client())
        ? spare.take()
        : GrpcClient.start(config.clientConfig(endpoints()));
  }

  /**
   * Deletes the keys and leases of a namespace, and the history that no open namespace can need.
   * The next test does not wait for it, since no other test sees these keys. A cluster that others
   * have started keeps its history, and has no keys of the namespace when this method returns.
   *
   * @param start what {@link SharedHistory#open} returned for the namespace
   */
  void clean(String prefix, Collection<LeaseId> leases, long start) {
    CompletableFuture<?> cleaned =
        cleaner
            .kv()
            .delete(KeyRange.prefix(prefix))
            .whenComplete((deleted, failure) ->
                forget(start, failure == null ? deleted.header().revision() : 0));
    for (LeaseId lease : leases) {
      cleaned =
          cleaned.thenCombine(
              cleaner.leases().revoke(lease).handle((done, gone) -> gone == null),
              (one, other) -> other);
    }
    if (!isOurs) {
      Waiting.join(cleaned);
    }
  }

  /** A namespace that stays open would prevent all later compactions. */
  private void forget(long start, long revision) {
    long unneeded = history.close(start, revision);
    if (isOurs && unneeded > 0) {
      var _ = cleaner.kv().compact(unneeded); // If it fails, a later one removes more.
    }
  }

  /** Deletes the keys of tests that the exit interrupts, unless they end with the cluster. */
  private void exit() {
    if (!isOurs) {
      Waiting.join(
          cleaner
              .kv()
              .withTimeout(EXIT_PATIENCE)
              .delete(KeyRange.prefix(TestNamespace.RUN))
              .handle((deleted, failure) -> failure == null));
    }
    stop();
  }

  void stop() {
    spare.close();
    cleaner.close();
    if (isOurs) {
      cluster.members().forEach(TestMember::kill); // Faster than an orderly stop.
    }
    cluster.close();
  }
}
