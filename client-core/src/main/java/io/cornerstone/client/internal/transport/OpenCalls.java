package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.internal.text.Log;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the open calls of a client, and warns if they can delay the renewals of leases. It refuses
 * no call, since a bound would fail bursts that succeed without one. Thread-safe.
 */
final class OpenCalls {
  private static final Log LOG = Log.of(OpenCalls.class);
  private static final int QUIET_MAX = 10_000;
  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ClientClock clock;
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicLong nextWarningAt;

  OpenCalls(ClientClock clock) {
    this.clock = clock;
    this.nextWarningAt = new AtomicLong(clock.nanos());
  }

  void started() {
    if (open.incrementAndGet() <= QUIET_MAX) {
      return;
    }
    long now = clock.nanos();
    long due = nextWarningAt.get();
    if (now - due >= 0 && nextWarningAt.compareAndSet(due, now + WARNING_INTERVAL_NANOS)) {
      LOG.warn(
          "a client has more than {} calls open. They delay the renewal of leases, which can end"
              + " the sessions and locks of all clients in this JVM. Keep fewer calls open, and"
              + " write many keys with kv().putAll",
          QUIET_MAX);
    }
  }

  void ended() {
    open.decrementAndGet();
  }
}
