package io.cornerstone.cli.console.web;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Limits the failed logins of each address: the cluster spends time on every password. */
final class LoginThrottle {
  static final int ATTEMPTS_MAX = 10;
  private static final int ADDRESSES_MAX = 1000;
  private static final long WINDOW_MILLIS = 60_000;

  private final Map<InetAddress, Integer> attempts = new HashMap<>();
  private long window;

  /** Counts an attempt, or refuses it. */
  synchronized void begin(InetAddress address, long nowMillis) {
    if (nowMillis < window || nowMillis >= window + WINDOW_MILLIS) {
      window = nowMillis;
      attempts.clear();
    }
    int made = attempts.getOrDefault(address, 0);
    if (made >= ATTEMPTS_MAX || (made == 0 && attempts.size() >= ADDRESSES_MAX)) {
      throw new Refusal(Refusal.TOO_MANY, "Too many failed logins. Try again in a minute.");
    }
    attempts.put(address, made + 1);
  }

  /** Takes back an attempt that has succeeded. */
  synchronized void succeeded(InetAddress address) {
    attempts.computeIfPresent(address, (unused, made) -> made > 1 ? made - 1 : null);
  }
}
