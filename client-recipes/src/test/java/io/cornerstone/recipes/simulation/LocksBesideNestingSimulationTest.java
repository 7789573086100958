package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long calls of {@code locks} take beside each way to use the same locks, and the reverse. */
class LocksBesideNestingSimulationTest {
  private static final int CALLS = 10;
  private static final Duration WORK = Duration.ofMillis(10);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration EVENT = Duration.ofMillis(300);
  private static final List<String> PAIRS = List.of("ab", "cd", "ac", "ab", "bd");

  /** One call of the other code. */
  enum Other {
    LONG_HOLDS {
      @Override
      void call(Coordinator one, int number) throws Exception {
        one.lock(inTurns(number)).run(WAIT, hold -> sleep(one, EVENT.multipliedBy(2)));
      }
    },
    NESTS_WITH_RUN {
      @Override
      void call(Coordinator one, int number) throws Exception {
        one.lock("a").run(WAIT, outer -> one.lock("b").run(WAIT, inner -> sleep(one, WORK)));
      }
    },
    NESTS_WITH_ACQUIRE {
      @Override
      void call(Coordinator one, int number) throws Exception {
        try (CoordinatedHold _ = one.lock("a").acquire(WAIT);
            CoordinatedHold _ = one.lock("b").acquire(WAIT)) {
          sleep(one, WORK);
        }
      }
    },
    HANDS_OVER {
      @Override
      void call(Coordinator one, int number) throws Exception {
        handOver(one, EVENT, inTurns(number));
      }
    },
    HANDS_OVER_A_PAIR {
      @Override
      void call(Coordinator one, int number) throws Exception {
        handOver(one, WORK, "a", "b");
      }
    },
    /** Asks for the next pair while workers still have earlier ones. */
    HANDS_OVER_PAIRS_IN_A_PIPELINE {
      @Override
      void call(Coordinator one, int number) throws Exception {
        handOver(one, EVENT, PAIRS.get(number % PAIRS.size()).split(""));
      }
    },
    HANDS_OVER_ONCE_AND_NESTS {
      @Override
      void call(Coordinator one, int number) throws Exception {
        (number == 0 ? HANDS_OVER : NESTS_WITH_ACQUIRE).call(one, number);
      }
    };

    abstract void call(Coordinator one, int number) throws Exception;

    private static void handOver(Coordinator one, Duration work, String... names) throws Exception {
      List<CoordinatedHold> holds = new ArrayList<>();
      for (String name : names) {
        holds.add(one.lock(name).acquire(WAIT));
      }
      var _ =
          onThread(
              one,
              () -> {
                sleep(one, work);
                holds.forEach(CoordinatedHold::close);
              });
    }

    private static String inTurns(int number) {
      return number % 2 == 0 ? "a" : "b";
    }
  }

  private static void measure(Pair pair, LongSummaryStatistics millis, Pair.Step call)
      throws Exception {
    Duration start = pair.world.elapsed();
    call.run();
    millis.accept(pair.world.elapsed().minus(start).toMillis());
  }

  private static CompletableFuture<Void> repeat(
      Pair pair, Other other, LongSummaryStatistics millis, CompletableFuture<?> end) {
    Coordinator one = Pair.coordinator(pair.cluster.newClient(), "other");
    return onThread(
        one,
        () -> {
          for (int i = 0; !end.isDone(); i++) {
            int number = i;
            measure(pair, millis, () -> other.call(one, number));
            sleep(one, PAUSE);
          }
        });
  }

  /**
   * Returns 0 to 4 ms after the other code has begun a call, so that some calls of {@code locks}
   * arrive between its two requests. Otherwise both sides can keep in step and never form a cycle.
   */
  private static void awaitNextCall(Pair pair, LongSummaryStatistics otherMillis, int number)
      throws InterruptedException {
    long ended = otherMillis.getCount();
    pair.world.await("a pause of the other code", () -> otherMillis.getCount() > ended);
    sleep(pair.bert, PAUSE.plusMillis(number % 5));
  }

