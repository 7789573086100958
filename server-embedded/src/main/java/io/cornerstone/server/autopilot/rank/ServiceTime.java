package io.cornerstone.server.autopilot.rank;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Rank;

/**
 * Measures on this instance's monotonic clock how long its cluster has served without a break.
 *
 * @param isKnown false until a leader has told the time, and again after a break
 * @param since when the service began
 * @param confirmedAt when this instance last led or followed a leader
 */
record ServiceTime(boolean isKnown, long since, long confirmedAt) {
  static final ServiceTime NONE = new ServiceTime(false, 0, 0);

  /**
   * @param served what a leader tells now, as in {@link Rank#served}
   */
  static ServiceTime of(long served, long now) {
    return new ServiceTime(served != Rank.BROKEN, now - served, now);
  }

  /** Returns the time after a sign of a working leader. That sign does not undo a break. */
  ServiceTime confirmed(Timing timing, long now) {
    return new ServiceTime(isUnbroken(timing, now), since, now);
  }

  boolean isUnbroken(Timing timing, long now) {
    return isKnown && now - confirmedAt <= timing.outage();
  }

  /** Returns the value for {@link Rank#served}. */
  long served(Timing timing, long now) {
    return isUnbroken(timing, now) ? now - since : Rank.BROKEN;
  }
}
