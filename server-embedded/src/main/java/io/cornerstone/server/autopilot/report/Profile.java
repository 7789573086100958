package io.cornerstone.server.autopilot.report;

import io.cornerstone.server.autopilot.cluster.Location;

/**
 * Holds the facts that stay the same while the process of an instance runs.
 *
 * @param run distinguishes the processes of one instance
 * @param url where other instances reach it
 * @param voters the number of voters that it expects
 * @param mayForm false if it only joins
 * @param clusterName empty if it has none
 * @param servesClients whether its member also takes the calls of clients at {@code url}
 */
public record Profile(
    long run,
    String name,
    String url,
    int voters,
    boolean mayForm,
    String clusterName,
    Location location,
    boolean servesClients) {
  /** An instance without a name mixes with all, so that a rolling deployment can add the name. */
  public boolean mixesWith(Profile other) {
    return clusterName.isEmpty()
        || other.clusterName.isEmpty()
        || clusterName.equals(other.clusterName);
  }
}
