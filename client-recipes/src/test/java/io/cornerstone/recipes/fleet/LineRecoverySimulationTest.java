package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A line of consumers has a working front again after a fault of the cluster. */
class LineRecoverySimulationTest {
  /** The patience of the last consumer at the front, and a slow sync of the simulated disk. */
  private static final long WAIT_MILLIS_MAX = 950 + 600;

  private interface Script {
    void run(QueueFleet rig) throws Exception;
  }

  /** After the fault, each consumer must get to the front, and have one key in the line. */
  private static void recovers(int consumers, Script fault) {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, false, 1);
          rig.add(consumers);
          fault.run(rig);
          RareDelays.switchOff(world); // The waits and the turns are exact.
          rig.workers.clear();
          rig.putOneByOne(consumers + 4);
          assertThat(rig.longestWait()).isLessThan(WAIT_MILLIS_MAX);
          assertThat(rig.workers).hasSize(consumers);
          rig.fleet.advance(1_000);
          assertThat(rig.line()).hasSize(consumers);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 17})
  void theKeysOfSessionsThatAnOutageHasEndedDoNotFillTheFront(int consumers) {
    recovers(
        consumers,
        rig -> {
          SimulatedMember member = rig.fleet.cluster.members().get(0);
          member.kill();
          rig.fleet.advance(11_000);
          member.restart();
          rig.fleet.advance(5_000); // The old leases would last for another five seconds.
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_000_000})
  void aRestoreBringsBackAnEarlierLine(long revisionIncrease) {
    recovers(
        20,
        rig -> {
          SimulatedBackup backup = rig.fleet.cluster.backup();
          rig.putOneByOne(10);
          rig.fleet.cluster.restore(backup, revisionIncrease);
          rig.fleet.advance(5_000); // The restored leases last for another five seconds.
        });
  }

  @Test
  void theMovesOfTheLineAreCompactedWhileConsumersAreCutOff() {
    recovers(
        20,
        rig -> {
          rig.consumers.stream()
              .skip(16)
              .forEach(one -> rig.world.isolate(one.instance().process()));
          rig.putOneByOne(10);
          Client client = rig.fleet.user.client();
          long revision = rig.world.await(client.kv().put("other", "value")).revision();
          rig.world.await(client.kv().compact(revision));
          rig.fleet.cluster.members().get(0).kill();
          rig.world.heal();
          rig.fleet.advance(20_000);
        });
  }
}
