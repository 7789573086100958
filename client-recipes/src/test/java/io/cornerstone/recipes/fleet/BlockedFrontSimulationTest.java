package io.cornerstone.recipes.fleet;

import static io.cornerstone.recipes.fleet.Consumers.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;

/** The consumers at the front are alive and stay there, but cannot take some items. */
class BlockedFrontSimulationTest {
  private static final int FRONT = 16;

  /** Writes an item whose process has died twice. A consumer runs only one of these at a time. */
  private static void putSuspect(QueueFleet rig) {
    String item = "item " + rig.dueMillis.size();
    String id = ItemIds.id(0, rig.dueMillis.size(), "w", 0);
    rig.dueMillis.put(item, rig.fleet.millis());
    rig.world.await(
        rig.fleet
            .user
            .client()
            .txn()
            .then(
                Op.put(rig.keys.body(id), Bytes.of(item)),
                Op.put(rig.keys.ready(id), Bytes.of("002")))
            .commit());
  }

  @Test
  void suspectsReachTheConsumersBehindTheFrontAndTheLineThenRests() {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, false, 4);
          rig.workMillis = 200_000;
          rig.add(FRONT);
          for (int i = 0; i < FRONT; i++) {
            putSuspect(rig);
          }
          rig.awaitAll();
          rig.add(8);

          for (int i = 0; i < 8; i++) {
            putSuspect(rig);
            rig.fleet.advance(2_000);
            assertThat(rig.waits).hasSameSizeAs(rig.dueMillis);
          }

          putSuspect(rig); // No consumer can take this one.
          rig.fleet.advance(5_000);
          var _ = rig.fleet.traffic.take();
          rig.fleet.advance(10_000);
          assertThat(rig.fleet.traffic.take().requests()).isZero();
          rig.awaitAll();
        });
  }

  @Test
  void timersOfAnUnknownFormatMoveTheirConsumersToTheEndOfTheLine() {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, true, 4);
          rig.add(FRONT + 4);
          Client client = rig.fleet.user.client();
          Bytes first = rig.line().get(0);
          rig.put(1_000);
          Bytes state = new TimerKeys(NAME).state("item 0");
          KeyValue stored = world.await(client.kv().get(state)).first().orElseThrow();
          String later = stored.value().utf8().replace("version=1", "version=2");
          world.await(client.kv().put(state, Bytes.of(later)));

          rig.fleet.advance(1_800);

          assertThat(rig.line()).hasSize(FRONT + 4).first().isNotEqualTo(first);
          world.await(client.kv().put(state, stored.value()));
          rig.awaitAll();
        });
  }
}
