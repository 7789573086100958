package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A delivery whose acknowledgement is on its way starts its watcher a second later. */
class AckWatchSimulationTest {
  @ParameterizedTest
  @CsvSource({"500, 0", "1500, 2"})
  void onlyAVerySlowAcknowledgementCostsAWatcher(int millis, int watchRequests) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(); // The requests are counted.
          RareDelays.switchOff(world);
          Traffic traffic = new Traffic();
          TappedClient tapped =
              new TappedClient(traffic.connect(world, world.process("worker"), world.cluster(1)));
          WorkQueue<String> queue = Coordinator.of(tapped.client()).queue("q", Codec.UTF8).async();
          world.await(queue.put("first"));
          world.await(world.await(queue.take()).ack());
          world.await(queue.put("second"));
          world.advance(Duration.ofSeconds(5));
          Delivery<String> item = world.await(queue.take());
          var _ = traffic.take();

          CompletableFuture<Void> sent = tapped.holdNext("commit");
          CompletableFuture<Void> acknowledged = item.ack();
          world.advance(Duration.ofMillis(millis));
          sent.complete(null);
          world.await(acknowledged);
          world.advance(Duration.ofMillis(100));

          assertThat(traffic.take().watchRequests()).isEqualTo(watchRequests);
        });
  }

  @Test
  void anAcknowledgementReportsALossOnItsWay() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("job"));
      Delivery<String> item = rig.await(rig.queue.take());
      CompletableFuture<Void> sent = rig.tapped.holdNext("commit");
      CompletableFuture<Void> acknowledged = item.ack();

      rig.await(rig.client.kv().delete(item.key()));
      sent.complete(null);

      assertThat(rig.failureOf(acknowledged)).isInstanceOf(HoldLostException.class);
      assertThat(((TakenItem<String>) item).isLost()).isTrue();
      assertThat(rig.drain()).containsExactly("job");
    });
  }

  @Test
  void listenersHearOfALossAfterARefusedAcknowledgement() {
    QueueRig.run(
        QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofMillis(500)),
        rig -> {
          rig.await(rig.queue.put("job"));
          Delivery<String> item = rig.await(rig.queue.take());
          CompletableFuture<LossCause> lost = item.lost();
          rig.tapped.failNext(
              "commit", new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));

          assertThat(rig.failureOf(item.ack())).isInstanceOf(EtcdException.class);

          assertThat(lost).isCompletedWithValue(LossCause.KEY_DELETED);
        });
  }
}
