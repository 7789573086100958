package io.cornerstone.recipes.prefetch;

import static io.cornerstone.recipes.prefetch.Backlog.NAME;
import static io.cornerstone.recipes.prefetch.Backlog.prefetch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.prefetch.Backlog.Kind;
import io.cornerstone.recipes.prefetch.Backlog.Run;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of the items that a worker has taken ahead. */
class PrefetchSimulationTest {
  private static final int QUICK = 100; // So many quick runs open the window.
  private static final int PREFETCH = 8;

  private enum Stop {
    REGISTRATION,
    PREPARE_TO_CLOSE,
    COORDINATOR
  }

  /** A worker with one handler. After the quick runs, it blocks until the gate opens. */
  private record Blocked(Instance instance, Registration worker, CompletableFuture<Void> gate) {
    static Blocked start(Backlog backlog, QueueOptions options) {
      RareDelays.switchOff(backlog.world); // The window and the waits are exact.
      Instance instance = backlog.start("blocked");
      CompletableFuture<Void> gate = new CompletableFuture<>();
      Registration worker =
          backlog.handle(
              instance.coordinator(),
              options.withPrefetch(PREFETCH),
              1,
              number -> {
                if (number >= QUICK) {
                  backlog.await(gate);
                }
              });
      backlog.add(QUICK);
      backlog.awaitRuns(QUICK);
      backlog.pass(1_000);
      return new Blocked(instance, worker, gate);
    }

    /** Returns when items wait for the handler. */
    static Blocked withWaitingItems(Backlog backlog, QueueOptions options) {
      Blocked blocked = start(backlog, options);
      backlog.add(1 + PREFETCH);
      backlog.awaitRuns(QUICK + 1);
      backlog.pass(200);
      assertThat(backlog.taken()).isEqualTo(1 + PREFETCH);
      return blocked;
    }
  }

  private static void assertOthersRunTheRestOnce(Backlog backlog) {
    backlog.handle(backlog.start("other").coordinator(), QueueOptions.DEFAULT, 4, number -> {});
    backlog.awaitRuns(QUICK + 1 + PREFETCH);
    assertThat(backlog.runs).doesNotHaveDuplicates().allMatch(run -> run.attempt() == 1);
  }

