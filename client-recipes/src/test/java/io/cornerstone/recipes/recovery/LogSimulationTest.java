package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exact log of outages, on simulated time. */
class LogSimulationTest {
  private static final String OUTAGE_LOG = "io.cornerstone.client.internal.transport.OutageLog";

  @Test
  void logsOneLineForEachChange() {
    Simulation.run(1, LogSimulationTest::outages);
  }

  @Test
  void namesTheRestoreThatEndsASessionWhoseLeaseIsInTheBackup() {
    Simulation.run(1, LogSimulationTest::restore);
  }

  @Test
  void warnsOfALeadershipWhoseReleaseNeverArrived() {
    Simulation.run(
        1,
        world -> {
          SimulatedProcess process = world.process("anna");
          Client client = process.connect(world.cluster(1));
          Session session = world.await(Session.open(client, Duration.ofSeconds(60)));
          Leadership leadership = world.await(new Election(client, "job").campaign(session, "a"));
          try (CapturedLog log = new CapturedLog(Election.class.getName())) {
            world.isolate(process);
            var _ = leadership.release();
            world.advance(Duration.ofSeconds(90));

            assertLines(log.lines("- leadership "), "leadership lost");
          }
        });
  }

  @Test
  void aLineBreakInANameForgesNoLine() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
          QueueOptions once = QueueOptions.DEFAULT.withDeliveriesMax(1);
          WorkQueue<String> queue = new WorkQueue<>(sessions, "q\nFORGED", Codec.UTF8, once);
          try (CapturedLog log = new CapturedLog()) {
            var _ =
                Worker.start(
                    queue, 1, item -> List.of(Op.put("n", "" + Long.parseLong(item.payload()))));
            world.await(queue.put("many"));
            world.advance(Duration.ofSeconds(10));

            assertThat(log.lines("FORGED"))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).contains("q\\nFORGED"));
          }
        });
  }

  @Test
  void namesADeadLetterAndTheKeyOfABadConfiguration() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
          QueueOptions twice = QueueOptions.DEFAULT.withDeliveriesMax(2);
          WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8, twice);
          try (CapturedLog log = new CapturedLog()) {
            var _ = LiveConfig.open(client, "threads", Codec.DECIMAL);
            var _ =
                Worker.start(
                    queue, 1, item -> List.of(Op.put("n", "" + Long.parseLong(item.payload()))));
            world.await(client.kv().put("threads", "many"));
            world.await(queue.put("many"));
            world.advance(Duration.ofSeconds(10));

            assertLines(log.lines("not handled"), "delivered again", "becomes a dead letter");
            assertLines(log.lines("configuration is invalid"), "key=threads");
          }
        });
  }

  private static void restore(World world) {
    SimulatedCluster cluster = world.cluster(1);
    cluster.awaitReady();
    Client client = cluster.newClient();
    Session session = world.await(Session.open(client, Duration.ofSeconds(60)));
    SimulatedBackup backup = cluster.backup();
    world.await(client.kv().put("k", "lost"));
    try (CapturedLog log = new CapturedLog()) {
      cluster.restore(backup);
      world.await("the loss", session.lost()::isDone);

      assertLines(log.lines(" is lost: "), "the cluster has another history");
    }
  }

  private static void outages(World world) {
    SimulatedCluster cluster = world.cluster(1);
    cluster.awaitReady();
    SimulatedProcess process = world.process("anna");
    Client client = process.connect(cluster);
    try (CapturedLog log =
        new CapturedLog(OUTAGE_LOG, Session.class.getName(), Election.class.getName())) {
      Session session = world.await(Session.open(client, Duration.ofSeconds(60)));
      Election election = new Election(client, "job");
      world.await(world.await(election.campaign(session, "anna")).release());
      Leadership leadership = world.await(election.campaign(session, "anna"));

      world.isolate(process);
      world.await("a risk", () -> session.state() instanceof LeaseState.AtRisk);
      world.advance(Duration.ofSeconds(1));
      world.heal();
      world.await("a renewal", () -> session.state() instanceof LeaseState.Active);
      world.advance(Duration.ofSeconds(1));
      world.isolate(process);
      world.advance(Duration.ofSeconds(90));

      assertThat(leadership.isHeld()).isFalse();
      assertLines(
          log.lines("- endpoint "), "is unreachable: ", "has recovered", "is unreachable: ");
      assertLines(log.lines("- session "), "is at risk", "has recovered", "is at risk", "is lost");
      assertLines(log.lines("- leadership "), "won", "released", "won", "cause=SESSION_ENDED");
    }
  }

  private static void assertLines(List<String> lines, String... parts) {
    assertThat(lines).zipSatisfy(List.of(parts), (line, part) -> assertThat(line).contains(part));
  }
}
