package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

class AsyncOnCommonPoolIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Work.class);

  private final AtomicInteger intruders = new AtomicInteger();
  private final CountDownLatch ended = new CountDownLatch(1);

  @EnableAsync
  static class Work {
    @Bean
    static Executor commonPool() {
      return ForkJoinPool.commonPool()::execute;
    }

    @Async("commonPool")
    @UnderLock("pooled")
    public CompletableFuture<Boolean> run(Supplier<CompletableFuture<Boolean>> body) {
      return body.get();
    }
  }

  @Test
  void waitForTheFutureOfAMethodRunsNoOtherTask() throws Exception {
    try {
      APP.bean(Work.class).run(this::queueTasksAndPause).get(30, TimeUnit.SECONDS);
    } finally {
      ended.countDown();
    }
    assertThat(intruders).hasValue(0);
  }

  /** The tasks block every other worker that takes one, so some remain in the queue. */
  private CompletableFuture<Boolean> queueTasksAndPause() {
    Thread holder = Thread.currentThread();
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Runnable foreign =
        () -> {
          if (!Thread.currentThread().equals(holder)) {
            awaitEnd();
          } else if (!result.isDone()) {
            intruders.incrementAndGet();
          }
        };
    for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism() + 16; i++) {
      var _ = CompletableFuture.runAsync(foreign, ForkJoinPool.commonPool());
    }
    return result.completeOnTimeout(true, 200, TimeUnit.MILLISECONDS);
  }

  private void awaitEnd() {
    try {
      ended.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
