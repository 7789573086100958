package io.cornerstone.recipes.queue;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the gauges of a queue and of timers show. */
class DepthSimulationTest {
  private static final QueueOptions PATIENT =
      QueueOptions.DEFAULT.withBackoff(ofMinutes(4), ofMinutes(4));

  /** One instance, and its last measurement. */
  private static final class App implements RecipeObserver {
    final World world;
    final SimulatedProcess process;
    final Coordinator coordinator;
    final List<QueueDepth> depths = new ArrayList<>();
    Duration longestWait = Duration.ZERO;
    int runs;

    App(World world) {
      this.world = world;
      this.process = world.process("app");
      Client client = process.connect(world.cluster(1));
      var _ = client.observe(this);
      this.coordinator = Coordinator.of(client);
    }

    @Override
    public void queueMeasured(String name, QueueDepth depth) {
      depths.add(depth);
    }

    @Override
    public void backlogMeasured(String name, Duration wait) {
      longestWait = wait;
    }

    Schedule in(Duration time) {
      return Schedule.at(process.clock().instant().plus(time));
    }

    void hang() throws Exception {
      runs++;
      Deadline.never(coordinator.client()).await(new CompletableFuture<>());
    }

    /** Lets time pass on the clock of the instance, which drifts and gives the ages. */
    void pass(Duration time) {
      Instant end = process.clock().instant().plus(time);
      while (process.clock().instant().isBefore(end)) {
        world.advance(ofSeconds(1));
      }
    }

    /** Lets time pass, and checks the next measurement. Its age may be up to 30 s greater. */
    void expectAfter(Duration time, QueueCounts counts, Duration age) {
      pass(time);
      depths.clear();
      world.await("a measurement", () -> !depths.isEmpty());
      QueueDepth depth = depths.get(0);
      assertThat(new QueueCounts(depth.waiting(), depth.taken(), depth.delayed(), depth.dead()))
          .isEqualTo(counts);
      assertThat(depth.oldestAge().orElseThrow())
          .isBetween(age, age.isZero() ? age : age.plusSeconds(30));
    }
  }

  private interface Scenario {
    void run(App app) throws Exception;
  }

  private static void simulate(Scenario scenario) {
    Simulation.run(2, world -> scenario.run(new App(world)));
  }

  @Test
  void timersThatBecomeDueBehindAHungHandlerWaitAndAge() {
    simulate(app -> {
      CoordinatedTimers<String> timers = app.coordinator.timers("t", Codec.UTF8);
      timers.set("hangs", app.in(Duration.ZERO), "");
      timers.onDue(1, timer -> app.hang());
      app.world.await("the run", () -> app.runs == 1);
      for (int i = 0; i < 70; i++) { // More than a consumer or a count remembers.
        timers.set("soon" + i, app.in(ofMinutes(2)), "");
      }
      timers.set("far", app.in(ofDays(1)), "");

      app.expectAfter(ofMinutes(1), new QueueCounts(0, 1, 71, 0), ofMinutes(1));
      assertThat(app.longestWait).isZero();
      app.expectAfter(ofMinutes(2), new QueueCounts(70, 1, 1, 0), ofMinutes(3));
      assertThat(app.longestWait).isBetween(ofSeconds(50), ofSeconds(90));
      timers.set("past", app.in(ofHours(-1)), "");
      app.expectAfter(ofSeconds(1), new QueueCounts(71, 1, 1, 0), ofHours(1));
    });
  }

  @Test
  void anInstanceWhoseHandlersAllHangGoesOnMeasuringAndKeepsItsName() {
    simulate(app -> {
      CoordinatedQueue<String> queue = app.coordinator.queue("q", Codec.UTF8);
      queue.put("hangs");
      var _ = queue.onItem(1, payload -> app.hang());

      app.expectAfter(ofMinutes(25), new QueueCounts(0, 1, 0, 0), ofMinutes(25));
      KeyRange notes = KeyRange.prefix("q" + Note.INFIX);
      assertThat(app.world.await(app.coordinator.client().kv().get(notes)).kvs()).hasSize(1);
    });
  }

  @Test
  void aDelayedItemWaitsAndAgesFromItsDueTime() {
    simulate(app -> {
      WorkQueue<String> queue = app.coordinator.queue("q", Codec.UTF8).async();
      app.world.await(queue.put("soon", ItemOptions.DEFAULT.withDelay(ofMinutes(2))));
      app.world.await(queue.put("tomorrow", ItemOptions.DEFAULT.withDelay(ofDays(1))));

      app.expectAfter(ofMinutes(1), new QueueCounts(0, 0, 2, 0), Duration.ZERO);
      app.expectAfter(ofMinutes(2), new QueueCounts(1, 0, 1, 0), ofMinutes(1));
      assertThat(app.world.await(queue.counts())).isEqualTo(new QueueCounts(1, 0, 1, 0));
    });
  }

  @Test
  void theBackOffOfAnItemIsNoPartOfItsAge() {
    simulate(app -> {
      CoordinatedQueue<String> queue = app.coordinator.queue("q", Codec.UTF8, PATIENT);
      queue.put("x");
      var _ = queue.onItem(1, payload -> failOnceAndHang(app));
      expectAgeAfterBackOff(app);
    });
  }

  @Test
  void theBackOffOfATimerIsNoPartOfItsAge() {
    simulate(app -> {
      CoordinatedTimers<String> timers = app.coordinator.timers("t", Codec.UTF8, PATIENT);
      timers.set("k", app.in(ofDays(-365)), "a payload is no field\nwake=1\n\n");
      timers.onDue(1, timer -> failOnceAndHang(app));
      expectAgeAfterBackOff(app);
    });
  }

  private static void failOnceAndHang(App app) throws Exception {
    if (app.runs == 0) {
      app.runs++;
      throw new IllegalStateException("thrown by the test");
    }
    app.hang();
  }

  private static void expectAgeAfterBackOff(App app) {
    app.expectAfter(ofSeconds(30), new QueueCounts(0, 0, 1, 0), Duration.ZERO);
    for (int second = 0; second < 600 && app.runs < 2; second++) {
      app.world.advance(ofSeconds(1));
    }
    app.expectAfter(ofMinutes(1), new QueueCounts(0, 1, 0, 0), ofMinutes(1));
  }

  @Test
  void anItemOfALowPriorityAgesBehindManyNewerOnes() {
    simulate(app -> {
      CoordinatedQueue<String> queue = app.coordinator.queue("q", Codec.UTF8);
      queue.put("old", ItemOptions.DEFAULT.withPriority(-1));
      app.pass(ofMinutes(2));
      for (int i = 0; i < 30; i++) {
        queue.put("new", ItemOptions.DEFAULT.withPriority(i % 2));
      }

      app.expectAfter(Duration.ZERO, new QueueCounts(31, 0, 0, 0), ofMinutes(2));
    });
  }

  @Test
  void theDeadLettersOfTimersAreCounted() {
    simulate(app -> {
      CoordinatedTimers<String> timers = app.coordinator.timers("t", Codec.UTF8);
      timers.set("k", app.in(Duration.ZERO), "");
      timers.onDue(
          1,
          timer -> {
            throw new PermanentFailureException("thrown by the test");
          });

      app.expectAfter(ofSeconds(5), new QueueCounts(0, 0, 0, 1), Duration.ZERO);
    });
  }
}
