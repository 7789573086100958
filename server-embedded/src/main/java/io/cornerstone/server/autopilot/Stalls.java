package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Fitness;

/**
 * Records the stalls of an instance's own members. Each member that is removed during a stall
 * doubles the instance's probation. So votes do not circle among instances whose disks are all
 * poor. The instance keeps this record itself, because the leader of such a cluster changes too
 * often to keep it.
 */
final class Stalls {
  /** The longest probation is then about a day. */
  private static final int DOUBLINGS_MAX = 7;

  private final Timing timing;
  private boolean isStalled;
  private long blamedUntil; // A removed member may stop before the leader tells its instance.
  private long probationUntil;
  private int removals;

  Stalls(Timing timing, long now) {
    this.timing = timing;
    this.blamedUntil = now;
    this.probationUntil = now;
  }

  void memberIs(MemberStatus member, long now) {
    isStalled = member.isStalled();
    if (isStalled) {
      blamedUntil = now + timing.dead();
    }
  }

  void memberRemoved(long now) {
    if (now - blamedUntil < 0) {
      blamedUntil = now;
      if (now - probationUntil > timing.probation() << DOUBLINGS_MAX) {
        removals = 0; // It has been fit for as long as the longest probation.
      }
      probationUntil = now + (timing.probation() << Math.min(removals++, DOUBLINGS_MAX));
    }
  }

  Fitness fitness(long now) {
    if (isStalled) {
      return Fitness.STALLED;
    }
    return now - probationUntil < 0 ? Fitness.ON_PROBATION : Fitness.FIT;
  }
}
