package io.cornerstone.recipes.internal.plumbing;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {
  private final List<String> seen = new ArrayList<>();
  private int count;

  @Test
  void aStepThatAStepSubmitsRunsAfterIt() {
    SerialExecutor owner = new SerialExecutor(Environment.around(Runnable::run));
    owner.execute(() -> {
      owner.execute(() -> seen.add("second"));
      seen.add("first");
    });
    assertThat(seen).containsExactly("first", "second");
  }

  @Test
  void stepsGoOnAfterAnError() {
    SerialExecutor owner = new SerialExecutor(Environment.around(Runnable::run));
    owner.execute(() -> {
      owner.execute(() -> seen.add("next"));
      throw new AssertionError("planted");
    });
    assertThat(seen).containsExactly("next");
  }

  @Test
  void aDeliveryDoesNotOccupyTheOwnerEvenOnADirectExecutor() {
    SerialExecutor owner = new SerialExecutor(Environment.around(Runnable::run));
    owner.execute(() ->
        owner.deliver(() -> {
          owner.execute(() -> seen.add("step"));
          seen.add("end of the delivery");
        }));
    assertThat(seen).containsExactly("step", "end of the delivery");
  }

  @Test
  void aCallerRunsOnlyALimitedNumberOfSteps() {
    Queue<Runnable> callbacks = new ArrayDeque<>();
    SerialExecutor owner = new SerialExecutor(Environment.around(callbacks::add));
    owner.execute(() -> IntStream.range(0, 100).forEach(i -> owner.execute(() -> count++)));
    assertThat(count).isLessThan(100);
    callbacks.remove().run();
    assertThat(count).isEqualTo(100);
  }

  @Test
  void stepsOfManyThreadsNeverOverlap() throws Exception {
    SerialExecutor owner = new SerialExecutor(Environment.around(ForkJoinPool.commonPool()));
    IntStream.range(0, 50_000).parallel().forEach(i -> owner.execute(() -> count++));
    CompletableFuture<Integer> total = new CompletableFuture<>();
    owner.execute(() -> total.complete(count));
    assertThat(total.get(60, SECONDS)).isEqualTo(50_000);
  }

  @Test
  void aTimerThatIsClosedAfterItWasDueDoesNotRun() throws Exception {
    BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    SerialExecutor owner = new SerialExecutor(Environment.around(callbacks::add));
    Registration closed = owner.schedule(Duration.ZERO, () -> seen.add("closed"));
    Runnable due = callbacks.take();
    closed.close();
    due.run();
    owner.schedule(Duration.ZERO, () -> seen.add("open"));
    callbacks.take().run();
    assertThat(seen).containsExactly("open");
  }

  @Test
  void aFailureArrivesUnwrapped() {
    SerialExecutor owner = new SerialExecutor(Environment.around(Runnable::run));
    owner.whenDone(
        CompletableFuture.<String>failedFuture(new IllegalStateException("planted"))
            .thenApply(String::trim),
        seen::add,
        failure -> seen.add(failure.getClass().getSimpleName()));
    assertThat(seen).containsExactly("IllegalStateException");
  }
}
