package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.CountDown;
import java.time.Duration;
import java.util.List;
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
    Scene.run(scene -> {
      CoordinatedBarrier barrier = scene.anna.coordinator.barrier("b");
      barrier.raise();
      var waiting = scene.anna.run(() -> barrier.await(Scene.MINUTE));
      scene.pass(1);
      scene.anna.coordinator.close();
      assertThat(scene.failureOf(waiting)).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> scene.bert.coordinator.barrier("b").await(Duration.ofSeconds(20)))
          .isInstanceOf(TimeoutException.class);
    });
  }

  /** Anna waits in both ways, and is cut off while Bert acts and the history is compacted. */
  private static List<CompletableFuture<?>> waitAcrossCompaction(Scene scene, App.Code meanwhile)
      throws Exception {
    scene.bert.coordinator.barrier("b").raise();
    CoordinatedBarrier barrier = scene.anna.coordinator.barrier("b");
    List<CompletableFuture<?>> waits =
        List.of(barrier.async().await(), scene.anna.run(() -> barrier.await(Duration.ofHours(1))));
    scene.pass(1);
    scene.world.isolate(scene.anna.process);
    scene.world.breakConnections(scene.cluster.awaitLeader());
    scene.pass(1);
    meanwhile.run();
    Kv kv = scene.bert.coordinator.client().kv();
    scene.await(kv.compact(scene.await(kv.put("other", "")).revision()));
    assertThat(waits).noneMatch(CompletableFuture::isDone);
    scene.world.heal();
    scene.pass(60);
    return waits;
  }

  @Test
  void aWaiterThatWasCutOffContinuesIfTheBarrierWasLoweredAndRaisedAgain() {
    Scene.run(scene -> {
      CoordinatedBarrier barrier = scene.bert.coordinator.barrier("b");
      var waits =
          waitAcrossCompaction(
              scene,
              () -> {
                barrier.lower();
                barrier.raise();
              });
      assertThat(waits).allSatisfy(wait -> assertThat(wait).isCompleted());
    });
  }

  @Test
  void aWaiterThatWasCutOffStaysIfTheBarrierWasOnlyRaisedAgain() {
    Scene.run(scene -> {
      CoordinatedBarrier barrier = scene.bert.coordinator.barrier("b");
      var waits = waitAcrossCompaction(scene, barrier::raise);
      assertThat(waits).noneMatch(CompletableFuture::isDone);
      barrier.lower();
      waits.forEach(scene::await);
    });
  }

  @Test
  void aWaiterStaysIfARestoreBringsBackAnEarlierRaise() {
    Scene.run(scene -> {
      CoordinatedBarrier barrier = scene.bert.coordinator.barrier("b");
      barrier.raise();
      var backup = scene.cluster.backup();
      barrier.lower();
      barrier.raise();
      var waiting = scene.anna.coordinator.barrier("b").async().await();
      scene.pass(1);
      scene.cluster.restore(backup);
      scene.pass(60);
      assertThat(waiting).isNotDone();
      barrier.lower();
      scene.await(waiting);
    });
  }

  @Test
  void aWaiterStaysIfTheBarrierIsCopiedIntoANewCluster() {
    Scene.run(scene -> {
      scene.bert.coordinator.barrier("b").raise();
      write(scene, 50);
      CoordinatedBarrier barrier = scene.anna.coordinator.barrier("b");
      List<CompletableFuture<?>> waits =
          List.of(
              barrier.async().await(), scene.anna.run(() -> barrier.await(Duration.ofHours(1))));
      scene.pass(1);
      scene.world.isolate(scene.anna.process);
      scene.cluster.wipeAll();
      scene.pass(30);
      write(scene, 20); // The copy gets a greater create revision.
      scene.bert.coordinator.barrier("b").raise();
      scene.world.heal();
      scene.pass(60);
      assertThat(waits).noneMatch(CompletableFuture::isDone);
      scene.bert.coordinator.barrier("b").lower();
      waits.forEach(scene::await);
    });
  }

  private static void write(Scene scene, int revisions) {
    for (int i = 0; i < revisions; i++) {
      scene.await(scene.bert.coordinator.client().kv().put("other", ""));
    }
  }

  @Test
  void theLastRaiseDecidesWithWhichSessionABarrierFalls() {
    Scene.run(scene -> {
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
    Scene.run(scene -> {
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
    Scene.run(scene -> {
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
  void aNegativeTimeoutIsRefusedAndTheMemberStaysInside() {
    Scene.run(scene -> {
      var other = step(scene.bert, 1);
      CoordinatedDoubleBarrier member = scene.anna.coordinator.doubleBarrier("d", 2);
      member.enter(Duration.ofNanos(1));
      assertThatThrownBy(() -> member.leave(Duration.ofNanos(-1)))
          .isInstanceOf(IllegalArgumentException.class);
      scene.pass(2);
      assertThat(other).isNotDone();
      member.leave(Duration.ofNanos(1));
      scene.await(other);
    });
  }

  @Test
  void aWaitForALatchOutlastsItsRemovalAndABurstIsCountedExactly() {
    Scene.run(scene -> {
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
