package io.cornerstone.server.env;

import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * The logger of the server's classes. It accepts SLF4J patterns and writes to {@link Log}. It also
 * copies lines of level info or higher to the current thread's {@link Sink}, if any. Each thread
 * belongs to one member, so the test kit gets the lines of each member, whatever the provider and
 * its level. Thread-safe.
 */
public final class ServerLog {
  private static final ThreadLocal<@Nullable Sink> SINK = new ThreadLocal<>();

  private static final ThreadLocal<Boolean> IS_MANAGED = ThreadLocal.withInitial(() -> false);

  /** The program sets it: in a JVM that is only a server, the details stay at level info. */
  private static final String KEEPS_DETAILS = "cornerstone.internal.logDetails";

  private final Log log;

  /** Receives lines on the thread that logs them. Must not block or throw. */
  @FunctionalInterface
  public interface Sink {
    void accept(String level, String message, @Nullable Throwable failure);
  }

  ServerLog(Logger logger) {
    this.log = new Log(logger, ServerLog.class);
  }

  public static ServerLog of(Class<?> owner) {
    return new ServerLog(LoggerFactory.getLogger(owner));
  }

  /** Sets the sink of the current thread, or removes it; returns the previous one. */
  public static @Nullable Sink copyTo(@Nullable Sink sink) {
    final Sink previous = SINK.get();
    SINK.set(sink);
    return previous;
  }

  /**
   * Sets whether the current thread works for a member that an instance manages; returns the
   * previous value. The instance tells what matters to an application, so the member's information
   * is logged at level debug.
   */
  public static boolean setManaged(boolean isManaged) {
    final boolean previous = IS_MANAGED.get();
    IS_MANAGED.set(isManaged);
    return previous;
  }

  public boolean isDebugEnabled() {
    return log.isDebugEnabled();
  }

  public void debug(String pattern, @Nullable Object... arguments) {
    log.debug(pattern, arguments);
  }

  public void info(String pattern, @Nullable Object... arguments) {
    copy(Level.INFO, pattern, arguments);
    if (IS_MANAGED.get() && !Boolean.getBoolean(KEEPS_DETAILS)) {
      debug(pattern, arguments);
    } else {
      log.info(pattern, arguments);
    }
  }

  /** Logs at level info also for a member that an instance manages. */
  public void notice(String pattern, @Nullable Object... arguments) {
    copy(Level.INFO, pattern, arguments);
    log.info(pattern, arguments);
  }

  public void warn(String pattern, @Nullable Object... arguments) {
    copy(Level.WARN, pattern, arguments);
    log.warn(pattern, arguments);
  }

  /** Warns of a state that needs an operator, unless an instance mends it by itself. */
  public void warnUnlessManaged(String pattern, @Nullable Object... arguments) {
    if (IS_MANAGED.get()) {
      info(pattern, arguments);
    } else {
      warn(pattern, arguments);
    }
  }

  public void error(String pattern, @Nullable Object... arguments) {
    copy(Level.ERROR, pattern, arguments);
    log.error(pattern, arguments);
  }

  private static void copy(Level level, String pattern, @Nullable Object[] arguments) {
    final Sink sink = SINK.get();
    if (sink != null) {
      final FormattingTuple line = MessageFormatter.arrayFormat(pattern, arguments);
      sink.accept(level.name(), Printable.of(line.getMessage()), line.getThrowable());
    }
  }
}
