package io.cornerstone.server.sim;

import io.cornerstone.mutation.Mutation;
import java.util.List;

/** Bugs that let two clusters serve, or that stop the wrong one. */
final class TwoClusterMutations {
  static final List<Mutation> ALL =
      List.of(
          ServerBug.ofScripted(
              "old data does not wait for a failed call",
              ServerBug.EXPLORATION,
              "autopilot/forming/Resumption.java",
              "if (mayHideACluster()) {",
              "if (false) {"),
          ServerBug.ofScripted(
              "old data resumes beside a cluster that answers",
              ServerBug.EXPLORATION,
              "autopilot/forming/Binding.java",
              "resumption.mayResume(now)",
              "link.silence(now) > timing.leaderless()"),
          ServerBug.ofScripted(
              "old data resumes beside another secret",
              ServerBug.EXPLORATION,
              "autopilot/forming/Resumption.java",
              "verdicts.with(Verdict.OTHER_SECRET).size() >= siblings.size() + 1",
              "false"),
          ServerBug.ofScripted(
              "a cluster forms beside another secret",
              ServerBug.EXPLORATION,
              "autopilot/forming/Binding.java",
              "&& !verdicts.has(Verdict.OTHER_SECRET)",
              ""),
          ServerBug.ofScripted(
              "a copy runs beside its original",
              ServerBug.EXPLORATION,
              "autopilot/forming/Binding.java",
              "duplicate(now).ifPresent(urls::add);",
              ""),
          ServerBug.ofScripted(
              "clusters that meet both go on",
              ServerBug.EXPLORATION,
              "autopilot/splitbrain/Meetings.java",
              "return bid(Step.ACCEPT);",
              "return bid(Step.WILLING);"),
          ServerBug.ofScripted(
              "the younger cluster goes on",
              ServerBug.EXPLORATION,
              "autopilot/splitbrain/SplitBrainRule.java",
              "one.served() >= other.served()",
              "one.served() <= other.served()"),
          ServerBug.ofScripted(
              "a recovery gives no rank",
              ServerBug.RETURNS,
              "autopilot/splitbrain/SplitBrainRule.java",
              "if (haveSameId && ",
              "if (false && "),
          ServerBug.ofScripted(
              "an election is a break",
              ServerBug.MEETINGS,
              "autopilot/rank/RankRule.java",
              "if (served != Rank.BROKEN) {",
              "if (false) {"),
          ServerBug.ofScripted(
              "a stale record stops a cluster",
              ServerBug.MEETINGS,
              "autopilot/splitbrain/Meetings.java",
              "!around.survey().leadsToClusterOf(other)",
              "false"),
          ServerBug.ofScripted(
              "two terms of one cluster count as two clusters",
              ServerBug.RECOVERY,
              "autopilot/splitbrain/Meetings.java",
              "VIEWS_FOR_PROOF = 2",
              "VIEWS_FOR_PROOF = 0"),
          ServerBug.ofScripted(
              "voters that have served again delete their data",
              ServerBug.RETURNS,
              "autopilot/splitbrain/Rivalry.java",
              "|| hasServedBeside(leader)",
              "|| false"),
          ServerBug.ofScripted(
              "a backup stops a cluster during its election",
              ServerBug.RETURNS,
              "autopilot/splitbrain/Rivalry.java",
              "|| competesWithOwnElection(leader, now)",
              ""),
          ServerBug.ofScripted(
              "any stopped instance stops its neighbours",
              ServerBug.MEETINGS,
              "autopilot/splitbrain/Halt.java",
              "&& rank.reign() == seniority.reign()",
              ""),
          ServerBug.ofScripted(
              "a cluster stops for one that is shutting down",
              ServerBug.MEETINGS,
              "autopilot/Autopilot.java",
              "isLeading(now) && !departure.hasBegun()",
              "isLeading(now)"),
          ServerBug.ofScripted(
              "a dead learner is promoted",
              ServerBug.PLANNER,
              "autopilot/voters/MembershipPlanner.java",
              "&& contacts.ranAfter(learner.id(), trial.passedAt().getAsLong() + 1)",
              ""));

  private TwoClusterMutations() {}
}
