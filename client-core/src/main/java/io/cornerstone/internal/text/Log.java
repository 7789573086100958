package io.cornerstone.internal.text;

import java.util.Arrays;
import org.jspecify.annotations.NullUnmarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * The logger of all our classes. It passes each line through {@link Printable} to SLF4J, so that no
 * name can forge a line. Patterns are those of SLF4J: a failure is the last argument, and its stack
 * trace stays as it is. Thread-safe.
 */
@NullUnmarked // Arguments may be null.
public final class Log {
  private final Logger logger;
  private final String boundary;
  private final boolean takesArguments;

  /**
   * @param boundary the class whose caller a provider reports as the source of a line
   */
  public Log(Logger logger, Class<?> boundary) {
    this.logger = logger;
    this.boundary = boundary.getName();
    String provider = logger.getClass().getName();
    this.takesArguments =
        provider.startsWith("ch.qos.logback.") || provider.startsWith("org.apache.logging.slf4j.");
  }

  /** Returns the logger with the name of a class. */
  public static Log of(Class<?> owner) {
    return new Log(LoggerFactory.getLogger(owner), Log.class);
  }

  public boolean isDebugEnabled() {
    return logger.isDebugEnabled();
  }

  public void debug(String pattern, Object... arguments) {
    if (logger.isDebugEnabled()
        && !writeLocated(LocationAwareLogger.DEBUG_INT, pattern, arguments)) {
      logger.debug(Printable.of(pattern), escaped(arguments));
    }
  }

  public void info(String pattern, Object... arguments) {
    if (logger.isInfoEnabled() && !writeLocated(LocationAwareLogger.INFO_INT, pattern, arguments)) {
      logger.info(Printable.of(pattern), escaped(arguments));
    }
  }

  public void warn(String pattern, Object... arguments) {
    if (logger.isWarnEnabled() && !writeLocated(LocationAwareLogger.WARN_INT, pattern, arguments)) {
      logger.warn(Printable.of(pattern), escaped(arguments));
    }
  }

  public void error(String pattern, Object... arguments) {
    if (logger.isErrorEnabled()
        && !writeLocated(LocationAwareLogger.ERROR_INT, pattern, arguments)) {
      logger.error(Printable.of(pattern), escaped(arguments));
    }
  }

  /** Writes the line if the provider reports callers, and returns whether it does. */
  private boolean writeLocated(int level, String pattern, Object[] arguments) {
    if (!(logger instanceof LocationAwareLogger located)) {
      return false;
    }
    if (takesArguments) {
      // Filters, JSON layouts and error trackers tell lines apart by their pattern.
      int last = arguments.length - 1;
      Throwable failure = last >= 0 && arguments[last] instanceof Throwable thrown ? thrown : null;
      Object[] values = Arrays.copyOf(escaped(arguments), failure == null ? last + 1 : last);
      located.log(
          null,
          boundary,
          level,
          Printable.of(pattern),
          values.length == 0 ? null : values,
          failure);
    } else {
      // Some providers, such as that of SLF4J 1.7 for the JDK, ignore arguments in this call.
      FormattingTuple line = MessageFormatter.arrayFormat(pattern, arguments);
      located.log(
          null, boundary, level, Printable.of(line.getMessage()), null, line.getThrowable());
    }
    return true;
  }

  /** Harmless arguments keep their types, which the fields of the server's log show. */
  private static Object[] escaped(Object[] arguments) {
    Object[] safe = new Object[arguments.length];
    for (int i = 0; i < arguments.length; i++) {
      Object argument = arguments[i];
      boolean isFailure = i == arguments.length - 1 && argument instanceof Throwable;
      safe[i] = isFailure ? argument : escapedArgument(argument);
    }
    return safe;
  }

  private static Object escapedArgument(Object argument) {
    // SLF4J prints arrays, and survives a failing toString. It would take a last failure away.
    String text = MessageFormatter.format("{}", argument, null).getMessage();
    String safe = Printable.of(text);
    return safe.equals(text) ? argument : safe;
  }
}
