package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer that succeeds where others have failed stays at the front for a while. */
class RolloutSimulationTest {
  private static final Codec<String> OUTDATED =
      Codec.of(
          Bytes::of,
          bytes -> {
            throw new IllegalArgumentException("unknown type");
          });

  @Test
  void nearlyAllNewItemsFindTheTwoOfTwentyInstancesThatCanDecodeThem() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          QueueOptions quick =
              QueueOptions.DEFAULT.withBackoff(Duration.ofMillis(300), Duration.ofSeconds(1));
          List<String> handled = new ArrayList<>();
          for (int i = 0; i < 20; i++) {
            var client = fleet.start().client();
            var _ =
                Coordinator.of(client)
                    .queue("q", i < 18 ? OUTDATED : Codec.UTF8, quick)
                    .onItem(
                        16,
                        item -> {
                          handled.add(item);
                          Fleet.sleep(client, 1_000);
                        });
            fleet.advance(50);
          }
          var queue = fleet.user.queue("q", Codec.UTF8, quick);
          for (int i = 0; i < 60; i++) {
            fleet.setClocks();
            queue.put("item " + i);
            fleet.advance(200);
          }
          fleet.advance(15_000);
          // One seed in fifteen has a dead letter. Without extra turns, each has six or more.
          int dead = queue.deadLetters(100).size();
          assertThat(dead).isLessThanOrEqualTo(2);
          assertThat(handled).hasSize(60 - dead).doesNotHaveDuplicates();
        });
  }

  /** The consumer has earned three turns while it was alone. Then a second one joins behind it. */
  @ParameterizedTest
  @CsvSource({"nothing, 4", "a failure, 1", "all handlers busy, 1", "nothing in progress, 2"})
  void turnsLastUntilTheyAreSpentOrLapse(String event, int itemsBeforeTheOther) {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          QueueFleet rig = new QueueFleet(world, false, 16);
          WorkQueue<String> queue =
              Coordinator.of(rig.fleet.start().client()).queue(Consumers.NAME, Codec.UTF8).async();
          rig.put(0);
          Delivery<String> first = world.await(queue.take());
          rig.put(0);
          for (int i = 0; i < 2; i++) {
            world.await(world.await(queue.take()).nack(Duration.ZERO));
          }
          Delivery<String> third = world.await(queue.take());
          Queue<CompletableFuture<Delivery<String>>> takes = new ArrayDeque<>();
          fill(takes, queue, event.equals("all handlers busy") ? 1 : 10);
          world.await(third.nack(Duration.ZERO));
          Delivery<String> fourth = world.await(takes.remove());
          if (event.equals("a failure")) {
            world.await(first.nack(Duration.ofHours(1)));
          } else if (event.equals("nothing in progress")) {
            world.await(first.ack());
            world.await(fourth.ack());
          }
          fill(takes, queue, 10);
          rig.fleet.advance(1_000);
          rig.add(1);
          for (int i = 0; i < 8 && rig.attempts.isEmpty(); i++) {
            rig.fleet.setClocks();
            rig.put(0);
            rig.fleet.advance(500);
          }
          assertThat(takes).filteredOn(CompletableFuture::isDone).hasSize(itemsBeforeTheOther);
        });
  }

  private static void fill(
      Queue<CompletableFuture<Delivery<String>>> takes, WorkQueue<String> queue, int size) {
    while (takes.size() < size) {
      takes.add(queue.take());
    }
  }
}
