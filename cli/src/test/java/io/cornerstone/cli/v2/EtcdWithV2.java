package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of the installed etcd with {@code --enable-v2}. */
public final class EtcdWithV2 implements AutoCloseable {
  private final Process process;
  private final V2Http http;

  /** Skips the test unless etcd 3.4 is installed. */
  public EtcdWithV2(Path dir, String name, String... flags) throws IOException {
    assumeTrue(run("etcd", "--version").contains("Version: 3.4."), "etcd 3.4 is not installed");
    String client = "http://127.0.0.1:" + FreePorts.one();
    String peer = "http://127.0.0.1:" + FreePorts.one();
    List<String> command =
        new ArrayList<>(
            List.of(
                "etcd",
                "--enable-v2",
                "--name=" + name,
                "--data-dir=" + dir.resolve(name),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer));
    command.addAll(
        flags.length == 0
            ? List.of(
                "--initial-cluster=" + name + "=" + peer,
                "--heartbeat-interval=20",
                "--election-timeout=200")
            : List.of(flags));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve(name + ".log").toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
    this.process = builder.start();
    this.http = new V2Http(URI.create(client), "");
  }

  /** Returns the output of a program, or why it could not run. */
  static String run(String... command) {
    try {
      return new String(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .start()
              .getInputStream()
              .readAllBytes(),
          UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** Waits until etcd has stored its cluster version, which takes an index of the v2 store. */
  public V2Http ready() {
    Waits.until(
        "etcd is ready",
        () -> {
          try (InputStream in = http.url().resolve("/version").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8).contains("\"etcdcluster\":\"3.");
          } catch (IOException e) {
            return false;
          }
        });
    return http;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
