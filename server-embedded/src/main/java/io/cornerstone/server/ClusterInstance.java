package io.cornerstone.server;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.boot.instance.InstanceRun;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One instance of a cluster that forms and heals itself. All instances have the same settings, and
 * start in any order.
 *
 * <pre>{@code
 * JoinConfig join =
 *     JoinConfig.of("shop-peers:2380").withClusterName("shop-production").withSecret(secret);
 * ServerConfig server =
 *     ServerConfig.DEFAULT.withStorage(StorageConfig.DEFAULT.withDataDir(Path.of("data")));
 * try (ClusterInstance instance = ClusterInstance.start(join, server).closeOnShutdown();
 *     Client client = instance.newClient()) {
 *   instance.ready().join();
 *   client.kv().put("greeting", "hello").join();
 * }
 * }</pre>
 *
 * <p>An instance is a voter, a learner or only a client, and changes between these by itself. It
 * runs until it is closed, also if its member fails or the majority is lost. After an error such as
 * {@link OutOfMemoryError}, it normally starts again from its disk, and its clients stay usable. If
 * it cannot go on, {@link #stopped} fails. A full heap, however, can also leave the instance or its
 * clients hanging until the process ends. Thread-safe.
 */
public final class ClusterInstance implements AutoCloseable {
  private final InstanceRun run;

  private ClusterInstance(InstanceRun run) {
    this.run = run;
  }

  /**
   * Starts an instance with {@link ServerConfig#DEFAULT}, whose data is in a temporary directory.
   * That is for development and tests, so all addresses must be loopback. The data of the cluster
   * lasts as long as an instance runs and no majority of the voters crashes.
   *
   * @throws ServerStartException if the instance cannot start; the message is one line
   */
  public static ClusterInstance start(JoinConfig join) {
    return start(join, ServerConfig.DEFAULT);
  }

  /**
   * Starts an instance. Returns once its ports are bound, without waiting for the others.
   *
   * @param server the settings of its member, without initial members. It needs a data directory,
   *     unless all addresses are loopback. With the default peer URL, the instance listens on the
   *     first of the addresses that belongs to this machine and is free. With the default client
   *     URL, it takes a free port on the same host. Without a setting for compaction, it keeps five
   *     minutes of history.
   * @throws ServerStartException if the instance cannot start; the message is one line
   */
  public static ClusterInstance start(JoinConfig join, ServerConfig server) {
    return new ClusterInstance(
        InstanceRun.start(Check.notNull("join", join), Check.notNull("server", server)));
  }

  /**
   * Closes this instance when the JVM shuts down, as on SIGTERM. It first waits, for ten seconds at
   * most, until no {@linkplain #newClient() client} of it keeps a lease alive. So a coordinator
   * that closes on shutdown too releases its locks before the instance leaves.
   *
   * @return this instance
   */
  @CanIgnoreReturnValue
  public ClusterInstance closeOnShutdown() {
    run.closeOnShutdown();
    return this;
  }

  /**
   * Returns a future that completes when the instance is {@linkplain #isReady ready} for the first
   * time. It fails if the instance stops first. It completes on an internal thread, so dependent
   * actions must not block; use the {@code Async} methods for those that do.
   */
  public CompletableFuture<Void> ready() {
    return run.ready();
  }

  /**
   * Returns whether the instance is ready. A new one becomes ready when the cluster has all its
   * voters, or as many as there are instances, and they are healthy, so that a rolling deployment
   * may stop the next instance. A voter that restarts with its data is ready when it has caught up.
   * It stays ready until it is closed, but not without a leader unless {@link
   * JoinConfig#withStaysReady} is set.
   */
  public boolean isReady() {
    return run.obstacle().isEmpty();
  }

  /**
   * Returns a future that completes when the instance has stopped: normally after {@link #close} or
   * {@link #kill}, and exceptionally if the instance cannot go on. The application should then end,
   * so that it is started again. That happens after thirty errors or failed starts in a row, which
   * take about a minute; if one restart takes two minutes; or if the only voter loses its temporary
   * data. A full disk or an outage of the cluster never completes the future. It completes on an
   * internal thread, as {@link #ready} does.
   */
  public CompletableFuture<Void> stopped() {
    return run.stopped();
  }

  /**
   * Returns how many more failures the cluster survives, as its leader has last told this instance.
   * Makes no call. Empty while the instance has no leader.
   */
  public Optional<FailureTolerance> failureTolerance() {
    final Map<String, Integer> known = run.tolerance();
    final int voters = known.getOrDefault("voters", -1);
    return voters < 0
        ? Optional.empty()
        : Optional.of(
            new FailureTolerance(voters, known.getOrDefault("hosts", 0), known.get("zones")));
  }

  /** Returns {@linkplain #newClient(ClientConfig) a new client} with the default settings. */
  public Client newClient() {
    return newClient(ClientConfig.DEFAULT);
  }

  /**
   * Returns a new client, which the caller closes before the instance. It calls this instance's
   * member without a socket while that is a voter, and otherwise the current voters.
   *
   * @param config its endpoints and its member sync are ignored; a shared secret replaces its TLS
   *     settings
   */
  public Client newClient(ClientConfig config) {
    return run.newClient(Check.notNull("config", config));
  }

  /**
   * Passes on the leadership, and the vote if another instance can take it, and stops. If the
   * instances that stay would lose the majority, the voters shrink first. Blocks until that is
   * done: about two election timeouts with a successor, and at most twenty. Idempotent.
   */
  @Override
  public void close() {
    run.close();
  }

  /** Stops the instance like a crash of the process. For tests. Idempotent. */
  public void kill() {
    run.kill();
  }
}
