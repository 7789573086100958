package io.cornerstone.client.internal.env;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.batch.Wakeups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class CallbackPoolTest {
  private final ThreadPoolExecutor pool = SystemSeams.callbackPool();

  @AfterEach
  void close() {
    pool.shutdownNow();
  }

  @Test
  void addsThreadsWhileTasksBlock() throws Exception {
    CountDownLatch blocked = new CountDownLatch(50);
    CompletableFuture<Void> release = new CompletableFuture<>();
    for (int i = 0; i < 50; i++) {
      pool.execute(() -> {
        blocked.countDown();
        release.join();
      });
    }
    CompletableFuture.runAsync(() -> {}, pool).get(20, SECONDS);
    assertThat(blocked.await(20, SECONDS)).isTrue();
    release.complete(null);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskCanWaitForALaterOneOfItsBatch(boolean shutsDown) {
    CompletableFuture<String> later = new CompletableFuture<>();
    CompletableFuture<String> first = new CompletableFuture<>();
    Wakeups.batch(() -> {
      pool.execute(() -> first.complete(later.join()));
      pool.execute(() -> later.complete("done"));
      if (shutsDown) {
        pool.shutdown();
      }
    });
    assertThat(first).succeedsWithin(20, SECONDS);
  }

  @Test
  void recoversAfterAThreadCouldNotBeStarted() {
    ThreadFactory threads = pool.getThreadFactory();
    AtomicBoolean isAtLimit = new AtomicBoolean(true);
    pool.setThreadFactory(task -> {
      if (isAtLimit.getAndSet(false)) {
        // The JVM throws an OutOfMemoryError, which would end the whole test run.
        throw new InternalError("unable to create native thread");
      }
      return threads.newThread(task);
    });
    CompletableFuture<String> task = new CompletableFuture<>();
    CompletableFuture<String> otherWakeup = new CompletableFuture<>();
    Wakeups.batch(() -> {
      pool.execute(() -> task.complete("done"));
      Wakeups.defer(() -> otherWakeup.complete("done"));
    });
    assertThat(otherWakeup).isDone();
    pool.execute(() -> {});
    assertThat(task).succeedsWithin(20, SECONDS);
  }

  @Test
  void rejectsTasksAfterTheShutdown() {
    pool.shutdown();
    assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void runsShortTasksOnFewThreads() {
    CompletableFuture<?>[] tasks =
        IntStream.range(0, 50_000)
            .mapToObj(i -> CompletableFuture.runAsync(() -> {}, pool))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(tasks).join();
    assertThat(pool.getLargestPoolSize()).isLessThan(CallbackPool.THREADS_MAX / 2);
  }
}
