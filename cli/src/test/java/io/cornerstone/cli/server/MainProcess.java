package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.cornerstone.server.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The command line in a JVM of its own. The test's time limit ends all waits. */
final class MainProcess implements AutoCloseable {
  static final String MEMBER =
      "--listen-client-urls=http://CLIENT --advertise-client-urls=http://CLIENT"
          + " --listen-peer-urls=http://PEER --initial-advertise-peer-urls=http://PEER";
  static final String INSTANCE = MEMBER + " --join=PEER --bootstrap-expect=1";
  static final String GATEWAY = "gateway start --listen-addr=CLIENT --endpoints=PEER";
  static final String PROXY = "grpc-proxy start --listen-addr=CLIENT --endpoints=PEER";

  private final Process process;
  private final Path output;

  /** Replaces the words CLIENT and PEER in the line by free addresses. */
  MainProcess(Path directory, String line, Map<String, String> variables, String... jvmFlags)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
    command.addAll(List.of(jvmFlags));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToList(
                line.replace("CLIENT", "127.0.0.1:" + FreePorts.one())
                    .replace("PEER", "127.0.0.1:" + FreePorts.one())));
    output = Files.createTempFile(directory, "output", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().clear();
    builder.environment().putAll(variables);
    process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  /** Returns all output once it contains the text. */
  String awaitOutput(String text) throws IOException, InterruptedException {
    while (!output().contains(text)) {
      if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
        assertThat(output()).contains(text);
      }
    }
    return output();
  }

  int awaitExit() throws InterruptedException {
    return process.waitFor();
  }

  /** Sends SIGTERM and returns the exit code. */
  int stop() throws InterruptedException {
    process.destroy();
    return awaitExit();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
