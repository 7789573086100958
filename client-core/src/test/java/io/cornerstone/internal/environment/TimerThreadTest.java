package io.cornerstone.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Registration;
import io.cornerstone.client.internal.callback.Callbacks;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;

@Timeout(60)
class TimerThreadTest {
  private static final Duration SOON = Duration.ofMillis(1);

  @Test
  void stagesOfTimeoutsRunElsewhere() {
    CompletableFuture<Boolean> failing = new ParkingFuture<>();
    CompletableFuture<Boolean> completing = new ParkingFuture<>();
    CompletableFuture<Boolean> first = failing.exceptionally(e -> TimerThread.isCurrent());
    CompletableFuture<Boolean> second = completing.thenApply(any -> TimerThread.isCurrent());
    TimerThread.orTimeout(failing, SOON);
    TimerThread.completeOnTimeout(completing, true, SOON);
    assertThat(List.of(first.join(), second.join())).containsOnly(false);
  }

  @Test
  void directExecutorOfTheUserRunsElsewhere() {
    Callbacks closed = new Callbacks(null, Executors::newCachedThreadPool);
    closed.close();
    Callbacks direct = new Callbacks(Runnable::run, Executors::newCachedThreadPool);
    for (Environment environment : List.of(Environment.around(Runnable::run), direct, closed)) {
      CompletableFuture<Boolean> isOnTimer = new CompletableFuture<>();
      environment.after(SOON, () -> isOnTimer.complete(TimerThread.isCurrent()));
      assertThat(isOnTimer.join()).isFalse();
    }
  }

  @Test
  void timersFireInTheOrderOfTheirTimesUnlessTheyAreClosed() {
    List<String> fired = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> last = new CompletableFuture<>();
    try (Registration _ =
        TimerThread.schedule(ChronoUnit.FOREVER.getDuration(), () -> fired.add("never"))) {
      TimerThread.schedule(
          Duration.ZERO,
          () -> {
            TimerThread.schedule(Duration.ofMillis(-1), () -> fired.add("first"));
            TimerThread.schedule(Duration.ZERO, () -> fired.add("closed")).close();
            TimerThread.schedule(Duration.ZERO, () -> fired.add("second"));
            TimerThread.schedule(SOON, () -> last.complete(true));
          });
      last.join();
    }
    assertThat(fired).containsExactly("first", "second");
  }

  @Test
  void failedTaskDoesNotStopLaterOnes() {
    CompletableFuture<Boolean> later = new CompletableFuture<>();
    TimerThread.schedule(
        SOON,
        () -> {
          TimerThread.schedule(SOON, () -> later.complete(TimerThread.isCurrent()));
          throw new IllegalStateException("planted");
        });
    assertThat(later.join()).isTrue();
  }

  @Test
  void threadInheritsNothingAndEndsWhenIdle() throws Exception {
    assertThat(callAlone(Lifetime.class))
        .isEqualTo("value null, system loader true, kept true, replaced true");
  }

  @Test
  void cancelledTimersShareOneThreadThatEndsWhenIdle() throws Exception {
    assertThat(callAlone(CancelledTimers.class)).isEqualTo("0 threads ended early, 0 are left");
  }

  @Test
  void idleTimeBeginsWhenTheLastTimerIsCancelled() throws Exception {
    assertThat(callAlone(LongTimer.class)).isEqualTo("kept for the idle time true");
  }

  /** Other tests of this JVM may have timers, so this loads the classes again. */
  private static Object callAlone(Class<? extends Callable<String>> scenario) throws Exception {
    URL[] path =
        List.of(TimerThread.class, Registration.class, Lifetime.class, Logger.class).stream()
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Callable<?> steps =
          (Callable<?>) loader.loadClass(scenario.getName()).getConstructor().newInstance();
      FutureTask<Object> seen = new FutureTask<>(steps::call);
      Thread application = new Thread(seen);
      application.setContextClassLoader(loader);
      application.start();
      return seen.get();
    }
  }

  /** Cancels short timers, and lets the time of each pass, as a lock does at a low rate. */
  public static final class CancelledTimers implements Callable<String> {
    @Override
    public String call() throws InterruptedException {
      Set<Thread> threads = new HashSet<>();
      int endedEarly = 0;
      for (int i = 0; i < 20; i++) {
        long beginNanos = System.nanoTime();
        Thread thread = Lifetime.timerThread();
        threads.add(thread);
        // With no timer pending, the thread now decides whether to sleep or to end.
        Lifetime.awaitParked(thread);
        Registration timer = TimerThread.schedule(Duration.ofMillis(20), () -> {});
        // The thread must have seen the timer, or it would not wake at its time.
        Lifetime.awaitParked(Lifetime.timerThread());
        timer.close();
        thread.join(40);
        // If the machine has stalled for the idle time, the thread may end.
        if (!thread.isAlive() && System.nanoTime() - beginNanos < TimeUnit.SECONDS.toNanos(1)) {
          endedEarly++;
        }
      }
      for (Thread thread : threads) {
        thread.join(30_000);
      }
      long left = threads.stream().filter(Thread::isAlive).count();
      return "%d threads ended early, %d are left".formatted(endedEarly, left);
    }
  }

  /** Cancels a timer that has been pending for longer than the idle time of one second. */
  public static final class LongTimer implements Callable<String> {
    @Override
    public String call() throws InterruptedException {
      Registration timer = TimerThread.schedule(Duration.ofDays(1), () -> {});
      Thread thread = Lifetime.timerThread();
      thread.join(1100);
      long cancelledNanos = System.nanoTime();
      timer.close();
      Lifetime.awaitEnd(thread);
      boolean isKept = System.nanoTime() - cancelledNanos >= TimeUnit.SECONDS.toNanos(1);
      return "kept for the idle time " + isKept;
    }
  }

  /** The first thread ends by itself. The second ends on request, so a third one replaces it. */
  public static final class Lifetime implements Callable<String> {
    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    @Override
    public String call() throws InterruptedException {
      USER.set("anna");
      Registration pending = TimerThread.schedule(Duration.ofDays(1), () -> {});
      CompletableFuture<String> value = new CompletableFuture<>();
      TimerThread.schedule(Duration.ZERO, () -> value.complete(USER.get()));
      Thread first = timerThread();
      boolean hasSystemLoader = first.getContextClassLoader() == ClassLoader.getSystemClassLoader();
      pending.close();
      awaitEnd(first);

      Registration next = TimerThread.schedule(Duration.ofDays(1), () -> {});
      Thread second = timerThread();
      awaitParked(second);
      TimerThread.endIfIdle();
      boolean isKept = second.equals(timerThread());
      awaitParked(second);
      next.close();
      TimerThread.endIfIdle();
      Thread third = timerThread();
      awaitEnd(second);
      awaitEnd(third);
      return "value %s, system loader %s, kept %s, replaced %s"
          .formatted(value.join(), hasSystemLoader, isKept, !third.equals(second));
    }

    /** A thread that still runs a task would be kept for that reason. */
    private static void awaitParked(Thread thread) {
      while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
    }

    private static void awaitEnd(Thread thread) throws InterruptedException {
      thread.join(30_000);
      if (thread.isAlive()) {
        throw new AssertionError("the idle thread has not ended");
      }
    }

    private static Thread timerThread() {
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      TimerThread.schedule(Duration.ZERO, () -> thread.complete(Thread.currentThread()));
      return thread.join();
    }
  }
}
