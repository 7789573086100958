package io.cornerstone.server.autopilot.state;

/**
 * Holds the request of a proposer. Without a configuration, it asks for a promise. With one, it
 * asks to accept that configuration.
 */
public record PaxosRequest(Ballot ballot, BootstrapConfig bootstrap) {
  public static final PaxosRequest NONE = new PaxosRequest(Ballot.NONE, BootstrapConfig.NONE);
}
