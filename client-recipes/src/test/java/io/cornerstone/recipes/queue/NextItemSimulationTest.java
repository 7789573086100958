package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker takes its next item while the last acknowledgement has no answer yet. */
class NextItemSimulationTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextItemWaitsForTheAnswerAndReturnsUncountedAtAClose(boolean closes) {
    Simulation.run(
        2,
        world -> {
          TappedClient tapped = new TappedClient(world.cluster(1).newClient());
          WorkQueue<String> queue = Coordinator.of(tapped.client()).queue("q", Codec.UTF8).async();
          Stream.of("first", "second").forEach(item -> world.await(queue.put(item)));
          List<String> handled = new ArrayList<>();
          CompletableFuture<CompletableFuture<Void>> answer = new CompletableFuture<>();
          Worker<String> worker =
              Worker.start(
                  queue,
                  1,
                  item -> {
                    handled.add(item.payload());
                    if (!answer.isDone()) {
                      answer.complete(tapped.holdNextAnswer("commit"));
                    }
                    return List.of();
                  });
          world.advance(Duration.ofSeconds(2));
          assertThat(handled).containsExactly("first");

          if (closes) {
            CompletableFuture<Void> closed = worker.closeAsync();
            world.await(answer).complete(null);
            world.await(closed);
            assertThat(world.await(queue.tryTake()).orElseThrow().deliveries()).isOne();
            assertThat(handled).containsExactly("first");
          } else {
            world.await(answer).complete(null);
            world.await("the second item", () -> handled.contains("second"));
          }
        });
  }

  @Test
  void theNextItemOfALostSessionReturnsToItsPlaceUncounted() {
    Simulation.run(
        2,
        world -> {
          Client client = world.cluster(1).newClient();
          TappedClient tapped = new TappedClient(client);
          WorkQueue<String> queue = Coordinator.of(tapped.client()).queue("q", Codec.UTF8).async();
          Stream.of("first", "second").forEach(item -> world.await(queue.put(item)));
          List<String> handled = new ArrayList<>();
          CompletableFuture<CompletableFuture<Void>> ack = new CompletableFuture<>();
          CompletableFuture<Bytes> key = new CompletableFuture<>();
          var _ =
              Worker.start(
                  queue,
                  1,
                  item -> {
                    handled.add(item.payload() + " " + item.deliveries());
                    if (key.complete(item.key())) {
                      ack.complete(tapped.holdNext("commit"));
                    }
                    return List.of();
                  });
          world.advance(Duration.ofSeconds(2));
          var owner = world.await(client.kv().get(world.await(key))).first().orElseThrow();

          world.await(client.leases().revoke(owner.lease()));
          world.advance(Duration.ofSeconds(15));
          world.await(ack).complete(null);

          world.await("three runs", () -> handled.size() >= 3);
          assertThat(handled).containsExactly("first 1", "first 2", "second 1");
        });
  }

  @Test
  void aLateAnswerDoesNotUseUpTheVisibilityTimeoutOfTheNextItem() {
    QueueOptions options =
        QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofSeconds(2)).withDeliveriesMax(1);
    Simulation.run(1, world -> checkOrderAfterALateAnswer(world, options, 0));
  }

  @Test
  void noItemOvertakesASuspectThatWaitsForTheAnswer() {
    Simulation.run(1, world -> checkOrderAfterALateAnswer(world, QueueOptions.DEFAULT, 2));
  }

  private static void checkOrderAfterALateAnswer(World world, QueueOptions options, int suspects) {
    Client client = world.cluster(1).newClient();
    TappedClient tapped = new TappedClient(client);
    WorkQueue<String> queue =
        Coordinator.of(tapped.client()).queue("q", Codec.UTF8, options).async();
    Bytes diedTwice = DeliveryCount.reported(0).claimed().claimed().encode();
    for (int i = 0; i < 3; i++) {
      world.await(queue.put("item " + i));
    }
    world.await(client.kv().get(KeyRange.prefix(queue.spec().layout().ready("")))).kvs().stream()
        .limit(suspects)
        .forEach(entry -> world.await(client.kv().put(entry.key(), diedTwice)));
    List<String> handled = new ArrayList<>();
    CompletableFuture<CompletableFuture<Void>> answer = new CompletableFuture<>();
    var _ =
        Worker.start(
            queue,
            1,
            item -> {
              handled.add(item.payload());
              if (!answer.isDone()) {
                answer.complete(tapped.holdNextAnswer("commit"));
              }
              return List.of();
            });
    world.advance(Duration.ofSeconds(4));
    world.await(answer).complete(null);
    world.advance(Duration.ofSeconds(4));
    assertThat(handled).containsExactly("item 0", "item 1", "item 2");
  }
}
