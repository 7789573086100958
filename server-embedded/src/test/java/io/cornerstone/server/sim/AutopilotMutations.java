package io.cornerstone.server.sim;

import java.util.List;

/** Bugs in the decisions of a self-forming cluster. */
final class AutopilotMutations {
  static final List<Mutation> ALL =
      List.of(
          Mutation.ofAutopilot(
              "a wiped member keeps its id",
              "instance/AutopilotLoop.java",
              "InstanceState.blank(random)",
              "InstanceState.blank(new java.util.Random(self.name().hashCode()))"),
          Mutation.ofAutopilot(
              "a removal ignores the quorum",
              "autopilot/MembershipPlanner.java",
              "if (!roster.isHealthy(voter)",
              "if (true || !roster.isHealthy(voter)"),
          Mutation.ofAutopilot(
              "two groups form at once",
              "autopilot/Seeds.java",
              "> urls.size() / 2",
              ">= urls.size() / 2"),
          Mutation.ofAutopilot(
              "a removal is not synced",
              "instance/AutopilotLoop.java",
              "change.kind() == Change.Kind.REMOVE",
              "false"),
          Mutation.ofOrchestrated(
              "a leader that calls adopts the instance",
              "autopilot/Binding.java",
              "other.state().cluster().hasFounder(own.id())",
              "other.hasLeader()"),
          Mutation.ofOrchestrated(
              "cluster names are ignored",
              "autopilot/Profile.java",
              "clusterName.equals(other.clusterName)",
              "true"),
          Mutation.ofOrchestrated(
              "any instance binds an empty one",
              "autopilot/Binding.java",
              "other.state().cluster().hasFounder(own.id())",
              "(other.state().cluster().hasFounder(own.id()) || survey.reaches(other.clusterId()))"),
          Mutation.ofOrchestrated(
              "an old directory starts its member",
              "autopilot/Binding.java",
              "siblings + 1 > rivalVoters",
              "true"),
          Mutation.ofOrchestrated(
              "a forced start acts beside a leader",
              "autopilot/Recovery.java",
              "      stage = Stage.WAITING;\n",
              "stage = Stage.WAITING; if (next.isForcedStart()) { stage = Stage.DECIDED; own.resume(); own.recover(); }"),
          Mutation.ofOrchestrated(
              "a forced start acts at every start",
              "instance/AutopilotLoop.java",
              " && !files.isForceUsed()",
              ""),
          Mutation.ofOrchestrated(
              "a new cluster starts at the first revision",
              "autopilot/Forming.java",
              "hasLegacy ? Origin.NONE : origin",
              "Origin.NONE"),
          Mutation.ofOrchestrated(
              "a recovery keeps the revision",
              "datadir/SurvivorStore.java",
              "RevisionRaise.write(engine, applier.store().currentRevision(), revision);",
              ""),
          Mutation.ofOrchestrated(
              "a cluster prunes the files of others",
              "instance/SnapshotFolder.java",
              " && id.equals(parts.group(1))",
              ""),
          Mutation.ofOrchestrated(
              "the voters never shrink",
              "autopilot/MembershipPlanner.java",
              ".or(this::shrink)",
              ""),
          Mutation.ofOrchestrated(
              "a starting learner is removed",
              "autopilot/Roster.java",
              "isStarting(member) ? timing.starting() : timing.dead()",
              "timing.dead()"),
          Mutation.ofOrchestrated(
              "a leaver does not wait for its successor",
              "autopilot/LeaderReplies.java",
              "        || roster.hasSuccessor(now)\n",
              ""),
          Mutation.ofScripted(
              "a leaver counts on a voter that has gone",
              Mutation.Tests.PLANNER,
              "autopilot/Roster.java",
              " && contacts.ranAfter(voter.id(), moment)",
              ""),
          new Mutation(
              "autopilot, scripted: a cluster forms while an instance with data answers",
              List.of(Mutation.Tests.BINDING),
              List.of(
                  new Mutation.Edit(
                      "autopilot/Binding.java", " && survey.boundNeighbour().isEmpty()", ""),
                  new Mutation.Edit(
                      "autopilot/Forming.java",
                      "if (answer == null) {",
                      "if (answer == null || answer.isBound()) {"))),
          Mutation.ofScripted(
              "a removed leaver deletes its data",
              Mutation.Tests.PLANNER,
              "autopilot/Autopilot.java",
              "standing == Standing.DISMISSED || standing == Standing.REMOVED",
              "standing == Standing.DISMISSED"),
          Mutation.ofScripted(
              "a recovery ignores a newer log",
              Mutation.Tests.RECOVERY,
              "autopilot/Recovery.java",
              "(other.log().isNewerThan(own.log()) || winsTie)",
              "winsTie"),
          Mutation.ofScripted(
              "a recovery ignores a majority that answers",
              Mutation.Tests.RECOVERY,
              "autopilot/Recovery.java",
              "running > voters.size() / 2",
              "false"),
          Mutation.ofScripted(
              "a recovery does not wait for old locks",
              Mutation.Tests.RECOVERY,
              "autopilot/Recovery.java",
              ", lockTtl(ttl))",
              ", 0)"),
          Mutation.ofScripted(
              "a copied directory starts its member",
              Mutation.Tests.COPIES,
              "autopilot/Binding.java",
              "duplicate(now).ifPresent(urls::add);",
              ""));

  private AutopilotMutations() {}
}
