package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A running command and its output so far. {@link #close} kills it. */
final class RunningCommand implements AutoCloseable {
  private static final long POLL_MILLIS = 10;

  private final List<String> command;
  private final Process process;
  private final Path out;
  private final Path err;

  private RunningCommand(List<String> command, Process process, Path out, Path err) {
    this.command = command;
    this.process = process;
    this.out = out;
    this.err = err;
  }

  /** Starts a command with additional environment variables and an input. */
  static RunningCommand start(List<String> command, Map<String, String> variables, String input) {
    RunningCommand running = startOpen(command, variables);
    try (OutputStream stdin = running.process.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
      return running;
    } catch (IOException e) {
      running.close();
      throw new UncheckedIOException(e);
    }
  }

  /** As {@link #start}, with an input that stays open for {@link #type}. */
  static RunningCommand startOpen(List<String> command, Map<String, String> variables) {
    try {
      Path out = Files.createTempFile("command-", ".out");
      Path err = Files.createTempFile("command-", ".err");
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
      builder.environment().keySet().removeIf(key -> key.startsWith("ETCD"));
      builder.environment().putAll(variables);
      return new RunningCommand(command, builder.start(), out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a command to its end. */
  static CommandResult run(
      List<String> command, Map<String, String> variables, String input, Duration timeout) {
    try (RunningCommand running = start(command, variables, input)) {
      return running.awaitExit(timeout);
    }
  }

  /** Writes to the input of a command that was started by {@link #startOpen}. */
  void type(String input) {
    try {
      OutputStream stdin = process.getOutputStream();
      stdin.write(input.getBytes(UTF_8));
      stdin.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Suspends the process (SIGSTOP). */
  void pause() {
    signal("STOP");
  }

  /** Resumes the process (SIGCONT). */
  void resume() {
    signal("CONT");
  }

  private void signal(String signal) {
    List<String> kill = List.of("kill", "-" + signal, Long.toString(process.pid()));
    CommandResult result = run(kill, Map.of(), "", Duration.ofSeconds(10));
    if (result.exitCode() != 0) {
      throw new AssertionError(kill + " failed: " + result);
    }
  }

  /** Sends SIGTERM and waits for the exit. */
  CommandResult stop(Duration timeout) {
    process.destroy();
    return awaitExit(timeout);
  }

  CommandResult awaitExit(Duration timeout) {
    if (!hasExited(timeout.toMillis())) {
      throw new AssertionError(
          command + " is still running after " + timeout + "; output:\n" + printed());
    }
    return new CommandResult(process.exitValue(), read(out), read(err));
  }

  /** Returns the output stream so far. */
  String output() {
    return read(out);
  }

  /** Waits until the output has at least {@code length} characters, and returns all of it. */
  String awaitOutput(int length, Duration timeout) {
    return await(this::output, text -> text.length() >= length, timeout);
  }

  /** Waits until the output contains a text, and returns all of it. */
  String awaitOutput(String text, Duration timeout) {
    return await(this::output, printed -> printed.contains(text), timeout);
  }

  /** Waits until either stream contains a text, and returns both. */
  String awaitText(String text, Duration timeout) {
    return await(this::printed, printed -> printed.contains(text), timeout);
  }

  private String await(Supplier<String> source, Predicate<String> isEnough, Duration timeout) {
    for (long waited = 0; waited < timeout.toMillis(); waited += POLL_MILLIS) {
      String text = source.get();
      if (isEnough.test(text)) {
        return text;
      }
      if (hasExited(POLL_MILLIS) && !isEnough.test(source.get())) {
        throw new AssertionError(command + " has exited; output:\n" + printed());
      }
    }
    throw new AssertionError(command + " timed out after " + timeout + "; output:\n" + printed());
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Kills the command if it is still running. */
  @Override
  public void close() {
    process.destroyForcibly();
    hasExited(TimeUnit.SECONDS.toMillis(10));
    try {
      Files.deleteIfExists(out);
      Files.deleteIfExists(err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean hasExited(long millis) {
    try {
      return process.waitFor(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Returns both streams so far. */
  String printed() {
    return read(out) + read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