  private static LongSummaryStatistics takeBoth(Pair pair, LongSummaryStatistics otherMillis)
      throws Exception {
    LongSummaryStatistics millis = new LongSummaryStatistics();
    for (int i = 0; i < CALLS; i++) {
      awaitNextCall(pair, otherMillis, i);
      Pair.Step both = () -> pair.bert.locks("a", "b").run(WAIT, hold -> sleep(pair.bert, WORK));
      measure(pair, millis, both);
    }
    return millis;
  }

  /**
   * Without a note, a cycle lasts over 2,100 ms, so a limit below that shows that notes have ended
   * each one. A thread that hands pairs over may stall once, for about a second.
   *
   * <p>The rare delays are off. They add to these times, and they can make a thread that hands over
   * count as nesting. Its false notes can then starve a request, which is a documented limit.
   */
  @ParameterizedTest
  @CsvSource({
    "LONG_HOLDS,                     3, 2500, 2500",
    "NESTS_WITH_RUN,                 1, 1000, 1000",
    "NESTS_WITH_RUN,                 2, 2000, 1000",
    "NESTS_WITH_ACQUIRE,             1, 1000, 1000",
    "NESTS_WITH_ACQUIRE,             2, 2000, 1000",
    "HANDS_OVER,                     1, 1000, 1000",
    "HANDS_OVER_A_PAIR,              1, 2000, 2000",
    "HANDS_OVER_A_PAIR,              2, 2000, 2000",
    "HANDS_OVER_PAIRS_IN_A_PIPELINE, 1, 2000, 2000",
    "HANDS_OVER_PAIRS_IN_A_PIPELINE, 2, 3000, 3000",
    "HANDS_OVER_ONCE_AND_NESTS,      1, 2000, 2000"
  })
  void neitherSideStarves(Other other, int instances, long jointMillisMax, long otherMillisMax) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      LongSummaryStatistics otherMillis = new LongSummaryStatistics();
      CompletableFuture<Void> end = new CompletableFuture<>();
      List<CompletableFuture<Void>> others = new ArrayList<>();
      for (int i = 0; i < instances; i++) {
        others.add(repeat(pair, other, otherMillis, end));
      }
      pair.world.advance(EVENT);

      LongSummaryStatistics jointMillis = takeBoth(pair, otherMillis);
      end.complete(null);
      others.forEach(pair.world::await);

      System.out.printf(
          "| %s | %d | locks: mean %.0f ms, longest %d ms | others: mean %.0f ms, longest %d ms"
              + " |%n",
          other,
          instances,
          jointMillis.getAverage(),
          jointMillis.getMax(),
          otherMillis.getAverage(),
          otherMillis.getMax());
      assertThat(jointMillis.getMax()).isBetween(WORK.toMillis(), jointMillisMax);
      assertThat(otherMillis.getMax()).isBetween(WORK.toMillis(), otherMillisMax);
    });
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "2, 1000", "1, 1500", "2, 1500"})
  void aThreadThatHandsPairsOverCausesAtMostOneTimeout(int threads, long timeoutMillis) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      LongSummaryStatistics otherMillis = new LongSummaryStatistics();
      CompletableFuture<Void> end = new CompletableFuture<>();
      List<CompletableFuture<Void>> others = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        others.add(repeat(pair, Other.HANDS_OVER_A_PAIR, otherMillis, end));
      }
      pair.world.advance(EVENT);

      int timeouts = countTimeouts(pair, otherMillis, Duration.ofMillis(timeoutMillis));
      end.complete(null);
      others.forEach(pair.world::await);

      assertThat(timeouts).isLessThanOrEqualTo(threads);
    });
  }

  private static int countTimeouts(Pair pair, LongSummaryStatistics otherMillis, Duration timeout)
      throws Exception {
    int timeouts = 0;
    for (int i = 0; i < 4 * CALLS; i++) {
      awaitNextCall(pair, otherMillis, i);
      try {
        pair.bert.locks("a", "b").run(timeout, hold -> sleep(pair.bert, WORK));
      } catch (TimeoutException e) {
        timeouts++;
      }
    }
    return timeouts;
  }
}
