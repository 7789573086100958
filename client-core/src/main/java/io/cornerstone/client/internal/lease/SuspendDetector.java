package io.cornerstone.client.internal.lease;

import io.cornerstone.client.internal.env.ClientSeams;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Reads the monotonic clock and detects whether it may have stopped.
 *
 * <p>The monotonic clock may stop while the machine is suspended, so that an expired lease looks
 * valid. The wall clock continues. If it moves ahead of the monotonic clock by more than a
 * tolerance, the machine may have been suspended. Setting the wall clock has the same effect, so
 * callers must ask the server and not assume that time has passed.
 *
 * <p>Both clocks are compared whenever the time is read. Thread-safe.
 */
final class SuspendDetector {
  /** Maximum total suspension between two detections that is not noticed. */
  static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The clocks are read again if more time than this passes between both reads, because the thread
   * was delayed.
   */
  private static final long READING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

  private final ClientSeams seams;
  private final Runnable onSuspended;
  private final AtomicReference<Seen> seen;

  /**
   * The detected suspensions.
   *
   * @param count their number
   * @param lastAt the monotonic time at which the last one was detected; undefined if there is none
   */
  record Detections(long count, long lastAt) {}

  /**
   * The state.
   *
   * @param lead the lowest lead of the wall clock over the monotonic clock since the last detection
   */
  private record Seen(long lead, Detections detections) {}

  /** Creates a detector. After each detection, the action runs on the thread that read the time. */
  SuspendDetector(ClientSeams seams, Runnable onSuspended) {
    this.seams = seams;
    this.onSuspended = onSuspended;
    long now = seams.clock().nanos();
    this.seen = new AtomicReference<>(new Seen(wallNanos() - now, new Detections(0, now)));
  }

  /** The monotonic time. */
  long now() {
    while (true) {
      long before = seams.clock().nanos();
      long wall = wallNanos();
      long now = seams.clock().nanos();
      if (now - before <= READING_NANOS_MAX) {
        compare(now, wall - now);
        return now;
      }
    }
  }

  /** The detected suspensions. */
  Detections detections() {
    return current().detections;
  }

  /** Whether the machine may have been suspended after this moment. */
  boolean suspendedSince(long moment) {
    Detections known = detections();
    return known.count > 0 && moment - known.lastAt < 0;
  }

  private void compare(long now, long lead) {
    while (true) {
      Seen last = current();
      long ahead = lead - last.lead;
      if (ahead >= 0 && ahead <= TOLERANCE_NANOS) {
        return;
      }
      boolean isSuspension = ahead > 0;
      Detections detections =
          isSuspension ? new Detections(last.detections.count + 1, now) : last.detections;
      if (seen.compareAndSet(last, new Seen(lead, detections))) {
        if (isSuspension) {
          onSuspended.run();
        }
        return;
      }
    }
  }

  private Seen current() {
    return Objects.requireNonNull(seen.get());
  }

  private long wallNanos() {
    return TimeUnit.MILLISECONDS.toNanos(seams.wallMillis().getAsLong());
  }
}
