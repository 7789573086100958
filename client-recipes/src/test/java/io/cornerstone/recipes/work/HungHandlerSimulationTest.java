package io.cornerstone.recipes.work;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Handlers of queues and timers that hang, with and without a timeout. */
class HungHandlerSimulationTest {
  private static final String NAME = "mails";
  private static final QueueOptions LIMITED =
      QueueOptions.DEFAULT.withTimeout(ofSeconds(1)).withDeliveriesMax(2);

  @ParameterizedTest
  @EnumSource
  void aTimeoutFailsTheAttemptAndLetsTheOtherItemsRun(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("hangs", "ok 1", "ok 2");
          Instance a = shop.start("a");
          shop.handle(
              a, LIMITED, 1, item -> a.sleep(item.equals("hangs") ? Shop.LONG : ofMillis(1)));
          shop.pass(10);

          assertThat(shop.starts).containsExactlyInAnyOrder("hangs", "hangs", "ok 1", "ok 2");
          assertThat(shop.deadLetters()).containsOnlyKeys("hangs");
          assertThat(requireNonNull(shop.deadLetters().get("hangs")).error())
              .contains("TimeoutException: not done within 1 s");
          assertThat(shop.stuck()).isEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  void aHandlerThatIgnoresItsTimeoutKeepsItsItemAndShowsAsStuck(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("hangs");
          Instance a = shop.start("a");
          shop.handle(
              a,
              LIMITED,
              2,
              item -> a.sleepUninterruptibly(ofSeconds(shop.starts.size() == 1 ? 40 : 0)));
          shop.pass(1);
          shop.handle(shop.start("b"), LIMITED, 2, item -> {});
          try (CapturedLog log = new CapturedLog()) {
            shop.pass(35);
            assertThat(log.lines("still runs after its timeout")).hasSize(1);
          }
          assertThat(shop.starts).hasSize(1);
          assertThat(shop.stuck())
              .singleElement()
              .returns("a", StuckRun::worker)
              .returns(1, StuckRun::delivery);

          shop.pass(10);
          assertThat(shop.starts).hasSize(2);
          assertThat(shop.stuck()).isEmpty();
          assertThat(shop.deadLetters()).isEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  void aStuckHandlerStillShowsAfterTheLossOfItsSession(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("hangs");
          Instance a = shop.start("a");
          shop.handle(
              a,
              LIMITED,
              1,
              item -> a.sleepUninterruptibly(ofSeconds(shop.starts.size() == 1 ? 40 : 0)));
          shop.pass(5);
          shop.loseSession(a);
          shop.pass(20);
          assertThat(shop.stuck()).singleElement().returns("a", StuckRun::worker);

          shop.pass(20);
          assertThat(shop.stuck()).isEmpty();
          shop.loseSession(a);
          shop.pass(15);
          assertThat(shop.stuck()).isEmpty();
        });
  }

  @ParameterizedTest
  @CsvSource({"QUEUE,1", "QUEUE,4", "TIMERS,1", "TIMERS,4", "IN_ORDER,1"})
  void manyTimeoutsLeaveTheFullConcurrency(HandlerKind kind, int concurrency) {
    Shop.run(
        kind,
        shop -> {
          for (int i = 0; i < 5; i++) {
            shop.add("throws " + i, "returns " + i, "keeps the flag " + i, "ends late " + i);
          }
          Instance a = shop.start("a");
          List<Boolean> interruptedAtStart = new ArrayList<>();
          shop.handle(
              a,
              LIMITED.withDeliveriesMax(1),
              concurrency,
              item -> {
                interruptedAtStart.add(Thread.currentThread().isInterrupted());
                endAfterInterrupt(a, item);
              });
          shop.pass(12);
          shop.loseSession(a);
          shop.pass(40);
          assertThat(shop.deadLetters()).hasSize(20);
          assertThat(shop.stuck()).isEmpty();

          shop.starts.clear();
          shop.add("ends late a", "ends late b", "ends late c", "ends late d", "ends late e");
          shop.pass(2);
          assertThat(shop.starts).hasSize(concurrency);
          assertThat(interruptedAtStart).containsOnly(false);
        });
  }

