package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of work, in each way to end, at each moment. The manual has the same table. */
class WorkEndSimulationTest {
  private static final String NAME = "work";
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration LONG = Duration.ofSeconds(30);

  enum Kind {
    JOB("job"),
    PERIODIC_JOB("periodic-job"),
    ITEM("queue"),
    ITEM_IN_ORDER("queue"),
    PARTITION_TASK("partition"),
    LEADER_TASK("leader"),
    ONCE("once");

    final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /** The first three end at the {@link Moment}; only the third also ends at an interrupt. */
  enum Way {
    RETURNS,
    THROWS,
    OBEYS_THE_INTERRUPT,
    IGNORES_THE_INTERRUPT
  }

  enum End {
    RETURNED,
    FAILED,
    CUT_OFF
  }

  /** With the time since the event, and the end for each {@link Way}. */
  enum Moment {
    HEALTHY(0, End.RETURNED, End.FAILED, End.RETURNED, End.RETURNED),
    UNREGISTERING(100, End.RETURNED, End.CUT_OFF, End.RETURNED, End.CUT_OFF),
    GRACE(1_000, End.RETURNED, End.CUT_OFF, End.RETURNED, End.CUT_OFF),
    GRACE_OVER(3_000, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF),
    SHORT_OUTAGE(1_000, End.RETURNED, End.FAILED, End.RETURNED, End.RETURNED),
    SESSION_LOST(15_000, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF),
    TIMED_OUT(15_000, End.FAILED, End.FAILED, End.FAILED, End.FAILED);

    final int millis;
    final List<End> ends;

    Moment(int millis, End... ends) {
      this.millis = millis;
      this.ends = List.of(ends);
    }

    boolean isClosing() {
      return this == UNREGISTERING || this == GRACE || this == GRACE_OVER;
    }
  }

  /** These have no end of their own, so closing interrupts them without a grace. */
  private static final Set<Kind> ENDLESS =
      Set.of(Kind.ITEM_IN_ORDER, Kind.PARTITION_TASK, Kind.LEADER_TASK);

  static List<Arguments> cells() {
    List<Arguments> cells = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (Moment moment : Moment.values()) {
        for (Way way : Way.values()) {
          if (moment != Moment.TIMED_OUT || kind == Kind.JOB || kind == Kind.ITEM) {
            cells.add(Arguments.of(kind, moment, way));
          }
        }
      }
    }
    return cells;
  }

  @ParameterizedTest
  @MethodSource("cells")
  void workEndsAsTheTableSays(Kind kind, Moment moment, Way way) {
    End expected =
        moment == Moment.GRACE && ENDLESS.contains(kind)
            ? End.CUT_OFF
            : moment.ends.get(way.ordinal());
    Simulation.run(
        1,
        world -> {
          Cell cell = new Cell(world, kind, moment, way);
          cell.play();

          assertThat(cell.ends).first().isEqualTo(expected);
          cell.checkWhatFollows(expected);
          if (!mayOverlap(kind, moment, way)) {
            assertThat(cell.hasOverlapped).as("a second run beside the first").isFalse();
          }
        });
  }

  /** Only work that outlasts its session, or the visibility timeout of its item. */
  private static boolean mayOverlap(Kind kind, Moment moment, Way way) {
    boolean losesItsHold =
        moment == Moment.SESSION_LOST || (moment == Moment.TIMED_OUT && kind == Kind.ITEM);
    return (losesItsHold && way != Way.OBEYS_THE_INTERRUPT)
        || (moment.isClosing() && way == Way.IGNORES_THE_INTERRUPT);
  }

  /** The first run is on the instance "a", and ends in one way. Later runs return at once. */
  private static final class Cell {
    final List<End> ends = new ArrayList<>();
    boolean hasOverlapped;

    private final World world;
    private final SimulatedCluster cluster;
    private final Kind kind;
    private final Moment moment;
    private final Way way;
    private final CompletableFuture<Void> momentCame = new CompletableFuture<>();
    private final App second;
    private int runs;
    private boolean isFirstRunning;

    Cell(World world, Kind kind, Moment moment, Way way) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.kind = kind;
      this.moment = moment;
      this.way = way;
      this.second = app("b");
    }

    private App app(String name) {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withInstanceName(name).withInterceptor(this::observe);
      return new App(world, cluster, options, Duration.ZERO);
    }

    private void observe(WorkInterceptor.Invocation work) throws Exception {
      boolean isFirst = work.kind().equals(kind.label) && runs == 0;
      End end = End.FAILED;
      try {
        work.proceed();
        end = End.RETURNED;
      } finally {
        if (isFirst) {
          ends.add(work.isCutOff() ? End.CUT_OFF : end);
        }
      }
    }

