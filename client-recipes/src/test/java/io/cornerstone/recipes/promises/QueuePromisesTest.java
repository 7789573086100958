package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueuePromisesTest {
  private static final QueueCounts EMPTY = new QueueCounts(0, 0, 0, 0);

  private static CoordinatedQueue<String> queue(App app) {
    return queue(app, QueueOptions.DEFAULT);
  }

  private static CoordinatedQueue<String> queue(App app, QueueOptions options) {
    return app.coordinator.queue("q", Codec.UTF8, options);
  }

  private static void fill(
      Scene scene, WorkQueue<String> queue, int count, IntFunction<ItemOptions> options) {
    IntStream.range(0, count)
        .mapToObj(i -> queue.put("item " + i, options.apply(i)))
        .toList()
        .forEach(scene::await);
  }

  private static Delivery<String> putAndTake(Scene scene, WorkQueue<String> queue) {
    scene.await(queue.put("item"));
    return scene.await(queue.take());
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 41})
  void prioritiesHoldAmongTheFortyDelayedItemsThatWereDueFirst(int count) {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.anna).async();
      fill(
          scene,
          queue,
          count,
          i -> ItemOptions.DEFAULT.withPriority(i).withDelay(Duration.ofMillis(1_000 + i)));
      scene.pass(3);
      assertThat(scene.await(queue.take()).payload()).isEqualTo("item 39");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 41})
  void theOrderOfPutsHoldsAmongTheFortyDelayedItemsThatWereDueFirst(int count) {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.anna).async();
      fill(scene, queue, count, i -> ItemOptions.DEFAULT.withDelay(Duration.ofMillis(1_000 - i)));
      scene.pass(3);
      assertThat(scene.await(queue.take()).payload()).isEqualTo("item " + (count - 40));
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedWorkerFinishesItsItemAndLeavesTheBacklog(boolean fromInside) {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.bert).async();
      fill(scene, queue, 50, i -> ItemOptions.DEFAULT);
      List<Registration> worker = new ArrayList<>();
      worker.add(
          queue(scene.anna)
              .onItem(
                  1,
                  item -> {
                    if (fromInside) {
                      worker.get(0).close();
                    }
                    scene.anna.sleep(2_000);
                    scene.events.add(item);
                  }));
      scene.pass(1);
      if (!fromInside) {
        worker.get(0).close();
        assertThat(scene.events).hasSize(1);
      }
      scene.pass(5);
      assertThat(scene.events).containsExactly("item 0");
      assertThat(scene.await(queue.counts())).isEqualTo(new QueueCounts(49, 0, 0, 0));
      assertThat(scene.await(queue.take()).deliveries()).isOne();
    });
  }

  @Test
  void closingAWorkerWaitsForTheCloseTimeoutAndItsHandlerGoesOn() {
    Scene.run(scene -> {
      queue(scene.bert).put("slow");
      Registration worker =
          queue(scene.anna).onItem(1, item -> scene.noteOutcome(() -> scene.anna.sleep(20_000)));
      scene.pass(1);
      Duration start = scene.world.elapsed();
      worker.close();
      assertThat(scene.world.elapsed().minus(start).toSeconds()).isEqualTo(5);
      scene.pass(20);
      assertThat(scene.events).containsExactly("returned");
      assertThat(scene.await(queue(scene.bert).async().counts())).isEqualTo(EMPTY);
    });
  }

  @Test
  void anItemThatIsTooLargeFailsAlone() {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.anna).async();
      String large = "x".repeat(1_500_000);
      var puts = Stream.of("first", Scene.TOO_LARGE, large, "").map(queue::put).toList();
      assertThat(scene.failureOf(puts.get(1))).isInstanceOf(EtcdException.class);
      assertThat(scene.await(queue.takeBatch(9)))
          .extracting(item -> item.payload().length())
          .containsExactly(5, large.length(), 0);
    });
  }

  @Test
  void fullBatchesOfPutsWithAllOptionsFitIntoTheirTransactions() {
    Scene.run(scene -> {
      WorkQueue<String> queue =
          queue(scene.anna, QueueOptions.DEFAULT.withCapacity(Long.MAX_VALUE)).async();
      fill(
          scene,
          queue,
          100,
          i ->
              ItemOptions.DEFAULT
                  .withPriority(i)
                  .withDelay(Duration.ofMinutes(i % 2))
                  .withDeduplicationKey("k".repeat(50_000) + i));
      assertThat(scene.await(queue.counts())).isEqualTo(new QueueCounts(50, 0, 50, 0));
    });
  }

  @Test
  void refusedResultsFailTheirItemAndAreNotWritten() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = queue(scene.anna, QueueOptions.DEFAULT.withDeliveriesMax(1));
      queue.put("large");
      queue.put("many");
      List<Op> many = IntStream.range(0, 128).mapToObj(i -> Op.put("r" + i, "")).toList();
      queue.startWorker(
          1, item -> item.payload().equals("many") ? many : List.of(Op.put("r0", Scene.TOO_LARGE)));
      scene.pass(3);
      assertThat(queue.deadLetters(9))
          .hasSize(2)
          .allMatch(letter -> letter.lastFailure().isPresent());
      assertThat(scene.hasKey("r0")).isFalse();
    });
  }

  @Test
  void theResultsOfAHandlerThatHasAcknowledgedItselfAreNotWritten() {
    Scene.run(scene -> {
      queue(scene.anna).put("item");
      queue(scene.anna)
          .startWorker(
              1,
              item -> {
                item.ack(Op.put("own", ""));
                return List.of(Op.put("returned", ""));
              });
      scene.pass(3);
      assertThat(scene.hasKey("own")).isTrue();
      assertThat(scene.hasKey("returned")).isFalse();
    });
  }

  @Test
  void ackOpsRemoveTheItemInATransactionOfTheHandler() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = queue(scene.anna);
      fill(scene, queue.async(), 2, i -> ItemOptions.DEFAULT);
      Client client = scene.anna.coordinator.client();
      queue.startWorker(
          1,
          item -> {
            scene.events.add(item.payload());
            try (item) {
              Deadline.never(client)
                  .awaitUninterruptibly(client.txn().guardedBy(item).then(item.ackOps()).commit());
            }
            return List.of();
          });
      scene.pass(5);
      assertThat(scene.events).containsExactly("item 0", "item 1");
      assertThat(scene.await(queue.async().counts())).isEqualTo(EMPTY);
    });
  }

  @Test
  void aHandlerThatExtendsItsTimeKeepsItsItem() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue =
          queue(scene.anna, QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofSeconds(3)));
      queue.put("item");
      queue.startWorker(
          2,
          item -> {
            item.extend(Scene.MINUTE);
            scene.noteOutcome(() -> scene.anna.sleep(10_000));
            return List.of();
          });
      scene.pass(15);
      assertThat(scene.events).containsExactly("returned");
      assertThat(scene.await(queue.async().counts())).isEqualTo(EMPTY);
    });
  }

  @Test
  void callsOnAnEndedDeliverySpareTheNextOne() {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.anna).async();
      Delivery<String> first = putAndTake(scene, queue);
      scene.await(first.nack());
      Delivery<String> second = scene.await(queue.take());
      first.extend(Duration.ofMillis(1));
      scene.await(first.fail(new PermanentFailureException("late")));
      assertThat(scene.failureOf(queue.ackAll(List.of(first))))
          .isInstanceOf(HoldLostException.class);
      scene.await(queue.ackAll(List.of(second, second)));
      assertThat(scene.await(queue.counts())).isEqualTo(EMPTY);
    });
  }

  @Test
  void anOutdatedLetterIsNeitherDeletedNorReplayed() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = queue(scene.anna, QueueOptions.DEFAULT.withDeliveriesMax(1));
      scene.await(putAndTake(scene, queue.async()).nack());
      DeadLetter<String> letter = queue.deadLetters(1).get(0);
      queue.replay(letter);
      scene.await(queue.async().deadLetters().delete(letter));
      Delivery<String> again = scene.await(queue.async().take());
      assertThat(again.payload()).isEqualTo("item");
      scene.await(again.ack());
      queue.replay(letter);
      assertThat(scene.await(queue.async().counts())).isEqualTo(EMPTY);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "cancel delayed", "dead letter"})
  void aWaitingPutGetsTheRoomOfAnItemThatIsNotAcknowledged(String way) {
    Scene.run(scene -> {
      QueueOptions options = QueueOptions.DEFAULT.withCapacity(1).withDeliveriesMax(1);
      CoordinatedQueue<String> queue = queue(scene.anna, options);
      String id =
          queue.put(
              "first",
              ItemOptions.DEFAULT.withDelay(
                  way.endsWith("delayed") ? Scene.MINUTE : Duration.ZERO));
      CompletableFuture<Void> waiting = queue(scene.bert, options).async().put("second");
      scene.pass(1);
      assertThat(waiting).isNotDone();
      if (way.startsWith("cancel")) {
        assertThat(queue.cancel(id)).isTrue();
      } else {
        scene.await(scene.await(queue.async().take()).nack());
      }
      scene.pass(1);
      assertThat(waiting).isCompleted();
    });
  }

  @Test
  void aDuplicateNeedsNoRoomButWaitsBehindAPutThatDoes() {
    Scene.run(scene -> {
      WorkQueue<String> queue = queue(scene.anna, QueueOptions.DEFAULT.withCapacity(1)).async();
      ItemOptions keyed = ItemOptions.DEFAULT.withDeduplicationKey("k");
      String id = scene.await(queue.submit("first", keyed));
      assertThat(scene.await(queue.submit("again", keyed))).isEqualTo(id);
      CompletableFuture<Void> waiting = queue.put("other");
      scene.pass(1);
      CompletableFuture<String> duplicate = queue.submit("again", keyed);
      scene.pass(3);
      assertThat(duplicate).isNotDone();
      assertThat(scene.await(queue.cancel(id))).isTrue();
      scene.await(waiting);
      scene.await(scene.await(queue.take()).ack());
      assertThat(scene.await(duplicate)).isNotEqualTo(id);
    });
  }
}
