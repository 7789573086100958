package io.cornerstone.recipes.prefetch;

import static io.cornerstone.recipes.prefetch.Backlog.prefetch;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.prefetch.Backlog.Kind;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.RareDelays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Claims of more than 32 items. */
class LargeClaimSimulationTest {
  private static final int COUNT = 1_500;

  @ParameterizedTest
  @CsvSource({"TIMERS, 10, 300, 55", "TIMERS, 100, 0, 32", "QUEUE, 10, 300, 32"})
  void onlyTimersWithAPrefetchHaveThem(Kind kind, int handlers, int prefetch, int largest) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(COUNT);
          RareDelays.switchOff(backlog.world); // The items are counted.
          ClaimSizes claims = backlog.watchClaims();

          backlog.handle(
              backlog.start("worker").coordinator(), prefetch(prefetch), handlers, number -> {});

          backlog.awaitRuns(COUNT);
          backlog.pass(1_000);
          assertThat(claims.largest()).isEqualTo(largest);
          assertThat(backlog.runs).hasSize(COUNT).doesNotHaveDuplicates();
          assertThat(backlog.left()).isZero();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300})
  void rivalsKeepTheirReserveAndAllGetWork(int prefetchOfLast) {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          backlog.add(2 * COUNT);
          RareDelays.switchOff(backlog.world); // The items are counted.
          ClaimSizes claims = backlog.watchClaims();
          Map<String, Integer> shares = new HashMap<>();

          for (String name : List.of("first", "second", "last")) {
            backlog.handle(
                backlog.start(name).coordinator(),
                prefetch(name.equals("last") ? prefetchOfLast : 300),
                10,
                number -> shares.merge(name, 1, Integer::sum));
          }

          backlog.awaitRuns(2 * COUNT);
          assertThat(backlog.runs).doesNotHaveDuplicates();
          assertThat(shares).hasSize(3);
          assertThat(claims.large()).isLessThan(claims.all().size() / 10);
        });
  }

  @Test
  void aLostAnswerLosesAndRepeatsNoTimer() {
    runWithLostAnswers(
        StatusCode.UNAVAILABLE, "no response", large -> assertThat(large).isGreaterThan(1));
  }

  /** Each further one would be lost too, and need a recovery. */
  @Test
  void aResponseThatIsTooLargeForAProxyEndsThem() {
    runWithLostAnswers(
        StatusCode.RESOURCE_EXHAUSTED,
        "grpc: received message larger than max (905000 vs. 786432)",
        large -> assertThat(large).isLessThanOrEqualTo(1));
  }

  private static void runWithLostAnswers(
      StatusCode code, String text, LongConsumer checkLargeClaims) {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          backlog.add(400);
          ClaimSizes claims = backlog.watchClaims();
          TappedClient tapped = new TappedClient(backlog.cluster.newClient());
          for (int i = 0; i < 20; i++) {
            tapped.loseNextAnswer("commit", new IndeterminateException(code, null, text));
            tapped.beforeNext("commit", () -> {});
          }

          backlog.handle(Coordinator.of(tapped.client()), prefetch(1), 200, number -> {});

          backlog.awaitRuns(400);
          backlog.pass(5_000);
          checkLargeClaims.accept(claims.large());
          assertThat(backlog.runs).hasSize(400).allMatch(run -> run.attempt() == 1);
          assertThat(backlog.left()).isZero();
        });
  }

  @Test
  void theTimersOfACrashedWorkerRunElsewhere() {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          backlog.add(COUNT);
          ClaimSizes claims = backlog.watchClaims();
          Instance first = backlog.start("first");
          backlog.handle(first.coordinator(), prefetch(300), 40, number -> {});
          backlog.world.await("a large claim", () -> claims.large() > 0);

          first.process().kill();
          backlog.handle(backlog.start("second").coordinator(), prefetch(300), 10, number -> {});

          backlog.world.await(
              "each timer has run",
              () -> backlog.runs.stream().map(Backlog.Run::number).distinct().count() == COUNT);
          assertThat(backlog.runs).doesNotHaveDuplicates().allMatch(run -> run.attempt() <= 2);
        });
  }
}
