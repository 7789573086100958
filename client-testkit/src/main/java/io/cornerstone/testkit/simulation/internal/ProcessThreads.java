package io.cornerstone.testkit.simulation.internal;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.ProcessFacts;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * The threads and the clock of a process outside the cluster. Its tasks run as events, each after a
 * short random delay and therefore in any order, like those of a thread pool. While the process is
 * paused, they wait.
 */
public final class ProcessThreads implements Executor {
  private static final long HOP_NANOS_MAX = 100_000;

  private static final Instant START_OF_WORLD = Instant.parse("2030-01-01T00:00:00Z");

  private final SimEvents events;
  private final RandomGenerator random;
  private final SimClock clock;
  private final Instant startedAt;
  private final Guard guard;
  private final BlockingThreads blocking;
  private final ProcessFacts facts;
  private final List<Runnable> held = new ArrayList<>(); // Tasks that became due during a pause.
  private final CompletableFuture<Void> ended = new ParkingFuture<>();
  private long pausedUntil;
  private long jumpedMillis;
  private long timerFirings;

  /** Receives what must not happen in a simulation. */
  public interface Guard {
    /** Throws an exception if the current thread is not that of the simulation. */
    void checkThread();

    /** A task ended with an exception. */
    void uncaught(Throwable failure);
  }

  /**
   * Creates the threads of a new process. Its clock starts at the time of the world, and may be
   * slightly fast or slow.
   *
   * @param host the name of its machine
   */
  public ProcessThreads(
      String host,
      long id,
      SimEvents events,
      RandomGenerator random,
      Guard guard,
      BlockingThreads blocking) {

    final double drift = (random.nextDouble() * 2 - 1) * SimClock.DRIFT_MAX;
    this.events = events;
    this.random = random;
    this.clock = new SimClock(events, 0, 1 + drift);
    this.startedAt = START_OF_WORLD.plusMillis(events.now() / SimEvents.MILLI);
    this.guard = guard;
    this.blocking = blocking;
    this.facts = new ProcessFacts("simulation", host, id, startedAt);
  }

  ProcessFacts facts() {
    return facts;
  }

  BlockingThreads blocking() {
    return blocking;
  }

  RandomGenerator random() {
    return random;
  }

  /** Monotonic time of this process. */
  long nanos() {
    return clock.monotonicNanos();
  }

  /** Wall-clock time of this process. It has the drift of the monotonic clock. */
  long wallMillis() {
    return startedAt.toEpochMilli() + jumpedMillis + clock.monotonicNanos() / SimEvents.MILLI;
  }

  /** Sets the wall clock forward or back. */
  public void jumpClock(long millis) {
    jumpedMillis += millis;
  }

  /** Throws an exception if the current thread is not that of the simulation. */
  void checkThread() {
    guard.checkThread();
  }

  @Override
  public void execute(Runnable task) {
    checkThread();
    events.after(random.nextLong(HOP_NANOS_MAX), () -> run(task));
  }

  /** Runs a task after a delay by the clock of this process. The result cancels it. */
  Runnable schedule(long nanos, Runnable task) {
    checkThread();
    // A cancelled timer stays in the queue, but without its task.
    final Runnable[] left = {() -> fire(task)};
    final long delay = clock.trueNanos(Math.max(0, TimeLimits.nanos(nanos)));
    events.after(delay + random.nextLong(HOP_NANOS_MAX), () -> run(() -> left[0].run()));
    return () -> left[0] = () -> {};
  }

  private void fire(Runnable timer) {
    timerFirings++;
    timer.run();
  }

  long timerFirings() {
    return timerFirings;
  }

  private void run(Runnable task) {
    if (hasEnded()) {
      return;
    }
    if (events.now() < pausedUntil) {
      held.add(task);
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      guard.uncaught(e);
    }
  }

  /** Pauses the process until then. */
  public void pause(long untilNanos) {
    pausedUntil = Math.max(pausedUntil, untilNanos);
    events.at(untilNanos, this::continueIfDue);
  }

  /** Ends a pause early. */
  public void resume() {
    pausedUntil = 0;
    continueIfDue();
  }

  private void continueIfDue() {
    if (events.now() >= pausedUntil) {
      final List<Runnable> due = List.copyOf(held);
      held.clear();
      due.forEach(task -> events.after(0, () -> run(task)));
    }
  }

  long pausedUntil() {
    return pausedUntil;
  }

  /** Ends the process. No further task runs. */
  public void end() {
    held.clear();
    ended.complete(null);
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  public boolean hasEnded() {
    return ended.isDone();
  }
}
