package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.NarrowingWatch;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A watcher that gives up a part of its range lets its consumer overlook no item. */
class NarrowingSimulationTest {
  private static final QueueKeys LAYOUT = new QueueKeys("q");

  @Test
  void eventsBelowTheNewEndAreNotLost() {
    Simulation.run(
        3,
        world -> {
          Client client = world.cluster(1).newClient();
          List<String> seen = new ArrayList<>();
          long from = world.await(client.kv().get("a")).revision() + 1;
          var _ =
              NarrowingWatch.start(
                  client,
                  client.watch(),
                  KeyRange.between("a", "z"),
                  from,
                  events -> {
                    events.forEach(event -> seen.add(event.key().utf8()));
                    return Optional.of(NarrowingWatch.leastKey(events));
                  },
                  () -> seen.add("lost"));
          for (String key : List.of("m", "k", "f", "a")) {
            world.await(client.kv().put(key, ""));
          }
          world.advance(Duration.ofSeconds(1));
          world.await(client.kv().put("b", ""));
          world.advance(Duration.ofSeconds(1));
          assertThat(seen).containsExactly("m", "k", "f", "a");
        });
  }

  /** Writes and deletes delayed items with any times, and does not wait for the answers. */
  private static void churn(World world, Client writer, List<Bytes> keys, long nowMillis) {
    for (int i = world.random().nextInt(4); i > 0; i--) {
      long due = nowMillis + world.random().nextLong(-5_000, 60_000);
      Bytes key = LAYOUT.later(due, ItemIds.id(0, nowMillis, "w", i));
      keys.add(key);
      var _ = writer.kv().put(key, Bytes.of("0"));
    }
    keys.sort(null);
    while (!keys.isEmpty() && QueueKeys.dueMillis(keys.get(0)) < nowMillis - 500) {
      var _ = writer.kv().delete(keys.remove(0));
    }
  }

  @Test
  void theFrontKnowsTheFirstDelayedItemOrReportsAMiss() {
    Simulation.run(
        3,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client reader = cluster.newClient();
          Client writer = cluster.newClient();
          AtomicBoolean isMissed = new AtomicBoolean();
          DelayedFront front =
              new DelayedFront(reader, LAYOUT, () -> true, () -> isMissed.set(true));
          List<Bytes> keys = new ArrayList<>();
          int judged = 0;
          for (int i = 0; i < 150; i++) {
            long now = 1_000_000 + world.elapsed().toMillis();
            churn(world, writer, keys, now);
            isMissed.set(false);
            DelayedFront.Read read = front.read(now);
            TxnResult answer =
                world.await(reader.txn().then(read.op(), Op.get(LAYOUT.allLater())).commit());
            front.update(read, answer.get(0), answer.revision());
            DelayedFront.Items items = front.items();
            world.advance(Duration.ofMillis(400));
            Optional<Bytes> first = answer.get(1).first().map(KeyValue::key);
            if (!isMissed.get() && !items.isUnknown() && first.filter(keys::contains).isPresent()) {
              assertThat(items.keys()).contains(first.get());
              judged++;
            }
          }
          assertThat(judged).isGreaterThan(50);
        });
  }
}
