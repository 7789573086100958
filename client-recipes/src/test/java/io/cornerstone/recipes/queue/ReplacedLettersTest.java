package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A put replaces the dead letter that has its deduplication key. */
class ReplacedLettersTest {
  private static final ItemOptions KEYED = keyed(7);

  private static ItemOptions keyed(int order) {
    return ItemOptions.DEFAULT.withDeduplicationKey("order/" + order);
  }

  private static DeadLetter<String> bury(QueueRig rig) {
    bury(rig, KEYED);
    return rig.await(rig.queue.deadLetters().first(1)).get(0);
  }

  private static void bury(QueueRig rig, ItemOptions options) {
    rig.await(rig.queue.put("bad", options));
    rig.await(rig.await(rig.queue.take()).fail(new PermanentFailureException("wrong address")));
    rig.settle();
  }

  /** Holds back the write of the next put, which follows its two reads. */
  private static CompletableFuture<Void> holdWrite(QueueRig rig) {
    passReads(rig);
    return rig.tapped.holdNext("commit");
  }

  private static void passReads(QueueRig rig) {
    rig.tapped.holdNext("commit").complete(null);
    rig.tapped.holdNext("commit").complete(null);
  }

  private static void assertOnlyItems(QueueRig rig, String... payloads) {
    assertThat(rig.drain()).containsExactly(payloads);
    assertThat(rig.itemKeys()).isEmpty();
  }

  @Test
  void theNewItemHasTheKeyAndNothingElseOfTheLetter() {
    QueueRig.run(rig -> {
      DeadLetter<String> letter = bury(rig);

      String id = rig.await(rig.queue.submit("corrected", KEYED));

      assertThat(id).isNotEqualTo(letter.itemId());
      assertThat(rig.itemKeys()).hasSize(3).noneMatch(key -> key.endsWith(letter.itemId()));
      rig.await(rig.queue.deadLetters().replay(letter));
      rig.await(rig.queue.deadLetters().delete(letter));
      assertThat(rig.await(rig.queue.submit("duplicate", KEYED))).isEqualTo(id);
      Delivery<String> item = rig.await(rig.queue.take());
      assertThat(item.payload()).isEqualTo("corrected");
      assertThat(item.deliveries()).isOne();
      rig.await(item.ack());
      assertOnlyItems(rig);
    });
  }

  @Test
  void aDelayedItemReplacesItAtOnce() {
    QueueRig.run(rig -> {
      bury(rig, KEYED);

      rig.await(rig.queue.put("corrected", KEYED.withDelay(Duration.ofSeconds(30))));

      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(0, 0, 1, 0));
      rig.world.advance(Duration.ofSeconds(35));
      assertOnlyItems(rig, "corrected");
    });
  }

  @Test
  void theLetterStaysUntilTheNewItemHasRoom() {
    QueueRig.run(
        QueueOptions.DEFAULT.withCapacity(1),
        rig -> {
          bury(rig, KEYED);
          String filler = rig.await(rig.queue.submit("filler", ItemOptions.DEFAULT));

          assertThat(rig.await(rig.queue.offer("offered", KEYED))).isFalse();
          assertThat(rig.failureOf(rig.queue.submit("timed", KEYED, Duration.ofSeconds(1))))
              .isInstanceOf(TimeoutException.class);
          CompletableFuture<Void> put = rig.queue.put("corrected", KEYED);
          rig.settle();
          assertThat(put).isNotDone();
          assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(1, 0, 0, 1));

          rig.await(rig.queue.cancel(filler));
          rig.await(put);
          assertOnlyItems(rig, "corrected");
        });
  }

  @Test
  void aPutThatIsRefusedLeavesTheLetter() {
    QueueRig.run(rig -> {
      bury(rig, KEYED);

      assertThat(rig.failureOf(rig.queue.put("x".repeat(1_700_000), KEYED)))
          .isInstanceOf(EtcdException.class);

      assertThat(rig.await(rig.queue.deadLetters().replayFirst(1))).isOne();
      assertOnlyItems(rig, "bad");
    });
  }

  @Test
  void aLetterThatIsReplayedMeanwhileMakesThePutADuplicate() {
    QueueRig.run(rig -> {
      DeadLetter<String> letter = bury(rig);
      CompletableFuture<Void> write = holdWrite(rig);
      CompletableFuture<String> id = rig.queue.submit("corrected", KEYED);
      rig.settle();
      assertThat(id).isNotDone();

      rig.await(rig.other().deadLetters().replay(letter));
      write.complete(null);

      assertThat(rig.await(id)).isEqualTo(letter.itemId());
      assertOnlyItems(rig, "bad");
    });
  }

  @Test
  void aLetterThatIsDeletedMeanwhileLetsThePutThrough() {
    QueueRig.run(rig -> {
      DeadLetter<String> letter = bury(rig);
      CompletableFuture<Void> write = holdWrite(rig);
      CompletableFuture<Void> put = rig.queue.put("corrected", KEYED);
      rig.settle();

      rig.await(rig.other().deadLetters().delete(letter));
      write.complete(null);

      rig.await(put);
      assertOnlyItems(rig, "corrected");
    });
  }

  @Test
  void onlyOneOfTwoProducersReplacesIt() {
    QueueRig.run(rig -> {
      bury(rig, KEYED);
      CompletableFuture<Void> write = holdWrite(rig);
      CompletableFuture<String> loser = rig.queue.submit("loser", KEYED);
      rig.settle();

      String id = rig.await(rig.other().submit("winner", KEYED));
      write.complete(null);

      assertThat(rig.await(loser)).isEqualTo(id);
      assertOnlyItems(rig, "winner");
    });
  }

  @Test
  void aRepeatedRequestDoesNotReplaceTheLetterOfItsOwnItem() {
    QueueRig.run(rig -> {
      bury(rig, KEYED);
      passReads(rig);
      rig.tapped.loseNextAnswer("commit", QueueRig.lost());
      CompletableFuture<Void> repeat = rig.tapped.holdNext("commit");
      CompletableFuture<String> id = rig.queue.submit("still bad", KEYED);
      rig.settle();
      Delivery<String> item = rig.await(rig.other().tryTake()).orElseThrow();
      rig.await(item.fail(new PermanentFailureException("wrong again")));

      repeat.complete(null);

      assertThat(rig.await(id)).isEqualTo(item.itemId());
      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(0, 0, 0, 1));
    });
  }

  /** Each of the two reads and the write would be sent again if the cluster refused a batch. */
  @Test
  void batchesOfReplacementsFitIntoTransactionsAndKeepTheirOrder() {
    QueueRig.run(rig -> {
      List<Integer> orders = IntStream.range(0, 60).boxed().toList();
      orders.forEach(order -> bury(rig, keyed(order)));
      CompletableFuture<Void> firstRead = rig.tapped.holdNext("commit");
      long before = rig.commits();

      CompletableFuture<Void> first = rig.queue.put("first", keyed(-1));
      List<CompletableFuture<Void>> puts =
          orders.stream().map(order -> rig.queue.put("" + order, keyed(order))).toList();
      rig.settle();
      firstRead.complete(null);
      rig.await(first);
      puts.forEach(rig::await);

      assertThat(rig.commits() - before).as("the first put, and three batches").isEqualTo(11);
      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(61, 0, 0, 0));
      assertThat(rig.drain().subList(1, 61)).map(Integer::valueOf).isEqualTo(orders);
      assertThat(rig.itemKeys()).isEmpty();
    });
  }
}
