package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.simulation.RareDelays;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplayTest {
  private static final QueueOptions ONCE = QueueOptions.DEFAULT.withDeliveriesMax(1);

  @Test
  void besideAFailingWorkerEachLetterIsReplayedOnce() {
    QueueRig.run(
        ONCE,
        rig -> {
          RareDelays.switchOff(rig.world);
          List<String> letters = bury(rig, 45);
          List<String> runs = new ArrayList<>();
          var _ =
              Worker.start(
                  rig.other(),
                  4,
                  Runnable::run,
                  item -> {
                    runs.add(item.payload());
                    item.nack();
                    return List.of();
                  });
          CompletableFuture<Void> firstBatch = rig.tapped.holdNextAnswer("commit");
          DeadLetters<String> dead = rig.queue.deadLetters();
          CompletableFuture<?> replay = dead.replayFirst(Long.MAX_VALUE);
          rig.settle();
          assertThat(runs).hasSize(ItemStateChange.BATCH_MAX);
          firstBatch.complete(null);
          rig.await(replay);
          rig.settle();

          assertThat(runs).containsExactlyInAnyOrderElementsOf(letters);
        });
  }

  @Test
  void theCountLimitsTheReplay() {
    QueueRig.run(
        ONCE,
        rig -> {
          List<String> letters = bury(rig, 3);

          assertThat(rig.await(rig.queue.deadLetters().replayFirst(2))).isEqualTo(2);
          assertThat(rig.drain()).isEqualTo(letters.subList(0, 2));
        });
  }

  @Test
  void aFullBatchFitsIntoAQueueWithACapacityAndTheRestStays() {
    QueueRig.run(
        ONCE.withCapacity(42),
        rig -> {
          bury(rig, 45);

          assertThat(rig.await(rig.queue.deadLetters().replayFirst(100))).isEqualTo(42);
          try (CapturedLog log = new CapturedLog()) {
            assertThat(rig.await(rig.queue.deadLetters().replayFirst(100))).isZero();
            assertThat(log.lines("is full")).hasSize(1);
          }
          assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(42, 0, 0, 3));
        });
  }

  @Test
  void aProducerAndAReplayDoNotTakeTheSameRoom() {
    QueueRig.run(
        ONCE.withCapacity(2),
        rig -> {
          bury(rig, 3);
          CompletableFuture<Void> room = rig.tapped.holdNextAnswer("commit");
          CompletableFuture<Long> replay = rig.queue.deadLetters().replayFirst(100);
          rig.settle();
          rig.await(rig.other().put("new"));
          room.complete(null);

          assertThat(rig.await(replay)).isOne();
          assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(2, 0, 0, 2));
        });
  }

  @Test
  void aCancelledReplaySendsNoFurtherBatch() {
    QueueRig.run(
        ONCE,
        rig -> {
          bury(rig, ItemStateChange.BATCH_MAX + 1);
          CompletableFuture<Void> firstBatch = rig.tapped.holdNextAnswer("commit");
          CompletableFuture<Long> replay = rig.queue.deadLetters().replayFirst(100);
          rig.settle();

          replay.cancel(true);
          firstBatch.complete(null);
          rig.settle();

          assertThat(rig.await(rig.queue.counts()).dead()).isOne();
        });
  }

  @Test
  void lettersAreCountedOnceAfterALostResponse() {
    QueueRig.run(
        ONCE,
        rig -> {
          bury(rig, 3);
          rig.tapped.loseNextAnswer("commit", QueueRig.lost());

          assertThat(rig.await(rig.queue.deadLetters().replayFirst(100))).isEqualTo(3);
        });
  }

  @Test
  void aLetterThatIsDeletedMeanwhileIsNotCounted() {
    QueueRig.run(
        ONCE,
        rig -> {
          bury(rig, 3);
          DeadLetters<String> other = rig.other().deadLetters();
          CompletableFuture<Void> write = rig.tapped.holdNext("commit");
          CompletableFuture<Long> replay = rig.queue.deadLetters().replayFirst(100);
          rig.settle();
          rig.await(other.delete(rig.await(other.first(1)).get(0)));
          write.complete(null);

          assertThat(rig.await(replay)).isEqualTo(2);
          assertThat(rig.drain()).containsExactly("1", "2");
        });
  }

  @CanIgnoreReturnValue
  private static List<String> bury(QueueRig rig, int count) {
    List<String> payloads = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      payloads.add("" + i);
      rig.await(rig.queue.put("" + i));
      rig.await(rig.await(rig.queue.take()).fail(new IllegalStateException("down")));
    }
    return payloads;
  }
}
