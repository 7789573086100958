package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Puts and offers when they race, wait, or meet closed clients and foreign keys. */
class ProducerTest {
  private static final QueueOptions ONE_ITEM = QueueOptions.DEFAULT.withCapacity(1);

  @Test
  void aPutOnAClosedClientFails() {
    QueueRig.run(rig -> {
      rig.client.close();
      rig.settle();

      assertThat(rig.failureOf(rig.queue.put("job"))).isInstanceOf(SessionExpiredException.class);
    });
  }

  @Test
  void aPutFailsIfNoSessionWillFollow() {
    QueueRig.run(rig -> {
      rig.await(rig.sessions.closeAsync());

      assertThat(rig.failureOf(rig.queue.put("job"))).isInstanceOf(SessionExpiredException.class);
    });
  }

  @Test
  void aPutThatWaitsForRoomFailsWhenTheClientIsClosed() {
    QueueRig.run(
        ONE_ITEM,
        rig -> {
          rig.await(rig.queue.put("fills"));
          CompletableFuture<Void> waiting = rig.queue.put("waits");
          rig.settle();

          rig.client.close();

          assertThat(rig.failureOf(waiting)).isInstanceOf(RuntimeException.class);
        });
  }

  @Test
  void anOfferIsNotRefusedForAPutThatHasFoundRoom() {
    QueueRig.run(
        QueueOptions.DEFAULT.withCapacity(2),
        rig -> {
          WorkQueue<String> consumer = rig.other();
          rig.await(rig.queue.put("a"));
          rig.await(rig.queue.put("b"));
          CompletableFuture<Void> waiting = rig.queue.put("c");
          rig.settle();
          CompletableFuture<Void> read = rig.tapped.holdNext("commit");
          rig.await(rig.await(consumer.take()).ack());
          rig.await(rig.await(consumer.take()).ack());
          rig.settle();

          CompletableFuture<Boolean> offer = rig.queue.offer("d", ItemOptions.DEFAULT);
          read.complete(null);

          assertThat(rig.await(offer)).isTrue();
          rig.await(waiting);
          assertThat(rig.drain()).containsExactly("c", "d");
        });
  }

  @Test
  void producersDoNotConflictWhileThereIsMuchRoom() {
    QueueRig.run(
        QueueOptions.DEFAULT.withCapacity(1_000),
        rig -> {
          rig.await(rig.queue.put("registers"));
          long before = rig.commits();
          CompletableFuture<Void> read = rig.tapped.holdNextAnswer("commit");
          CompletableFuture<Void> slow = rig.queue.put("slow");
          rig.settle();
          rig.await(rig.other().put("fast"));
          read.complete(null);

          rig.await(slow);
          assertThat(rig.commits() - before).as("read, write").isEqualTo(2);
        });
  }

  @Test
  void batchesOfSeveralProducersNeverExceedTheCapacity() {
    QueueRig.run(
        QueueOptions.DEFAULT.withCapacity(130),
        rig -> {
          List<WorkQueue<String>> queues =
              IntStream.range(0, 6).mapToObj(i -> rig.other()).toList();
          rig.settle();
          List<CompletableFuture<Boolean>> offers = new ArrayList<>();
          for (int i = 0; i < 300; i++) {
            offers.add(queues.get(i % 6).offer("job", ItemOptions.DEFAULT));
          }

          assertThat(offers.stream().filter(rig::await)).hasSize(130);
          assertThat(rig.await(rig.queue.counts()).waiting()).isEqualTo(130);
        });
  }

  @Test
  void pendingPutsShareTransactionsAndKeepTheirOrder() {
    QueueRig.run(rig -> {
      for (int count : List.of(80, 800)) {
        long before = rig.commits();
        List<CompletableFuture<String>> ids =
            IntStream.range(0, count)
                .mapToObj(i -> rig.queue.submit("job", ItemOptions.DEFAULT))
                .toList();

        assertThat(ids.stream().map(rig::await).toList()).isSorted().doesNotHaveDuplicates();
        assertThat(rig.commits() - before).isLessThanOrEqualTo(2 + count / 20);
      }
    });
  }