    void play() throws InterruptedException {
      App first = app("a");
      first.coordinator.service("web", Codec.UTF8).register("a");
      start(first);
      trigger();
      world.advance(Duration.ofMillis(500));
      assertThat(isFirstRunning).isTrue();
      start(second);
      world.advance(Duration.ofMillis(500));

      if (moment.isClosing()) {
        var unused = first.run(first.coordinator::close);
      } else if (moment == Moment.SHORT_OUTAGE || moment == Moment.SESSION_LOST) {
        world.cut(first.process, cluster.members().get(0));
      }
      world.advance(Duration.ofMillis(moment.millis));
      momentCame.complete(null);
      world.advance(Duration.ofSeconds(1));
      world.heal();
      world.advance(LONG.plusSeconds(5));
    }

    private void start(App app) {
      Coordinator coordinator = app.coordinator;
      Schedule never = Schedule.cron("0 0 30 2 *", ZoneOffset.UTC);
      JobOptions options =
          moment == Moment.TIMED_OUT
              ? JobOptions.DEFAULT.withTimeout(TIMEOUT).withRetries(1, Duration.ZERO)
              : JobOptions.DEFAULT;
      switch (kind) {
        case JOB -> coordinator.schedule(NAME, never, options, run -> work(app));
        case PERIODIC_JOB -> coordinator.runEvery(NAME, Duration.ofDays(1), hold -> work(app));
        case ITEM -> queue(app).onItem(1, item -> work(app));
        case ITEM_IN_ORDER ->
            coordinator.lead("consumer", hold -> queue(app).handleInOrder(item -> work(app)));
        case PARTITION_TASK -> coordinator.partitions(NAME, 1, (partition, hold) -> work(app));
        case LEADER_TASK -> coordinator.lead(NAME, hold -> work(app));
        case ONCE -> {
          var unused = app.run(() -> coordinator.once(NAME, hold -> work(app)));
        }
      }
    }

    private CoordinatedQueue<String> queue(App app) {
      QueueOptions options =
          moment == Moment.TIMED_OUT
              ? QueueOptions.DEFAULT.withVisibilityTimeout(TIMEOUT)
              : QueueOptions.DEFAULT;
      return app.coordinator.queue(NAME, Codec.UTF8, options);
    }

    private void trigger() throws InterruptedException {
      world.advance(Duration.ofMillis(500));
      if (kind == Kind.JOB) {
        second.coordinator.job(NAME).runNow();
      } else if (kind.label.equals("queue")) {
        queue(second).put("item");
      }
    }

    private void work(App app) throws InterruptedException {
      hasOverlapped |= isFirstRunning;
      if (++runs > 1) {
        return;
      }
      isFirstRunning = true;
      try {
        Deadline never = Deadline.never(app.coordinator.client());
        switch (way) {
          case OBEYS_THE_INTERRUPT -> never.await(momentCame);
          case IGNORES_THE_INTERRUPT -> app.sleepUninterruptibly(LONG.toMillis());
          case RETURNS, THROWS -> never.awaitUninterruptibly(momentCame);
        }
        Thread.interrupted(); // As a library does that swallows it.
        if (way == Way.THROWS) {
          throw new PermanentFailureException("the pool is closed");
        }
      } finally {
        isFirstRunning = false;
      }
    }

    void checkWhatFollows(End end) throws InterruptedException {
      switch (kind) {
        case JOB ->
            assertThat(second.coordinator.job(NAME).history())
                .extracting(JobRecord::outcome)
                .isEqualTo(newestFirst(end));
        case ITEM, ITEM_IN_ORDER -> {
          boolean isRepeated = end == End.CUT_OFF || moment == Moment.TIMED_OUT;
          assertThat(queue(second).deadLetters(5))
              .hasSize(end == End.FAILED && !isRepeated ? 1 : 0);
          assertThat(runs).isEqualTo(isRepeated ? 2 : 1);
        }
        case ONCE -> assertThat(runs).isEqualTo(end == End.RETURNED ? 1 : 2);
        case PERIODIC_JOB -> assertThat(runs).isEqualTo(1);
        case PARTITION_TASK, LEADER_TASK -> assertThat(runs).isGreaterThan(1);
      }
    }

    private List<Outcome> newestFirst(End end) {
      if (moment == Moment.TIMED_OUT) {
        return List.of(Outcome.SUCCEEDED, Outcome.TIMED_OUT);
      }
      return switch (end) {
        case RETURNED -> List.of(Outcome.SUCCEEDED);
        case FAILED -> List.of(Outcome.FAILED);
        case CUT_OFF -> List.of(Outcome.SUCCEEDED, Outcome.CUT_OFF);
      };
    }
  }
}
