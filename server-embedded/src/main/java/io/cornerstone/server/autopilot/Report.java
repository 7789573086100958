package io.cornerstone.server.autopilot;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of an instance. It is the only message: a caller sends its own, and gets that of the
 * called instance.
 *
 * @param members as its member has applied them; empty without a member
 * @param request what the caller asks a vote on
 * @param reply the answer of a leader to an instance of its cluster; else null
 */
public record Report(
    Profile profile,
    InstanceState state,
    Condition condition,
    boolean isLeaving,
    List<MemberInfo> members,
    PaxosRequest request,
    @Nullable LeaderReply reply) {
  public Report {
    members = List.copyOf(members);
  }

  /** The state of an instance's member. The order is part of the wire format. */
  public enum Condition {
    /** There is none, or it is starting. */
    IDLE,
    SERVING,
    /** It has failed, and has not served since. */
    BROKEN
  }

  boolean isServing() {
    return condition == Condition.SERVING;
  }

  long id() {
    return state.id();
  }

  long clusterId() {
    return state.cluster().clusterId();
  }

  String url() {
    return profile.url();
  }
}
