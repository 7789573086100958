package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.run.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Runs {@code ctl} in this JVM, with its own streams, against one server. */
final class CtlInProcess {

  private final String endpoint;

  CtlInProcess(String endpoint) {
    this.endpoint = endpoint;
  }

  /** Runs a command to its end. */
  CommandResult run(String input, Map<String, String> variables, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        Console.of(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            variables);
    int exitCode = Ctl.run(command(arguments), console);
    return new CommandResult(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }

  /** Starts a command that runs until it is stopped. */
  Running start(String... arguments) {
    return new Running(command(arguments), true);
  }

  /** As {@link #start}, with an output on which every write fails. */
  Running startWithoutReader(String... arguments) {
    return new Running(command(arguments), false);
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add("--endpoints=" + endpoint);
    command.add("--command-timeout=15s"); // The default of 5 s is too short on a busy machine.
    command.addAll(List.of(arguments));
    return command;
  }

  /** A running command. */
  static final class Running implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    // A piped stream refuses writes whenever the thread of the last read has ended.
    private final Pipe keyboard;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Console console;
    private final CompletableFuture<Integer> exitCode;

    private Running(List<String> command, boolean hasReader) {
      try {
        keyboard = Pipe.open();
        console =
            Console.of(
                Channels.newInputStream(keyboard.source()),
                new PrintStream(hasReader ? out : new PipedOutputStream(), true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      exitCode = CompletableFuture.supplyAsync(() -> Ctl.run(command, console), thread);
    }

    /** Writes to the input of the command. */
    void type(String input) {
      try {
        Channels.newOutputStream(keyboard.sink()).write(input.getBytes(UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Returns the output so far. */
    String printed() {
      return out.toString(UTF_8);
    }

    /** Returns the error output so far. */
    String complained() {
      return err.toString(UTF_8);
    }

    /** Waits until the output starts with this text. */
    void awaitPrinted(String expected) {
      Until.holds(
          "it prints " + expected,
          PATIENCE,
          () -> printed().startsWith(expected),
          () -> "it printed " + printed() + complained());
    }

    /** Waits until the command ends by itself and returns its exit code. */
    int awaitExit() {
      return exitCode.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Asks the command to stop, as a signal does, and returns its exit code. */
    int stop() {
      console.requestStop();
      return awaitExit();
    }

    /** Stops the command and closes its input. */
    @Override
    public void close() {
      console.requestStop();
      try {
        keyboard.sink().close();
        keyboard.source().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      thread.shutdownNow();
    }
  }
}
