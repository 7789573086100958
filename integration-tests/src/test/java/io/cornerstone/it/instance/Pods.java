package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.net.HostAndPort;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.OS;

/**
 * Processes in place of containers. Each has a loopback address of its own, so all can use the same
 * ports, and a hosts file of their JVMs stands for DNS.
 */
final class Pods implements AutoCloseable {
  static final Path ROOT = Path.of(System.getProperty("cornerstone.root", "..")).toAbsolutePath();
  static final String SECRET = "the-secret-of-this-test";

  /** The host whose address is {@code ::1}. Other tests share it, so it needs free ports. */
  static final int IPV6 = 6666;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * @param name its name in DNS, which others may share
   */
  record Pod(int host, String address, String name, Process process, Path log) {
    /** Returns the status of a request; 0 if there is no answer. */
    int status(int port, String path) {
      try {
        URI url = URI.create("http://" + HostAndPort.fromParts(address, port) + path);
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setReadTimeout(2000);
        try {
          return connection.getResponseCode();
        } finally {
          connection.disconnect();
        }
      } catch (IOException e) {
        return 0;
      }
    }

    String output() {
      try {
        return Files.readString(log);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    int exitCode() {
      return process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join().exitValue();
    }
  }

  private final Path directory;
  private final String network;
  private final List<Pod> listed = new ArrayList<>();
  private final StringBuilder records = new StringBuilder();
  private final List<Pod> all = new ArrayList<>();

  Pods(Path directory) {
    assumeTrue(OS.LINUX.isCurrentOs(), "needs all of 127.0.0.0/8");
    int unique = Ports.free(); // Tests that run at once get different networks.
    this.network = "127.%d.%d.".formatted(unique / 256, unique % 256);
    this.directory = directory;
  }

  String address(int host) {
    return host == IPV6 ? "::1" : network + host;
  }

  /** Returns the folder for the temporary files of the processes. */
  Path temporary() throws IOException {
    return Files.createDirectories(directory.resolve("tmp"));
  }

  /** Starts a process, which DNS lists under this name until it has stopped. */
  Pod start(int host, String name, List<String> command, Map<String, String> variables)
      throws IOException {
    writeHosts(address(host) + " " + name + "\n");
    Pod pod = launch(host, name, command, variables);
    listed.add(pod);
    return pod;
  }

  /** Lets DNS show a host under this name from now on, whether a process runs there or not. */
  void list(int host, String name) throws IOException {
    records.append(address(host)).append(' ').append(name).append('\n');
    writeHosts("");
  }

  /** Runs a command to its end. */
  Pod run(List<String> command, Map<String, String> variables) throws IOException {
    Pod pod = launch(0, "", command, variables);
    var _ = pod.exitCode();
    return pod;
  }

  private Pod launch(int host, String name, List<String> command, Map<String, String> variables)
      throws IOException {
    Path log = directory.resolve("log" + all.size());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(variables);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("CORNERSTONE_CACHE", "off");
    builder
        .environment()
        .put(
            "_JAVA_OPTIONS",
            "-Xmx192m -XX:TieredStopAtLevel=1 -Dsun.net.inetaddr.ttl=1 -Djava.io.tmpdir=%s"
                    .formatted(temporary())
                + " -Dsun.net.inetaddr.negative.ttl=1 -Djdk.net.hosts.file="
                + directory.resolve("hosts"));
    Pod pod = new Pod(host, address(host), name, builder.start(), log);
    all.add(pod);
    return pod;
  }

  /** Sends SIGTERM to all at once, and waits for their end. */
  void stop(List<Pod> some) throws IOException {
    some.forEach(pod -> pod.process().destroy());
    some.forEach(pod -> assertThat(pod.exitCode()).as(pod.output()).isIn(0, 143));
    unlist(some);
  }

  void kill(List<Pod> some) throws IOException {
    some.forEach(pod -> pod.process().destroyForcibly());
    some.forEach(Pod::exitCode);
    unlist(some);
  }

  private void unlist(List<Pod> some) throws IOException {
    listed.removeAll(some);
    writeHosts("");
  }

  private void writeHosts(String more) throws IOException {
    Path next = directory.resolve("hosts.next");
    Files.writeString(
        next,
        listed.stream()
            .map(pod -> pod.address() + " " + pod.name() + "\n")
            .collect(Collectors.joining("", "127.0.0.1 localhost\n" + records, more)));
    Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Waits for a condition; a failure shows the ends of the logs. */
  void await(String what, BooleanSupplier condition) {
    Eventually.holds(what, PATIENCE, condition, this::logs);
  }

  String logs() {
    StringBuilder text = new StringBuilder();
    for (Pod pod : all) {
      String output = pod.output();
      text.append("\n== ").append(pod.address()).append('\n');
      text.append(output, Math.max(0, output.length() - 3000), output.length());
    }
    return text.toString();
  }

  @Override
  public void close() {
    all.forEach(pod -> pod.process().destroyForcibly().onExit().join());
  }
}
