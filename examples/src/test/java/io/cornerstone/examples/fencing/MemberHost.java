package io.cornerstone.examples.fencing;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** The host of one member: a shell with the variables of the page on recovery, and its server. */
final class MemberHost implements AutoCloseable {
  private static final String JAVA =
      "\"$JAVA\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m io.cornerstone.cli.server.Main";

  private final Path directory;
  private final String name;
  private final String clientUrl = "http://127.0.0.1:" + Ports.free();
  private final String peerAddress = "127.0.0.1:" + Ports.free();
  private final Map<String, String> variables = new TreeMap<>();
  private Optional<Program> server = Optional.empty();

  /** The hosts share their working directory, so the files of a procedure need not be copied. */
  MemberHost(Path directory, String name) {
    this.directory = directory;
    this.name = name;
    variables.put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    variables.put("NAME", name);
    variables.put("PEER_URL", "http://" + peerAddress);
    variables.put("DATA", name);
    variables.put("KEPT", "kept");
  }

  String clientUrl() {
    return clientUrl;
  }

  String peerAddress() {
    return peerAddress;
  }

  /** Returns this member as a part of {@code --initial-cluster}. */
  String entry() {
    return name + "=http://" + peerAddress;
  }

  void set(String variable, String value) {
    variables.put(variable, value);
  }

  /** Sets the usual flags: those of this host, and these. */
  void setFlags(String ofCluster) {
    set(
        "FLAGS",
        ("--name %1$s --data-dir %1$s --listen-client-urls %2$s --advertise-client-urls %2$s"
                + " --listen-peer-urls http://%3$s --initial-advertise-peer-urls http://%3$s %4$s")
            .formatted(name, clientUrl, peerAddress, ofCluster));
  }

  /**
   * Runs commands, and returns their output. As the page says, one refusal means to repeat them.
   */
  String run(String commands) {
    AtomicReference<String> output = new AtomicReference<>("");
    Polling.await(
        PATIENCE.multipliedBy(3),
        "a healthy cluster",
        () -> {
          try (Program shell = shell(JAVA, commands)) {
            boolean isDone = shell.exitCode() == 0;
            output.set(shell.output());
            assertThat(isDone || shell.output().contains("unhealthy cluster"))
                .as("%s: %s", commands, output)
                .isTrue();
            return isDone;
          }
        });
    return output.toString();
  }

  Program start() {
    return start("cornerstone $FLAGS");
  }

  Program start(String command) {
    close();
    server = Optional.of(shell("exec " + JAVA, command));
    return server.orElseThrow();
  }

  boolean isListening() {
    try (Socket socket = new Socket("127.0.0.1", URI.create("//" + peerAddress).getPort())) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  void awaitReady() {
    Program running = server.orElseThrow();
    Polling.await(
        PATIENCE.multipliedBy(3),
        name + " to be ready",
        () -> {
          running.checkAlive();
          return running.output().contains("published local member");
        });
  }

  private Program shell(String program, String commands) {
    List<String> command = new ArrayList<>(List.of("env"));
    variables.forEach((variable, value) -> command.add(variable + "=" + value));
    String script = "cornerstone() { " + program + " \"$@\"; }\n" + commands;
    command.addAll(List.of("bash", "-euo", "pipefail", "-c", script));
    return new Program(directory, command);
  }

  /** Kills the server. */
  @Override
  public void close() {
    server.ifPresent(Program::close);
    server = Optional.empty();
  }
}
