package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No consumer is idle behind the front while an item is free that the front will not take. */
class IdleBehindTheFrontSimulationTest {
  private static final int FRONT = 16;

  /** The patience of the last consumer at the front, and a slow sync of the simulated disk. */
  private static final long WAIT_MILLIS_MAX = 950 + 600;

  @Test
  void aLoserDoesNotLeaveSuspectsToAFrontThatHoldsThemBack() {
    Simulation.run(
        1,
        world -> {
          int newcomers = 2;
          QueueFleet rig = new QueueFleet(world, false, 2);
          rig.workMillis = 120_000;
          for (int i = 0; i < FRONT + newcomers; i++) {
            rig.put(0);
          }
          dieWithAllItems(rig);
          dieWithAllItems(rig);
          rig.add(FRONT); // Each takes one suspect, and waits in the line with its other lane.
          rig.fleet.advance(2_000);
          assertThat(rig.waits).hasSize(FRONT);

          List<String> taken = new ArrayList<>();
          List<Client> clients =
              Stream.generate(() -> rig.fleet.start().client()).limit(newcomers).toList();
          clients.forEach(client -> world.await(client.kv().put("connected", "")));
          List<Coordinator> coordinators = clients.stream().map(Coordinator::of).toList();
          rig.fleet.advance(1_000);
          coordinators.forEach(one -> consume(one, 1, taken));
          rig.fleet.advance(30_000);
          assertThat(taken).hasSize(newcomers);
        });
  }

  @Test
  void theRestoredKeysOfBusyConsumersDoNotFillTheFront() {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, false, 1);
          rig.add(FRONT + 8);
          for (int i = 0; i < FRONT + 4; i++) {
            rig.put(3_000);
          }
          SimulatedBackup backup = rig.fleet.cluster.backup();
          rig.awaitAll();
          rig.fleet.advance(1_000);
          rig.workMillis = 120_000;
          rig.fleet.cluster.restore(backup, 1_000_000); // The items are back, and due.
          rig.fleet.advance(3_000);
          rig.waits.replaceAll((item, wait) -> 0L);
          rig.putOneByOne(1);
          assertThat(rig.longestWait()).isLessThan(WAIT_MILLIS_MAX);
        });
  }

  private static void dieWithAllItems(QueueFleet rig) {
    Fleet.Instance victim = rig.fleet.start();
    List<String> taken = new ArrayList<>();
    consume(Coordinator.of(victim.client()), rig.dueMillis.size(), taken);
    rig.world.await("the victim has all items", () -> taken.size() == rig.dueMillis.size());
    victim.process().kill();
    rig.fleet.advance(12_000);
  }

  /** Starts a consumer whose handlers take two minutes. */
  private static void consume(Coordinator coordinator, int lanes, List<String> taken) {
    var _ =
        coordinator
            .queue(Consumers.NAME, Codec.UTF8)
            .onItem(
                lanes,
                item -> {
                  taken.add(item);
                  Fleet.sleep(coordinator.client(), 120_000);
                });
  }
}
