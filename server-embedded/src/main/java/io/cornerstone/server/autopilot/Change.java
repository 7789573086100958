package io.cornerstone.server.autopilot;

import java.util.List;

/**
 * One step of the leader towards the expected voters.
 *
 * @param peerUrls for {@link Kind#ADD_LEARNER} and {@link Kind#MOVE}
 */
public record Change(Kind kind, long memberId, List<String> peerUrls) {
  /** What happens to the member. */
  public enum Kind {
    ADD_LEARNER,
    PROMOTE,
    REMOVE,
    /** It gets other peer URLs, or none. */
    MOVE,
    /** It becomes the leader. */
    LEAD
  }

  public Change {
    peerUrls = List.copyOf(peerUrls);
  }

  static Change of(Kind kind, MemberInfo member) {
    return new Change(kind, member.id(), List.of());
  }
}
