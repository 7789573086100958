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
import io.cornerstone.testkit.simulation.SimulatedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Claims of more than 32 items. */
class LargeClaimSimulationTest {
  private static final int COUNT = 1_500;

  /** Enough for a new worker's first claim. */
  private static final int LOCKSTEP_REQUESTS = 6;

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

  /** A new worker has met no rival, and has enough idle handlers for a large claim. */
  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void workersThatAllExpectNoRivalCollideAndThenShareTheWork(int workers) {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          backlog.add(2 * COUNT);
          RareDelays.switchOff(backlog.world); // The items are counted.
          ClaimSizes claims = backlog.watchClaims();
          List<Runnable> held = new ArrayList<>();
          AtomicBoolean isLockstep = new AtomicBoolean(true);
          Consumer<Runnable> gate =
              request -> {
                if (isLockstep.get()) {
                  held.add(request);
                } else {
                  request.run();
                }
              };
          Map<Integer, Integer> shares = new HashMap<>();
          for (int worker : IntStream.range(0, workers).toArray()) {
            TappedClient tapped = new TappedClient(backlog.cluster.newClient());
            tapped.delayEach("commit", LOCKSTEP_REQUESTS, gate);
            backlog.handle(
                Coordinator.of(tapped.client()),
                prefetch(300),
                60,
                number -> shares.merge(worker, 1, Integer::sum));
          }

          backlog.pass(100);
          for (int round = 0; round < LOCKSTEP_REQUESTS && claims.all().isEmpty(); round++) {
            List<Runnable> requests = List.copyOf(held);
            held.clear();
            requests.forEach(Runnable::run);
            backlog.pass(100);
          }
          assertThat(backlog.claimsSent()).hasSize(workers).containsOnly(1L);
          assertThat(claims.all()).as("all but one have lost").hasSize(1);
          assertThat(claims.large()).isOne();
          isLockstep.set(false);
          held.forEach(Runnable::run);

          backlog.awaitRuns(2 * COUNT);
          backlog.pass(1_000);
          assertThat(claims.large()).isLessThan(claims.all().size() / 10);
          assertThat(shares).hasSizeGreaterThan(workers / 2);
          assertThat(backlog.runs).hasSize(2 * COUNT).allMatch(run -> run.attempt() == 1);
          assertThat(backlog.runs).doesNotHaveDuplicates();
          assertThat(backlog.left()).isZero();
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
  void aServerThatCrashesBetweenThemLosesNoTimer() {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          backlog.add(COUNT);
          ClaimSizes claims = backlog.watchClaims();
          backlog.handle(backlog.start("worker").coordinator(), prefetch(300), 60, number -> {});

          for (int crash = 0; crash < 3; crash++) {
            long before = claims.large();
            backlog.world.await(
                "a large claim", () -> claims.large() > before || backlog.runs.size() >= COUNT);
            backlog.pass(backlog.world.random().nextInt(10));
            backlog.cluster.members().forEach(SimulatedMember::kill);
            backlog.cluster.members().forEach(SimulatedMember::restart);
          }

          backlog.awaitRuns(COUNT);
          backlog.pass(20_000);
          assertThat(claims.large()).as("they go on").isGreaterThan(COUNT / 100);
          assertThat(backlog.runs).hasSize(COUNT).allMatch(run -> run.attempt() == 1);
          assertThat(backlog.runs).doesNotHaveDuplicates();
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
