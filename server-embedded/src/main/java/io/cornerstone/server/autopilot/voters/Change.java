package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import java.util.List;

/**
 * Describes one step by which the leader moves the members towards the expected voters.
 *
 * @param peerUrls the new URLs of the member; only {@link Kind#ADD_LEARNER} and {@link Kind#MOVE}
 *     use them
 */
public record Change(Kind kind, long memberId, List<String> peerUrls) {
  /** Says what happens to the member. */
  public enum Kind {
    ADD_LEARNER,
    PROMOTE,
    REMOVE,
    /** The member gets other peer URLs, or none. */
    MOVE,
    /** The member becomes the leader. */
    LEAD
  }

  public Change {
    peerUrls = List.copyOf(peerUrls);
  }

  /** Returns a line for the log. */
  public String description() {
    final String member = "member " + Long.toHexString(memberId);
    return switch (kind) {
      case ADD_LEARNER ->
          "copying the data to %s at %s, which gets a vote".formatted(member, peerUrls);
      case PROMOTE -> member + " has the data, and becomes a voter";
      case REMOVE -> member + " is removed from the cluster";
      case MOVE -> "the address of %s changes to %s".formatted(member, peerUrls);
      case LEAD -> member + " takes over as the cluster's leader";
    };
  }

  static Change of(Kind kind, MemberInfo member) {
    return new Change(kind, member.id(), List.of());
  }
}
