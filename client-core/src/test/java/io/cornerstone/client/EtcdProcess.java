package io.cornerstone.client;

import io.cornerstone.client.fake.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process of the etcd on the PATH, as a cluster of one member. It can be killed and restarted.
 */
final class EtcdProcess implements AutoCloseable {
  private final Path directory;
  private final String clientUrl;
  private final String peerUrl;
  private final List<String> more;
  private @Nullable Process process;

  EtcdProcess(Path directory) {
    this(directory, "http", List.of());
  }

  EtcdProcess(Path directory, String scheme, List<String> more) {
    this.directory = directory;
    this.more = more;
    this.clientUrl = scheme + "://127.0.0.1:" + FreePorts.one();
    this.peerUrl = "http://127.0.0.1:" + FreePorts.one();
  }

  static boolean isInstalled() {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.of(path.split(":")).anyMatch(dir -> Files.isExecutable(Path.of(dir, "etcd")));
  }

  String endpoint() {
    return clientUrl;
  }

  void start() {
    List<String> basis =
        List.of(
            "etcd",
            "--name=real",
            "--data-dir=" + directory.resolve("data"),
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=real=" + peerUrl,
            // etcd waits for an election timeout at every start.
            "--heartbeat-interval=20",
            "--election-timeout=200",
            "--bcrypt-cost=4",
            "--log-level=error");
    List<String> command = Stream.concat(basis.stream(), more.stream()).toList();
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("etcd.log").toFile())
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process without a clean shutdown. */
  void kill() {
    Process running = process;
    if (running == null) {
      return;
    }
    running.destroyForcibly();
    try {
      running.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process = null;
  }

  @Override
  public void close() {
    kill();
  }
}
