package io.cornerstone.internal.environment;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitingTest {
  private ForkJoinPool pool = new ForkJoinPool(1);
  private final CompletableFuture<String> answer = new ParkingFuture<>();

  @AfterEach
  void stopPool() {
    answer.complete("late");
    pool.shutdownNow();
  }

  @Test
  void aRejectedTaskIsThrownAsByTheJdk() {
    pool.shutdown();

    assertThatThrownBy(() -> ParkingFuture.supplyAsync(() -> 1, pool))
        .isInstanceOf(RejectedExecutionException.class);
    assertThatThrownBy(() -> ParkingFuture.runAsync(() -> {}, pool))
        .isInstanceOf(RejectedExecutionException.class);
  }

  static Stream<Named<UnaryOperator<CompletableFuture<?>>>> futures() {
    return Stream.of(
        Named.of("itself", future -> future),
        Named.of("stage", future -> future.thenApply(any -> any)),
        Named.of("copy", CompletableFuture::copy),
        Named.of("minimal", future -> future.minimalCompletionStage().toCompletableFuture()),
        Named.of(
            "stage of minimal",
            future -> future.minimalCompletionStage().thenRun(() -> {}).toCompletableFuture()),
        Named.of("allOf", future -> ParkingFuture.allOf(future)),
        Named.of("anyOf", future -> ParkingFuture.anyOf(future)),
        Named.of("completed", future -> ParkingFuture.completedFuture(1).thenCompose(x -> future)),
        Named.of(
            "failed",
            future ->
                ParkingFuture.failedFuture(new IllegalStateException())
                    .exceptionallyCompose(e -> future.thenApply(any -> any))));
  }

  @ParameterizedTest
  @MethodSource("futures")
  void joinLeavesQueuedTasksToAnotherWorker(UnaryOperator<CompletableFuture<?>> derive)
      throws Exception {
    assertOtherWorkerAnswers(() -> derive.apply(answer).join());
  }

  @Test
  void waitForPlainFutureLeavesQueuedTasksToAnotherWorker() throws Exception {
    assertOtherWorkerAnswers(() -> Waiting.get(CompletableFuture.allOf(answer)));
  }

  private void assertOtherWorkerAnswers(Callable<?> wait) throws Exception {
    AtomicReference<Thread> answering = new AtomicReference<>();
    Future<Thread> waiting =
        inPool(() -> {
          var _ =
              CompletableFuture.runAsync(
                  () -> {
                    answering.set(Thread.currentThread());
                    answer.complete("done");
                  },
                  pool);
          wait.call();
          return Thread.currentThread();
        });
    assertThat(waiting.get()).isNotSameAs(answering.get());
  }

  @Test
  void poolThatCanAddNoThreadStillWaits() throws Exception {
    CountDownLatch refused = new CountDownLatch(1);
    pool =
        new ForkJoinPool(
            1,
            ForkJoinPool.defaultForkJoinWorkerThreadFactory,
            null,
            false,
            1,
            1,
            1,
            full -> {
              refused.countDown();
              return false;
            },
            1,
            SECONDS);
    Future<String> waiting = inPool(answer::join);
    refused.await();
    answer.complete("done");
    assertThat(waiting.get()).isEqualTo("done");
  }

  @Test
  void timeoutsLeaveNoDependents() throws Exception {
    for (int i = 0; i < 10; i++) {
      Future<String> waiting = inPool(() -> answer.get(1, MILLISECONDS));
      assertThatThrownBy(waiting::get).hasCauseInstanceOf(TimeoutException.class);
    }
    assertThat(answer.getNumberOfDependents()).isZero();
  }

  @Test
  void interruptEndsGet() {
    Future<String> waiting =
        inPool(() -> {
          Thread.currentThread().interrupt();
          return answer.get();
        });
    assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
  }

  @Test
  void joinOutlastsTheStopOfItsPoolAndKeepsTheInterrupt() throws Exception {
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    Future<String> waiting =
        inPool(() -> {
          worker.complete(Thread.currentThread());
          return answer.join() + " " + Thread.interrupted();
        });
    awaitParked(worker.get());
    pool.shutdownNow();
    awaitParked(worker.get());
    answer.complete("done");
    assertThat(waiting.get()).isEqualTo("done true");
  }

  private static void awaitParked(Thread thread) {
    while (thread.isInterrupted() || LockSupport.getBlocker(thread) == null) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Test
  void minimalStageRefusesCompletionAndWrapsFailures() {
    var stage = (CompletableFuture<String>) answer.minimalCompletionStage();
    assertThatThrownBy(() -> stage.complete("x")).isInstanceOf(UnsupportedOperationException.class);
    answer.completeExceptionally(new IllegalStateException());
    assertThat(stage.toCompletableFuture().handle((value, failure) -> failure).join())
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(IllegalStateException.class);
  }

  /** Fails when a new JDK refuses a further question. */
  @Test
  void minimalStageRefusesTheQuestionsThatTheJdksRefuses() {
    assertThat(refusedBy(ParkingFuture.completedFuture(1).minimalCompletionStage()))
        .contains("join")
        .containsExactlyInAnyOrderElementsOf(refusedBy(CompletableFuture.completedStage(1)));
  }

  private static List<String> refusedBy(CompletionStage<?> stage) {
    return Stream.of(CompletableFuture.class.getMethods())
        .filter(method -> method.getDeclaringClass() != Object.class)
        .filter(method -> method.getParameterCount() == 0)
        .filter(method ->
            catchThrowable(() -> method.invoke(stage)) instanceof InvocationTargetException e
                && e.getCause() instanceof UnsupportedOperationException)
        .map(Method::getName)
        .toList();
  }

  /** A wait for the pool's own kind of task could run that task on the test's thread. */
  private <T> Future<T> inPool(Callable<T> task) {
    FutureTask<T> result = new FutureTask<>(task);
    pool.execute(result);
    return result;
  }
}
