package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.line.LineView;
import io.cornerstone.recipes.queue.internal.put.PutBatch;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of a take does not grow with the consumers, the deliveries or the items. */
class ConsumerCostTest {
  private static final QueueKeys LAYOUT = new QueueKeys("q");

  private static final class Bench {
    final World world;
    final Meter meter = new Meter();
    final Client client;
    final SessionKeeper sessions;
    final List<String> handled = new ArrayList<>();
    int stored;

    Bench(World world) {
      this.world = world;
      this.client = world.cluster(1).newClient();
      this.sessions = SessionKeeper.start(meter.measure(client), Duration.ofMinutes(10));
    }

    WorkQueue<String> open() {
      return new WorkQueue<>(sessions, "q", Codec.UTF8);
    }

    /** Writes items as a producer does, ten for each revision. */
    void store(int count, String payload, Function<String, Bytes> entry) {
      List<Op> ops = new ArrayList<>();
      for (int i = 1; i <= count; i++, stored++) {
        String id = ItemIds.id(0, stored / 10, "w", stored % 10);
        ops.add(Op.put(LAYOUT.body(id), Bytes.of(payload)));
        ops.add(Op.put(entry.apply(id), Bytes.of("0")));
        if (ops.size() == 128 || i == count) {
          world.await(client.txn().then(ops).commit());
          ops = new ArrayList<>();
        }
      }
    }

    void consume(WorkQueue<String> queue) {
      var _ =
          queue
              .take()
              .thenCompose(item -> item.ack().thenRun(() -> handled.add(item.itemId())))
              .thenRun(() -> consume(queue));
    }
  }

