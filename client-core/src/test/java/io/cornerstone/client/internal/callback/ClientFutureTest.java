package io.cornerstone.client.internal.callback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.internal.environment.WaiterFuture;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The callback executor of these tests runs nothing by itself. */
@Timeout(60)
class ClientFutureTest {
  private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();
  private final ClientFuture<String> future = new ClientFuture<>(callbacks::add);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aWaitingThreadDoesNotNeedTheCallbackExecutor(int way) throws Exception {
    List<Callable<String>> ways =
        List.of(future::join, future::get, () -> future.get(1, TimeUnit.HOURS));
    Future<String> waiter = waiting(ways.get(way));
    future.succeed("answer");
    assertThat(waiter.get()).isEqualTo("answer");
    assertThat(future).isCompleted();
    assertThat(callbacks).isEmpty();
  }

  @Test
  void aThreadThatWaitsAfterTheAnswerDoesNotNeedItEither() throws Exception {
    future.succeed("answer");
    assertThat(future.get(0, TimeUnit.SECONDS)).isEqualTo("answer");
  }

  @Test
  void aLateWaiterLeavesTheStagesToTheCallbackExecutor() {
    CompletableFuture<Integer> stage = future.thenApply(String::length);
    future.succeed("answer");
    assertThatThrownBy(() -> future.get(0, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    callbacks.remove().run();
    assertThat(stage).isCompletedWithValue(6);
  }

  @Test
  void aFutureWithAStageCompletesOnTheCallbackExecutor() throws Exception {
    CompletableFuture<Integer> stage = future.thenApply(String::length);
    Future<String> waiter = waiting(future::join);
    future.succeed("answer");
    callbacks.remove().run();
    assertThat(stage.get()).isEqualTo(6);
    assertThat(waiter.get()).isEqualTo("answer");
  }

  @Test
  void completesAfterTheWaiterHasTimedOut() {
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> future.get(1, TimeUnit.NANOSECONDS))
          .isInstanceOf(TimeoutException.class);
    }
    assertThat(future.getNumberOfDependents()).as("polling adds no stages").isEqualTo(1);
    future.succeed("answer");
    callbacks.remove().run();
    assertThat(future).isCompletedWithValue("answer");
  }

  @Test
  void completesAfterTheWaiterWasInterrupted() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(future::get).isInstanceOf(InterruptedException.class);
    future.succeed("answer");
    callbacks.remove().run();
    assertThat(future).isCompletedWithValue("answer");
  }

  /** The stage runs before the one that wakes the waiter, and ends the wait in another way. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResultIsNotLostToALaterInterrupt(boolean isTimed) {
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    Future<String> waiter =
        waiting(() -> {
          thread.complete(Thread.currentThread());
          String result = isTimed ? future.get(1, TimeUnit.HOURS) : future.get();
          return result + ", interrupted: " + Thread.interrupted();
        });
    CompletableFuture<Void> stage =
        future.thenRun(() -> {
          thread.join().interrupt();
          assertThat(waiter)
              .succeedsWithin(30, TimeUnit.SECONDS)
              .isEqualTo("answer, interrupted: true");
        });
    future.complete("answer");
    stage.join();
  }

  @Test
  void aResultIsNotLostToALaterTimeout() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300);
    Future<String> waiter = waiting(() -> future.get(300, TimeUnit.MILLISECONDS));
    CompletableFuture<Boolean> wasInTime =
        future.thenApply(result -> {
          boolean isInTime = System.nanoTime() - deadline < 0;
          Throwable _ = catchThrowable(waiter::get); // Outlasts the timeout.
          return isInTime;
        });
    future.complete("answer");
    assumeTrue(wasInTime.join(), "the machine was too slow");
    assertThat(waiter).succeedsWithin(30, TimeUnit.SECONDS).isEqualTo("answer");
  }

  @Test
  void aFailureReachesTheWaiter() {
    Future<String> waiter = waiting(future::join);
    future.fail(new IllegalStateException("refused"));
    assertThatThrownBy(waiter::get).hasRootCauseMessage("refused");
  }

  @Test
  void aCancellationWakesAllWaiters() {
    List<Future<String>> waiters = List.of(waiting(future::join), waiting(future::get));
    future.cancel(false);
    waiters.forEach(
        waiter -> assertThatThrownBy(waiter::get).hasCauseInstanceOf(CancellationException.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aWaitingThreadCompletesTheCallsThatLeadToItsResult(int way) throws Exception {
    WaiterFuture<String> result = new WaiterFuture<>(callbacks::add);
    ClientFuture<String> second = new ClientFuture<>(callbacks::add);
    CompletableFuture<Thread> first =
        WaiterFuture.completeOn(result::dispatch, future).thenApply(any -> Thread.currentThread());
    var _ = WaiterFuture.completeOn(result::dispatch, second).thenAccept(result::complete);
    CompletableFuture<Integer> ownStage = result.thenApply(String::length);
    result.markOwnStages();
    List<Callable<String>> ways =
        List.of(result::join, result::get, () -> result.get(1, TimeUnit.HOURS));
    Future<String> waiter = waiting(ways.get(way));

    future.succeed("entered");
    while (!first.isDone()) { // A join could run the stage on this thread.
      Thread.yield();
    }
    awaitBlocked(first.join(), waiter);
    second.succeed("admitted");

    assertThat(waiter.get()).isEqualTo("admitted");
    assertThat(ownStage).isCompletedWithValue(8);
    assertThat(callbacks).isEmpty();
  }

  @Test
  void aStageOfTheUserKeepsAllTasksOnTheCallbackExecutor() throws Exception {
    WaiterFuture<String> result = new WaiterFuture<>(callbacks::add);
    var _ = WaiterFuture.completeOn(result::dispatch, future).thenAccept(result::complete);
    result.markOwnStages();
    CompletableFuture<Integer> stage = result.thenApply(String::length);
    Future<String> waiter = waiting(result::join);

    future.succeed("answer");

    callbacks.remove().run();
    assertThat(waiter.get()).isEqualTo("answer");
    assertThat(stage.get()).isEqualTo(6);
  }

  @Test
  void anObservedCallStaysOnTheCallbackExecutor() {
    CompletableFuture<Integer> observer = future.thenApply(String::length);
    var _ = WaiterFuture.completeOn(Runnable::run, future);

    future.succeed("answer");

    assertThat(observer).isNotDone();
    callbacks.remove().run();
    assertThat(observer).isCompletedWithValue(6);
  }

  @Test
  void aWaitTimesOutAfterATaskThatDoesNotCompleteIt() {
    future.dispatch(() -> {});
    assertThatThrownBy(() -> future.get(1, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    callbacks.clear();

    future.succeed("answer");

    callbacks.remove().run();
    assertThat(future).isCompletedWithValue("answer");
  }

  /** Returns when the call blocks on its own thread. */
  private static Future<String> waiting(Callable<String> call) {
    FutureTask<String> task = new FutureTask<>(call);
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
    awaitBlocked(thread, task);
    return task;
  }

  private static void awaitBlocked(Thread thread, Future<?> task) {
    while (!(LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker)
        && !task.isDone()) {
      Thread.yield();
    }
  }
}
