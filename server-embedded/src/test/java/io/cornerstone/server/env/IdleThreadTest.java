package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An executor has a thread only while it has work. */
final class IdleThreadTest {
  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private final ThreadFactory factory =
      task -> {
        if (refusals.getAndDecrement() > 0) {
          throw new OutOfMemoryError("unable to create native thread");
        }
        Thread thread = new Thread(task);
        threads.add(thread);
        return thread;
      };
  private final ThreadExecutor executor =
      new ThreadExecutor(
          "idle",
          factory,
          (name, failure) -> uncaught.add(failure),
          Duration.ofNanos(1),
          Duration.ofSeconds(60),
          closed -> {});

  @AfterEach
  void closeLeavesNoThreadAndStartsNone() {
    executor.close();
    executor.execute(() -> {});
    assertThat(executor.hasEnded()).isTrue();
    assertThat(threads).noneMatch(Thread::isAlive);
    assertThat(uncaught).isEmpty();
  }

  @Test
  void startsWithATaskAndEndsWithoutOne() {
    assertThat(threads).isEmpty();
    assertThat(executor.hasEnded()).isFalse();
    Thread first = on(executor, Thread::currentThread);
    Waits.until("the idle thread ends", () -> !first.isAlive());
    assertThat(on(executor, Thread::currentThread)).isNotSameAs(first);
  }

  @Test
  void staysForATimer() {
    CompletableFuture<Thread> later = new CompletableFuture<>();
    executor.schedule(Duration.ofMillis(20), () -> later.complete(Thread.currentThread()));
    assertThat(later.orTimeout(60, TimeUnit.SECONDS).join()).isSameAs(threads.get(0));
  }

  @Test
  void doesNotStayForACancelledTimer() {
    SerialExecutor.Cancellable timer = executor.schedule(Duration.ofDays(1), () -> {});
    Thread thread = on(executor, Thread::currentThread);
    executor.execute(timer::cancel);
    Waits.until("the idle thread ends", () -> !thread.isAlive());
  }

  @Test
  void losesNoTaskThatArrivesWhileTheThreadEnds() {
    int[] count = {0}; // Accessed only by the executor.
    for (int i = 0; i < 500; i++) {
      var _ = executor.tryRun(() -> {});
      assertThat(on(executor, () -> count[0]++)).isEqualTo(i);
    }
  }

  @Test
  void tasksWaitWhileTheProcessHasNoThreadToSpare() {
    refusals.set(2);
    assertThat(on(executor, () -> "ran")).isEqualTo("ran");
  }

  @Test
  void aGuestNeedsNoThreadAndCloseWaitsForIt() {
    AtomicBoolean hasClosed = new AtomicBoolean();
    Thread closer =
        new Thread(() -> {
          executor.close();
          hasClosed.set(true);
        });
    Runnable task =
        () -> {
          closer.start();
          Waits.until("close waits", () -> closer.getState() == Thread.State.TIMED_WAITING);
          assertThat(hasClosed).isFalse();
        };
    assertThat(executor.tryRun(task)).isTrue();
    Waits.until("close returns", hasClosed::get);
    assertThat(threads).isEmpty();
  }

  @Test
  void aThreadIsSetUpAndInheritsNothingFromTheCaller() {
    ThreadLocal<String> local = new InheritableThreadLocal<>();
    ThreadLocal<String> own = new ThreadLocal<>();
    Thread caller = Thread.currentThread();
    ClassLoader loader = caller.getContextClassLoader();
    try (ThreadScheduler scheduler = new ThreadScheduler((name, e) -> uncaught.add(e))) {
      SerialExecutor late = scheduler.serial("late", () -> own.set("set up"));
      local.set("of the caller");
      caller.setContextClassLoader(new ClassLoader() {});
      assertThat(on(late, () -> local.get() + ", " + own.get())).isEqualTo("null, set up");
      assertThat(on(late, () -> Thread.currentThread().getContextClassLoader())).isSameAs(loader);
    } finally {
      caller.setContextClassLoader(loader);
      local.remove();
    }
  }

  private static <T> T on(SerialExecutor executor, Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, executor).orTimeout(60, TimeUnit.SECONDS).join();
  }
}
