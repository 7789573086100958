package io.cornerstone.cli.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.text.FileNames;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The log of this process: writes the lines of SLF4J loggers and of gRPC to its outputs. A failing
 * output does not affect the process; standard error gets a single message about it. Thread-safe.
 */
public final class ProcessLog {
  private static final String PROVIDER_KEY = "slf4j.provider";
  private static final String VERBOSITY_KEY = "slf4j.internal.verbosity";

  /** gRPC writes one debug line per HTTP/2 frame. */
  private static final String CHATTY = "io.grpc.";

  /** These log a stack trace for every message or connection that cannot be decoded. */
  private static final Set<String> FLOODING =
      Set.of(
          "io.grpc.internal.SerializeReentrantCallsDirectExecutor",
          "io.grpc.netty.shaded.io.grpc.netty.NettyServerTransport.connections");

  private static volatile @Nullable ProcessLog current;

  private final InstantSource clock;
  private final int leastLevel;
  private final LogLayout layout;
  private final PrintStream err;

  @GuardedBy("this")
  private final List<LogOutput> outputs;

  @GuardedBy("this")
  private boolean hasFailed;

  /** Null while each thread writes its lines itself. */
  private volatile @Nullable LogThread thread;

  ProcessLog(LogSettings settings, List<LogOutput> outputs, InstantSource clock, PrintStream err) {
    this.clock = clock;
    this.leastLevel = leastLevel(settings.level());
    this.layout = new LogLayout(settings.format());
    this.outputs = new ArrayList<>(outputs);
    this.err = err;
  }

  /**
   * Makes this the log of the process, in place of an earlier one. Must be called before the first
   * logger is created: otherwise SLF4J has already chosen another provider, and only {@link
   * #always} writes to this log. A provider given by the system property {@code slf4j.provider} is
   * kept.
   *
   * @throws IOException if an output cannot be opened
   */
  public static void start(
      LogSettings settings, InstantSource clock, PrintStream out, PrintStream err)
      throws IOException {
    final List<LogOutput> outputs = new ArrayList<>();
    for (String name : settings.outputs()) {
      outputs.add(output(name, settings.rotation(), clock, out, err));
    }
    current = new ProcessLog(settings, outputs, clock, err);
    setUnlessGiven(PROVIDER_KEY, LogProvider.class.getName());
    setUnlessGiven(VERBOSITY_KEY, "WARN");
    NetworkLog.capture();
  }

  private static void setUnlessGiven(String key, String value) {
    if (System.getProperty(key) == null) {
      System.setProperty(key, value);
    }
  }

  private static LogOutput output(
      String name,
      Optional<LogRotation> rotation,
      InstantSource clock,
      PrintStream out,
      PrintStream err)
      throws IOException {
    if (!LogSettings.isFile(name)) {
      return stream(name.equals("stdout") ? out : err);
    }
    try {
      final Path file = FileNames.printablePath(name);
      return FileOutput.open(
          file, rotation.map(r -> new LogBackups(file, r, housekeeper())), clock);
    } catch (InvalidPathException e) {
      throw new IOException("log output is not a path: " + e.getMessage(), e);
    }
  }

  private static LogOutput stream(PrintStream stream) {
    return line -> {
      stream.write(line.getBytes(StandardCharsets.UTF_8));
      stream.flush();
    };
  }

  private static Executor housekeeper() {
    return Executors.newSingleThreadExecutor(task -> {
      final Thread thread = Executors.defaultThreadFactory().newThread(task);
      thread.setName("log-backups");
      thread.setDaemon(true);
      return thread;
    });
  }

  /** Returns the log of the process; null if it was not started. */
  static @Nullable ProcessLog current() {
    return current;
  }

  /**
   * Logs a line at level info, regardless of the configured level: for lines that supervisors wait
   * for.
   *
   * @param fields fields after the message, in order
   */
  public static void always(String message, Map<String, Object> fields) {
    final ProcessLog log = current;
    if (log != null) {
      log.write(Level.INFO, CallSite.caller(), () -> new MessageParts(message, fields), null);
    }
  }

  /**
   * Formats and writes lines on a separate thread from now on. {@link #finish} must be called
   * before the process exits.
   */
  public static void writeInBackground() {
    final ProcessLog log = current;
    if (log != null && log.thread == null) {
      log.thread = new LogThread();
    }
  }

  /** Waits until all lines are written, but at most two seconds. */
  public static void finish() {
    final ProcessLog log = current;
    final LogThread thread = log == null ? null : log.thread;
    if (thread != null) {
      thread.close();
    }
  }

  boolean isEnabled(String logger, Level level) {
    final boolean isFrame = logger.startsWith(CHATTY) && level.toInt() < Level.INFO.toInt();
    return level.toInt() >= leastLevel && !isFrame && !FLOODING.contains(logger);
  }

  /**
   * Writes a line.
   *
   * @param message supplies the message on the thread that writes it
   */
  void write(
      Level level, String caller, Supplier<MessageParts> message, @Nullable Throwable failure) {
    final long wallMillis = clock.millis();
    final LogThread writer = thread;
    if (writer == null) {
      print(new LogLine(level, wallMillis, caller, message.get(), failure));
    } else {
      writer.execute(() -> {
        printDropped(writer.takeDropped());
        print(new LogLine(level, wallMillis, caller, message.get(), failure));
      });
    }
  }

  private void printDropped(long count) {
    if (count > 0) {
      final MessageParts message =
          new MessageParts("log lines were dropped", Map.of("count", count));
      print(new LogLine(Level.WARN, clock.millis(), "log/ProcessLog", message, null));
    }
  }

  private void print(LogLine line) {
    final String text = layout.print(line);
    synchronized (this) {
      for (LogOutput output : outputs) {
        try {
          output.write(text);
        } catch (IOException e) {
          failed(e);
        }
      }
    }
  }

  @GuardedBy("this")
  private void failed(IOException failure) {
    if (!hasFailed) {
      hasFailed = true;
      err.println("cornerstone-server: cannot write the log: " + failure.getMessage());
    }
  }

  private static int leastLevel(String name) {
    return switch (name) {
      case "debug" -> Level.DEBUG.toInt();
      case "info" -> Level.INFO.toInt();
      case "warn" -> Level.WARN.toInt();
      case "error" -> Level.ERROR.toInt();
      default -> Integer.MAX_VALUE;
    };
  }
}
