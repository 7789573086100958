package io.cornerstone.server.autopilot.cluster;

/**
 * Says where an instance runs.
 *
 * @param host the machine; empty if it is unknown, and the instance then counts as alone on its
 *     host
 * @param zone empty if it has none
 * @param isLoopback whether its peer address is a loopback address, so that the cluster is a trial
 *     on one machine
 */
public record Location(String host, String zone, boolean isLoopback) {
  public static final Location UNKNOWN = new Location("", "", false);

  public boolean isKnown() {
    return !host.isEmpty();
  }

  public boolean hasZone() {
    return !zone.isEmpty();
  }

  public boolean sharesHost(Location other) {
    return isKnown() && host.equals(other.host);
  }

  public boolean sharesZone(Location other) {
    return sharesHost(other) || (!zone.isEmpty() && zone.equals(other.zone));
  }
}
