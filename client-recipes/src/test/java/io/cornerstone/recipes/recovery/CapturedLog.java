package io.cornerstone.recipes.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** Collects what SLF4J's simple logger writes until it is closed; some loggers from level info. */
public final class CapturedLog implements AutoCloseable {
  private final PrintStream original = System.err;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final Map<Logger, Integer> levels = new HashMap<>();

  public CapturedLog(String... loggers) {
    for (String name : loggers) {
      Logger logger = LoggerFactory.getLogger(name);
      levels.put(logger, swapLevel(logger, LocationAwareLogger.INFO_INT));
    }
    System.setErr(new PrintStream(written, true, UTF_8));
  }

  /** The lines that contain a text. */
  public List<String> lines(String text) {
    return written.toString(UTF_8).lines().filter(line -> line.contains(text)).toList();
  }

  /** Forgets the lines so far, such as those of a simulation's earlier seed. */
  public void clear() {
    written.reset();
  }

  @Override
  public void close() {
    System.setErr(original);
    levels.forEach(CapturedLog::swapLevel);
  }

  /** The simple logger has no API for that. */
  private static int swapLevel(Logger logger, int level) {
    try {
      Field field = logger.getClass().getDeclaredField("currentLogLevel");
      field.setAccessible(true);
      int before = field.getInt(logger);
      field.setInt(logger, level);
      return before;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot set the level of " + logger, e);
    }
  }
}
