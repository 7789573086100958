package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Each annotation, stopped by a shutdown and by its timeout, on both kinds of threads. No method
 * counts as complete, although each one swallows its interrupt.
 */
@WithCluster
@Timeout(120)
class AnnotatedWorkEndIT {
  private static final String FAILED = "failed";
  private static final String CUT_OFF = "cut off";

  enum Way {
    RETURNS,
    THROWS
  }

  /** How the first call of each method has ended, for its interceptor or for its caller. */
  private final Map<String, String> ends = new ConcurrentHashMap<>();

  /** The first call of each method waits for an interrupt, and later calls return at once. */
  static class Methods {
    private final Way way;
    private final Set<String> begun;

    Methods(Way way, Set<String> begun) {
      this.way = way;
      this.begun = begun;
    }

    @ScheduledJob(value = "job", onDemand = true, timeout = "${limit}")
    public void job() {
      work("job");
    }

    @QueueListener(value = "queue", timeout = "${limit}")
    public void queue(String item) {
      work("queue");
    }

    @TimerListener(value = "timer", timeout = "${limit}")
    public void timer(String payload) {
      work("timer");
    }

    @Partitioned(value = "partition", count = "1")
    public void partition(int partition) {
      work("partition");
    }

    @UnderLock(value = "lock", holdTimeout = "${limit}")
    public String lock() {
      return work("lock");
    }

    @UnderLock(value = "future", holdTimeout = "${limit}")
    public CompletableFuture<String> future() {
      return CompletableFuture.completedFuture(work("future"));
    }

    @LeaderOnly("leader")
    public Optional<String> leader() {
      return Optional.of(work("leader"));
    }

    private String work(String name) {
      if (begun.add(name)) {
        var unused = catchThrowable(new CountDownLatch(1)::await);
        if (way == Way.THROWS) {
          throw new UnsupportedOperationException("the statement was cancelled");
        }
      }
      return "a partial result";
    }
  }

  static Stream<Arguments> cells() {
    Stream<Boolean> isVirtual =
        Runtime.version().feature() >= 21 ? Stream.of(false, true) : Stream.of(false);
    return isVirtual.flatMap(kind -> Stream.of(Way.values()).map(way -> Arguments.of(way, kind)));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aShutdownCutsEachMethodOff(Way way, boolean isVirtual, TestNamespace keys) {
    Set<String> begun = ConcurrentHashMap.newKeySet();
    contexts(keys, new Methods(way, begun), isVirtual, "1h")
        .withPropertyValues(
            "cornerstone.close-timeout=6s") // A quarter is for the interrupted work.
        .run(
            context -> {
              startAll(context, isVirtual);
              Contexts.until(() -> begun.size() == 7);
            });

    Contexts.until(() -> ends.size() == 7);
    String thrown = way == Way.THROWS ? "UnsupportedOperationException" : "CancellationException";
    assertThat(ends)
        .isEqualTo(
            Map.of(
                "job", CUT_OFF,
                "queue", CUT_OFF,
                "timer", CUT_OFF,
                "partition", CUT_OFF,
                "lock", thrown,
                "future", thrown,
                "leader", thrown));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aTimeoutFailsEachMethodThatHasOne(Way way, boolean isVirtual, TestNamespace keys) {
    String late = HoldTimeoutException.class.getSimpleName();
    Map<String, String> expected =
        Map.of("job", FAILED, "queue", FAILED, "timer", FAILED, "lock", late, "future", late);
    contexts(keys, new Methods(way, ConcurrentHashMap.newKeySet()), isVirtual, "200ms")
        .run(
            context -> {
              startAll(context, isVirtual);

              Contexts.until(() -> ends.keySet().containsAll(expected.keySet()));
              assertThat(ends).isEqualTo(expected);
            });
  }

  private ApplicationContextRunner contexts(
      TestNamespace keys, Methods methods, boolean isVirtual, String limit) {
    return Contexts.on(keys)
        .withPropertyValues(
            "cornerstone.close-timeout=1s",
            "limit=" + limit,
            "spring.threads.virtual.enabled=" + isVirtual)
        .withBean(Methods.class, () -> methods)
        .withBean(WorkInterceptor.class, () -> this::observe);
  }

  private void observe(WorkInterceptor.Invocation work) throws Exception {
    String end = FAILED;
    try {
      work.proceed();
      end = "complete";
    } finally {
      if (!work.kind().equals("leader")) { // That task only keeps the leadership for the calls.
        ends.putIfAbsent(work.name(), work.isCutOff() ? CUT_OFF : end);
      }
    }
  }

  private void startAll(ApplicationContext context, boolean isVirtual) throws InterruptedException {
    Coordinator coordinator = context.getBean(Coordinator.class);
    coordinator.queue("queue", Codec.UTF8).put("\"7\"");
    coordinator.timers("timer", Codec.UTF8).set("key", Schedule.at(Instant.now()), "\"7\"");
    Contexts.until(() -> coordinator.job("job").status().isPresent());
    coordinator.job("job").runNow();
    Contexts.until(() -> context.getBean(LeaderStatus.class).isLeader("leader"));

    Methods bean = context.getBean(Methods.class);
    SimpleAsyncTaskExecutor callers = new SimpleAsyncTaskExecutor();
    callers.setDaemon(true);
    callers.setVirtualThreads(isVirtual);
    callers.execute(() -> call("lock", bean::lock));
    callers.execute(() -> call("future", () -> bean.future().get()));
    callers.execute(() -> call("leader", bean::leader));
  }

  private void call(String name, Callable<?> method) {
    Throwable thrown = catchThrowable(method::call);
    Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
    ends.put(name, cause == null ? "complete" : cause.getClass().getSimpleName());
  }
}
