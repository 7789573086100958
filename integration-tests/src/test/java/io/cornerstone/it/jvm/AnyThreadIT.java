package io.cornerstone.it.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes each call of {@link BlockingCalls} on each kind of thread, while other tasks are queued in
 * that thread's pool. None of them may run on the calling thread before the call returns.
 *
 * <p>The JDK's own wait for a future runs such tasks in every {@link ForkJoinPool}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AnyThreadIT {
  /** More than the spare threads that the waits of one call can start. */
  private static final int SURPLUS_TASKS = 16;

  private final TestCluster cluster = TestCluster.start(1);
  private final Client client = cluster.newClient();
  private final Coordinator coordinator = Coordinator.of(client);
  private final AtomicInteger names = new AtomicInteger();

  private enum Caller {
    PLATFORM_THREAD,
    COMMON_POOL,
    PARALLEL_STREAM,
    OWN_POOL,
    VIRTUAL_THREAD
  }

  @AfterAll
  void close() {
    coordinator.close();
    client.close();
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> noForeignTaskRunsInsideAWait(@TempDir Path folder) {
    return new BlockingCalls(cluster, client, coordinator, folder)
        .all().entrySet().stream()
            .flatMap(call ->
                Arrays.stream(Caller.values())
                    .map(caller ->
                        dynamicTest(
                            call.getKey() + " on " + caller,
                            () -> assertThat(intruders(caller, call.getValue())).isZero())));
  }

  /** Shows that the table can fail. */
  @Test
  void aPlainFutureRunsForeignTasks() throws Exception {
    assumeTrue(ForkJoinPool.getCommonPoolParallelism() > 1, "needs three or more processors");
    BlockingCalls.Call plain =
        name ->
            new CompletableFuture<>().completeOnTimeout(name, 200, TimeUnit.MILLISECONDS).join();
    assertThat(intruders(Caller.COMMON_POOL, plain)).isPositive();
  }

  private int intruders(Caller caller, BlockingCalls.Call call) throws Exception {
    FutureTask<Integer> result = new FutureTask<>(amidQueuedTasks(call));
    ForkJoinPool own = new ForkJoinPool(1);
    Executor executor =
        switch (caller) {
          case PLATFORM_THREAD -> task -> new Thread(task).start();
          case COMMON_POOL -> ForkJoinPool.commonPool();
          case PARALLEL_STREAM -> AnyThreadIT::runInParallelStream;
          case OWN_POOL -> own;
          case VIRTUAL_THREAD -> Thread::startVirtualThread;
        };
    try {
      executor.execute(result);
      return result.get(1, TimeUnit.MINUTES);
    } finally {
      own.shutdown();
    }
  }

  /** The queued tasks block every other worker that takes one, so some always remain. */
  private Callable<Integer> amidQueuedTasks(BlockingCalls.Call call) {
    return () -> {
      Thread caller = Thread.currentThread();
      ForkJoinPool pool =
          ForkJoinTask.inForkJoinPool() ? ForkJoinTask.getPool() : ForkJoinPool.commonPool();
      AtomicInteger intruders = new AtomicInteger();
      CountDownLatch returned = new CountDownLatch(1);
      Runnable foreign =
          () -> {
            if (Thread.currentThread().equals(caller) && returned.getCount() > 0) {
              intruders.incrementAndGet();
            } else {
              Latches.await(returned);
            }
          };
      try {
        for (int i = 0; i < pool.getParallelism() + SURPLUS_TASKS; i++) {
          var _ = CompletableFuture.runAsync(foreign, pool);
        }
        call.run("name-" + names.incrementAndGet());
        return intruders.get();
      } finally {
        returned.countDown();
      }
    };
  }

  /** Two elements meet, so one of them is on a worker. That one runs the task. */
  private static void runInParallelStream(Runnable task) {
    CyclicBarrier both = new CyclicBarrier(2);
    IntStream.range(0, 2)
        .parallel()
        .forEach(element -> {
          try {
            both.await(1, TimeUnit.MINUTES);
          } catch (Exception e) {
            throw new AssertionError(e);
          }
          if (ForkJoinTask.inForkJoinPool()) {
            task.run();
          }
        });
  }
}
