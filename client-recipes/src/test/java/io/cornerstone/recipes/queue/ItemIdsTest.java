package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.txn.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Deduplication, cancellation, and pages of dead letters. */
class ItemIdsTest {
  private static final ItemOptions PLAIN = ItemOptions.DEFAULT;
  private static final ItemOptions KEYED = PLAIN.withDeduplicationKey("order/7");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueOptions ONE_DELIVERY = QueueOptions.DEFAULT.withDeliveriesMax(1);

  @Test
  void anItemHasItsKeyUntilItIsAcknowledged() {
    QueueRig.run(
        QueueOptions.DEFAULT.withCapacity(1),
        rig -> {
          String id = rig.await(rig.queue.submit("first", KEYED));
          assertThat(rig.await(rig.other().submit("waiting", KEYED))).isEqualTo(id);
          Delivery<String> item = rig.await(rig.queue.take());
          assertThat(rig.await(rig.queue.offer("taken", KEYED))).isTrue();
          assertThat(item.itemId()).isEqualTo(id);
          assertThat(item.payload()).isEqualTo("first");
          rig.await(item.ack());

          assertThat(rig.itemKeys()).isEmpty();
          assertThat(rig.await(rig.queue.submit("again", KEYED))).isNotEqualTo(id);
        });
  }

  @Test
  void concurrentPutsWithOneKeyAddOneItem() {
    QueueRig.run(rig -> {
      List<CompletableFuture<String>> ids = new ArrayList<>();
      for (WorkQueue<String> queue : List.of(rig.queue, rig.other(), rig.other())) {
        for (int i = 0; i < 50; i++) {
          ids.add(queue.submit("same", KEYED));
          ids.add(queue.submit("own", PLAIN.withDeduplicationKey("key " + i)));
        }
      }

      assertThat(ids.stream().map(rig::await).distinct()).hasSize(51);
      assertThat(rig.await(rig.queue.counts()).waiting()).isEqualTo(51);
    });
  }

  @Test
  void aKeyIsFreeAfterAnAcknowledgementThatLeavesItsMarker() {
    QueueRig.run(rig -> {
      String id = rig.await(rig.queue.submit("first", KEYED));
      rig.await(
          rig.client.txn().then(Op.delete("q/ready/" + id), Op.delete("q/body/" + id)).commit());

      rig.await(rig.queue.put("second", KEYED));

      assertThat(rig.drain()).containsExactly("second");
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void aDeadLetterCanBeDeletedWithItsKeyButNotCancelled() {
    QueueRig.run(
        ONE_DELIVERY,
        rig -> {
          String id = rig.await(rig.queue.submit("poison", KEYED));
          rig.await(rig.await(rig.queue.take()).nack());
          assertThat(rig.await(rig.queue.cancel(id))).isFalse();

          DeadLetters<String> letters = rig.queue.deadLetters();
          rig.await(letters.delete(rig.await(letters.first(1)).get(0)));

          assertThat(rig.itemKeys()).isEmpty();
        });
  }

  @Test
  void aLateCopyOfAPutThatWasADuplicateAddsNoItem() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("registers"));
      rig.drain();
      rig.tapped.holdNext("commit").complete(null); // The read.
      CompletableFuture<Void> late = rig.tapped.delayNext("commit", QueueRig.lost());
      CompletableFuture<Void> repeat = rig.tapped.holdNext("commit");
      CompletableFuture<String> loser = rig.queue.submit("loser", KEYED);
      rig.settle();
      String id = rig.await(rig.other().submit("winner", KEYED));
      repeat.complete(null);
      assertThat(rig.await(loser)).isEqualTo(id);
      assertThat(rig.drain()).containsExactly("winner");

      late.complete(null);
      rig.settle();

      rig.await(rig.queue.put("next"));
      assertThat(rig.drain()).containsExactly("next");
    });
  }

  @Test
  void aPutWithAKeyWhoseResponseIsLostReturnsItsOwnId() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("registers"));
      rig.drain();
      rig.tapped.holdNext("commit").complete(null); // The read.
      rig.tapped.loseNextAnswer("commit", QueueRig.lost());
      CompletableFuture<Void> repeat = rig.tapped.holdNext("commit");
      CompletableFuture<String> id = rig.queue.submit("once", KEYED);
      Delivery<String> item = rig.await(rig.other().take());
      rig.await(item.ack());
      repeat.complete(null);

      assertThat(rig.await(id)).isEqualTo(item.itemId());
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void waitingAndDelayedItemsCanBeCancelledOnce() {
    QueueRig.run(rig -> {
      String postponed = rig.await(rig.queue.submit("postponed", PLAIN));
      rig.await(rig.await(rig.queue.take()).nack(HOUR));
      String returned = rig.await(rig.queue.submit("returned", PLAIN));
      Delivery<String> item = rig.await(rig.queue.take());
      assertThat(rig.await(rig.queue.cancel(returned))).isFalse();
      rig.await(item.nack());
      String waiting = rig.await(rig.queue.submit("waiting", PLAIN));
      String delayed = rig.await(rig.queue.submit("delayed", KEYED.withDelay(HOUR)));

      for (String id : List.of(postponed, returned, waiting, delayed)) {
        assertThat(rig.await(rig.queue.cancel(id))).as(id).isTrue();
        assertThat(rig.await(rig.queue.cancel(id))).as(id).isFalse();
      }
      assertThat(rig.itemKeys()).isEmpty();
      assertThatIllegalArgumentException().isThrownBy(() -> rig.queue.cancel("order/7"));
    });
  }

  @Test
  void anItemThatIsTakenDuringItsCancellationStays() {
    QueueRig.run(rig -> {
      String id = rig.await(rig.queue.submit("job", PLAIN));
      CompletableFuture<Void> read = rig.tapped.holdNextAnswer("commit");
      CompletableFuture<Boolean> cancelled = rig.queue.cancel(id);
      rig.settle();
      Delivery<String> item = rig.await(rig.other().take());
      read.complete(null);

      assertThat(rig.await(cancelled)).isFalse();
      rig.await(item.nack());
      assertThat(rig.drain()).containsExactly("job");
    });
  }

  @Test
  void aCancellationWhoseResponseIsLostDoesNotGuess() {
    QueueRig.run(rig -> {
      String id = rig.await(rig.queue.submit("job", PLAIN));
      rig.tapped.holdNext("commit").complete(null); // The read.
      rig.tapped.loseNextAnswer("commit", QueueRig.lost());

      assertThat(rig.failureOf(rig.queue.cancel(id))).isInstanceOf(IndeterminateException.class);
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void pagesListEachDeadLetterOnceWhileLettersAreDeleted() {
    QueueRig.run(
        ONE_DELIVERY,
        rig -> {
          for (int i = 0; i < 5; i++) {
            rig.await(rig.queue.put("job " + i));
            rig.await(rig.await(rig.queue.take()).nack());
          }
          DeadLetters<String> letters = rig.queue.deadLetters();
          List<DeadLetter<String>> first = rig.await(letters.first(2));
          rig.await(letters.delete(first.get(1)));
          List<DeadLetter<String>> second = rig.await(letters.after(first.get(1).itemId(), 2));
          List<DeadLetter<String>> third = rig.await(letters.after(second.get(1).itemId(), 2));

          assertThat(first).extracting(DeadLetter::payload).containsExactly("job 0", "job 1");
          assertThat(second).extracting(DeadLetter::payload).containsExactly("job 2", "job 3");
          assertThat(third).extracting(DeadLetter::payload).containsExactly("job 4");
        });
  }
}
