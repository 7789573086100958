package io.cornerstone.cli.console.web;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the failed logins of each source, and of all together: the cluster spends time on every
 * password.
 */
final class LoginThrottle {
  static final int ATTEMPTS_MAX = 10;
  static final int TOTAL_MAX = 300;
  private static final long WINDOW_MILLIS = 60_000;

  private final Map<String, Integer> attempts = new HashMap<>();
  private long window;

  /** Counts an attempt, or refuses it. */
  synchronized void begin(String source, long nowMillis) {
    if (nowMillis < window || nowMillis >= window + WINDOW_MILLIS) {
      window = nowMillis;
      attempts.clear();
    }
    int made = attempts.getOrDefault(source, 0);
    if (made >= ATTEMPTS_MAX
        || attempts.values().stream().mapToInt(one -> one).sum() >= TOTAL_MAX) {
      throw new Refusal(Refusal.TOO_MANY, "Too many failed logins. Try again in a minute.");
    }
    attempts.put(source, made + 1);
  }

  /** Takes back an attempt that has succeeded. */
  synchronized void succeeded(String source) {
    attempts.computeIfPresent(source, (_, made) -> made > 1 ? made - 1 : null);
  }
}
