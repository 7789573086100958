package io.cornerstone.cli.ctl.run;

import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.text.TextFile;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * The process as a command sees it: streams, environment, and requests to stop. Tests create their
 * own console.
 */
public final class Console {
  /** The time between SIGTERM and SIGKILL for an external command. */
  public static final Duration GRACE = Duration.ofSeconds(10);

  static final int PIPE = 0x1000; // These three are S_IFIFO, S_IFMT and S_IFSOCK.
  private static final int FILE_TYPE = 0xf000;
  private static final int SOCKET = 0xc000;

  private final InputStream in;
  private final PrintStream out;
  private final PrintStream err;
  private final Map<String, String> environment;
  private final CompletableFuture<Void> stopRequest = new CompletableFuture<>();
  private final CompletableFuture<Void> outputClosed = new CompletableFuture<>();
  private final boolean isTerminal;
  private final boolean isProcess;
  private @Nullable BufferedReader reader;
  private volatile boolean handlesStop;

  private Console(
      InputStream in,
      PrintStream out,
      PrintStream err,
      Map<String, String> environment,
      boolean isProcess) {
    this.in = in;
    this.out = out;
    this.err = err;
    this.environment = Map.copyOf(environment);
    this.isTerminal = isProcess && System.console() != null;
    this.isProcess = isProcess;
  }

  /**
   * Returns a console on the given streams, without a terminal; for tests and for use within a
   * process.
   */
  public static Console of(
      InputStream in, PrintStream out, PrintStream err, Map<String, String> environment) {
    return new Console(in, out, err, environment, false);
  }

  /**
   * Returns the console of the process. Output is UTF-8 regardless of the locale, since keys and
   * values are bytes.
   */
  public static Console ofProcess(Map<String, String> environment) {
    return new Console(
        System.in, stream(FileDescriptor.out), stream(FileDescriptor.err), environment, true);
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  public PrintStream out() {
    return out;
  }

  public PrintStream err() {
    return err;
  }

  /** Writes to the output and flushes it. */
  void print(byte[] bytes) {
    boolean hasFailed;
    synchronized (out) {
      out.write(bytes, 0, bytes.length);
      hasFailed = out.checkError(); // It also flushes.
    }
    if (hasFailed && (!isProcess || isOutputPiped())) {
      outputClosed.complete(null);
    }
  }

  /** Runs code that prints several parts, with no output of another thread between them. */
  void printTogether(Runnable parts) {
    synchronized (out) {
      parts.run();
    }
  }

  /** Tells a lost reader from a full disk, which must not end a watch or the renewal of a lease. */
  private static boolean isOutputPiped() {
    try {
      int type = fileType(Path.of("/dev/stdout"));
      return type == PIPE || type == SOCKET;
    } catch (IOException | UnsupportedOperationException e) {
      return true; // The system does not tell, and a pipe is the usual cause.
    }
  }

  static int fileType(Path file) throws IOException {
    return (Integer) Files.getAttribute(file, "unix:mode") & FILE_TYPE;
  }

  /**
   * Returns the future that completes when a write finds that the output has lost its reader.
   * Callers only wait for it.
   */
  public CompletableFuture<Void> outputClosed() {
    return outputClosed;
  }

  public Map<String, String> environment() {
    return environment;
  }

  /** Prints one line on the error stream, with its control characters escaped. */
  public void remark(String line) {
    err.println(Printable.of(line));
  }

  /** Returns whether progress may be drawn on the error stream. */
  public boolean isTerminal() {
    return isTerminal;
  }

  /** Returns the next line of the input, without its line end; null at the end of the input. */
  public synchronized @Nullable String readLine() {
    try {
      BufferedReader lines = reader;
      if (lines == null) {
        lines = TextFile.lines(in);
        reader = lines;
      }
      return lines.readLine();
    } catch (CharacterCodingException e) {
      throw new Failure(Failure.BAD_INPUT, "the input is not UTF-8: save it as UTF-8");
    } catch (IOException e) {
      throw new Failure(Failure.IO, "cannot read the input: " + e.getMessage());
    }
  }

  /** Reads the input to its end. */
  public byte[] readAll() {
    try {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new Failure(Failure.IO, "cannot read the input: " + e.getMessage());
    }
  }

  /** Prompts for a password; a terminal does not echo it. */
  public String readPassword(String prompt) {
    java.io.Console terminal = isTerminal ? System.console() : null;
    if (terminal != null) {
      char[] password = terminal.readPassword("%s", prompt);
      String text = password == null ? "" : new String(password);
      if (text.indexOf('\uFFFD') >= 0) {
        throw new Failure(
            Failure.BAD_INPUT, "the locale cannot decode this password (set LC_ALL=C.UTF-8)");
      }
      return text;
    }
    out.print(prompt);
    out.flush();
    String line = readLine();
    return line == null ? "" : line;
  }

  /** Asks the command to stop. The process ends a command that does not handle the request. */
  public void requestStop() {
    stopRequest.complete(null);
  }

  /**
   * Returns a future that completes when the command should stop. A command that calls this method
   * must then stop by itself.
   */
  public CompletableFuture<Void> stopRequest() {
    handlesStop = true;
    return stopRequest.copy();
  }

  /** Returns whether the command stops by itself when asked to. */
  public boolean handlesStop() {
    return handlesStop;
  }

  /**
   * As {@link #run(List, Map, CompletableFuture)}, which only a request to stop ends early. All
   * descendants then get their signal at once.
   */
  public int run(List<String> command, Map<String, String> variables) throws IOException {
    return run(command, variables, stopRequest);
  }

  /**
   * Runs an external command on the same streams and returns its exit code. A request to stop this
   * command, or the completion of {@code stop}, terminates the external one with its descendants.
   * The readers of its output get their signal last, unless {@code stop} has completed.
   *
   * @param variables variables to add to the environment
   * @throws IOException if the command cannot be started
   */
  public int run(List<String> command, Map<String, String> variables, CompletableFuture<?> stop)
      throws IOException {
    ProcessBuilder builder = ChildCommand.of(command, variables).inheritIO();
    if (!isProcess) {
      builder.redirectOutput(ProcessBuilder.Redirect.PIPE);
    }
    Process process = builder.start();
    CompletableFuture<Integer> exit = inBackground("ctl-command", () -> awaitExit(process));
    try {
      CompletableFuture.anyOf(exit, stopRequest, stop).get();
      List<ProcessHandle> left =
          exit.isDone()
              ? List.of()
              : ProcessTree.terminate(process.toHandle(), GRACE, stop::isDone);
      left.forEach(one -> err.println("Warning: process " + one.pid() + " could not be ended"));
      return left.contains(process.toHandle()) ? Failure.ERROR : exit.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new Failure(Failure.INTERRUPTED, "interrupted");
    }
  }

  private int awaitExit(Process process) throws IOException, InterruptedException {
    if (!isProcess) {
      process.getInputStream().transferTo(out);
    }
    return process.waitFor();
  }

  /** Runs blocking work on a daemon thread, so that the command can also wait for other events. */
  public static <T> CompletableFuture<T> inBackground(String name, Callable<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable task =
        () -> {
          try {
            result.complete(work.call());
          } catch (Exception | Error e) {
            result.completeExceptionally(e);
          }
        };
    Thread thread = Executors.defaultThreadFactory().newThread(task);
    thread.setName(name);
    thread.setDaemon(true);
    thread.start();
    return result;
  }

  /** Returns a monotonic time, for measurements. */
  public long nanos() {
    return System.nanoTime();
  }
}
