package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/** The thread that holds the lock of an {@code @Async} method runs no other task of its pool. */
@WithCluster
@Timeout(60)
class AwaitedFutureIT {
  @EnableAsync
  static class Work {
    /** Returns whether a further task of the pool has run on the thread that holds the lock. */
    @Async("pool")
    @UnderLock("lock")
    public CompletableFuture<Boolean> sharesItsThread(Executor pool) {
      Thread holder = Thread.currentThread();
      return CompletableFuture.supplyAsync(() -> holder.equals(Thread.currentThread()), pool);
    }
  }

  @Test
  void theWaitForTheFutureRunsNoTaskOfAForkJoinPool(TestNamespace keys) {
    ForkJoinPool pool = new ForkJoinPool(1);
    Contexts.on(keys)
        .withBean("pool", ForkJoinPool.class, () -> pool)
        .withBean(Work.class)
        .run(context ->
            assertThat(context.getBean(Work.class).sharesItsThread(pool).get()).isFalse());
    pool.shutdown();
  }
}
