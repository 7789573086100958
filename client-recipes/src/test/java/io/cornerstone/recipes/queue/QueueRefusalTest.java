package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A call that cannot succeed ends, and leaves the items available. */
class QueueRefusalTest {
  private record Rig(World world, Client client, SessionKeeper sessions, WorkQueue<String> queue) {
    Delivery<String> putAndTake() {
      world.await(queue.put("job"));
      return world.await(queue.take());
    }
  }

  private static void run(Consumer<Rig> test) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
          test.accept(new Rig(world, client, sessions, new WorkQueue<>(sessions, "q", Codec.UTF8)));
        });
  }

  @Test
  void anItemIsGivenBackWhileTheClusterIsFull() {
    run(rig -> {
      Delivery<String> item = rig.putAndTake();
      long member = rig.world.await(rig.client.kv().get("any")).header().memberId();
      Alarm full = new Alarm(member, Alarm.Kind.NO_SPACE);
      rig.world.await(rig.client.maintenance().raise(full));
      var _ = item.nack(Duration.ofSeconds(1));
      rig.world.advance(Duration.ofSeconds(2));
      rig.world.await(rig.client.maintenance().disarm(full));

      assertThat(rig.world.await(rig.queue.tryTake())).isPresent();
    });
  }

  @Test
  void aTryEndsBehindATakenItemAndSeveralForeignKeys() {
    run(rig -> {
      var _ = rig.putAndTake();
      List.of("x1", "x2", "x3")
          .forEach(key -> rig.world.await(rig.client.kv().put("q/ready/" + key, "note")));

      assertThat(rig.world.await(rig.queue.tryTake())).isEmpty();
    });
  }

  @Test
  void aTryEndsBehindManyCallersThatWait() {
    run(rig -> {
      for (int i = 0; i < 40; i++) {
        var _ = rig.queue.take();
      }

      assertThat(rig.world.await(rig.queue.tryTake())).isEmpty();
    });
  }

  @Test
  void aTakeFailsWhenNoSessionWillFollow() {
    run(rig -> {
      rig.world.await(rig.sessions.closeAsync());
      CompletableFuture<Delivery<String>> taken = rig.queue.take();
      rig.world.advance(Duration.ofSeconds(5));

      assertThat(taken).isCompletedExceptionally();
    });
  }

  @Test
  void aRepeatedAckFindsOutThatTheFirstWasApplied() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("job"));
      Delivery<String> item = rig.await(rig.queue.take());
      rig.settle();
      rig.tapped.loseNextAnswer(
          "commit",
          new IndeterminateException(StatusCode.RESOURCE_EXHAUSTED, EtcdError.NO_SPACE, "full"));
      assertThat(rig.failureOf(item.ack())).isInstanceOf(IndeterminateException.class);

      CompletableFuture<Void> repeated = item.ack();
      rig.settle();
      assertThat(repeated).isCompleted();
    });
  }

  @Test
  void anAckWithABadArgumentLeavesTheDeliveryUsable() {
    run(rig -> {
      Delivery<String> item = rig.putAndTake();
      assertThatNullPointerException().isThrownBy(() -> item.ack(Arrays.asList(new Op[1])));
      CompletableFuture<Void> acked = item.ack();
      rig.world.advance(Duration.ofSeconds(1));

      assertThat(acked).isCompleted();
    });
  }
}
