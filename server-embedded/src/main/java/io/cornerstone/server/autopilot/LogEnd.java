package io.cornerstone.server.autopilot;

/** The position of the last entry in the log of a member. */
public record LogEnd(long term, long index) {
  /** Not read yet, or changing because there is a leader. Older than all others. */
  public static final LogEnd UNKNOWN = new LogEnd(-1, -1);

  /** Reported from the decision to recover until there is a leader. Newer than all others. */
  static final LogEnd RECOVERED = new LogEnd(Long.MAX_VALUE, Long.MAX_VALUE);

  boolean isKnown() {
    return !equals(UNKNOWN);
  }

  /** Whether the log has at most the entry that stands for the {@link Origin}. */
  boolean isBlank() {
    return isKnown() && index <= 1;
  }

  /** Compares as an election does (Raft paper, 5.4.1). */
  boolean isNewerThan(LogEnd other) {
    return term != other.term ? term > other.term : index > other.index;
  }
}
