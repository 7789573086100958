package io.cornerstone.recipes.internal.plumbing;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ThreadsIT {
  /** A hand-over asks for each of its threads, and each stack trace would stop the whole JVM. */
  @Test
  void aParkedThreadNeedsNoStackTrace() throws InterruptedException {
    CompletableFuture<Void> end = new CompletableFuture<>();
    Thread parked =
        new Thread(end::join) {
          @Override
          public StackTraceElement[] getStackTrace() {
            throw new AssertionError("a stack trace was taken");
          }
        };
    parked.start();
    try {
      Eventually.holds(() -> parked.getState() == Thread.State.WAITING);
      assertThat(Threads.isGone(parked)).isFalse();
    } finally {
      end.complete(null);
    }
    parked.join();
    assertThat(Threads.isGone(parked)).isTrue();
  }

  /** Closing would stop waiting for it, and take it for running work when it wakes up. */
  @Test
  void aWorkerIsNotIdleUntilItHasSeenItsInterrupt() throws Exception {
    AtomicBoolean isPending = new AtomicBoolean();
    ExecutorService pool =
        Executors.newSingleThreadExecutor(task ->
            new Thread(task) {
              @Override
              public boolean isInterrupted() {
                return isPending.get();
              }
            });
    try {
      Thread worker = pool.submit(Thread::currentThread).get();
      Eventually.holds(() -> Threads.isIdleInPool(worker));

      isPending.set(true);

      assertThat(Threads.isIdleInPool(worker)).isFalse();
    } finally {
      pool.shutdown();
    }
  }
}
