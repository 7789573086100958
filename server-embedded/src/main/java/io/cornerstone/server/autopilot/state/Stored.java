package io.cornerstone.server.autopilot.state;

/**
 * What an instance finds on its disk when it starts.
 *
 * @param lineage that of the cluster which {@code state} names
 * @param stop why its member must not run, because another cluster goes on; empty if it may run
 */
public record Stored(InstanceState state, Lineage lineage, String stop) {}
