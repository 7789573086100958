package io.cornerstone.server.autopilot.report;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import java.util.List;

/**
 * Holds what the leader tells one instance.
 *
 * @param about the id of that instance, or {@link #NOBODY}
 * @param founders the members at the start of the log, with which a new member begins
 */
public record LeaderReply(
    long about,
    Standing standing,
    List<MemberInfo> founders,
    Targets targets,
    Tolerance tolerance) {
  /** No instance has this id. */
  public static final long NOBODY = 0;

  public LeaderReply {
    founders = List.copyOf(founders);
  }

  /** Describes the situation of the instance. The order is part of the wire format. */
  public enum Standing {
    /** None of the other values applies yet. */
    WAITING,
    /** The instance is a healthy voter, but the cluster is not whole. */
    VOTING,
    /**
     * The cluster has all expected voters, or as many as there are instances. None of them is
     * leaving, and each has been seen healthy since this instance started.
     */
    WHOLE,
    /** The instance wants to leave, and may go now, since waiting would gain nothing. */
    DISMISSED,
    /** The instance's id was removed from the cluster, or belongs to another process. */
    REMOVED,
    /**
     * The cluster has never heard of the instance's member, and no recovery explains that. So the
     * member belongs to another history, which may be the better one.
     */
    STRANGER
  }
}
