package io.cornerstone.cli.server;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.server.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts an installed etcd to find out whether it accepts its flags. */
final class RealEtcdStart {
  /** The verdict if the server starts. */
  static final int RUNS = -1;

  private static final String SERVING = "ready to serve client requests";
  private static final String SERVING_3_4 = "serving client traffic insecurely";

  private RealEtcdStart() {}

  /** Arguments and environment of a process. */
  record Input(List<String> arguments, Map<String, String> environment) {}

  /** Returns flags for a single member on free ports, with its data in {@code directory}. */
  static List<String> base(Path directory) {
    String clientUrl = "http://127.0.0.1:" + FreePorts.one();
    String peerUrl = "http://127.0.0.1:" + FreePorts.one();
    return List.of(
        "--data-dir=" + directory.resolve("data"),
        "--listen-client-urls=" + clientUrl,
        "--advertise-client-urls=" + clientUrl,
        "--listen-peer-urls=" + peerUrl,
        "--initial-advertise-peer-urls=" + peerUrl,
        "--initial-cluster=default=" + peerUrl,
        "--logger=zap",
        "--log-outputs=stderr");
  }

  /** Returns the exit code of etcd, or {@link #RUNS}; skips the test if etcd is not installed. */
  static int verdict(Input input) throws IOException {
    Optional<Path> etcd = find();
    assumeTrue(etcd.isPresent(), "etcd is not installed: skipped on this machine");
    List<String> command = new ArrayList<>(List.of(etcd.orElseThrow().toString()));
    command.addAll(input.arguments());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
    builder.environment().putAll(input.environment());
    Process process = builder.start();
    try (BufferedReader output =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.contains(SERVING) || line.contains(SERVING_3_4)) {
          return RUNS;
        }
      }
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Returns what {@code etcd --version} prints; empty if etcd is not installed. */
  static String version() throws IOException {
    Optional<Path> etcd = find();
    if (etcd.isEmpty()) {
      return "";
    }
    Process process = new ProcessBuilder(etcd.get().toString(), "--version").start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static Optional<Path> find() {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.of(path.split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, "etcd"))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
