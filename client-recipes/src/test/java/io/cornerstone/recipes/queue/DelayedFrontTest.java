package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer that leaves deleted keys out of its reads overlooks no item. */
class DelayedFrontTest {
  private static final QueueKeys LAYOUT = new QueueKeys("q");
  private static final ItemOptions SOON = ItemOptions.DEFAULT.withDelay(Duration.ofMillis(10));

  /** Lets delayed items pass until the consumer watches both folders. */
  private static void age(QueueRig rig) {
    for (int i = 0; i < 20; i++) {
      rig.await(rig.queue.put("old", SOON));
      rig.await(rig.await(rig.queue.take()).ack());
    }
    rig.settle();
    assertThat(rig.await(rig.queue.tryTake())).isEmpty();
  }

  /** Writes as any release does whose clock is in the past. */
  private static CompletableFuture<TxnResult> putInThePast(QueueRig rig) {
    String id = ItemIds.id(0, 1, "w", 0);
    return rig.client
        .txn()
        .then(Op.put(LAYOUT.body(id), Bytes.of("past")), Op.put(LAYOUT.later(1, id), Bytes.of("0")))
        .commit();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anItemWithATimeInThePastIsDelivered(boolean isPutFirst) {
    QueueRig.run(rig -> {
      age(rig);
      if (isPutFirst) {
        rig.await(putInThePast(rig));
      }
      CompletableFuture<Delivery<String>> taking = rig.queue.take();
      if (!isPutFirst) {
        rig.settle();
        rig.await(putInThePast(rig));
      }
      rig.settle();
      assertThat(taking).isCompletedWithValueMatching(item -> item.payload().equals("past"));
    });
  }

  @Test
  void anItemThatIsPutDuringAReadIsDelivered() {
    QueueRig.run(rig -> {
      age(rig);
      CompletableFuture<Void> answer = rig.tapped.holdNextAnswer("commit");
      CompletableFuture<Delivery<String>> taking = rig.queue.take();
      rig.settle();
      rig.await(putInThePast(rig));
      rig.settle();
      answer.complete(null);
      rig.settle();
      assertThat(taking).isCompletedWithValueMatching(item -> item.payload().equals("past"));
    });
  }

  @Test
  void countsIncludeItemsBeforeWhatTheyLeaveOut() {
    QueueRig.run(rig -> {
      age(rig);
      for (int i = 0; i < 3; i++) {
        assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(0, 0, 0, 0));
      }
      rig.await(putInThePast(rig));
      rig.await(rig.other().put("urgent", ItemOptions.DEFAULT.withPriority(1)));
      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(2, 0, 0, 0));
    });
  }

  /** There are more items than a consumer remembers, and they come and go in any order. */
  @Test
  void manyItemsAreDeliveredOnTimeAcrossCutsAndCompactions() {
    Simulation.run(
        6,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess process = world.process("consumer");
          Client client = process.connect(cluster);
          CoordinatedQueue<Long> queue = Coordinator.of(client).queue("q", Codec.DECIMAL);
          List<Long> lateness = new ArrayList<>();
          var _ =
              Coordinator.of(process.connect(cluster))
                  .queue("q", Codec.DECIMAL)
                  .startWorker(
                      2,
                      item -> {
                        lateness.add(process.clock().millis() - item.payload());
                        return List.of();
                      });
          int expected = 0;
          for (int i = 0; i < 200; i++) {
            Duration delay = Duration.ofMillis(500 + world.random().nextInt(60_000));
            String id =
                queue.put(
                    process.clock().millis() + delay.toMillis(),
                    ItemOptions.DEFAULT.withDelay(delay));
            expected += world.random().nextInt(4) == 0 && queue.cancel(id) ? 0 : 1;
            if (i % 70 == 69) {
              world.breakConnections(cluster.members().get(0));
              world.advance(Duration.ofMillis(300));
              world.await(client.kv().compact(world.await(client.kv().get("any")).revision()));
            }
            world.advance(Duration.ofMillis(50));
          }
          world.advance(Duration.ofSeconds(65));
          assertThat(lateness).hasSize(expected).allMatch(millis -> millis >= 0 && millis < 5_000);
        });
  }
}
