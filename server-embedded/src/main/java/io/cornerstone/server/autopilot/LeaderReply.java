package io.cornerstone.server.autopilot;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the leader tells one instance.
 *
 * @param about the id of that instance, or {@link #NOBODY}
 * @param founders the members at the start of the log, with which a new member begins
 * @param clientUrls the URLs of the voters that the clients of 0.3.0 and earlier should use
 * @param isWorthWaiting whether a leaver should wait for the next leader; only 0.2.0 reads it
 * @param tolerance null from a leader before 0.4.0
 */
public record LeaderReply(
    long about,
    Standing standing,
    List<MemberInfo> founders,
    List<String> clientUrls,
    boolean isWorthWaiting,
    Targets targets,
    @Nullable Tolerance tolerance) {
  /** No instance has this id. */
  static final long NOBODY = 0;

  public LeaderReply {
    founders = List.copyOf(founders);
    clientUrls = List.copyOf(clientUrls);
  }

  /** Returns this reply with the fields that were added in 0.4.0. */
  public LeaderReply with(Targets voters, @Nullable Tolerance margin) {
    return new LeaderReply(about, standing, founders, clientUrls, isWorthWaiting, voters, margin);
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
