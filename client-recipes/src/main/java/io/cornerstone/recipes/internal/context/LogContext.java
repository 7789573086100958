package io.cornerstone.recipes.internal.context;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Log;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.MDC;

/** The values that a thread adds to its log lines, such as a trace id: a copy of SLF4J's MDC. */
public record LogContext(Map<String, String> values) {
  private static final Log LOG = Log.of(LogContext.class);

  public static LogContext ofThisThread() {
    Map<String, String> values = MDC.getCopyOfContextMap();
    return new LogContext(values == null ? Map.of() : values);
  }

  public LogContext with(String key, String value) {
    Map<String, String> more = new HashMap<>(values);
    more.put(key, value);
    return new LogContext(more);
  }

  /** Applies to the calling thread until it closes the result. */
  public Registration enter() {
    LogContext before = ofThisThread();
    apply();
    return before::apply;
  }

  /**
   * Runs code that logs, with these values. A logger asks an exception of the user for its message,
   * which can throw. That does not reach the caller, who must still retry the work.
   */
  public void run(Runnable logging) {
    Registration entered = enter();
    try {
      logging.run();
    } catch (Throwable e) {
      LOG.warn("work has failed, and logging its exception has thrown {}", e.getClass().getName());
    } finally {
      entered.close();
    }
  }

  private void apply() {
    if (values.isEmpty()) {
      MDC.clear();
    } else {
      MDC.setContextMap(values);
    }
  }
}