  private static void endAfterInterrupt(Instance instance, String way) throws IOException {
    try {
      instance.sleep(Shop.LONG);
    } catch (InterruptedException e) {
      if (way.startsWith("throws")) {
        throw new IOException("the socket was closed");
      } else if (way.startsWith("keeps the flag")) {
        Thread.currentThread().interrupt();
      } else if (way.startsWith("ends late")) {
        instance.sleepUninterruptibly(ofSeconds(2));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 3_000})
  void aVisibilityTimeoutStillReturnsTheItemOfAStuckHandler(int visibilityMillis) {
    Shop.run(
        HandlerKind.QUEUE,
        shop -> {
          Instance a = shop.start("a");
          List<Integer> deliveries = new ArrayList<>();
          a.coordinator()
              .queue(NAME, Codec.UTF8, LIMITED.withVisibilityTimeout(ofMillis(visibilityMillis)))
              .startWorker(
                  2,
                  item -> {
                    deliveries.add(item.deliveries());
                    a.sleepUninterruptibly(ofSeconds(item.deliveries() == 1 ? 10 : 0));
                    return List.of(Op.put("result", "of delivery " + item.deliveries()));
                  });
          shop.add("hangs");
          shop.pass(5);
          assertThat(deliveries).containsExactly(1, 2);
          assertThat(shop.stuck()).singleElement().returns(1, StuckRun::delivery);

          shop.pass(10);
          assertThat(deliveries).hasSize(2);
          assertThat(shop.values(KeyRange.prefix("result")))
              .containsExactly(Bytes.of("of delivery 2"));
          assertThat(shop.deadLetters()).isEmpty();
          assertThat(shop.stuck()).isEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  void withoutATimeoutAHungHandlerIsLoggedOnceItemsWaitBehindIt(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("hangs");
          Instance a = shop.start("a");
          try (CapturedLog log = new CapturedLog()) {
            shop.handle(a, QueueOptions.DEFAULT, 1, item -> a.sleep(Shop.LONG));
            shop.pass(70);
            assertThat(log.lines("may hang")).isEmpty();

            shop.add("waits 1", "waits 2");
            shop.pass(100);
            assertThat(log.lines("may hang"))
                .singleElement()
                .asString()
                .contains(NAME, "waiting=2", "withTimeout");
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void aBacklogThatMovesIsNotLogged(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("1", "2", "3", "4", "5", "6");
          Instance a = shop.start("a");
          try (CapturedLog log = new CapturedLog()) {
            shop.handle(a, QueueOptions.DEFAULT, 1, item -> a.sleep(ofSeconds(20)));
            shop.pass(90);
            assertThat(shop.starts).hasSize(5);
            assertThat(log.lines("may hang")).isEmpty();
          }
        });
  }

  @Test
  void aHungRunOfARecurringTimerIsLoggedAlthoughOtherHandlersAreFree() {
    Shop.run(
        HandlerKind.TIMERS,
        shop -> {
          Instance a = shop.start("a");
          a.coordinator()
              .timers(NAME, Codec.UTF8)
              .set("tenant-3", Schedule.every(ofMinutes(1), a.now()), "report");
          try (CapturedLog log = new CapturedLog()) {
            shop.handle(a, QueueOptions.DEFAULT, 4, item -> a.sleep(Shop.LONG));
            shop.world.await("a run", () -> !shop.starts.isEmpty());
            shop.pass(80);
            assertThat(log.lines("may hang")).isEmpty();
            shop.pass(50);
            assertThat(log.lines("may hang")).singleElement().asString().contains("tenant-3");
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void anErrorOfTheJvmIsAFailedAttempt(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("heap", "stack", "then ok");
          shop.handle(
              shop.start("a"),
              LIMITED,
              1,
              item -> {
                if (!item.endsWith("ok")) {
                  throw item.equals("heap")
                      ? new OutOfMemoryError("of the test")
                      : new StackOverflowError();
                }
              });
          shop.pass(10);
          assertThat(shop.starts).hasSize(5).contains("then ok");
          assertThat(shop.deadLetters()).containsOnlyKeys("heap", "stack");
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void workThatNeverBeganUsesUpNoAttempt(HandlerKind kind) {
    Shop.run(
        kind,
        shop -> {
          shop.add("late");
          Instance process = shop.start("a");
          TappedClient tap = new TappedClient(process.coordinator().client());
          Instance a = new Instance(process.process(), Coordinator.of(tap.client()));
          shop.pass(1);
          // The answer to the claim arrives only after the loss of the session.
          CompletableFuture<Void> answer = tap.holdNextAnswer("commit");
          shop.handle(a, LIMITED.withDeliveriesMax(1), 1, item -> {});
          while (shop.values(shop.keys().allTaken()).isEmpty()) {
            CompletableFuture<Void> answered = new CompletableFuture<>();
            CompletableFuture<Void> earlier = answer;
            answer = tap.holdNextAnswer("commit", answered);
            earlier.complete(null);
            shop.world.await(answered);
          }
          shop.loseSession(a);
          shop.pass(10);
          assertThat(shop.values(shop.keys().allReady())).containsExactly(Bytes.of("01"));

          answer.complete(null);
          shop.pass(10);
          assertThat(shop.starts).containsExactly("late");
          assertThat(shop.deadLetters()).isEmpty();
        });
  }

  @Test
  void aTimeoutMustBePositiveAndIsNamedWhereAVisibilityTimeoutIsRefused() {
    assertThat(QueueOptions.DEFAULT.timeout()).isEmpty();
    assertThat(
            LIMITED
                .withCapacity(1)
                .withVisibilityTimeout(ofSeconds(5))
                .withBackoff(ofSeconds(1), ofSeconds(1))
                .timeout())
        .contains(ofSeconds(1));
    assertThatIllegalArgumentException().isThrownBy(() -> LIMITED.withTimeout(Duration.ZERO));
    Shop.run(
        HandlerKind.TIMERS,
        shop ->
            assertThatIllegalArgumentException()
                .isThrownBy(() ->
                    shop.operator.timers(
                        NAME, Codec.UTF8, LIMITED.withVisibilityTimeout(ofSeconds(5))))
                .withMessageContaining("withTimeout"));
  }

  /** A cluster with one queue or one name of timers, and an instance that has no handler. */
  private static final class Shop {
    static final Duration LONG = Duration.ofDays(1);

    final World world;
    final Coordinator operator;
    final List<String> starts = new ArrayList<>();
    private final SimulatedCluster cluster;
    private final HandlerKind kind;

    interface Scenario {
      void run(Shop shop) throws Exception;
    }

    private Shop(World world, HandlerKind kind) {
      this.world = world;
      this.kind = kind;
      this.cluster = world.cluster(1);
      this.operator = Instance.start(world, cluster, "operator").coordinator();
    }

    static void run(HandlerKind kind, Scenario scenario) {
      Simulation.run(1, world -> scenario.run(new Shop(world, kind)));
    }

    Instance start(String name) {
      Instant now = Environment.of(operator.client()).clock().instant();
      return Instance.start(world, cluster, name).setClock(now.toString());
    }

    void add(String... items) throws InterruptedException {
      for (String item : items) {
        kind.add(operator, NAME, item);
      }
    }

    void handle(
        Instance instance,
        QueueOptions options,
        int concurrency,
        CoordinatedQueue.Handler<String> handler) {
      kind.handle(
          instance.coordinator(),
          NAME,
          options,
          concurrency,
          item -> {
            starts.add(item);
            handler.handle(item);
          });
    }

    void pass(int seconds) {
      world.advance(ofSeconds(seconds));
    }

    void loseSession(Instance instance) {
      LeaseId lease = instance.coordinator().sessions().current().orElseThrow().leaseId();
      world.await(operator.client().leases().revoke(lease));
    }

    Map<String, ItemFailure> deadLetters() throws InterruptedException {
      return kind.deadLetters(operator, NAME);
    }

    QueueKeys keys() {
      return kind == HandlerKind.TIMERS ? new TimerKeys(NAME).queue() : new QueueKeys(NAME);
    }

    List<Bytes> values(KeyRange range) {
      return world.await(operator.client().kv().get(range)).kvs().stream()
          .map(KeyValue::value)
          .toList();
    }

    List<StuckRun> stuck() {
      return values(keys().allStuck()).stream()
          .map(value -> StuckRun.decode(value).orElseThrow())
          .toList();
    }
  }
}
