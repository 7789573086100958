package io.cornerstone.it.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.host.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects faults into three members while etcd's robustness framework sends its traffic. The
 * framework then judges the history. {@code tools/robustness/test} builds the Go program that calls
 * the framework, and runs this class.
 */
@EnabledIfSystemProperty(named = "cornerstone.robustness", matches = ".+")
class RobustnessIT {
  private static final Path REPORTS = Path.of("target", "robustness");
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration VERDICT_MAX = Duration.ofMinutes(10);

  /** The number of revisions before, during and after a fault. */
  private static final int REVISIONS = 300;

  /** Members keep far fewer entries than a fault lets them miss. */
  private static final String[] SHORT_LOG = {
    "--snapshot-count=50", "--snapshot-catchup-entries=50"
  };

  /** Each has a cluster of its own: the time of a validation grows steeply with lost answers. */
  enum Scenario {
    KILLED_LEADER,
    KILLED_CLUSTER,
    PAUSED_LEADER,
    ISOLATED_LEADER,
    ISOLATED_FOLLOWER_THAT_NEEDS_A_SNAPSHOT,
    HUNG_DISK_OF_LEADER,
    HUNG_DISK_OF_FOLLOWER,
    REPLACED_LEADER
  }

  static Stream<Arguments> runs() {
    String only = System.getProperty("cornerstone.robustness.only", "");
    return Arrays.stream(Scenario.values())
        .filter(scenario -> scenario.name().contains(only))
        .flatMap(s -> Stream.of(Arguments.of(s, "etcd"), Arguments.of(s, "kubernetes")));
  }

  @ParameterizedTest(name = "{0} with the traffic of {1}")
  @MethodSource("runs")
  void theHistoryIsValidAndAFalsifiedOneIsNot(Scenario scenario, String traffic)
      throws IOException {
    Path report = Files.createDirectories(REPORTS).resolve(scenario + "-" + traffic);
    Directories.delete(report);
    try (TestCluster cluster = TestCluster.start(config(scenario));
        RunningCommand judge =
            RunningCommand.startOpen(command(cluster, traffic, report), Map.of())) {
      try {
        new Run(cluster, judge).goThrough(scenario);
        judge.type("\n"); // This ends the traffic.
        CommandResult verdict = judge.awaitExit(VERDICT_MAX);
        assertThat(verdict.exitCode()).as(() -> judge.printed() + cluster.describe()).isZero();
      } finally {
        Files.writeString(Path.of(report + ".log"), judge.printed());
      }
    }
  }

  private static TestClusterConfig config(Scenario scenario) {
    TestClusterConfig three = TestClusterConfig.DEFAULT.withMembers(3).withFlags(SHORT_LOG);
    return switch (scenario) {
      // The test kit can only let the disks of members in this JVM hang.
      case HUNG_DISK_OF_LEADER, HUNG_DISK_OF_FOLLOWER -> three.withBackend(new Backend.InJvm());
      default -> three.withBackend(new Backend.Program(Target.checkoutJar())).withLinkFaults();
    };
  }

  private static List<String> command(TestCluster cluster, String traffic, Path report) {
    List<String> dataDirs = cluster.members().stream().map(m -> m.dataDir().toString()).toList();
    return List.of(
        System.getProperty("cornerstone.robustness"),
        "-endpoints=" + String.join(",", cluster.endpoints()),
        "-data-dirs=" + String.join(",", dataDirs),
        "-traffic=" + traffic,
        "-report=" + report);
  }

  /** The faults of one cluster. Their timing follows the writes of the framework. */
  private record Run(TestCluster cluster, RunningCommand judge) {
    void goThrough(Scenario scenario) {
      awaitWrites(cluster.members());
      Faults faults = cluster.faults();
      TestMember leader = cluster.awaitLeader();
      TestMember follower = cluster.awaitFollower();
      switch (scenario) {
        case KILLED_LEADER -> outlast(leader, faults::kill);
        case KILLED_CLUSTER -> faults.kill(cluster.members().toArray(TestMember[]::new)).close();
        case PAUSED_LEADER -> outlast(leader, faults::pause);
        case ISOLATED_LEADER -> outlast(leader, faults::isolate);
        case ISOLATED_FOLLOWER_THAT_NEEDS_A_SNAPSHOT -> {
          Set<String> before = segments(follower);
          outlast(follower, faults::isolate);
          await(
              "a snapshot to replace the follower's log",
              () -> Collections.disjoint(before, segments(follower)));
        }
        case HUNG_DISK_OF_LEADER -> outlast(leader, faults::hungDisk);
        case HUNG_DISK_OF_FOLLOWER -> outlast(follower, faults::hungDisk);
        case REPLACED_LEADER -> outlast(leader, faults::wipe);
      }
      cluster.awaitReady();
      awaitWrites(cluster.members());
    }

    /** Keeps a fault of one member until the two others have made progress without it. */
    private void outlast(TestMember victim, Function<TestMember, Fault> begin) {
      boolean wasLeader = victim == cluster.awaitLeader();
      Fault fault = begin.apply(victim);
      // The others would also make progress if the fault had no effect. They even do so under a
      // leader whose disk hangs, until it notices the stall.
      if (wasLeader) {
        await("another leader", () -> cluster.awaitLeader() != victim);
      }
      long reached = awaitWrites(cluster.members().stream().filter(m -> m != victim).toList());
      if (!wasLeader) {
        try (Client client = cluster.newClient()) {
          assertThat(revisions(client, List.of(victim)).max().orElseThrow())
              .as("the revision of the faulty follower")
              .isLessThan(reached - REVISIONS / 2);
        }
      }
      fault.close();
    }

    /**
     * Waits until these members have applied {@link #REVISIONS} more, and returns that revision.
     */
    private long awaitWrites(List<TestMember> members) {
      try (Client client = cluster.newClient()) {
        long goal = revisions(client, members).max().orElseThrow() + REVISIONS;
        await("revision " + goal, () -> revisions(client, members).allMatch(at -> at >= goal));
        return goal;
      }
    }

    private static LongStream revisions(Client client, List<TestMember> members) {
      Maintenance maintenance = client.maintenance().withTimeout(PATIENCE);
      return members.stream()
          .mapToLong(member -> maintenance.status(member.endpoint()).join().header().revision());
    }

    private void await(String what, BooleanSupplier condition) {
      Until.holds(
          what,
          PATIENCE,
          () -> {
            assertThat(judge.isAlive()).as(judge::printed).isTrue();
            return condition.getAsBoolean();
          },
          () -> judge.printed() + cluster.describe());
    }

    private static Set<String> segments(TestMember member) {
      return Set.of(requireNonNull(member.dataDir().resolve("member/wal").toFile().list()));
    }
  }
}