  @ParameterizedTest
  @EnumSource
  void itemsBehindAHandlerThatHangsReturnUncountedAfterASecond(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          var _ = Blocked.withWaitingItems(backlog, QueueOptions.DEFAULT);
          backlog.pass(1_000);
          assertThat(backlog.taken()).isOne();
          backlog.pass(10_000);
          assertThat(backlog.taken()).isOne();
          assertOthersRunTheRestOnce(backlog);
        });
  }

  @ParameterizedTest
  @EnumSource
  void anItemThatHasReturnedIsNotTakenByTheNextIdleLane(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          var _ = Blocked.start(backlog, QueueOptions.DEFAULT);
          backlog.add(2);
          backlog.pass(500);
          assertThat(backlog.taken()).isEqualTo(2);
          backlog.pass(1_000);
          assertThat(backlog.taken()).isOne();
        });
  }

  @ParameterizedTest
  @EnumSource
  void slowHandlersTakeNothingAhead(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(20);
          Instance slow = backlog.start("slow");
          backlog.handle(
              slow.coordinator(), prefetch(PREFETCH), 2, n -> slow.sleep(Duration.ofSeconds(2)));
          for (int runs = 2; runs <= 10; runs += 2) {
            backlog.awaitRuns(runs);
            backlog.pass(500);
            assertThat(backlog.taken()).isEqualTo(2);
          }
        });
  }

  @ParameterizedTest
  @CsvSource({
    "QUEUE, REGISTRATION",
    "QUEUE, PREPARE_TO_CLOSE",
    "QUEUE, COORDINATOR",
    "TIMERS, REGISTRATION",
    "TIMERS, PREPARE_TO_CLOSE",
    "TIMERS, COORDINATOR"
  })
  void aCloseReturnsWaitingItemsAtOnceAndUncounted(Kind kind, Stop stop) {
    Backlog.run(
        kind,
        backlog -> {
          Blocked blocked = Blocked.withWaitingItems(backlog, QueueOptions.DEFAULT);
          Runnable close =
              switch (stop) {
                case REGISTRATION -> blocked.worker()::close;
                case PREPARE_TO_CLOSE -> blocked.instance().coordinator()::prepareToClose;
                case COORDINATOR -> blocked.instance().coordinator()::close;
              };
          Environment.of(blocked.instance().coordinator().client()).startThread("close", close);
          backlog.pass(200);
          assertThat(backlog.taken()).isOne();
          blocked.gate().complete(null);
          assertOthersRunTheRestOnce(backlog);
        });
  }

  @Test
  void aWorkerWithRestingLanesEndsWithItsQueue() {
    Backlog.run(
        Kind.QUEUE,
        backlog -> {
          WorkQueue<String> queue =
              backlog.producer.queue(NAME, Codec.UTF8, prefetch(PREFETCH)).async();
          Worker<String> worker = Worker.start(queue, 2, item -> List.of());
          backlog.add(3);
          backlog.pass(1_000);
          backlog.world.await(queue.closeAsync());
          backlog.world.await(worker.closeAsync());
          assertThat(backlog.left()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  void theTimeoutBeginsWithTheHandler(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(QUICK + PREFETCH);
          Instance worker = backlog.start("worker");
          backlog.handle(
              worker.coordinator(),
              prefetch(PREFETCH).withTimeout(Duration.ofMillis(150)),
              1,
              number -> worker.sleep(Duration.ofMillis(number < QUICK ? 0 : 100)));
          backlog.pass(10_000);
          assertThat(backlog.runs).hasSize(QUICK + PREFETCH).allMatch(run -> run.attempt() == 1);
          assertThat(backlog.left()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  void aCrashCountsADeliveryForEachTakenItem(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          Blocked.withWaitingItems(backlog, QueueOptions.DEFAULT).instance().process().kill();
          backlog.runs.clear();
          backlog.handle(backlog.start("other").coordinator(), prefetch(PREFETCH), 2, n -> {});
          backlog.awaitRuns(1 + PREFETCH);
          assertThat(backlog.runs).doesNotHaveDuplicates().allMatch(run -> run.attempt() == 2);
        });
  }

  @ParameterizedTest
  @EnumSource
  void aPoisonMessageTakesNoWaitingItemWithIt(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(2 * QUICK);
          for (int i = 0; backlog.left() > 0 || i == 0; i++) {
            assertThat(i).as("restarts").isLessThan(6);
            Instance instance = backlog.start("instance-" + i);
            CompletableFuture<Void> death = new CompletableFuture<>();
            backlog.handle(
                instance.coordinator(),
                prefetch(PREFETCH).withDeliveriesMax(4),
                2,
                number -> {
                  if (number == QUICK) {
                    death.complete(null);
                    backlog.await(new CompletableFuture<>());
                  }
                });
            Duration limit = backlog.world.elapsed().plusSeconds(30);
            backlog.world.await(
                "a death", () -> death.isDone() || backlog.world.elapsed().compareTo(limit) > 0);
            instance.process().kill();
            backlog.pass(30_000);
          }
          assertThat(backlog.runs.stream().map(Run::number).distinct()).hasSize(2 * QUICK);
          assertThat(backlog.runs)
              .filteredOn(run -> run.attempt() == 4)
              .containsOnly(new Run(QUICK, 4));
        });
  }

  @ParameterizedTest
  @CsvSource({"QUEUE, 30", "QUEUE, 0", "TIMERS, 30", "TIMERS, 0"})
  void allInstancesGetWorkWithinTheirConcurrency(Kind kind, int prefetchOfLast) {
    Backlog.run(
        kind,
        backlog -> {
          Map<String, Integer> shares = new HashMap<>();
          AtomicInteger most = new AtomicInteger();
          backlog.add(600);
          for (String name : List.of("first", "second", "last")) {
            Instance instance = backlog.start(name);
            AtomicInteger running = new AtomicInteger();
            backlog.handle(
                instance.coordinator(),
                prefetch(name.equals("last") ? prefetchOfLast : 30),
                3,
                number -> {
                  most.accumulateAndGet(running.incrementAndGet(), Math::max);
                  shares.merge(name, 1, Integer::sum);
                  instance.sleep(Duration.ofMillis(10));
                  running.decrementAndGet();
                });
          }
          backlog.awaitRuns(600);
          assertThat(backlog.runs).doesNotHaveDuplicates();
          assertThat(most).hasValue(3);
          assertThat(shares)
              .hasSize(3)
              .allSatisfy((name, runs) -> assertThat(runs).isGreaterThan(30));
        });
  }

  @Test
  void aCancelOrSetOfAWaitingTimerWins() {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          Blocked blocked = Blocked.withWaitingItems(backlog, QueueOptions.DEFAULT);
          CoordinatedTimers<String> timers = backlog.producer.timers(NAME, Codec.UTF8);
          String cancelled = "" + (QUICK + PREFETCH);
          String moved = "" + (QUICK + PREFETCH - 1);
          timers.cancel(cancelled);
          timers.set(moved, Schedule.at(blocked.instance().now().plusSeconds(3_600)), "later");

          blocked.gate().complete(null);
          backlog.pass(5_000);

          assertThat(timers.get(cancelled)).isEmpty();
          assertThat(timers.get(moved).orElseThrow().payload()).isEqualTo("later");
          assertThat(backlog.left()).isZero();
        });
  }

  @Test
  void aCancelledTimerDoesNotStartAfterTheSecond() {
    Backlog.run(
        Kind.TIMERS,
        backlog -> {
          Blocked blocked = Blocked.withWaitingItems(backlog, QueueOptions.DEFAULT);
          int waiting = backlog.runs.get(QUICK).number() == QUICK ? QUICK + 1 : QUICK;
          backlog.producer.timers(NAME, Codec.UTF8).cancel("" + waiting);
          blocked.instance().process().pause(Duration.ofSeconds(2));
          backlog.pass(1_500); // The pause does not keep the gate from waking the handler.
          blocked.gate().complete(null);
          backlog.pass(5_000);
          assertThat(backlog.runs).hasSize(QUICK + PREFETCH);
          assertThat(backlog.runs).noneMatch(run -> run.number() == waiting);
        });
  }

  @Test
  void handleInOrderTakesNothingAhead() {
    Backlog.run(
        Kind.QUEUE,
        backlog -> {
          backlog.add(QUICK + PREFETCH);
          Instance owner = backlog.start("owner");
          Backlog.Handler handler =
              number -> {
                backlog.runs.add(new Run(number, 1));
                owner.sleep(Duration.ofSeconds(number < QUICK ? 0 : 60));
              };
          owner
              .coordinator()
              .lead(
                  "order",
                  hold ->
                      owner
                          .coordinator()
                          .queue(NAME, Codec.DECIMAL, prefetch(PREFETCH))
                          .handleInOrder(number -> handler.handle(number.intValue())));
          backlog.awaitRuns(QUICK + 1);
          backlog.pass(200);
          assertThat(backlog.taken()).isOne();
          assertThat(backlog.runs.stream().map(Run::number))
              .containsExactlyElementsOf(IntStream.rangeClosed(0, QUICK).boxed().toList());
        });
  }

  @Test
  void optionsThatAWaitingItemWouldUseUpAreRefusedInAnyOrder() {
    Duration minute = Duration.ofMinutes(1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> prefetch(1).withVisibilityTimeout(minute))
        .withMessageContaining("withTimeout");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> QueueOptions.DEFAULT.withVisibilityTimeout(minute).withPrefetch(1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> prefetch(1).withDeliveriesMax(1))
        .withMessageContaining("two deliveries");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> QueueOptions.DEFAULT.withDeliveriesMax(1).withPrefetch(1));
    assertThatIllegalArgumentException().isThrownBy(() -> prefetch(-1));
    assertThatIllegalArgumentException().isThrownBy(() -> prefetch(1_001));

    assertThat(QueueOptions.DEFAULT.withDeliveriesMax(1).withPrefetch(0).prefetch()).isZero();
    QueueOptions all =
        prefetch(7)
            .withCapacity(1)
            .withDeliveriesMax(0)
            .withTimeout(minute)
            .withVisibilityTimeout(Duration.ZERO)
            .withBackoff(minute, minute);
    assertThat(all.prefetch()).isEqualTo(7);
  }
}
