package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.testkit.simulation.ExactLinks;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several processes add to one key, so that their writes carry {@link Guesses}. */
class BusyCounterSimulationTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "1, -1", "1, 100", "8, 1"})
  void aDistantProcessGetsItsTurns(int nearOnes, long amount) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          List<Long> near = new ArrayList<>();
          List<Long> far = new ArrayList<>();
          for (int i = 0; i <= nearOnes; i++) {
            SimulatedProcess process = world.process("instance-" + i);
            ExactLinks.setRoundTrip(world, process, Duration.ofMillis(i == 0 ? 80 : 20));
            keepAdding(new Counter(process.connect(cluster), "c"), amount, i == 0 ? far : near);
          }

          world.await("the near ones", () -> near.size() >= 120 * nearOnes);

          assertThat(far).hasSizeGreaterThan(15).doesNotContainAnyElementsOf(near);
          assertThat(near).doesNotHaveDuplicates().allMatch(number -> number % amount == 0);
        });
  }

  private static void keepAdding(Counter counter, long amount, List<Long> numbers) {
    var _ =
        counter
            .add(amount)
            .thenAccept(numbers::add)
            .thenRun(() -> keepAdding(counter, amount, numbers));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, Long.MAX_VALUE - 150})
  void eachCallGetsItsExactNumberOrOverflows(long start) {
    Simulation.run(
        2,
        world -> {
          Client client = world.cluster(1).newClient();
          List<Counter> counters =
              Stream.generate(() -> new Counter(client, "c")).limit(4).toList();
          world.await(counters.get(0).set(start));
          Map<Long, Long> amounts = new TreeMap<>(); // By the number after the addition.
          List<CompletableFuture<?>> calls = new ArrayList<>();
          for (int i = 0; i < 200; i++) {
            long amount = i % 7 == 0 ? 3 : 1;
            calls.add(
                counters
                    .get(i % 4)
                    .add(amount)
                    .thenAccept(n -> amounts.merge(n, amount, Long::sum)));
            world.advance(Duration.ofNanos(world.random().nextLong(2_000_000)));
          }
          world.await("all calls", () -> calls.stream().allMatch(CompletableFuture::isDone));

          long number = start;
          for (var addition : amounts.entrySet()) {
            number += addition.getValue();
            assertThat(addition.getKey()).isEqualTo(number);
          }
          assertThat(world.await(counters.get(0).get()))
              .isEqualTo(number)
              .isEqualTo(start == 0 ? 258 : Long.MAX_VALUE);
        });
  }

  @Test
  void aRightGuessIsNotRepeatedAfterALostAnswer() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          TappedClient tapped = new TappedClient(client);
          Counter own = new Counter(tapped.client(), "c");
          Counter rival = new Counter(client, "c");
          Stream.of(own, rival).forEach(one -> world.await(one.increment()));
          CompletableFuture<Void> conflict = tapped.holdNextAnswer("commit");
          CompletableFuture<Long> call = own.increment();
          world.advance(Duration.ofSeconds(1));
          world.await(rival.increment());
          var unknown = new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");
          tapped.loseNextAnswer("commit", unknown);

          conflict.complete(null);

          assertThatThrownBy(() -> world.await(call)).hasCause(unknown);
          assertThat(world.await(own.increment())).isEqualTo(5);
        });
  }

  @Test
  void aCounterWithoutRivalsOfItsAmountMakesNoGuess() {
    assertThat(Guesses.around(7, 0, 1)).isEqualTo(Guesses.NONE);
    assertThat(Guesses.around(7, 3, 100)).isEqualTo(Guesses.NONE);
    assertThat(Guesses.around(7, 3, 0)).isEqualTo(Guesses.NONE);
  }
}
