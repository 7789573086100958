package io.cornerstone.examples.fencing;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.host.ChildProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A child process whose output goes to a file. It does not outlive this JVM. */
final class Program implements AutoCloseable {
  private final Process process;
  private final Path output;

  Program(Path directory, List<String> command) {
    try {
      output = Files.createTempFile(directory, "output", ".log");
      process =
          ChildProcesses.OF_JVM.start(
              new ProcessBuilder(command)
                  .directory(directory.toFile())
                  .redirectErrorStream(true)
                  .redirectOutput(output.toFile()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a command to its end, and returns its output. */
  static String run(Path directory, List<String> command) {
    try (Program program = new Program(directory, command)) {
      program.awaitExit();
      assertThat(program.process.exitValue()).as("%s: %s", command, program.output()).isZero();
      return program.output();
    }
  }

  String output() {
    try {
      return new String(Files.readAllBytes(output), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Fails with the output if the process has ended. */
  void checkAlive() {
    assertThat(process.isAlive()).withFailMessage(this::output).isTrue();
  }

  void type(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  void signal(String signal) {
    command("kill", "-" + signal);
  }

  /** Sends SIGSTOP, and waits until it has taken effect. */
  void suspend() {
    signal("STOP");
    Polling.await(
        PATIENCE, "the suspension", () -> command("ps", "-o", "state=", "-p").startsWith("T"));
  }

  private String command(String... beforePid) {
    List<String> command = new ArrayList<>(List.of(beforePid));
    command.add(Long.toString(process.pid()));
    return run(output.resolveSibling("."), command);
  }

  int exitCode() {
    awaitExit();
    return process.exitValue();
  }

  void awaitExit() {
    assertThat(process.onExit()).succeedsWithin(PATIENCE.multipliedBy(3));
  }

  @Override
  public void close() {
    process.destroyForcibly();
    awaitExit();
    ChildProcesses.OF_JVM.remove(process);
  }
}
