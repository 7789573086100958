package io.cornerstone.client.internal.transport;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The places for the calls of one kind at one endpoint. Each endpoint has its own, so that a frozen
 * member cannot hold all places.
 *
 * <p>A fixed size would limit the rate on a long link or with a slow disk. So while calls wait,
 * each quick answer adds a place, which doubles the size in one round trip. Each slow or missing
 * answer takes a place away. An answer is quick if it takes little longer than the fastest one,
 * since the difference is the time that it has spent in queues.
 *
 * <p>Thread-safe. Concurrent answers may lose an update of the size, which the next ones repair.
 */
final class CallWindow {
  static final int PLACES_MIN = 128;
  static final int PLACES_MAX = 2048;

  /** A request takes one more place for each of these. */
  static final int PLACE_BYTES = 16 << 10;

  /** How long the queues that a burst builds may delay other calls and the renewals of leases. */
  static final long DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  private final AtomicInteger used = new AtomicInteger();
  private volatile int size = PLACES_MIN;
  private volatile long fastestNanos = Long.MAX_VALUE;

  static int placesFor(int requestBytes) {
    return 1 + requestBytes / PLACE_BYTES;
  }

  /** Succeeds while one place is free, so that a request of any size can be sent. */
  boolean tryTake(int places) {
    for (int before = used.get(); before < size; before = used.get()) {
      if (used.compareAndSet(before, before + places)) {
        return true;
      }
    }
    return false;
  }

  /** Takes places beyond the size. */
  void take(int places) {
    used.addAndGet(places);
  }

  /** Adapts the size to a call that has been answered while others wait. */
  void answered(int places, long nanos, long timeoutNanos) {
    long fastest = Math.min(fastestNanos, nanos);
    fastestNanos = fastest;
    boolean isQuick = nanos - fastest < DELAY_NANOS_MAX && nanos < timeoutNanos / 4 * 3;
    resize(isQuick ? places : -places);
  }

  /** Adapts the size to a call that has ended without an answer. */
  void unanswered(int places) {
    resize(-places);
  }

  private void resize(int change) {
    size = Math.clamp(size + change, PLACES_MIN, PLACES_MAX);
  }

  /** Frees places. A burst that has ended tells nothing about the next one. */
  void release(int places, boolean doCallsWait) {
    if (used.addAndGet(-places) == 0 && !doCallsWait) {
      size = PLACES_MIN;
      fastestNanos = Long.MAX_VALUE;
    }
  }
}
