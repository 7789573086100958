package io.cornerstone.server;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.server.boot.LocalClients;
import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A member of a cluster that runs in this process and serves etcd's v3 API.
 *
 * <pre>{@code
 * ServerConfig config = ServerConfig.singleMember(Path.of("data"));
 * try (EmbeddedServer server = EmbeddedServer.start(config)) {
 *   server.ready().join();
 *   URI endpoint = server.clientUrls().get(0); // For any etcd client.
 *   Client client = server.newClient(); // Needs no socket.
 * }
 * }</pre>
 *
 * <p>A process can run several servers. A server stops by itself if it cannot write to its disk,
 * finds its data damaged, or is removed from the cluster; see {@link #stopped}. Thread-safe.
 */
public final class EmbeddedServer implements AutoCloseable {
  static {
    ServerAccess.register(new ServerInternals());
  }

  private final ServerConfig config;
  private final ServerRun run;

  EmbeddedServer(ServerConfig config, ServerRun run) {
    this.config = config;
    this.run = run;
  }

  /**
   * Starts a server. Blocks until its data is loaded and its ports are bound; it accepts clients
   * later, see {@link #ready}.
   *
   * @throws ServerStartException if the server cannot start; the message is one line
   */
  public static EmbeddedServer start(ServerConfig config) {
    Check.notNull("config", config);
    return new EmbeddedServer(
        config, ServerRun.start(config, ServerSeams.forStorage(config.storage())));
  }

  /** Returns the name of the member. */
  public String name() {
    return config.name();
  }

  /** Returns the id of the member in the cluster. */
  public long memberId() {
    return run.memberId();
  }

  /** Returns the id of the cluster. */
  public long clusterId() {
    return run.clusterId();
  }

  /** Returns the URLs for clients, with the ports that the server is bound to. */
  public List<URI> clientUrls() {
    return run.clientUrls();
  }

  /**
   * Returns the URLs for HTTP clients only, with the ports that the server is bound to; empty if
   * the client URLs also serve HTTP.
   */
  public List<URI> httpUrls() {
    return run.httpUrls();
  }

  /** Returns the URLs for metrics and health checks only, with the ports that are bound. */
  public List<URI> metricsUrls() {
    return run.metricsUrls();
  }

  /** Returns the URLs for other members, with the ports that the server is bound to. */
  public List<URI> peerUrls() {
    return run.peerUrls();
  }

  /** Returns the data directory. */
  public Path dataDir() {
    return run.dataDir();
  }

  /**
   * Returns a future that completes when the member has caught up with a leader and serves clients.
   * It fails if the server stops first. It completes on an internal thread, so dependent actions
   * must not block; use the {@code Async} methods for those that do.
   */
  public CompletableFuture<Void> ready() {
    return run.ready();
  }

  /**
   * Returns a future that completes when the server has stopped: normally after {@link #close},
   * {@link #kill} or the removal of the member from the cluster, exceptionally after a failure.
   */
  public CompletableFuture<Void> stopped() {
    return run.stopped();
  }

  /** Returns {@linkplain #newClient(ClientConfig) a new client} with the default settings. */
  public Client newClient() {
    return newClient(ClientConfig.DEFAULT);
  }

  /**
   * Returns a new client that calls this member without a socket; the caller closes it. Semantics,
   * access control, limits and failures are those of any client. While this member cannot serve,
   * and after it has stopped, the client connects to the other voters of the cluster.
   *
   * @param config its endpoints and its member sync are ignored, and its TLS settings apply to the
   *     other members only: a user logs in with a password, not with a certificate
   */
  public Client newClient(ClientConfig config) {
    final Client client = LocalClients.of(run, Check.notNull("config", config));
    if (this.config.storage().dataDir().isEmpty()) {
      LastingData.of(client).markTemporary();
    }
    return client;
  }

  /** Returns the id of the leader as known to this member; 0 if it knows none, or has stopped. */
  public long leaderId() {
    return run.leaderId();
  }

  /** Returns whether this member is the leader. */
  public boolean isLeader() {
    return leaderId() == memberId();
  }

  /**
   * Stops the server: transfers the leadership, completes the calls in progress, and syncs the data
   * to disk. Blocks until that is done, usually for less than a second. Idempotent.
   */
  @Override
  public void close() {
    run.close();
  }

  /**
   * Stops the server like a crash of the process: calls are not answered, and data that is not yet
   * synced may be lost. For tests. Idempotent.
   */
  public void kill() {
    run.kill();
  }
}
