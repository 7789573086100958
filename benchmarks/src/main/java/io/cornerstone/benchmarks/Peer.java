package io.cornerstone.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A client in the comparison. Each runs in a separate process, since they need conflicting versions
 * of gRPC and Netty.
 *
 * @param name name of the client in the table
 * @param jar jar with the client and all its dependencies
 * @param mainClass main class, which runs {@link PeerLoad} or {@link RecipeLoad} with the client
 */
public record Peer(String name, Path jar, String mainClass) {
  private static final List<String> JVM_FLAGS =
      List.of(
          "-Xms512m", "-Xmx512m", "-XX:+UseG1GC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error");

  public boolean isBuilt() {
    return Files.isRegularFile(jar);
  }

  /**
   * Runs the load and waits for its end.
   *
   * @param arguments arguments of the main class
   * @throws IllegalStateException with the output of the process, if it fails
   */
  public List<PeerResult> run(List<String> arguments, PrintStream out)
      throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command(arguments)).redirectErrorStream(true).start();
    List<PeerResult> results = new ArrayList<>();
    StringBuilder printed = new StringBuilder();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Optional<PeerResult> result = PeerResult.parse(line);
        if (result.isPresent()) {
          results.add(result.get());
          out.println("  " + line);
        } else {
          printed.append(line).append('\n');
        }
      }
    } finally {
      process.destroyForcibly();
    }
    if (process.waitFor() != 0) {
      throw new IllegalStateException(name + " failed; output:\n" + printed);
    }
    return results;
  }

  private List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", jar.toString(), mainClass));
    command.addAll(arguments);
    return command;
  }
}
