package io.cornerstone.cli.ctl;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Failure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntBiFunction;

/** Runs the control command as a process. */
public final class CtlProcess {
  /** Leaves time to end an external command, and then to release its lock. */
  private static final long STOP_SECONDS = Console.GRACE.toSeconds() + 5;

  private CtlProcess() {}

  /**
   * Runs a command and exits the JVM with its exit code. On SIGINT or SIGTERM, a command that holds
   * a lock or a leadership releases it first and then determines the exit code; any other command
   * ends with the JVM's exit code for the signal.
   */
  public static void main(List<String> arguments) {
    main(arguments, Ctl::run);
  }

  /** Runs another command of the program in the same way. */
  public static void main(List<String> arguments, ToIntBiFunction<List<String>, Console> command) {
    Console console = Console.ofProcess(RawArguments.environment());
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    Runtime.getRuntime()
        .addShutdownHook(Executors.defaultThreadFactory().newThread(() -> stop(console, ended)));
    int exitCode = run(arguments, console, command);
    ended.complete(exitCode);
    System.exit(exitCode);
  }

  private static int run(
      List<String> arguments, Console console, ToIntBiFunction<List<String>, Console> command) {
    try {
      return command.applyAsInt(RawArguments.of(arguments, RawArguments.COMMAND_LINE), console);
    } catch (Failure e) {
      console.remark("Error: " + e.text());
      return e.exitCode();
    }
  }

  private static void stop(Console console, CompletableFuture<Integer> ended) {
    if (ended.isDone() || !console.handlesStop()) {
      return;
    }
    console.requestStop();
    try {
      Runtime.getRuntime().halt(ended.get(STOP_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      Runtime.getRuntime().halt(1);
    }
  }
}
