package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.RecipeObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client of one etcd cluster. Thread-safe; create one per cluster and share it.
 *
 * <pre>{@code
 * try (Client client = Client.connect("http://127.0.0.1:2379")) {
 *   client.kv().put("greeting", "hello").join();
 *   client.watch().prefix("config/").listen(event -> reload(event)).created().join();
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> All methods but {@link #close()} return without waiting for the network.
 * Listeners and the stages of futures run on the callback executor ({@link #callbackExecutor()}),
 * never on a thread of the network. They may block, unless you have set your own executor. A thread
 * that only waits for a call, with {@code join} or {@code get}, is woken directly.
 *
 * <p><b>Deadlines.</b> Each call has a deadline that covers all its retries: {@link
 * ClientConfig#callTimeout()}, or that of {@code withTimeout}. Cancelling the returned future also
 * cancels the call at the server. For a write, the outcome is then unknown.
 *
 * <p><b>Bursts.</b> The client limits the calls that it has on the wire, and the others wait inside
 * it. The default timeout of a waiting call starts again whenever the cluster answers a call of the
 * same kind; that of {@code withTimeout} does not. A call that fails while it waits had no effect.
 *
 * <p><b>Failures.</b> Futures fail with {@link EtcdException}, which says whether a write may have
 * been applied. The client retries reads, and requests that were never sent, at other endpoints. It
 * never repeats a write that may have been applied. A request that a member refuses as one of too
 * many is repeated until its deadline. A handler such as {@code exceptionally} gets the exception
 * itself, or a {@link java.util.concurrent.CompletionException} around it.
 *
 * <p><b>Order.</b> Calls that are open at the same time may take effect in any order. To order two
 * writes, start the second when the first has completed, or put both into one transaction.
 *
 * <p><b>Arguments.</b> A null argument is refused with a {@link NullPointerException} that names
 * the parameter, unless the parameter is marked as nullable.
 */
public interface Client extends Keyspace, AutoCloseable {
  /**
   * Creates a client for the cluster with these endpoints, with the settings of {@link
   * ClientConfig#DEFAULT}.
   *
   * <p>The client connects on the first call, so this succeeds while the cluster is unreachable.
   *
   * @param endpoints members of one cluster: {@code http://host:port}, {@code host:port}, or
   *     another form that {@link ClientConfig#withEndpoints(List)} describes
   * @throws IllegalArgumentException if there is no endpoint, one is malformed, or one is a Unix
   *     socket on a platform without support for them
   */
  static Client connect(String... endpoints) {
    return connect(
        ClientConfig.DEFAULT.withEndpoints(List.of(requireNonNull(endpoints, "endpoints"))));
  }

  /**
   * Creates a client with this configuration.
   *
   * @throws IllegalArgumentException if the TLS files cannot be used, {@linkplain
   *     ClientConfig#withTls an endpoint does not use them}, or an endpoint is a Unix socket on a
   *     platform without support for them
   * @throws IllegalStateException if the application's gRPC or protobuf jars cannot work; the
   *     message names their versions and the fix
   */
  static Client connect(ClientConfig config) {
    requireNonNull(config, "config");
    config.requireTlsUsed();
    return GrpcClient.start(config);
  }

  /** The members of the cluster. */
  Cluster cluster();

  /** Status, alarms, snapshots and upkeep of single members. */
  Maintenance maintenance();

  /** Users, roles and permissions. */
  Auth auth();

  /**
   * The server's lock service, which cannot report the loss of a lock. For a lock in your
   * application, use {@code Coordinator.lock} of {@code cornerstone-client-recipes}.
   */
  LockService lockService();

  /** The server's election service. */
  ElectionService electionService();

  /** The state of the client's connections, watchers and leases. Sends no request. */
  CompletableFuture<Diagnosis> diagnose();

  /**
   * Adds an observer, for metrics, traces or alerts. JDK Flight Recorder events ({@code
   * io.cornerstone.client.*}) need no observer. A {@link RecipeObserver} also hears of the recipes.
   *
   * @return removes the observer when closed
   */
  Registration observe(ClientObserver observer);

  /**
   * Where a recipe reports its events, which then reach each {@link RecipeObserver} of this client
   * and JDK Flight Recorder. Its methods neither block nor throw. Empty while nobody listens, so
   * that a recipe need not measure.
   */
  default Optional<RecipeObserver> recipeObserver() {
    return Optional.empty();
  }

  /** The configuration that the client was created with. */
  ClientConfig config();

  /**
   * Ends all watchers, keep-alives and calls, and closes the connections. Calls in progress fail;
   * writes among them fail as indeterminate. Leases are not revoked; they expire. Does nothing when
   * repeated.
   *
   * <p>Listeners still get the events that the client has already received. To drop those,
   * {@linkplain io.cornerstone.client.watch.Watcher#close close the watcher} first.
   *
   * <p>Returns when the client's threads have ended. A callback that blocks delays this by a few
   * seconds at most.
   */
  @Override
  void close();
}
