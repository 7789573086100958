package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.cornerstone.testkit.container.EngineContainer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A member in a container, which also holds its data. */
final class ContainerMember extends TestMember {
  /** The port for clients in the container. */
  static final int CLIENT_PORT = 2379;

  private static final int PEER_PORT = 2380;
  private static final int HEALTH_MILLIS = 2_000;
  private static final int FAILURE_LINES = 40;

  private final Factory factory;
  private volatile @Nullable EngineContainer container; // Null while the member has no data.
  private volatile boolean isPaused;

  /** Creates the container of a member. */
  interface Factory {
    EngineContainer create(String name, List<String> arguments);
  }

  ContainerMember(String name, String endpoint, Factory factory) {
    super(name, endpoint);
    this.factory = factory;
  }

  private EngineContainer container() {
    EngineContainer current = container;
    if (current == null) {
      throw new IllegalStateException("member " + name() + " was never started, or has no data");
    }
    return current;
  }

  @Override
  public boolean isRunning() {
    EngineContainer current = container;
    return current != null && current.isRunning();
  }

  @Override
  String peerUrl() {
    return "http://" + name() + ":" + PEER_PORT;
  }

  /**
   * Starts the member of a new cluster.
   *
   * @param founders the peer URLs of its members, by name
   */
  void found(Map<String, String> founders) {
    start("new", founders);
  }

  @Override
  void join(Map<String, String> peerUrls) {
    start("existing", peerUrls);
    recordRecovery();
  }

  private void start(String clusterState, Map<String, String> peerUrls) {
    EngineContainer created =
        factory.create(
            name(),
            List.of(
                "--name=" + name(),
                "--data-dir=/tmp/member",
                "--listen-client-urls=http://0.0.0.0:" + CLIENT_PORT,
                "--advertise-client-urls=" + endpoint(),
                "--listen-peer-urls=http://0.0.0.0:" + PEER_PORT,
                "--initial-advertise-peer-urls=" + peerUrl(),
                "--initial-cluster-state=" + clusterState,
                "--initial-cluster=" + initialCluster(peerUrls)));
    container = created;
    created.start();
  }

  @Override
  public void stop() {
    if (isRunning()) {
      recordOutage("is stopped");
      if (isPaused) {
        unsuspend(); // A suspended server does not react to the signal.
      }
      container().stop();
    }
  }

  @Override
  public void kill() {
    if (isRunning()) {
      recordOutage("is killed");
      container().kill();
    }
    isPaused = false;
  }

  @Override
  public void restart() {
    if (isRunning()) {
      throw new IllegalStateException("member " + name() + " is already running");
    }
    if (container == null) {
      found(Map.of(name(), peerUrl())); // The only member of a cluster, which has lost its data.
    } else {
      container().start();
    }
    isPaused = false;
    recordRecovery();
  }

  @Override
  void suspend() {
    container().pause();
    isPaused = true;
  }

  @Override
  void unsuspend() {
    container().resume();
    isPaused = false;
  }

  @Override
  void recover() {
    if (!isRunning()) {
      restart();
    } else if (isPaused) {
      resume();
    }
  }

  @Override
  void deleteData() {
    EngineContainer last = container;
    container = null;
    if (last != null) {
      last.close();
    }
  }

  /** Asks the server itself, since the engine opens the port earlier. */
  @Override
  void awaitReady() {
    if (isRunning()) {
      Polling.await(
          ServerProcess.PATIENCE, name() + " to serve clients", () -> isHealthy() || hasEnded());
    }
  }

  private boolean isHealthy() {
    try {
      URI health = URI.create(endpoint() + "/health");
      HttpURLConnection connection = (HttpURLConnection) health.toURL().openConnection();
      connection.setConnectTimeout(HEALTH_MILLIS);
      connection.setReadTimeout(HEALTH_MILLIS);
      return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    }
  }

  private boolean hasEnded() {
    if (isRunning()) {
      return false;
    }
    throw new IllegalStateException(
        "member %s exited before it served clients; its last output:%n%s"
            .formatted(name(), String.join("\n", lastOutput(FAILURE_LINES))));
  }

  @Override
  List<String> lastOutput(int lines) {
    EngineContainer current = container;
    return current == null ? List.of() : current.lastOutput(lines);
  }
}
