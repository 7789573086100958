package io.cornerstone.server.autopilot.cluster;

import java.util.OptionalInt;

/**
 * Says how many more voters may fail before the cluster loses its majority. The numbers of hosts
 * and of zones say the same for whole hosts and whole zones.
 *
 * @param zones empty if no voter has a zone
 */
public record Tolerance(int voters, int hosts, OptionalInt zones) {
  /** This is the value of an instance that has no leader. */
  public static final Tolerance NO_LEADER = new Tolerance(-1, -1);

  public Tolerance(int voters, int hosts) {
    this(voters, hosts, OptionalInt.empty());
  }
}
