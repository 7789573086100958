package io.cornerstone.client.internal.transport;

import java.util.concurrent.TimeUnit;

/** The times of the first call in a {@link CallLine}. Pure. */
final class WaitRule {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A silence is tested this often within one timeout. */
  private static final int TESTS_PER_TIMEOUT = 5;

  private WaitRule() {}

  /** The default timeout starts again with each answer to a call of the same kind. */
  static long deadline(long firstDeadline, long timeoutNanos, boolean isHard, long answeredAt) {
    long restarted = answeredAt + timeoutNanos;
    return isHard || restarted - firstDeadline < 0 ? firstDeadline : restarted;
  }

  /**
   * The time that a call must have left to be sent. With less, a write that certainly had no effect
   * would probably become one of unknown outcome.
   */
  static long neededNanos(long timeoutNanos, boolean isWrite) {
    return isWrite ? Math.min(timeoutNanos / 4, SECOND) : 0;
  }

  /**
   * After this silence, one call is sent although the windows are full. A leader that fails leaves
   * the calls on the wire unanswered until their timeout, which ends that of the waiting calls too.
   * Only the answer to a further call shows that the cluster has recovered.
   */
  static long silenceNanos(long timeoutNanos) {
    return Math.min(timeoutNanos / TESTS_PER_TIMEOUT, SECOND);
  }
}
