package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;

/** Consumers that wait at the time of a backup, and whose handlers run during its restore. */
class BusyAtRestoreSimulationTest {
  private static final int FRONT = 16;

  /** The patience of the last consumer at the front, and a slow sync of the simulated disk. */
  private static final long WAIT_MILLIS_MAX = 950 + 600;

  @Test
  void theirRestoredKeysDoNotFillTheFront() {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, false, 1);
          for (int i = 0; i < FRONT + 8; i++) {
            Client client = rig.fleet.start().client();
            var _ =
                Coordinator.of(client)
                    .queue(Consumers.NAME, Codec.UTF8)
                    .onItem(1, item -> handle(rig, client, item));
            rig.fleet.advance(50);
          }
          SimulatedBackup backup = rig.fleet.cluster.backup();
          rig.putOneByOne(FRONT + 2);
          rig.fleet.cluster.restore(backup, 1_000_000);
          rig.fleet.advance(3_000);
          rig.waits.replaceAll((item, wait) -> 0L);
          rig.putOneByOne(1);
          assertThat(rig.longestWait()).isLessThan(WAIT_MILLIS_MAX);
        });
  }

  /** Ignores the interrupt for the lost item, as a call that blocks on a socket does. */
  private static void handle(QueueFleet rig, Client client, String item)
      throws InterruptedException {
    rig.waits.putIfAbsent(item, rig.fleet.millis() - rig.dueMillis.getOrDefault(item, 0L));
    try {
      Fleet.sleep(client, 120_000);
    } catch (InterruptedException e) {
      Fleet.sleep(client, 120_000);
    }
  }
}
