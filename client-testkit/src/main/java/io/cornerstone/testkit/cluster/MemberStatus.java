package io.cornerstone.testkit.cluster;

import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.internal.net.Endpoints;
import java.util.Optional;

/**
 * The state of a member at one moment.
 *
 * @param result its answer; empty if there is none
 * @param problem why there is no answer
 */
record MemberStatus(TestMember member, Optional<StatusResult> result, String problem) {
  static MemberStatus of(TestMember member, StatusResult result) {
    return new MemberStatus(member, Optional.of(result), "");
  }

  static MemberStatus missing(TestMember member, String problem) {
    return new MemberStatus(member, Optional.empty(), problem);
  }

  /** Returns one line for people. */
  @Override
  public String toString() {
    return "%s at %s: %s"
        .formatted(
            member.name(),
            Endpoints.withoutLogin(member.endpoint()),
            result.map(MemberStatus::text).orElse(problem));
  }

  private static String text(StatusResult status) {
    String role =
        status.isLeader() ? "leader" : status.leaderId() == 0 ? "without a leader" : "follower";
    String errors = status.errors().isEmpty() ? "" : ", errors " + status.errors();
    return "%s in term %d, applied %d of %d entries, revision %d%s"
        .formatted(
            role,
            status.raft().term(),
            status.raft().appliedIndex(),
            status.raft().commitIndex(),
            status.header().revision(),
            errors);
  }
}
