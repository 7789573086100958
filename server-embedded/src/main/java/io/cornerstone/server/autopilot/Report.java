package io.cornerstone.server.autopilot;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of an instance. It is the only message: a caller sends its own, and gets that of the
 * called instance.
 *
 * @param members as its member has applied them; empty without a member
 * @param motion what the caller asks a vote on
 * @param guidance the answer of a leader to an instance of its cluster; else null
 */
public record Report(
    Profile profile,
    Papers papers,
    Condition condition,
    boolean isLeaving,
    List<Seat> members,
    Motion motion,
    @Nullable Guidance guidance) {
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
    return papers.id();
  }

  long clusterId() {
    return papers.cluster().clusterId();
  }

  String url() {
    return profile.url();
  }
}
