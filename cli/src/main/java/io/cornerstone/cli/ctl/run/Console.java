package io.cornerstone.cli.ctl.run;

import io.cornerstone.internal.input.TextFile;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The process as a command sees it: streams, environment, and requests to stop. Tests create their
 * own console.
 */
public final class Console {
  private final InputStream in;
  private final PrintStream out;
  private final PrintStream err;
  private final Map<String, String> environment;
  private final CompletableFuture<Void> stopRequest = new CompletableFuture<>();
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

  public Map<String, String> environment() {
    return environment;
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
      throw new Failure(Failure.BAD_INPUT, "the input is not UTF-8");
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
   * Runs an external command on the same streams and returns its exit code. A request to stop this
   * command also terminates the external one.
   *
   * @param variables variables to add to the environment
   * @throws IOException if the command cannot be started
   */
  public int run(List<String> command, Map<String, String> variables) throws IOException {
    ProcessBuilder builder = ChildCommand.of(command, variables).inheritIO();
    if (!isProcess) {
      builder.redirectOutput(ProcessBuilder.Redirect.PIPE);
    }
    Process process = builder.start();
    // Process.destroy would also close the output, which may still be read.
    CompletableFuture<Void> unused = stopRequest.thenRun(process.toHandle()::destroy);
    if (!isProcess) {
      process.getInputStream().transferTo(out);
    }
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new Failure(Failure.INTERRUPTED, "interrupted");
    }
  }

  /** Returns a monotonic time, for measurements. */
  public long nanos() {
    return System.nanoTime();
  }
}
