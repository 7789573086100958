package io.cornerstone.server.consensus;

import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.Stall;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Logs a stall at its start, after pauses that double up to a minute, and at its end. Another
 * thread writes the lines, because the log file may be on the disk that hangs. Raft thread only.
 */
final class StallLog {
  private static final ServerLog log = ServerLog.of(StallLog.class);
  private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(5).toNanos();
  private static final long PAUSE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

  private final String member;
  private final Executor background;
  private boolean isOpen;
  private boolean isWithdrawalLogged;
  private long sinceNanos;
  private long nextNanos;
  private long pauseNanos;

  StallLog(String member, Executor background) {
    this.member = member;
    this.background = background;
  }

  /**
   * @param stall null while there is none
   */
  void tick(@Nullable Stall stall, long nowNanos) {
    if (stall != null) {
      goesOn(stall, nowNanos);
    } else if (isOpen) {
      isOpen = false;
      final long millis = Duration.ofNanos(nowNanos - sinceNanos).toMillis();
      background.execute(() -> log.notice("stall has ended: member={} took={}ms", member, millis));
    }
  }

  private void goesOn(Stall stall, long nowNanos) {
    if (!isOpen) {
      isOpen = true;
      isWithdrawalLogged = false;
      sinceNanos = nowNanos - stall.waited().toNanos();
      nextNanos = nowNanos;
      pauseNanos = PAUSE_NANOS_MIN;
    }
    if (nowNanos - nextNanos >= 0) {
      nextNanos = nowNanos + pauseNanos;
      pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
      background.execute(() ->
          log.warn(
              "member is stalled, {}: member={} waited={}ms",
              stall.cause().text(),
              member,
              stall.waited().toMillis()));
    }
    if (stall.isWithdrawn() && !isWithdrawalLogged) {
      isWithdrawalLogged = true;
      background.execute(() ->
          log.warn(
              "stalled member leaves its clients and the leadership to the other voters:"
                  + " member={}",
              member));
    }
  }
}
