package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.text.Log;
import java.util.concurrent.TimeUnit;

/**
 * Warns, at most once a minute, that a pool has refused a spare thread for a worker that waits.
 * Thread-safe.
 */
final class SpareThreadWarning {
  static final SpareThreadWarning SHARED = new SpareThreadWarning();

  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  @GuardedBy("this")
  private boolean hasWarned;

  @GuardedBy("this")
  private long warnedAtNanos;

  /** Reports that the calling worker must wait without a spare thread. Returns whether it warns. */
  @CanIgnoreReturnValue
  boolean noteRefusal(long nowNanos) {
    if (!takeTurn(nowNanos)) {
      return false;
    }
    Log.of(SpareThreadWarning.class)
        .warn(
            "the pool of {} has refused a spare thread while that worker waits for Cornerstone."
                + " The stages and tasks of that pool may now starve; blocking tasks need an"
                + " executor of their own. This is logged at most once a minute.",
            Thread.currentThread().getName(),
            new Throwable("the stack of the wait"));
    return true;
  }

  private synchronized boolean takeTurn(long nowNanos) {
    if (hasWarned && nowNanos - warnedAtNanos < PAUSE_NANOS) {
      return false;
    }
    hasWarned = true;
    warnedAtNanos = nowNanos;
    return true;
  }
}
