package io.cornerstone.cli.console.model;

import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.maintenance.StatusResult;
import java.util.Comparator;
import java.util.List;

/**
 * What the answers of the members say about the cluster. Pure.
 *
 * <p>A member that does not answer may be down, or only out of the console's reach, as behind a
 * tunnel. A voter that names a leader is in a majority, whatever the console reaches. A learner of
 * etcd names its last leader for ever, so it does not count.
 */
public enum Health {
  HEALTHY,
  /** It has a leader, and the console has no route or no encrypted URL for some members. */
  PARTLY_SEEN,
  /** It has a leader, but a member is down or reports an error. */
  DEGRADED,
  /** A majority answers, and none of them has a leader. */
  NO_LEADER,
  /** Only a minority answers, and none of them has a leader. */
  NO_MAJORITY,
  /** The members in sight have no leader, and the console cannot ask the others. */
  NO_LEADER_SEEN,
  /** No voter has told its state, and the console cannot tell why. */
  UNKNOWN;

  /**
   * What the console has reached.
   *
   * @param statuses one for each member that has answered
   * @param hasFailedEndpoint whether one of the console's own endpoints has not answered
   * @param hasRoute whether a member has answered at the URL that it advertises
   * @param unasked the members that the console has not called, since they have no encrypted URL
   */
  record Survey(
      int members,
      int voters,
      List<StatusResult> statuses,
      boolean hasFailedEndpoint,
      boolean hasRoute,
      List<Member> unasked) {

    /** Returns the leader of the latest term that has one; 0 for none. */
    long leaderId() {
      return statuses.stream()
          .filter(status -> status.leaderId() != 0 && !status.isLearner())
          .max(Comparator.comparingLong(status -> status.raft().term()))
          .map(StatusResult::leaderId)
          .orElse(0L);
    }

    boolean reachesMajority() {
      return answeringVoters() > voters / 2;
    }

    /** Returns whether a majority answers, or would answer if the unasked voters run. */
    boolean mayReachMajority() {
      long unaskedVoters = unasked.stream().filter(member -> !member.isLearner()).count();
      return answeringVoters() + unaskedVoters > voters / 2;
    }

    private long answeringVoters() {
      return statuses.stream().filter(status -> !status.isLearner()).count();
    }

    /** Returns whether the silence of a member says anything about it. */
    boolean canMissMembers() {
      return hasFailedEndpoint || hasRoute;
    }

    /** Returns whether the members that have not answered are probably running. */
    boolean isPartial() {
      boolean haveAllAskedAnswered = statuses.size() + unasked.size() == members;
      boolean hasNoRoute = !hasFailedEndpoint && !(hasRoute && mayReachMajority());
      return leaderId() != 0 && (haveAllAskedAnswered || hasNoRoute);
    }
  }

  static Health of(Survey survey) {
    if (survey.statuses.isEmpty()) {
      return UNKNOWN;
    } else if (survey.leaderId() == 0) {
      return withoutLeader(survey);
    } else if (survey.statuses.stream().anyMatch(status -> !status.errors().isEmpty())) {
      return DEGRADED;
    } else if (survey.statuses.size() == survey.members) {
      return HEALTHY;
    }
    return survey.isPartial() ? PARTLY_SEEN : DEGRADED;
  }

  private static Health withoutLeader(Survey survey) {
    if (survey.reachesMajority()) {
      return NO_LEADER;
    } else if (survey.canMissMembers() && !survey.mayReachMajority()) {
      return NO_MAJORITY;
    }
    return survey.statuses.stream().allMatch(StatusResult::isLearner) ? UNKNOWN : NO_LEADER_SEEN;
  }
}
