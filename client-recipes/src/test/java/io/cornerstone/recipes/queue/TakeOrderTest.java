package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever a consumer remembers of the queue, it takes the first free items. */
class TakeOrderTest {
  @Test
  void randomCallsOfSeveralConsumersAgreeWithASortedSet() {
    Simulation.run(3, TakeOrderTest::run);
  }

  private static void run(World world) {
    Client client = world.cluster(1).newClient();
    SessionKeeper sessions = SessionKeeper.start(client, Duration.ofMinutes(10));
    List<WorkQueue<String>> queues =
        Stream.generate(() -> new WorkQueue<>(sessions, "q", Codec.UTF8)).limit(3).toList();
    RandomGenerator random = world.random();
    TreeSet<String> free = new TreeSet<>();
    List<Delivery<String>> held = new ArrayList<>();
    for (int step = 0; step < 500; step++) {
      WorkQueue<String> queue = queues.get(random.nextInt(queues.size()));
      int dice = random.nextInt(100);
      if (dice < (step % 250 < 100 ? 70 : 15)) { // The backlog grows and shrinks.
        int priority = random.nextInt(10) == 0 ? random.nextInt(-1, 2) : 0;
        free.add(world.await(queue.submit("job", ItemOptions.DEFAULT.withPriority(priority))));
      } else if (dice % 3 == 0 && !held.isEmpty()) {
        Delivery<String> item = held.remove(random.nextInt(held.size()));
        if (random.nextBoolean()) {
          world.await(item.ack());
        } else {
          world.await(item.nack());
          free.add(item.itemId());
        }
      } else if (free.isEmpty()) {
        assertThat(world.await(queue.tryTake())).isEmpty();
      } else {
        for (Delivery<String> item : world.await(queue.takeBatch(random.nextInt(1, 4)))) {
          assertThat(item.itemId()).isEqualTo(free.pollFirst());
          held.add(item);
        }
      }
    }
    assertThat(held).as("enough deliveries to be skipped").hasSizeGreaterThan(16);
  }
}
