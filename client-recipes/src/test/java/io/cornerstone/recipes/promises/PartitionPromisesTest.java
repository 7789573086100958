package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.RareDelays;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionPromisesTest {
  private static Partitions listen(
      App app, int count, Partitions.Task assigned, Partitions.Task revoked) {
    return app.coordinator.partitions(
        "p",
        count,
        new Partitions.Listener() {
          @Override
          public void onAssigned(int partition, PartitionHold hold) throws Exception {
            assigned.run(partition, hold);
          }

          @Override
          public void onRevoked(int partition, PartitionHold hold) throws Exception {
            revoked.run(partition, hold);
          }
        });
  }

  private static void nothing(int partition, PartitionHold hold) {}

  private static Partitions join(App app, int count) {
    return listen(app, count, PartitionPromisesTest::nothing, PartitionPromisesTest::nothing);
  }

  @Test
  void aPartitionMovesAlthoughOnRevokedThrows() {
    Scene.run(scene -> {
      Partitions first =
          listen(
              scene.anna,
              2,
              PartitionPromisesTest::nothing,
              (partition, hold) -> {
                throw new AssertionError("of the listener");
              });
      scene.pass(2);
      Partitions second = join(scene.bert, 2);
      scene.pass(2);
      assertThat(second.owned()).hasSize(1).doesNotContainAnyElementsOf(first.owned());
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallbackCanCloseItsPartitions(boolean whenRevoked) {
    Scene.run(scene -> {
      List<Partitions> own = new ArrayList<>();
      own.add(
          listen(
              scene.anna,
              8,
              (partition, hold) -> {
                scene.events.add("assigned");
                if (!whenRevoked) {
                  own.get(0).close();
                }
              },
              (partition, hold) -> {
                own.get(0).close();
                scene.events.add("revoked");
              }));
      scene.pass(1);
      Partitions second = join(scene.bert, 8);
      scene.pass(2);
      assertThat(second.owned()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
      assertThat(Collections.frequency(scene.events, "revoked"))
          .isPositive()
          .isEqualTo(Collections.frequency(scene.events, "assigned"));
    });
  }

  @Test
  void anEmptyCheckpointOutlastsARefusedOneAndReachesTheNextOwner() {
    Scene.run(scene -> {
      RareDelays.switchOff(scene.world);
      Partitions first =
          listen(
              scene.anna,
              1,
              (partition, hold) -> hold.saveCheckpoint(Bytes.EMPTY),
              (partition, hold) ->
                  scene.noteOutcome(() -> hold.saveCheckpoint(Bytes.of(Scene.TOO_LARGE))));
      scene.pass(1);
      first.close();
      CompletableFuture<Optional<Bytes>> found = new CompletableFuture<>();
      scene.bert.coordinator.partitions(
          "p", 1, (partition, hold) -> found.complete(hold.checkpoint()));
      assertThat(scene.await(found)).contains(Bytes.EMPTY);
      assertThat(scene.events).containsExactly("IllegalArgumentException");
    });
  }

  @Test
  void aConversionWhoseResultIsTooLargeKeepsTheEarlierCheckpoints() {
    Scene.run(scene -> {
      RareDelays.switchOff(scene.world);
      Partitions first =
          listen(
              scene.anna,
              2,
              (partition, hold) -> hold.saveCheckpoint(Bytes.of("of " + partition)),
              PartitionPromisesTest::nothing);
      scene.pass(1);
      first.close();
      scene.bert.coordinator.partitions(
          "p",
          1,
          (partition, hold) -> {
            scene.noteOutcome(() ->
                hold.checkpointOrConvert(
                    (p, count, earlier) -> Optional.of(Bytes.of(Scene.TOO_LARGE))));
            hold.checkpointOrConvert((p, count, earlier) -> Optional.ofNullable(earlier.get(1)))
                .ifPresent(value -> scene.events.add(value.utf8()));
            scene.bert.sleepUntilInterrupted();
          });
      scene.pass(3);
      assertThat(scene.events).containsExactly("IllegalArgumentException", "of 1");
    });
  }

  private static CoordinatedQueue<String> orders(App app) {
    QueueOptions options =
        QueueOptions.DEFAULT.withDeliveriesMax(3).withBackoff(Scene.MINUTE, Scene.MINUTE);
    return app.coordinator.queue("orders", Codec.UTF8, options);
  }

  private static Partitions handleInOrder(App app, CoordinatedQueue.Handler<String> handler) {
    return app.coordinator.partitions(
        "p", 1, (partition, hold) -> orders(app).handleInOrder(handler));
  }

  @Test
  void handleInOrderGoesOnAfterPrepareToClose() {
    Scene.run(scene -> {
      var _ = handleInOrder(scene.anna, scene.events::add);
      scene.pass(5);
      scene.anna.coordinator.prepareToClose();
      orders(scene.bert).put("first");
      orders(scene.bert).put("second");
      scene.pass(5);
      assertThat(scene.events).containsExactly("first", "second");
    });
  }

  @Test
  void aMoveResetsTheAttemptsOfAnItemInOrder() {
    Scene.run(scene -> {
      Function<App, Partitions> failing =
          app ->
              handleInOrder(
                  app,
                  item -> {
                    scene.events.add(app.name);
                    throw new IllegalStateException("failed");
                  });
      orders(scene.bert).put("item");
      Partitions first = failing.apply(scene.anna);
      scene.world.await("two attempts", () -> scene.events.size() == 2);
      first.close();
      var _ = failing.apply(scene.bert);
      scene.pass(300);
      assertThat(scene.events).containsExactly("anna", "anna", "bert", "bert", "bert");
    });
  }

  @Test
  void anInterruptOfTheHandlersOwnIsNoAttemptInOrder() {
    Scene.run(scene -> {
      orders(scene.bert).put("item");
      var _ =
          handleInOrder(
              scene.anna,
              item -> {
                scene.events.add(item);
                throw new InterruptedException();
              });
      scene.world.await("more calls than attempts", () -> scene.events.size() > 3);
      assertThat(orders(scene.bert).deadLetters(1)).isEmpty();
    });
  }

  @Test
  void aHandlerInOrderThatClosesItsPartitionsLeavesTheBacklogInOrder() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = scene.bert.coordinator.queue("q", Codec.UTF8);
      for (String item : List.of("a", "b", "c")) {
        queue.put(item);
      }
      List<Partitions> own = new ArrayList<>();
      own.add(
          scene.anna.coordinator.partitions(
              "p",
              1,
              (partition, hold) ->
                  scene
                      .anna
                      .coordinator
                      .queue("q", Codec.UTF8)
                      .handleInOrder(item -> {
                        scene.events.add("anna " + item);
                        own.get(0).close();
                      })));
      scene.pass(1);
      scene.bert.coordinator.partitions(
          "p", 1, (partition, hold) -> queue.handleInOrder(scene.events::add));
      scene.pass(3);
      assertThat(scene.events).startsWith("anna a").endsWith("b", "c").doesNotContain("anna b");
    });
  }
}
