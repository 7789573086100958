package io.cornerstone.recipes.work;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of handler can put its item off. */
class PostponeSimulationTest {
  private static final String NAME = "hooks";
  private static final Duration DELAY = ofSeconds(10);
  private static final QueueOptions ONCE = QueueOptions.DEFAULT.withDeliveriesMax(1);

  private static final class Rig implements RecipeObserver {
    final World world;
    final SimulatedCluster cluster;
    final Instance instance;
    final Coordinator coordinator;
    final List<Integer> attempts = new ArrayList<>();
    final List<Instant> starts = new ArrayList<>();
    final List<String> counted = new ArrayList<>();

    Rig(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.instance =
          Instance.start(
              world,
              cluster,
              CoordinatorOptions.DEFAULT.withInstanceName("a").withInterceptor(this::note));
      this.coordinator = instance.coordinator();
      var _ = coordinator.client().observe(this);
    }

    private void note(WorkInterceptor.Invocation work) throws Exception {
      if (work.name().equals(NAME)) {
        attempts.add(work.attempt());
        starts.add(instance.now());
      }
      work.proceed();
    }

    @Override
    public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
      counted.add(hasFailed ? "failed" : "ok");
    }

    @Override
    public void handlerCutOff(String kind, String name, Duration took) {
      counted.add("cut off");
    }

    void handle(HandlerKind kind, QueueOptions options, CoordinatedQueue.Handler<String> handler)
        throws InterruptedException {
      kind.add(coordinator, NAME, "item");
      kind.handle(coordinator, NAME, options, 1, handler);
      world.advance(ofSeconds(60));
    }

