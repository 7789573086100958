package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CombinedAdditionsSimulationTest {
  private static void run(BiConsumer<World, TappedClient> test) {
    Simulation.run(1, world -> test.accept(world, new TappedClient(world.cluster(1).newClient())));
  }

  private static List<Long> upTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }

  @Test
  void concurrentCallsShareRequestsAndGetTheirOwnValues() {
    run((world, tapped) -> {
      Counter counter = new Counter(tapped.client(), "c");
      var calls = Stream.generate(counter::increment).limit(200).toList();
      assertThat(calls.stream().map(world::await)).containsExactlyInAnyOrderElementsOf(upTo(200));
      assertThat(tapped.calls.size()).isLessThan(10);
    });
  }

  @Test
  void anOverflowFailsAloneAndOnlyOnTheCurrentValue() {
    run((world, tapped) -> {
      Counter counter = new Counter(tapped.client(), "c");
      var calls = LongStream.of(1, Long.MAX_VALUE, 1).mapToObj(counter::add).toList();
      assertThat(world.await(calls.get(2))).isEqualTo(2);
      world.await("the failure", calls.get(1)::isDone);
      assertThatThrownBy(calls.get(1)::join).hasCauseInstanceOf(ArithmeticException.class);
      world.await(counter.set(0));
      assertThat(world.await(counter.add(Long.MAX_VALUE))).isEqualTo(Long.MAX_VALUE);
    });
  }

  @Test
  void anUnknownOutcomeIsReportedAndNotRepeated() {
    run((world, tapped) -> {
      var unknown = new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");
      Counter counter = new Counter(tapped.client(), "c");
      tapped.loseNextAnswer("commit", unknown);
      var failed = counter.add(10);
      world.await("the failure", failed::isDone);
      assertThatThrownBy(failed::join).hasCause(unknown);
      assertThat(world.await(counter.increment())).isEqualTo(11);
    });
  }

  @Test
  void shardedWritersStopCollidingAndIgnoreForeignData() {
    run((world, tapped) -> {
      Client client = tapped.client();
      world.await(client.kv().put("c/shard-0", "no number"));
      world.await(client.kv().put("c/shard-x", "7"));
      var writers = Stream.generate(() -> new ShardedCounter(client, "c", 8)).limit(4).toList();
      List<Long> values = new ArrayList<>();
      for (int round = 0; round < 5; round++) {
        tapped.calls.clear();
        var calls = writers.stream().map(ShardedCounter::increment).toList();
        calls.forEach(call -> values.add(world.await(call)));
      }
      assertThat(tapped.calls).hasSize(4);
      assertThat(values).containsExactlyInAnyOrderElementsOf(upTo(20));
      assertThat(world.await(new ShardedCounter(client, "c", 1).get())).isEqualTo(20);
      var tooLarge = writers.get(0).add(1L << 55);
      world.await("the failure", tooLarge::isDone);
      assertThatThrownBy(tooLarge::join).hasCauseInstanceOf(ArithmeticException.class);
    });
  }

  @Test
  void shardedValuesAreUniqueAndCountedUnderFaults() {
    Simulation.run(
        2,
        world -> {
          var cluster = world.cluster(3);
          List<ShardedCounter> writers =
              Stream.of("anna", "bert", "carl")
                  .map(name -> new ShardedCounter(world.process(name).connect(cluster), "c", 2))
                  .toList();
          List<CompletableFuture<Long>> calls = new ArrayList<>();
          for (int round = 0; round < 30; round++) {
            writers.forEach(writer -> calls.add(writer.increment()));
            world.advance(Duration.ofNanos(world.random().nextLong(8_000_000)));
            if (round % 3 == 0) {
              world.breakConnections(cluster.members().get(world.random().nextInt(3)));
              world.advance(Duration.ofMillis(500));
            }
          }
          world.await("all calls", () -> calls.stream().allMatch(CompletableFuture::isDone));
          List<Long> values =
              calls.stream()
                  .filter(call -> !call.isCompletedExceptionally())
                  .map(CompletableFuture::join)
                  .toList();
          assertThat(values).isNotEmpty().doesNotHaveDuplicates();
          assertThat(world.await(writers.get(0).get()))
              .isBetween((long) values.size(), (long) calls.size());
        });
  }
}