  private static void run(Consumer<Bench> test) {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          SimulatedEtcd.only(); // The requests are counted.
          test.accept(new Bench(world));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 16, 20, 64})
  void idleConsumersCostNoRequests(int consumers) {
    run(bench -> {
      for (int i = 0; i < consumers; i++) {
        bench.consume(bench.open());
      }
      bench.world.advance(Duration.ofSeconds(5));
      bench.meter.reset();
      for (int i = 0; i < 10; i++) {
        bench.store(1, "job", LAYOUT::ready);
        bench.world.advance(Duration.ofSeconds(5));
      }
      assertThat(bench.handled).hasSize(10);
      // Behind the front, a consumer also reads the line once on its way up.
      int requestsMax = consumers <= LineView.FRONT ? 9 : 10;
      assertThat(bench.meter.requests).isLessThanOrEqualTo(10L * requestsMax);
    });
  }

  static List<Integer> numbersOfConsumers() {
    return Boolean.getBoolean("cornerstone.long") ? List.of(2, 20, 64) : List.of(2, 20);
  }

  @ParameterizedTest
  @MethodSource("numbersOfConsumers")
  void busyConsumersSeldomLoseAndDownloadOnlyTheirOwnPayloads(int consumers) {
    run(bench -> {
      int items = 8 * consumers;
      int size = 20_000;
      bench.store(items, "x".repeat(size), LAYOUT::ready);
      for (int i = 0; i < consumers; i++) {
        bench.consume(bench.open());
      }
      bench.world.await("all are handled", () -> bench.handled.size() >= items);
      assertThat(bench.handled).doesNotHaveDuplicates();
      assertThat(bench.meter.requests).isLessThan(5L * items);
      assertThat(bench.meter.bytes).isLessThan(2L * size * items);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 500})
  void itemsInFlightAreNotReadAgain(int inFlight) {
    run(bench -> {
      bench.store(inFlight + 13, "job", LAYOUT::ready);
      WorkQueue<String> queue = bench.open();
      List<Delivery<String>> held = new ArrayList<>();
      while (held.size() < inFlight) {
        held.addAll(bench.world.await(queue.takeBatch(inFlight - held.size())));
      }
      held.add(bench.world.await(queue.take()));
      bench.world.advance(Duration.ofSeconds(1)); // Each delivery begins to watch its key.
      bench.meter.reset();
      for (int i = 0; i < 10; i++) {
        bench.world.await(held.remove(0).ack());
        held.add(bench.world.await(queue.take()));
      }
      assertThat(bench.meter.bytes).isLessThan(10 * 600);
      assertThat(bench.meter.requests).isLessThanOrEqualTo(10 * 4);
    });
  }

  @Test
  void itemsBeforeTheSkippedDeliveriesAreStillTakenFirst() {
    run(bench -> {
      World world = bench.world;
      bench.store(60, "job", LAYOUT::ready);
      WorkQueue<String> queue = bench.open();
      List<Delivery<String>> held = world.await(queue.takeBatch(32));
      world.await(queue.take());

      world.await(held.get(5).nack());
      assertThat(world.await(queue.take()).itemId()).isEqualTo(held.get(5).itemId());

      world.await(queue.put("urgent", ItemOptions.DEFAULT.withPriority(1)));
      assertThat(world.await(queue.take()).payload()).isEqualTo("urgent");

      world.await(bench.client.kv().put("q/taken/manual", "0"));
      world.await(held.get(6).nack());
      assertThat(world.await(queue.take()).itemId()).isEqualTo(held.get(6).itemId());
      world.await(queue.take());
      world.await(held.get(7).nack());
      assertThat(world.await(queue.take()).itemId()).isEqualTo(held.get(7).itemId());
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void theFirstTakePromotesOnlySomeOfTheDueItems(int due) {
    run(bench -> {
      bench.store(due, "job", id -> LAYOUT.later(1, id));
      bench.meter.reset();
      bench.world.await(bench.open().take());
      assertThat(bench.meter.requests).as("read, promote, register, claim").isEqualTo(4);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void aTakeWalksOnlyTheFrontOfABacklog(int backlog) {
    run(bench -> {
      bench.store(backlog, "job", LAYOUT::ready);
      WorkQueue<String> queue = bench.open();
      bench.world.await(bench.world.await(queue.take()).ack());
      bench.meter.reset();
      for (int i = 0; i < 50; i++) {
        bench.world.await(bench.world.await(queue.take()).ack());
      }
      assertThat(bench.meter.walked).isLessThan(50 * 300);
      assertThat(bench.meter.bytes).isLessThan(50 * 300);
      // A delivery that lasts 100 ms, as in a pause of the simulation, also reads its key.
      assertThat(bench.meter.requests).isBetween(50L * 3, 50L * 3 + 2);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 3_000})
  void aTakeDoesNotWalkOverTheItemsThatHavePassed(int passed) {
    run(bench -> {
      bench.store(passed, "job", LAYOUT::ready);
      WorkQueue<String> queue = bench.open();
      List<Bytes> deleted = new ArrayList<>();
      while (deleted.size() < passed) {
        List<Delivery<String>> batch = bench.world.await(queue.takeBatch(32));
        batch.forEach(item -> deleted.add(LAYOUT.ready(item.itemId())));
        bench.world.await(queue.ackAll(batch));
      }
      bench.store(20, "job", LAYOUT::ready);
      List<Long> walked = new ArrayList<>();

      for (int i = 0; i < 20; i++) {
        bench.meter.reset();
        bench.world.await(bench.world.await(queue.take()).ack());
        walked.add(
            bench.meter.ranges.stream()
                .mapToLong(range -> deleted.stream().filter(range::contains).count())
                .sum());
      }

      assertThat(walked).as("all but a sweep").filteredOn(n -> n > 250).hasSizeLessThan(2);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 2_000})
  void pendingPutsAreDrainedWithAFixedCostEach(int pending) {
    run(bench -> {
      WorkQueue<String> queue = bench.open();
      bench.world.await(queue.put("first"));
      bench.meter.reset();

      Stream.generate(() -> queue.put("job")).limit(pending).toList().forEach(bench.world::await);

      assertThat(bench.meter.requests).isLessThanOrEqualTo(pending / PutBatch.ITEMS_MAX + 2);
      assertThat(bench.meter.sentBytes).isBetween(100L * pending, 160L * pending);
    });
  }

  @Test
  void aBatchCostsThreeRequests() {
    run(bench -> {
      bench.store(321, "job", LAYOUT::ready);
      WorkQueue<String> queue = bench.open();
      bench.world.await(bench.world.await(queue.take()).ack());
      bench.meter.reset();
      for (int i = 0; i < 10; i++) {
        List<Delivery<String>> batch = bench.world.await(queue.takeBatch(32));
        assertThat(batch).hasSize(32);
        bench.world.await(queue.ackAll(batch));
      }
      assertThat(bench.meter.requests).isBetween(30L, 33L);
    });
  }
}
