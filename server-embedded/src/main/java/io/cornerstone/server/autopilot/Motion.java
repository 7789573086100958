package io.cornerstone.server.autopilot;

/** A request of a proposer: for a promise if it has no charter, else to accept that charter. */
public record Motion(Ballot ballot, Charter charter) {
  public static final Motion NONE = new Motion(Ballot.NONE, Charter.NONE);
}
