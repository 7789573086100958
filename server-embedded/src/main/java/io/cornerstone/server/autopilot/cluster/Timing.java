package io.cornerstone.server.autopilot.cluster;

/** Derives all periods from the election timeout. They are in nanoseconds. */
public record Timing(long election) {
  /** A recovery waits out a lease of up to a minute without asking the operator. */
  public static final long RECOVERY_WAIT_MAX = 60_000_000_000L;

  /** Returns the time between two ticks. */
  public long tick() {
    return election / 10;
  }

  /**
   * Returns the time between two ticks, and between two calls to the leader, while nothing changes.
   */
  public long rest() {
    return election;
  }

  /** An instance looks for another leader if it has heard nothing from its own for this long. */
  public long overdue() {
    return election / 2;
  }

  /** Returns the time between two pulses of the leader to a standby whose call it holds. */
  public long pulse() {
    return overdue() / 2;
  }

  /** Returns the time between two lookups of the addresses while nothing changes. */
  public long lookup() {
    return dead();
  }

  /** Returns how long an instance waits for the answer of another. */
  public long answer() {
    return 2 * election;
  }

  /** A call that has not ended this long after its timeout will never end. */
  public long lost() {
    return dead();
  }

  /** Returns how long an attempt to form a cluster may take. */
  public long attempt() {
    return 3 * answer();
  }

  /** A report counts as current for this long. */
  public long fresh() {
    return 2 * election;
  }

  /** A learner must keep up for this long before it votes. */
  public long trial() {
    return election;
  }

  /** A standby must have run for this long before a vote moves to it for a better placement. */
  public long settled() {
    return 3 * election;
  }

  /** A crash is held against an instance for this long: twice Kubernetes' longest back-off. */
  public long probation() {
    return 60 * dead();
  }

  /** A state that ordinary starts and deployments pass through is a problem after this long. */
  public long patience() {
    return 3 * dead();
  }

  /** A member that is silent for this long is replaced. */
  public long dead() {
    return 10 * election;
  }

  /** A member whose instance reports that it is still starting is replaced only after this. */
  public long starting() {
    return 12 * dead();
  }

  /** A cluster that has had no leader for this long has had a break, and loses its seniority. */
  public long outage() {
    return 12 * dead();
  }

  /**
   * Returns a time that is longer than the 30 s for which DNS and the JVM usually keep the
   * addresses of a name.
   */
  public long nameCached() {
    return 4 * dead();
  }

  /**
   * An instance without a leader for this long is not ready. It is longer than an election takes.
   */
  public long leaderless() {
    return 5 * election;
  }

  /** A leaving voter waits at most this long for a successor. */
  public long leave() {
    return 20 * election;
  }
}
