package io.cornerstone.server.autopilot.cluster;

/** The position of the last entry in the log of a member. */
public record LogEnd(long term, long index) {
  /**
   * The log has not been read yet, or is changing because there is a leader. This value is older
   * than all others.
   */
  public static final LogEnd UNKNOWN = new LogEnd(-1, -1);

  /**
   * An instance reports this value from its decision to recover until it leads. It is newer than
   * all others, so that no second survivor recovers too.
   */
  public static final LogEnd RECOVERED = new LogEnd(Long.MAX_VALUE, Long.MAX_VALUE);

  public boolean isKnown() {
    return !equals(UNKNOWN);
  }

  /**
   * Whether the log has at most the entry that stands for the {@link
   * io.cornerstone.server.autopilot.state.Origin}.
   */
  public boolean isBlank() {
    return isKnown() && index <= 1;
  }

  /** Compares as an election does (Raft paper, 5.4.1). */
  public boolean isNewerThan(LogEnd other) {
    return term != other.term ? term > other.term : index > other.index;
  }
}
