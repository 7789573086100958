package io.cornerstone.server.autopilot.local;

import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Tolerance;

/**
 * Holds what an instance shows to its application and its operator.
 *
 * @param obstacle why it is not ready; empty if it is
 */
public record InstanceStatus(String obstacle, Targets targets, Tolerance tolerance) {
  public static final InstanceStatus STARTING =
      new InstanceStatus("the instance is starting", Targets.NONE, Tolerance.NO_LEADER);

  public static final String OUTRANKED = "the instance has stopped, since another cluster goes on";

  /** Whether the instance has stopped because its cluster has met one that goes on in its place. */
  public boolean isOutranked() {
    return obstacle.equals(OUTRANKED);
  }
}
