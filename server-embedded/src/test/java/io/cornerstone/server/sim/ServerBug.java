package io.cornerstone.server.sim;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.Mutation.Edit;
import java.util.List;

/** The test classes that detect planted bugs of the server, and factories for such bugs. */
final class ServerBug {
  private static final String SERVER = "io.cornerstone.server.";

  /** {@link ClusterSimulationTest} with the seeds of the long run: complete members. */
  static final String CLUSTER = SERVER + "sim.ClusterSimulationTest";

  /** A random simulation of Raft cores, with the seeds of the long run. */
  static final String WALK = SERVER + "raft.RaftSimulationTest";

  /** Changes of users and permissions during faults. */
  static final String ACCESS = SERVER + "sim.AccessFaultTest";

  /** Scripted changes of users while a member is away. */
  static final String ABSENT_MEMBER = SERVER + "sim.AccessSimulationTest";

  /** Scripted reads at the only voter, in moments too short for random clients. */
  static final String SOLE_VOTER = SERVER + "sim.SoleVoterReadTest";

  /** Scripted clusters in which all members are slow. */
  static final String SLOW_CLUSTER = SERVER + "sim.SlowClusterTest";

  /** Clusters that form and heal themselves, with the seeds of the long run. */
  static final String SELF_FORMING = SERVER + "sim.SelfFormingSimulationTest";

  /** Such clusters under an orchestrator, with the seeds of the long run. */
  static final String ORCHESTRATED = SERVER + "sim.OrchestratorSimulationTest";

  /** Scripted recoveries from a lost majority, in states that random runs rarely reach. */
  static final String RECOVERY = SERVER + "autopilot.RecoveryTest";

  /** Scripted decisions of the leader of a self-forming cluster. */
  static final String PLANNER = SERVER + "autopilot.MembershipPlannerTest";

  /** Scripted moves of votes between hosts and zones. */
  static final String PLACEMENT = SERVER + "autopilot.PlacementTest";

  /** Counts of the calls and timers of instances. */
  static final String QUIET = SERVER + "sim.QuietClusterSimulationTest";

  /** Scripted meetings of instances with and without a cluster. */
  static final String BINDING = SERVER + "autopilot.BindingTest";

  /** All starts of four instances, with a model of Raft. */
  static final String EXPLORATION = SERVER + "autopilot.ExplorationTest";

  /** Scripted meetings of two clusters. */
  static final String MEETINGS = SERVER + "autopilot.TwoClustersTest";

  /** Scripted returns of voters after a restart or a recovery. */
  static final String RETURNS = SERVER + "autopilot.ReturningVotersTest";

  /** Scripted starts of copied data directories. */
  static final String COPIES = SERVER + "autopilot.CopiedDirectoryTest";

  /** The loss of one disk in a cluster with a fixed list. */
  static final String LOST_DISK = SERVER + "sim.LostDiskSimulationTest";

  /** Scripted stops of a member. */
  static final String STOPS = SERVER + "sim.StoppingMemberTest";

  /** The recorded Raft scripts. */
  static final String SCRIPTS = SERVER + "raft.RaftScriptTest";

  private ServerBug() {}

  /** Creates a mutation that the cluster simulation must detect. */
  static Mutation of(String name, String file, String original, String replacement) {
    return new Mutation(name, List.of(CLUSTER), List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of access control. */
  static Mutation ofAccess(String name, String file, String original, String replacement) {
    return new Mutation(name, List.of(ACCESS), List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of the decisions of a self-forming cluster. */
  static Mutation ofAutopilot(String name, String file, String original, String replacement) {
    return new Mutation(
        "autopilot: " + name,
        List.of(SELF_FORMING),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation that shows only when an orchestrator runs the cluster. */
  static Mutation ofOrchestrated(String name, String file, String original, String replacement) {
    return new Mutation(
        "autopilot, orchestrated: " + name,
        List.of(ORCHESTRATED),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of a self-forming cluster that a scripted test must detect. */
  static Mutation ofScripted(
      String name, String tests, String file, String original, String replacement) {
    return new Mutation(
        "autopilot, scripted: " + name,
        List.of(tests),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of the Raft core, for which the faster tests of the core run first. */
  static Mutation ofRaft(String name, String file, String original, String replacement) {
    return new Mutation(
        name, List.of(WALK, SCRIPTS, CLUSTER), List.of(new Edit(file, original, replacement)));
  }
}
