package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.work.SimulatedWorker.Threads;
import io.cornerstone.recipes.work.WorkKind.Limits;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The stops of {@link WorkEndSimulationTest} on real threads, both platform and virtual ones. The
 * work swallows its interrupt, and one of its stop actions hangs.
 */
@WithCluster
@Timeout(60)
class WorkEndOnThreadsIT implements RecipeObserver {
  /** A quarter of the safety margin is 250 ms, or less if the machine delays the session. */
  private static final Duration DELAY_MIN = Duration.ofMillis(100);

  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
  private final CompletableFuture<Duration> interruptDelay = new CompletableFuture<>();
  private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
  private final Map<String, String> firstEnds = new ConcurrentHashMap<>();

  enum Stop {
    CLOSING,
    TIMEOUT
  }

  static List<Arguments> cells() {
    List<Arguments> cells = new ArrayList<>();
    for (WorkKind kind : WorkKind.values()) {
      for (Threads threads : Threads.values()) {
        cells.add(Arguments.of(kind, Stop.CLOSING, threads));
        if (kind.hasTimeout()) {
          cells.add(Arguments.of(kind, Stop.TIMEOUT, threads));
        }
      }
    }
    return cells;
  }

  @AfterEach
  void releaseTheActionThatHangs() {
    testEnded.complete(null);
  }

  @ParameterizedTest
  @MethodSource("cells")
  void workThatIsStoppedIsNotComplete(WorkKind kind, Stop stop, Threads threads, Client client)
      throws Exception {
    ThreadFactory factory = threads == Threads.VIRTUAL ? Thread.ofVirtual().factory() : Thread::new;
    Optional<Duration> timeout = Optional.of(Duration.ofMillis(100));
    Limits limits = stop == Stop.TIMEOUT ? new Limits(timeout, Duration.ZERO) : Limits.NONE;
    CompletableFuture<Optional<Throwable>> call = new CompletableFuture<>();
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withThreadFactory(factory)
            .withCloseTimeout(Duration.ofMillis(400));
    try (Registration _ = client.observe(this)) {
      try (Coordinator coordinator = Coordinator.of(client, options)) {
        ThrowingCallable start = () -> kind.start(coordinator, limits, this::work);
        factory.newThread(() -> call.complete(Optional.ofNullable(catchThrowable(start)))).start();
        if (kind == WorkKind.JOB) {
          call.join();
        }
        kind.trigger(coordinator, limits);
        (stop == Stop.TIMEOUT ? interruptDelay : begun).join();
      }

      cancelled.join();
      if (threads == Threads.VIRTUAL) {
        assertThat(interruptDelay.join()).isGreaterThan(DELAY_MIN);
      }
      if (!kind.isLock()) {
        Eventually.holds(() -> firstEnds.containsKey(kind.meter));
        assertThat(firstEnds.get(kind.meter))
            .isEqualTo(stop == Stop.TIMEOUT ? "failed" : "cut off");
      } else if (stop == Stop.TIMEOUT) {
        assertThat(call.join()).containsInstanceOf(HoldTimeoutException.class);
      } else { // Closing gives the session up if the work does not end in time.
        assertThat(call.join().orElseThrow())
            .isInstanceOfAny(InterruptedException.class, HoldLostException.class);
      }
    }
  }

  private void work() {
    CurrentWork.onStop(testEnded::join);
    CurrentWork.onStop(() -> cancelled.complete(null));
    CompletableFuture<Long> stoppedAt = new CompletableFuture<>();
    Execution.onStop(() -> stoppedAt.complete(System.nanoTime()));
    boolean isStoppedAlready = Execution.isStoppedHere(); // The interrupt then has not waited.
    begun.complete(null);
    var _ = catchThrowable(new CountDownLatch(1)::await);
    interruptDelay.complete(
        isStoppedAlready
            ? ChronoUnit.FOREVER.getDuration()
            : Duration.ofNanos(System.nanoTime() - stoppedAt.join()));
  }

  @Override
  public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
    firstEnds.putIfAbsent(kind, hasFailed ? "failed" : "ok");
  }

  @Override
  public void handlerCutOff(String kind, String name, Duration took) {
    firstEnds.putIfAbsent(kind, "cut off");
  }
}
