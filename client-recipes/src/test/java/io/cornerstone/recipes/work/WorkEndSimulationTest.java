package io.cornerstone.recipes.work;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.work.SimulatedWorker.Threads;
import io.cornerstone.recipes.work.WorkKind.Limits;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of work, in each way to end, at each moment. The manual has the same table. */
class WorkEndSimulationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration CANCEL = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofSeconds(30);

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
    TIMED_OUT(15_000, End.FAILED, End.FAILED, End.FAILED, End.FAILED),
    VISIBILITY_OVER(15_000, End.FAILED, End.FAILED, End.FAILED, End.FAILED),

    TIMED_OUT_THEN_LOST(15_000, End.FAILED, End.FAILED, End.FAILED, End.FAILED),
    TIMED_OUT_THEN_CLOSED(3_000, End.FAILED, End.FAILED, End.FAILED, End.FAILED),
    LOST_THEN_CLOSED(3_000, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF, End.CUT_OFF);

    final int millis;
    final List<End> ends;

    Moment(int millis, End... ends) {
      this.millis = millis;
      this.ends = List.of(ends);
    }

    boolean isClosing() {
      return this == UNREGISTERING || this == GRACE || this == GRACE_OVER || closesLater();
    }

    boolean closesLater() {
      return this == TIMED_OUT_THEN_CLOSED || this == LOST_THEN_CLOSED;
    }

    boolean losesSession() {
      return this == SESSION_LOST || this == TIMED_OUT_THEN_LOST || this == LOST_THEN_CLOSED;
    }

    boolean exceedsTimeout() {
      return this == TIMED_OUT || this == TIMED_OUT_THEN_LOST || this == TIMED_OUT_THEN_CLOSED;
    }

    boolean isTimeout() {
      return exceedsTimeout() || this == VISIBILITY_OVER;
    }

    boolean appliesTo(WorkKind kind) {
      return exceedsTimeout()
          ? kind.hasTimeout()
          : this != VISIBILITY_OVER || kind == WorkKind.ITEM;
    }

    Limits limits() {
      return new Limits(
          exceedsTimeout() ? Optional.of(TIMEOUT) : Optional.empty(),
          this == VISIBILITY_OVER ? TIMEOUT : Duration.ZERO);
    }
  }

  static List<Arguments> cells() {
    List<Arguments> cells = new ArrayList<>();
    for (WorkKind kind : WorkKind.values()) {
      for (Moment moment : Moment.values()) {
        for (Way way : moment.appliesTo(kind) ? Way.values() : new Way[0]) {
          if (way == Way.OBEYS_THE_INTERRUPT
              && (moment.closesLater() || moment == Moment.TIMED_OUT_THEN_LOST)) {
            continue; // It has ended before the second reason comes.
          }
          cells.add(Arguments.of(kind, moment, way, Threads.PLATFORM));
          // The kind of thread only matters for when the interrupt comes.
          boolean awaitsInterrupt =
              way == Way.OBEYS_THE_INTERRUPT && expected(kind, moment, way) != End.RETURNED;
          if (awaitsInterrupt || Boolean.getBoolean("cornerstone.long")) {
            cells.add(Arguments.of(kind, moment, way, Threads.VIRTUAL));
          }
        }
      }
    }
    return cells;
  }

  private static End expected(WorkKind kind, Moment moment, Way way) {
    return moment == Moment.GRACE && kind.isEndless()
        ? End.CUT_OFF
        : moment.ends.get(way.ordinal());
  }

  @ParameterizedTest
  @MethodSource("cells")
  void workEndsAsTheTableSays(WorkKind kind, Moment moment, Way way, Threads threads) {
    End expected = expected(kind, moment, way);
    Simulation.run(
        1,
        world -> {
          Cell cell = new Cell(world, kind, moment, way, threads);
          cell.play();

          if (kind.isLock()) {
            cell.checkWhatTheCallerGets(expected);
          } else {
            assertThat(cell.intercepted).containsExactly(expected);
            assertThat(cell.measured).containsExactly(expected);
            assertThat(cell.measuredRuns).isEqualTo(cell.runs);
          }
          if (way != Way.THROWS) {
            assertThat(cell.mayCommit).as("may commit").isEqualTo(expected == End.RETURNED);
          }
          cell.checkWhatFollows(expected);
          if (way == Way.OBEYS_THE_INTERRUPT && expected != End.RETURNED) {
            assertThat(cell.stop)
                .as("%s at %s", kind, moment)
                .isEqualTo(
                    threads == Threads.VIRTUAL
                        ? List.of("cancelled", "interrupted")
                        : List.of("interrupted", "cancelled"));
          }
          if (!mayOverlap(moment, way)) {
            assertThat(cell.hasOverlapped).as("a second run beside the first").isFalse();
          }
        });
  }

  /** Only work that outlasts its session, or the visibility timeout of its item. */
  private static boolean mayOverlap(Moment moment, Way way) {
    boolean losesItsHold = moment.losesSession() || moment == Moment.VISIBILITY_OVER;
    return (losesItsHold && way != Way.OBEYS_THE_INTERRUPT)
        || (moment.isClosing() && way == Way.IGNORES_THE_INTERRUPT);
  }

  /** The first run is on the instance "a", and ends in one way. Later runs return at once. */
  private static final class Cell implements RecipeObserver {
    /** How the first run has ended, for the interceptor and for the meters. */
    final List<End> intercepted = new ArrayList<>();

    final List<End> measured = new ArrayList<>();

    /** The order of the interrupt, and of the end of the action that the work has registered. */
    final List<String> stop = new ArrayList<>();

    int runs;
    int measuredRuns;
    boolean hasOverlapped;
    boolean mayCommit;

    private final World world;
    private final SimulatedCluster cluster;
    private final WorkKind kind;
    private final Moment moment;
    private final Way way;
    private final Threads threads;
    private final CompletableFuture<Void> momentCame = new CompletableFuture<>();
    private final SimulatedWorker second;
    private Optional<Throwable> thrownAtFirstCaller = Optional.empty();
    private boolean isFirstRunning;

    Cell(World world, WorkKind kind, Moment moment, Way way, Threads threads) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.kind = kind;
      this.moment = moment;
      this.way = way;
      this.threads = threads;
      this.second = app("b");
    }

    private SimulatedWorker app(String name) {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withInstanceName(name).withInterceptor(this::observe);
      SimulatedWorker app = SimulatedWorker.start(world, cluster, options, threads);
      var _ = app.coordinator().client().observe(this);
      return app;
    }

    private void observe(WorkInterceptor.Invocation work) throws Exception {
      boolean isFirst = work.kind().equals(kind.label) && runs == 0;
      End end = End.FAILED;
      try {
        work.proceed();
        end = End.RETURNED;
      } finally {
        if (isFirst) {
          intercepted.add(work.isCutOff() ? End.CUT_OFF : end);
        }
      }
    }

    @Override
    public void handlerEnded(String meter, String name, Duration took, boolean hasFailed) {
      measure(meter, took, hasFailed ? End.FAILED : End.RETURNED);
    }

    @Override
    public void handlerCutOff(String meter, String name, Duration took) {
      measure(meter, took, End.CUT_OFF);
    }

    private void measure(String meter, Duration took, End end) {
      if (meter.equals(kind.meter)) {
        measuredRuns++;
        if (took.compareTo(CANCEL) > 0) { // Only the first run takes any time.
          measured.add(end);
        }
      }
    }

    void play() throws InterruptedException {
      SimulatedWorker first = app("a");
      first.coordinator().service("web", Codec.UTF8).register("a");
      CompletableFuture<Optional<Throwable>> firstCall = start(first);
      world.advance(Duration.ofMillis(500));
      kind.trigger(second.coordinator(), moment.limits());
      world.advance(Duration.ofMillis(500));
      assertThat(isFirstRunning).isTrue();
      var _ = start(second);
      world.advance(Duration.ofMillis(500));

      if (moment.exceedsTimeout()) {
        world.advance(TIMEOUT);
      }
      if (moment == Moment.SHORT_OUTAGE || moment.losesSession()) {
        world.cut(first.process(), cluster.members().get(0));
      }
      if (moment == Moment.LOST_THEN_CLOSED) {
        world.advance(Duration.ofMillis(Moment.SESSION_LOST.millis));
      }
      if (moment.isClosing()) {
        var _ = first.run(first.coordinator()::close);
      }
      world.advance(Duration.ofMillis(moment.millis));
      momentCame.complete(null);
      world.advance(Duration.ofSeconds(1));
      world.heal();
      world.advance(LONG.plusSeconds(5));
      thrownAtFirstCaller = world.await(firstCall);
    }

    private CompletableFuture<Optional<Throwable>> start(SimulatedWorker app) {
      return app.run(() -> kind.start(app.coordinator(), moment.limits(), () -> work(app)));
    }

    private void work(SimulatedWorker app) throws InterruptedException {
      hasOverlapped |= isFirstRunning;
      if (++runs > 1) {
        return;
      }
      isFirstRunning = true;
      CurrentWork.onStop(() -> {
        app.sleep(CANCEL);
        stop.add("cancelled");
      });
      try {
        Deadline never = Deadline.never(app.coordinator().client());
        switch (way) {
          case OBEYS_THE_INTERRUPT -> never.await(momentCame);
          case IGNORES_THE_INTERRUPT ->
              app.after(LONG).awaitUninterruptibly(new CompletableFuture<>());
          case RETURNS, THROWS -> never.awaitUninterruptibly(momentCame);
        }
        Thread.interrupted(); // As a library does that swallows it.
        if (way == Way.THROWS) {
          throw new PermanentFailureException("the pool is closed");
        }
      } catch (InterruptedException e) {
        stop.add("interrupted");
        throw e;
      } finally {
        Execution run = requireNonNull(Execution.current());
        mayCommit = catchThrowable(() -> run.requireMayCommit(false, kind)) == null;
        isFirstRunning = false;
      }
    }

    /** The work under a lock has a caller, which gets an exception unless the work is complete. */
    void checkWhatTheCallerGets(End end) {
      if (end == End.RETURNED) {
        assertThat(thrownAtFirstCaller).isEmpty();
        return;
      }
      if (moment.isClosing() && way == Way.IGNORES_THE_INTERRUPT) { // It outlasts the session.
        assertThat(thrownAtFirstCaller).containsInstanceOf(HoldLostException.class);
        return;
      }
      Class<?> ofWork =
          way == Way.THROWS ? PermanentFailureException.class : InterruptedException.class;
      assertThat(thrownAtFirstCaller)
          .containsInstanceOf(
              switch (moment) {
                case TIMED_OUT, TIMED_OUT_THEN_CLOSED -> HoldTimeoutException.class;
                case SESSION_LOST, TIMED_OUT_THEN_LOST, LOST_THEN_CLOSED -> HoldLostException.class;
                default -> ofWork;
              });
    }

    void checkWhatFollows(End end) throws InterruptedException {
      switch (kind) {
        case JOB ->
            assertThat(second.coordinator().job(WorkKind.NAME).history())
                .extracting(JobRecord::outcome)
                .isEqualTo(newestFirst(end));
        case ITEM, ITEM_IN_ORDER, TIMER -> {
          boolean isRepeated = end == End.CUT_OFF || moment.isTimeout();
          assertThat(kind.deadLetters(second.coordinator(), moment.limits()))
              .isEqualTo(end == End.FAILED && !isRepeated ? 1 : 0);
          assertThat(runs).isEqualTo(isRepeated ? 2 : 1);
        }
        case ONCE -> assertThat(runs).isEqualTo(end == End.RETURNED ? 1 : 2);
        case PERIODIC_JOB ->
            assertThat(runs).isEqualTo(end == End.CUT_OFF && !moment.losesSession() ? 2 : 1);
        case PARTITION_TASK, LEADER_TASK -> assertThat(runs).isGreaterThan(1);
        case LOCK, ASYNC_LOCK -> assertThat(runs).isEqualTo(2);
      }
    }

    private List<Outcome> newestFirst(End end) {
      if (moment.exceedsTimeout()) {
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
