package io.cornerstone.server.autopilot.recovery;

/**
 * Holds a request to recover from a lost majority.
 *
 * @param isForcedStart false for the command
 * @param lockTtl the longest TTL of a lock as the operator states it, in nanoseconds; 0 if unstated
 */
public record RecoveryRequest(boolean isForcedStart, long lockTtl) {
  /** This is the request of a start with force-new-cluster. */
  public static final RecoveryRequest FORCED_START = new RecoveryRequest(true, 0);

  /** Returns the request of the command. */
  public static RecoveryRequest ofCommand(long lockTtl) {
    return new RecoveryRequest(false, lockTtl);
  }
}
