package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.CountDown;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BarrierPromisesTest {
  private static CompletableFuture<Boolean> step(App app, int millis) {
    return app.run(
        () -> app.coordinator.doubleBarrier("d", 2).run(Scene.MINUTE, () -> app.sleep(millis)));
  }

  @Test
  void closingEndsAWaitAndLeavesTheBarrierRaised() {
    Scene.run(
        scene -> {
          CoordinatedBarrier barrier = scene.anna.coordinator.barrier("b");
          barrier.raise();
          var waiting = scene.anna.run(() -> barrier.await(Scene.MINUTE));
          scene.pass(1);
          scene.anna.coordinator.close();
          assertThat(scene.failureOf(waiting)).isInstanceOf(IllegalStateException.class);
          assertThatThrownBy(
                  () -> scene.bert.coordinator.barrier("b").await(Duration.ofSeconds(20)))
              .isInstanceOf(TimeoutException.class);
        });
  }

  @Test
  void theLastRaiseDecidesWithWhichSessionABarrierFalls() {
    Scene.run(
        scene -> {
          scene.pass(1);
          Client client = scene.anna.coordinator.client();
          Session first = scene.await(Session.open(client, Scene.MINUTE));
          Session second = scene.await(Session.open(client, Scene.MINUTE));
          Barrier barrier = new Barrier(client, "b");
          scene.await(barrier.raise(first));
          scene.await(barrier.raise(second));
          first.close();
          assertThat(scene.hasKey("b")).isTrue();
          second.close();
          assertThat(scene.hasKey("b")).isFalse();
        });
  }

  @Test
  void aMemberThatClosesWhileItEntersDoesNotCount() {
    Scene.run(
        scene -> {
          var first = step(scene.anna, 1);
          scene.pass(1);
          scene.anna.coordinator.close();
          assertThat(scene.failureOf(first)).isInstanceOf(IllegalStateException.class);
          assertThatThrownBy(
                  () -> scene.bert.coordinator.doubleBarrier("d", 2).enter(Duration.ofSeconds(2)))
              .isInstanceOf(TimeoutException.class);
        });
  }

  @Test
  void aMemberThatClosesInsideCountsAsHavingLeft() {
    Scene.run(
        scene -> {
          var slow = step(scene.anna, 3_000);
          var fast = step(scene.bert, 1);
          scene.pass(1);
          assertThat(fast).isNotDone();
          scene.anna.coordinator.close();
          assertThat(scene.failureOf(slow)).isInstanceOf(IllegalStateException.class);
          assertThat(fast).isCompleted();
        });
  }

  @Test
  void aTimeoutOfZeroIsRefusedAndTheMemberStaysInside() {
    Scene.run(
        scene -> {
          var other = step(scene.bert, 1);
          CoordinatedDoubleBarrier member = scene.anna.coordinator.doubleBarrier("d", 2);
          member.enter(Duration.ofNanos(1));
          assertThatThrownBy(() -> member.leave(Duration.ZERO))
              .isInstanceOf(IllegalArgumentException.class);
          scene.pass(2);
          assertThat(other).isNotDone();
          member.leave(Duration.ofNanos(1));
          scene.await(other);
        });
  }

  @Test
  void aWaitForALatchOutlastsItsRemovalAndABurstIsCountedExactly() {
    Scene.run(
        scene -> {
          CountDown latch = new CountDown(scene.anna.coordinator.client(), "c");
          scene.await(latch.start(Long.MAX_VALUE));
          CompletableFuture<Void> waiting = latch.await();
          scene.pass(1);
          scene.await(latch.remove());
          assertThat(scene.failureOf(latch.countDown())).isInstanceOf(IllegalStateException.class);
          assertThat(waiting).isNotDone();
          scene.await(latch.start(50));
          var counts = Stream.generate(latch::countDown).limit(50).toList();
          assertThat(counts.stream().map(scene::await)).doesNotHaveDuplicates().contains(0L, 49L);
          scene.await(waiting);
        });
  }
}