    CoordinatedQueue<String> queue() {
      return coordinator.queue(NAME, Codec.UTF8, ONCE);
    }
  }

  private interface Script {
    void run(Rig rig) throws Exception;
  }

  private static void run(Script script) {
    Simulation.run(1, world -> script.run(new Rig(world)));
  }

  @ParameterizedTest
  @EnumSource
  void usesNoAttemptAndIsNoFailure(HandlerKind kind) {
    run(rig -> {
      try (CapturedLog log = new CapturedLog()) {
        rig.handle(
            kind,
            ONCE,
            item -> {
              switch (rig.attempts.size()) {
                case 1 -> throw new PostponeException(DELAY);
                case 2 -> throw new ExecutionException(new PostponeException(DELAY));
                case 3 -> throw new PostponeException(DELAY.negated());
                default -> {}
              }
            });

        assertThat(rig.attempts).containsExactly(1, 1, 1, 1);
        assertThat(Duration.between(rig.starts.get(0), rig.starts.get(2)))
            .isBetween(ofSeconds(20), ofSeconds(25));
        assertThat(rig.counted).containsExactly("ok");
        assertThat(kind.deadLetters(rig.coordinator, NAME)).isEmpty();
        assertThat(log.lines(NAME)).isEmpty();
      }
    });
  }

  @ParameterizedTest
  @EnumSource
  void keepsTheAttemptsThatHaveFailed(HandlerKind kind) {
    run(rig -> {
      rig.handle(
          kind,
          QueueOptions.DEFAULT.withDeliveriesMax(3),
          item -> {
            throw rig.attempts.size() % 2 == 0
                ? new PostponeException(DELAY)
                : new IOException("planned");
          });

      assertThat(rig.attempts).containsExactly(1, 2, 2, 3, 3);
      assertThat(kind.deadLetters(rig.coordinator, NAME)).containsOnlyKeys("item");
    });
  }

  @ParameterizedTest
  @EnumSource
  void aPermanentFailureOverridesItsCause(HandlerKind kind) {
    run(rig -> {
      rig.handle(
          kind,
          QueueOptions.DEFAULT,
          item -> {
            throw new PermanentFailureException("too old", new PostponeException(DELAY));
          });

      assertThat(rig.counted).containsExactly("failed");
      assertThat(kind.deadLetters(rig.coordinator, NAME)).containsOnlyKeys("item");
    });
  }

  @ParameterizedTest
  @EnumSource
  void aTimeoutOverridesIt(HandlerKind kind) {
    run(rig -> {
      rig.handle(
          kind,
          ONCE.withTimeout(ofSeconds(1)),
          item -> {
            rig.instance.sleepUninterruptibly(ofSeconds(2));
            throw new PostponeException(DELAY);
          });

      assertThat(rig.counted).containsExactly("failed");
      assertThat(kind.deadLetters(rig.coordinator, NAME).values())
          .map(ItemFailure::error)
          .singleElement()
          .asString()
          .contains("not done within");
    });
  }

  @ParameterizedTest
  @EnumSource
  void theLongestDelayNeverEnds(HandlerKind kind) {
    run(rig -> {
      rig.handle(
          kind,
          ONCE,
          item -> {
            throw new PostponeException(ChronoUnit.FOREVER.getDuration());
          });

      assertThat(rig.attempts).containsExactly(1);
      assertThat(rig.counted).isEmpty();
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void aShutdownKeepsTheDelay(HandlerKind kind) {
    run(rig -> {
      rig.handle(
          kind,
          ONCE,
          item -> {
            rig.coordinator.prepareToClose();
            throw new PostponeException(Duration.ofHours(1));
          });
      List<String> handled = new ArrayList<>();
      kind.handle(
          Instance.start(rig.world, rig.cluster, "b").coordinator(), NAME, ONCE, 1, handled::add);
      rig.world.advance(ofSeconds(30));

      assertThat(handled).isEmpty();
      assertThat(rig.counted).isEmpty();
    });
  }

  @Test
  void laterItemsWaitInOrder() {
    run(rig -> {
      List<String> seen = new ArrayList<>();
      rig.queue().put("first");
      rig.handle(
          HandlerKind.IN_ORDER,
          ONCE,
          item -> {
            seen.add(item);
            if (seen.size() == 1) {
              throw new PostponeException(DELAY);
            }
          });

      assertThat(seen).containsExactly("first", "first", "item");
    });
  }

  @Test
  void anItemKeepsItsIdItsPlaceAndItsDeduplicationKey() {
    run(rig -> {
      CoordinatedQueue<String> queue = rig.queue();
      ItemOptions unique = ItemOptions.DEFAULT.withDeduplicationKey("k");
      String id = queue.put("first", unique);
      queue.put("second");

      rig.world.await(queue.take().postpone(DELAY));
      assertThat(queue.counts()).isEqualTo(new QueueCounts(1, 0, 1, 0));
      assertThat(queue.put("again", unique)).isEqualTo(id);
      rig.world.advance(DELAY.multipliedBy(2));

      Delivery<String> item = queue.take();
      assertThat(item.itemId()).isEqualTo(id);
      assertThat(item.deliveries()).isOne();
      rig.world.await(item.fail(new PostponeException(Duration.ZERO)));
      rig.world.await(queue.take().nack());
      assertThat(queue.deadLetter(id).orElseThrow().lastFailure()).isEmpty();
    });
  }

  @Test
  void aPostponedItemCanBeCancelledAndAnAcknowledgedOneStaysGone() {
    run(rig -> {
      CoordinatedQueue<String> queue = rig.queue();
      String id = queue.put("first");
      queue.put("second");
      rig.world.await(queue.take().postpone(DELAY));
      Delivery<String> done = queue.take();
      rig.world.await(done.ack());
      rig.world.await(done.postpone(DELAY));

      assertThat(queue.cancel(id)).isTrue();
      assertThat(queue.counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
    });
  }

  @Test
  void aHandlerThatCallsPostponeIsNotCountedAsOk() {
    run(rig -> {
      rig.queue().put("item");
      rig.queue()
          .startWorker(
              1,
              item -> {
                if (rig.attempts.size() == 1) {
                  item.postpone(DELAY);
                }
                return List.of();
              });
      rig.world.advance(ofSeconds(30));

      assertThat(rig.attempts).containsExactly(1, 1);
      assertThat(rig.counted).containsExactly("ok");
    });
  }

  @Test
  void aTimerKeepsItsDueTimeStoresNoErrorAndMarksTheClock() {
    run(rig -> {
      var timers = rig.coordinator.timers(NAME, Codec.UTF8, ONCE);
      Instant due = rig.instance.now().truncatedTo(ChronoUnit.SECONDS);
      List<Instant> times = new ArrayList<>();
      timers.set("k", Schedule.at(due), "");
      timers.onDue(
          1,
          timer -> {
            times.add(timer.scheduledAt());
            throw new PostponeException(DELAY);
          });
      rig.world.advance(ofSeconds(18));

      assertThat(times).containsExactly(due, due);
      TimerStatus<String> status = timers.get("k").orElseThrow();
      assertThat(status.nextRun()).contains(due);
      assertThat(status.lastFailure()).isEmpty();
      var marks = rig.coordinator.client().kv().get(new TimerKeys(NAME).clocks());
      assertThat(rig.world.await(marks).kvs()).isNotEmpty();

      assertThat(timers.cancel("k")).isTrue();
      rig.world.advance(ofSeconds(30));
      assertThat(times).hasSize(2);
    });
  }

  @Test
  void aJobFailsByIt() {
    run(rig -> {
      rig.coordinator.runEvery(
          NAME,
          Duration.ofDays(1),
          hold -> {
            throw new PostponeException(DELAY);
          });
      rig.world.advance(ofSeconds(30));

      assertThat(rig.counted).containsExactly("failed");
    });
  }
}
