package io.cornerstone.benchmarks.embedded;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The process of an {@link Instance}. */
final class InstanceProcess implements AutoCloseable {
  private static final List<String> JVM_FLAGS =
      List.of("-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error");

  private final Process process;
  private final BufferedReader output;

  /** Keeps the last count of a thread that has ended. */
  private final Map<Path, Long> switchesByThread = new HashMap<>();

  InstanceProcess(String classPath, String mainClass, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", classPath, mainClass));
    command.addAll(arguments);
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    output = process.inputReader(StandardCharsets.UTF_8);
  }

  CompletableFuture<Long> ask(String command) {
    try {
      process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return nextAnswer();
  }

  CompletableFuture<Long> nextAnswer() {
    return CompletableFuture.supplyAsync(this::read, task -> new Thread(task).start())
        .orTimeout(3, TimeUnit.MINUTES);
  }

  private long read() {
    StringBuilder printed = new StringBuilder();
    try {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(Instance.ANSWER)) {
          return Long.parseLong(line.substring(Instance.ANSWER.length()));
        }
        printed.append(line).append('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new IllegalStateException("the instance has ended:\n" + printed);
  }

  /** Returns the processor time so far, with compilation and garbage collection. */
  Duration cpu() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** Returns how often the threads have left a processor so far. Needs Linux. */
  long threadSwitches() throws IOException {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(directory().resolve("task"))) {
      for (Path thread : threads) {
        try {
          switchesByThread.put(thread, sumOfStatus(thread, "ctxt_switches:"));
        } catch (IOException e) {
          // The thread has just ended.
        }
      }
    }
    return switchesByThread.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Needs Linux. */
  double residentMegabytes() throws IOException {
    return sumOfStatus(directory(), "VmRSS:") / 1024.0;
  }

  private Path directory() {
    return Path.of("/proc/" + process.pid());
  }

  private static long sumOfStatus(Path directory, String name) throws IOException {
    return Files.readAllLines(directory.resolve("status")).stream()
        .filter(line -> line.contains(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  /** Kills the process. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