  @Test
  @SuppressWarnings("NullAway")
  void aFaultyCodecFailsOnlyItsPut() {
    Codec<String> faulty =
        new Codec<>() {
          @Override
          public Bytes encode(String text) {
            if (text.equals("error")) {
              throw new LinkageError(text);
            }
            return text.equals("null") ? null : Bytes.of(text);
          }

          @Override
          public String decode(Bytes bytes) {
            return bytes.utf8();
          }
        };
    QueueRig.run(rig -> {
      WorkQueue<String> queue = new WorkQueue<>(rig.sessions, "q", faulty);
      var _ = queue.put("before");
      assertThatThrownBy(() -> queue.put("error")).isInstanceOf(LinkageError.class);
      assertThatThrownBy(() -> queue.put("null")).hasMessageContaining("codec");
      rig.await(queue.put("after"));

      assertThat(rig.drain()).containsExactly("before", "after");
    });
  }

  @Test
  void foreignKeysAreNoDeadLetters() {
    QueueRig.run(
        QueueOptions.DEFAULT.withDeliveriesMax(1),
        rig -> {
          for (int i = 0; i < 110; i++) {
            rig.await(rig.client.kv().put("q/dead/0/" + i, "note"));
          }
          rig.await(rig.queue.put("poison"));
          rig.await(rig.await(rig.queue.take()).nack());
          DeadLetters<String> letters = rig.queue.deadLetters();

          assertThat(rig.await(letters.first(1)))
              .extracting(DeadLetter::payload)
              .containsExactly("poison");
          rig.await(letters.replayFirst(Long.MAX_VALUE));
          assertThat(rig.drain()).containsExactly("poison");
          assertThat(rig.itemKeys()).hasSize(110).allMatch(key -> key.startsWith("q/dead/0/"));
        });
  }

  @Test
  void foreignKeysAreNotCounted() {
    QueueRig.run(rig -> {
      for (String part : List.of("dead/", "later/", "ready/", "taken/")) {
        for (String name : List.of("", "manual", "test")) {
          rig.await(rig.client.kv().put("q/" + part + name, "note"));
        }
      }
      rig.await(rig.client.kv().put("q/taken/cafe", "note"));
      rig.await(rig.queue.put("job"));

      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(1, 0, 0, 0));
    });
  }

  @Test
  void aPutRightAfterAnotherNeedsNoRead() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("first"));
      long before = rig.commits();

      rig.await(rig.queue.put("second"));

      assertThat(rig.commits() - before).isEqualTo(1);
    });
  }

  @Test
  void aPutWithoutAReadStaysBehindThoseOfOtherProducers() {
    QueueRig.run(rig -> {
      WorkQueue<String> other = rig.other();
      rig.await(other.put("0"));
      rig.await(rig.queue.put("1"));
      rig.await(other.put("2"));
      rig.await(other.put("3"));
      long before = rig.commits();

      rig.await(rig.queue.put("4"));

      assertThat(rig.commits() - before).as("a conflict and a write").isEqualTo(2);
      assertThat(rig.drain()).containsExactly("0", "1", "2", "3", "4");
    });
  }

  @Test
  void aPutWithoutAReadIsStoredOnceWhateverIsLost() {
    QueueRig.run(rig -> {
      WorkQueue<String> other = rig.other();
      rig.await(rig.queue.put("0"));
      rig.tapped.loseNextAnswer("commit", QueueRig.lost());
      rig.await(rig.queue.put("1"));
      rig.await(other.put("2"));
      rig.tapped.loseNextAnswer("commit", QueueRig.lost()); // That of a conflict.
      rig.await(rig.queue.put("3"));
      CompletableFuture<Void> late = rig.tapped.delayNext("commit", QueueRig.lost());
      rig.await(rig.queue.put("4"));
      assertThat(rig.drain()).containsExactly("0", "1", "2", "3", "4");

      late.complete(null);
      rig.settle();

      assertThat(rig.drain()).isEmpty();
    });
  }
}
