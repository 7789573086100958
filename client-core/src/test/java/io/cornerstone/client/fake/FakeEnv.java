package io.cornerstone.client.fake;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.callback.Callbacks;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.transport.Transport;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The environment of a client whose time is controlled by the test. */
public final class FakeEnv implements Loop {
  private final Executor tasks;
  private final TreeSet<Timed> timers = new TreeSet<>();
  private long nanos;
  private long wallNanos = TimeUnit.DAYS.toNanos(20_000);
  private long lastTimer;

  private record Timed(long at, long order, Runnable task) implements Comparable<Timed> {
    @Override
    public int compareTo(Timed other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }

  /** Creates an environment whose client loop runs on this executor. */
  public FakeEnv(Executor tasks) {
    this.tasks = tasks;
  }

  /** A transport that never connects, for components that get their stream from elsewhere. */
  public Transport transport(Executor callbacks) {
    ClientConfig config = ClientConfig.DEFAULT;
    ClientSeams seams =
        new ClientSeams(
            () -> nanos,
            () -> TimeUnit.NANOSECONDS.toMillis(wallNanos),
            this,
            tasks,
            new Random(TestSeeds.vary(1)),
            () -> 1);
    return new Transport(
        config,
        seams,
        new Callbacks(
            callbacks,
            () -> {
              throw new AssertionError("the executor of the test does not reject tasks");
            }));
  }

  /**
   * Advances the time and runs each timer when it is due. Called on the client loop, where timers
   * do not wait for other tasks.
   */
  public void pass(long duration) {
    long end = nanos + duration;
    while (!timers.isEmpty() && timers.first().at <= end) {
      Timed due = timers.first();
      timers.remove(due);
      moveTo(Math.max(nanos, due.at));
      due.task.run();
    }
    moveTo(end);
  }

  /** Advances the time without running timers, as if the process was stopped. */
  public void stop(long duration) {
    moveTo(nanos + duration);
  }

  private void moveTo(long to) {
    wallNanos += to - nanos;
    nanos = to;
  }

  /** Advances only the wall clock, as if the machine was suspended or the clock was set. */
  public void jump(long duration) {
    wallNanos += duration;
  }

  @Override
  public void execute(Runnable task) {
    tasks.execute(task);
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    Timed timed = new Timed(nanos + delayNanos, ++lastTimer, task);
    timers.add(timed);
    return () -> timers.remove(timed);
  }

  @Override
  public void end() {
    timers.clear();
  }
}
