package io.cornerstone.server.autopilot;

/** All periods, in nanoseconds, as multiples of the election timeout. */
public record Timing(long election) {
  /** A recovery waits out a lease of up to a minute without asking the operator. */
  static final long RECOVERY_WAIT_MAX = 60_000_000_000L;

  /** Between two ticks. */
  public long tick() {
    return election / 10;
  }

  /** Between two ticks, and two calls to the leader, while nothing changes. */
  public long rest() {
    return election;
  }

  /** An instance looks for another leader after this long without a word from its own. */
  long overdue() {
    return election / 2;
  }

  /** Between two pulses of the leader to a standby whose call it holds. */
  public long pulse() {
    return overdue() / 2;
  }

  /** Between two lookups of the addresses while nothing changes. */
  public long lookup() {
    return dead();
  }

  /** For the answer of another instance. */
  public long answer() {
    return 2 * election;
  }

  /** A call that has not ended this long after its timeout will never end. */
  public long lost() {
    return dead();
  }

  /** For an attempt to form a cluster. */
  long attempt() {
    return 3 * answer();
  }

  /** A report counts as current for this long. */
  long fresh() {
    return 2 * election;
  }

  /** A learner must keep up for this long before it votes. */
  long trial() {
    return election;
  }

  /** A standby must have run for this long before a vote moves to it without need. */
  long settled() {
    return 3 * election;
  }

  /** A crash is held against an instance for this long: twice Kubernetes' longest back-off. */
  long probation() {
    return 60 * dead();
  }

  /** A state that ordinary starts and deployments pass through is a problem after this long. */
  long patience() {
    return 3 * dead();
  }

  /** A member that is silent for this long is replaced. */
  long dead() {
    return 10 * election;
  }

  /** A member whose instance reports that it is still starting is replaced only after this. */
  long starting() {
    return 12 * dead();
  }

  /** A cluster that has had no leader for this long has had a break, and loses its seniority. */
  long outage() {
    return 12 * dead();
  }

  /** Longer than the 30 s for which DNS and the JVM usually keep the addresses of a name. */
  long nameCached() {
    return 4 * dead();
  }

  /** Longer than an election takes: an instance without a leader for this long is not ready. */
  long leaderless() {
    return 5 * election;
  }

  /** The longest wait for a successor. */
  public long leave() {
    return 20 * election;
  }
}
