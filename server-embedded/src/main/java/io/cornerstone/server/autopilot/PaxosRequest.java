package io.cornerstone.server.autopilot;

/** A request of a proposer: for a promise if it has no configuration, else to accept that one. */
public record PaxosRequest(Ballot ballot, BootstrapConfig bootstrap) {
  public static final PaxosRequest NONE = new PaxosRequest(Ballot.NONE, BootstrapConfig.NONE);
}
