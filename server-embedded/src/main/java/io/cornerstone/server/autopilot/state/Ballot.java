package io.cornerstone.server.autopilot.state;

/** Identifies one attempt to form a cluster. No two instances use the same ballot. */
public record Ballot(long round, long proposer) {
  /** This ballot is lower than all others. */
  public static final Ballot NONE = new Ballot(0, 0);

  public boolean isAbove(Ballot other) {
    return round != other.round ? round > other.round : proposer > other.proposer;
  }
}
