package io.cornerstone.server.sim;

import io.cornerstone.mutation.Mutation;
import java.util.List;

/** Bugs in the decisions of a self-forming cluster. */
final class AutopilotMutations {
  private static final String REPLACEMENT = "io.cornerstone.server.autopilot.ReplacementTest";

  static final List<Mutation> ALL =
      List.of(
          ServerBug.ofAutopilot(
              "a wiped member keeps its id",
              "instance/StateAtStart.java",
              "InstanceState.blank(random)",
              "InstanceState.blank(new java.util.Random(name.hashCode()))"),
          ServerBug.ofAutopilot(
              "the containers of a trained image share its id",
              "instance/StateAtStart.java",
              "stored.get().atStart(random)",
              "stored.get()"),
          ServerBug.ofAutopilot(
              "a removal ignores the quorum",
              "autopilot/voters/MembershipPlanner.java",
              "if (!roster.isHealthy(voter)",
              "if (true || !roster.isHealthy(voter)"),
          ServerBug.ofAutopilot(
              "two groups form at once",
              "autopilot/discovery/Seeds.java",
              "> urls.size() / 2",
              ">= urls.size() / 2"),
          ServerBug.ofAutopilot(
              "another secret counts as silence",
              "autopilot/discovery/Survey.java",
              "refusals.put(url, now);",
              ""),
          ServerBug.ofAutopilot(
              "a removal is not synced",
              "instance/AutopilotLoop.java",
              "change.kind() == Change.Kind.REMOVE",
              "false"),
          ServerBug.ofOrchestrated(
              "a leader that calls adopts the instance",
              "autopilot/forming/Binding.java",
              "other.state().cluster().hasFounder(own.id())",
              "other.hasLeader()"),
          ServerBug.ofOrchestrated(
              "cluster names are ignored",
              "autopilot/report/Profile.java",
              "clusterName.equals(other.clusterName)",
              "true"),
          ServerBug.ofOrchestrated(
              "any instance binds an empty one",
              "autopilot/forming/Binding.java",
              "other.state().cluster().hasFounder(own.id())",
              "(other.state().cluster().hasFounder(own.id()) || survey.reaches(other.clusterId()))"),
          ServerBug.ofOrchestrated(
              "an old directory starts its member",
              "autopilot/forming/Binding.java",
              "resumption.mayResume(now)",
              "link.silence(now) > timing.leaderless()"),
          ServerBug.ofOrchestrated(
              "a forced start acts beside a leader",
              "autopilot/recovery/Recovery.java",
              "      stage = Stage.WAITING;\n",
              "stage = Stage.WAITING; if (next.isForcedStart()) { stage = Stage.DECIDED; own.resume(); own.recover(); }"),
          ServerBug.ofOrchestrated(
              "a forced start acts at every start",
              "instance/AutopilotLoop.java",
              " && !files.isForceUsed()",
              ""),
          ServerBug.ofOrchestrated(
              "a new cluster starts at the first revision",
              "autopilot/forming/Forming.java",
              "        origin);",
              "Origin.NONE);"),
          ServerBug.ofOrchestrated(
              "a recovery keeps the revision",
              "datadir/SurvivorStore.java",
              "RevisionRaise.write(engine, applier.store().currentRevision(), revision);",
              ""),
          ServerBug.ofOrchestrated(
              "a cluster prunes the files of others",
              "instance/SnapshotFolder.java",
              " && id.equals(parts.group(1))",
              ""),
          ServerBug.ofOrchestrated(
              "the voters never shrink",
              "autopilot/voters/MembershipPlanner.java",
              ".or(this::shrink)",
              ""),
          ServerBug.ofOrchestrated(
              "a starting learner is removed",
              "autopilot/voters/Roster.java",
              "isStarting(member) ? timing.starting() : timing.dead()",
              "timing.dead()"),
          ServerBug.ofOrchestrated(
              "a leaver does not wait for its successor",
              "autopilot/voters/LeaderReplies.java",
              "        || roster.hasSuccessor(now)\n",
              ""),
          ServerBug.ofOrchestrated(
              "votes never move to a better place",
              "autopilot/voters/Recruiter.java",
              "staying.gainsBy(roster.seat(one), roster.self())",
              "false"),
          ServerBug.ofOrchestrated(
              "votes move without a gain",
              "autopilot/voters/Placement.java",
              "this) < 0",
              "this) <= 0"),
          ServerBug.ofOrchestrated(
              "a crash loop outranks the hosts",
              "autopilot/voters/Placement.java",
              " && seat.location().isLoopback()",
              ""),
          ServerBug.ofOrchestrated(
              "a crash loop is overlooked",
              "autopilot/voters/Crashes.java",
              "history.crashes >= LOOP",
              "false"),
          ServerBug.ofOrchestrated(
              "standbys need the client port",
              "autopilot/voters/LeaderReplies.java",
              "contact.report().profile().servesClients()",
              "false"),
          ServerBug.ofScripted(
              "any I/O error counts as damage",
              "io.cornerstone.server.sim.FailingDisksSimulationTest",
              "instance/TemporaryFiles.java",
              "Damage.class::",
              "IOException.class::"),
          ServerBug.ofScripted(
              "instances never rest",
              ServerBug.QUIET,
              "autopilot/Autopilot.java",
              "mayRest ? news.number() : News.NONE",
              "News.NONE"),
          ServerBug.ofScripted(
              "a resting instance is not woken",
              ServerBug.QUIET,
              "instance/AutopilotLoop.java",
              "rest != null && !autopilot.isResting(now())",
              "false"),
          ServerBug.ofScripted(
              "a voter sleeps through an election",
              ServerBug.QUIET,
              "autopilot/Autopilot.java",
              "link.doubt();",
              ""),
          ServerBug.ofScripted(
              "a stalled voter keeps its vote",
              REPLACEMENT,
              "autopilot/voters/Roster.java",
              " && !isStalled(member.id())",
              ""),
          ServerBug.ofScripted(
              "a standby on probation replaces a stalled voter",
              REPLACEMENT,
              "autopilot/voters/Recruiter.java",
              "vacancies() > stalledOutgoingVoters()",
              "true"),
          ServerBug.ofScripted(
              "a port that has refused once counts as refusing",
              REPLACEMENT,
              "autopilot/discovery/Contacts.java",
              "portRefusedAt.put(url, now);",
              "portRefusedAt.put(url, now + timing.dead());"),
          ServerBug.ofScripted(
              "zones are ignored",
              ServerBug.PLACEMENT,
              "autopilot/cluster/Location.java",
              "!zone.isEmpty() && ",
              "false && "),
          ServerBug.ofScripted(
              "a leaver counts on a voter that has gone",
              ServerBug.PLANNER,
              "autopilot/voters/Roster.java",
              " && contacts.ranAfter(voter.id(), moment)",
              ""),
          new Mutation(
              "autopilot, scripted: a cluster forms while an instance with data answers",
              List.of(ServerBug.BINDING),
              List.of(
                  new Mutation.Edit(
                      "autopilot/forming/Binding.java", "&& survey.boundNeighbour().isEmpty()", ""),
                  new Mutation.Edit(
                      "autopilot/forming/Forming.java",
                      "if (answer == null) {",
                      "if (answer == null || answer.isBound()) {"))),
          ServerBug.ofScripted(
              "a removed leaver deletes its data",
              ServerBug.PLANNER,
              "autopilot/Autopilot.java",
              "standing == Standing.DISMISSED || standing == Standing.REMOVED",
              "standing == Standing.DISMISSED"),
          ServerBug.ofScripted(
              "a recovery ignores a newer log",
              ServerBug.RECOVERY,
              "autopilot/recovery/Recovery.java",
              "(other.log().isNewerThan(own.log()) || winsTie)",
              "winsTie"),
          ServerBug.ofScripted(
              "a recovery ignores a majority that answers",
              ServerBug.RECOVERY,
              "autopilot/recovery/Recovery.java",
              "running > voters.size() / 2",
              "false"),
          ServerBug.ofScripted(
              "a recovery does not wait for old locks",
              ServerBug.RECOVERY,
              "autopilot/recovery/Recovery.java",
              ", lockTtl(ttl))",
              ", 0)"),
          ServerBug.ofScripted(
              "a copied directory starts its member",
              ServerBug.COPIES,
              "autopilot/forming/Binding.java",
              "duplicate(now).ifPresent(urls::add);",
              ""));

  private AutopilotMutations() {}
}
