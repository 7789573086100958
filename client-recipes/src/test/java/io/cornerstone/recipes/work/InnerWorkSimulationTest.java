package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.work.SimulatedWorker.Threads;
import io.cornerstone.recipes.work.WorkKind.Limits;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Work inside other work does not use up the interrupt that stops the outer work. */
class InnerWorkSimulationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Limits LIMITED = new Limits(Optional.of(TIMEOUT), Duration.ZERO);

  private final List<String> seen = new ArrayList<>();

  enum Inner {
    LOCK,
    SEVERAL_LOCKS,
    ONCE,
    CALL_OF_A_HOLD;

    void run(Coordinator coordinator, String name, App.Code work) throws Exception {
      switch (this) {
        case LOCK -> coordinator.lock(name).run(LONG, hold -> work.run());
        case SEVERAL_LOCKS -> coordinator.locks(name, name + "b").run(LONG, hold -> work.run());
        case ONCE -> coordinator.once(name, hold -> work.run());
        case CALL_OF_A_HOLD -> {
          try (CoordinatedHold hold = coordinator.lock(name).acquire(LONG)) {
            hold.call(() -> {
              work.run();
              return true;
            });
          }
        }
      }
    }
  }

  enum Stop {
    TIMEOUT,
    OUTAGE,
    CLOSING
  }

  static List<Arguments> cells() {
    List<Arguments> cells = new ArrayList<>();
    for (WorkKind outer : WorkKind.values()) {
      for (Stop stop : Stop.values()) {
        if (stop != Stop.TIMEOUT || outer.hasTimeout()) {
          cells.add(Arguments.of(outer, stop));
        }
      }
    }
    return cells;
  }

  /** The inner work has a coordinator of its own, so that only the outer work is stopped. */
  @ParameterizedTest
  @MethodSource("cells")
  void theOuterWorkIsStillInterruptedAfterEachKindOfInnerWork(WorkKind outer, Stop stop) {
    Simulation.run(
        1,
        world -> {
          seen.clear();
          RareDelays.switchOff(world); // All inner work must begin before the stop.
          SimulatedCluster cluster = world.cluster(1);
          SimulatedWorker app = start(world, cluster, Threads.PLATFORM);
          Coordinator other = Coordinator.of(world.process("other").connect(cluster));
          App.Code work = () -> nest(app, other, List.of(Inner.values()));
          begin(world, app, outer, stop == Stop.TIMEOUT ? LIMITED : Limits.NONE, work);
          if (stop == Stop.OUTAGE) {
            world.cut(app.process(), cluster.members().get(0));
          } else if (stop == Stop.CLOSING) {
            var _ = app.run(app.coordinator()::close);
          }
          world.advance(Duration.ofSeconds(15));

          assertThat(seen).hasSize(Inner.values().length).containsOnly("interrupted");
        });
  }

  /** Runs each kind inside the one before it. Each level swallows the interrupt. */
  private void nest(SimulatedWorker app, Coordinator coordinator, List<Inner> kinds) {
    if (kinds.isEmpty()) {
      var _ = catchThrowable(() -> app.sleep(LONG));
      return;
    }
    Inner first = kinds.get(0);
    App.Code rest = () -> nest(app, coordinator, kinds.subList(1, kinds.size()));
    var _ = catchThrowable(() -> first.run(coordinator, first.name(), rest));
    seen.add(Thread.interrupted() ? "interrupted" : "not interrupted after " + first);
  }

  @ParameterizedTest
  @EnumSource
  void aLoopEndsAtItsTimeoutAndCanThenCleanUp(Inner inner) {
    playJob(
        Threads.PLATFORM,
        app -> {
          for (int i = 0; i < 3 && !Thread.interrupted(); i++) {
            String account = "account" + i;
            seen.add(account);
            var _ =
                catchThrowable(
                    () -> inner.run(app.coordinator(), account, () -> app.sleep(TIMEOUT)));
          }
          inner.run(app.coordinator(), "clean-up", () -> app.sleep(Duration.ofMillis(100)));
          seen.add("interrupted after the clean-up: " + Thread.interrupted());
        },
        "account0",
        "interrupted after the clean-up: false");
  }

  /** The interrupt of a virtual thread waits for the stop actions. */
  @ParameterizedTest
  @EnumSource
  void innerWorkThatBeginsBetweenTheStopAndItsInterruptPassesItOn(Inner inner) {
    playJob(
        Threads.VIRTUAL,
        app -> {
          CompletableFuture<Void> stopped = new CompletableFuture<>();
          Execution.onStop(() -> stopped.complete(null));
          CurrentWork.onStop(() -> app.sleep(TIMEOUT));
          app.after(LONG).await(stopped);
          nest(app, app.coordinator(), List.of(inner));
        },
        "interrupted");
  }

  @Test
  void theTimeoutOfAnInnerLockDoesNotStopTheOuterWork() {
    playJob(
        Threads.PLATFORM,
        app -> {
          var lock = app.coordinator().lock("inner").withHoldTimeout(Duration.ofMillis(100));
          Throwable thrown = catchThrowable(() -> lock.run(LONG, hold -> app.sleep(LONG)));
          seen.add((thrown instanceof HoldTimeoutException) + ", " + Thread.interrupted());
        },
        "true, false");
  }

  /** As in any call that waits, the exception stands for the interrupt. */
  @Test
  void handleInOrderThrowsWithoutTheFlag() {
    playJob(
        Threads.PLATFORM,
        app -> {
          var queue = app.coordinator().queue("items", Codec.UTF8);
          queue.put("item");
          Throwable thrown = catchThrowable(() -> queue.handleInOrder(item -> app.sleep(LONG)));
          seen.add((thrown instanceof InterruptedException) + ", " + Thread.interrupted());
        },
        "true, false");
  }

  private interface JobWork {
    void run(SimulatedWorker app) throws Exception;
  }

  private void playJob(Threads threads, JobWork work, String... expected) {
    Simulation.run(
        1,
        world -> {
          seen.clear();
          RareDelays.switchOff(world); // Inner work must begin before its interrupt.
          SimulatedWorker app = start(world, world.cluster(1), threads);
          begin(world, app, WorkKind.JOB, LIMITED, () -> work.run(app));
          world.advance(Duration.ofSeconds(10));

          assertThat(seen).containsExactly(expected);
        });
  }

  private static SimulatedWorker start(World world, SimulatedCluster cluster, Threads threads) {
    return SimulatedWorker.start(
        world, cluster, CoordinatorOptions.DEFAULT.withInstanceName("a"), threads);
  }

  /** Starts the first run of some work. Later runs return at once. */
  private static void begin(
      World world, SimulatedWorker app, WorkKind kind, Limits limits, App.Code work)
      throws InterruptedException {
    AtomicBoolean hasRun = new AtomicBoolean();
    App.Code first =
        () -> {
          if (!hasRun.getAndSet(true)) {
            work.run();
          }
        };
    var _ = app.run(() -> kind.start(app.coordinator(), limits, first));
    world.advance(Duration.ofMillis(500));
    kind.trigger(app.coordinator(), limits);
    world.advance(Duration.ofMillis(700));
    assertThat(hasRun).isTrue();
  }
}
