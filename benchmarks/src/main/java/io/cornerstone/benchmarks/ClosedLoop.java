package io.cornerstone.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a fixed number of calls in flight for a given time. The continuation of a response sends
 * the next call.
 */
public final class ClosedLoop {
  public static final String KEY_PREFIX = "bench/";
  private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** An asynchronous operation that one caller repeats. */
  public interface Step {
    void start(Done done);
  }

  /** Called once when a step completes. */
  public interface Done {
    void with(@Nullable Throwable failure);
  }

  private final Workload workload;
  private final Supplier<? extends LoadedClient> connect;

  public ClosedLoop(Workload workload, Supplier<? extends LoadedClient> connect) {
    this.workload = workload;
    this.connect = connect;
  }

  /** Measures one operation, after a warm-up that is not measured. */
  public LoadResult run(Workload.Operation operation) throws InterruptedException {
    List<LoadedClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < workload.connections(); i++) {
        clients.add(connect.get());
      }
      List<Step> steps = new ArrayList<>();
      for (int i = 0; i < workload.outstanding(); i++) {
        steps.add(step(clients.get(i % clients.size()), operation, new SplittableRandom(i)));
      }
      measure(steps, workload.warmUp());
      return measure(steps, workload.duration());
    } finally {
      clients.forEach(LoadedClient::close);
    }
  }

  private Step step(LoadedClient client, Workload.Operation operation, SplittableRandom random) {
    byte[] value = new byte[workload.valueBytes()];
    random.nextBytes(value);
    Supplier<byte[]> keys = () -> Keys.of(KEY_PREFIX, random.nextInt(workload.keys()));
    return operation == Workload.Operation.PUT
        ? done -> client.put(keys.get(), value, done::with)
        : done -> client.get(keys.get(), done::with);
  }

  /** Repeats all steps concurrently for the given duration. */
  public static LoadResult measure(List<Step> steps, Duration duration)
      throws InterruptedException {
    Measured measured = new Measured(duration, steps.size());
    Duration cpuBefore = ProcessCpu.used();
    steps.forEach(step -> new Caller(step, measured).call());
    if (!measured.ended.await(measured.nanos + LATENCY_NANOS_MAX, TimeUnit.NANOSECONDS)) {
      throw new IllegalStateException(measured.ended.getCount() + " calls have no answer");
    }
    return new LoadResult(
        measured.watch.elapsed(),
        ProcessCpu.used().minus(cpuBefore),
        measured.latencies,
        measured.failures.sum());
  }

  /** The shared state of all callers of a measurement. */
  private static final class Measured {
    private final Stopwatch watch = Stopwatch.start();
    private final Histogram latencies = new ConcurrentHistogram(LATENCY_NANOS_MAX, 3);
    private final LongAdder failures = new LongAdder();
    private final long nanos;
    private final CountDownLatch ended;

    Measured(Duration duration, int callers) {
      this.nanos = duration.toNanos();
      this.ended = new CountDownLatch(callers);
    }
  }

  /** Keeps one call in flight. */
  private static final class Caller {
    private final Step step;
    private final Measured measured;
    private final Done answered = this::answered;
    private final AtomicInteger due = new AtomicInteger();
    private long sentNanos;

    Caller(Step step, Measured measured) {
      this.step = step;
      this.measured = measured;
    }

    /** Loops instead of recursing if a step completes synchronously. */
    void call() {
      if (due.getAndIncrement() == 0) {
        do {
          sentNanos = measured.watch.nanos();
          step.start(answered);
        } while (due.decrementAndGet() > 0);
      }
    }

    private void answered(@Nullable Throwable failure) {
      long now = measured.watch.nanos();
      if (failure != null) {
        measured.failures.increment();
      } else {
        measured.latencies.recordValue(Math.min(now - sentNanos, LATENCY_NANOS_MAX));
      }
      if (now < measured.nanos) {
        call();
      } else {
        measured.ended.countDown();
      }
    }
  }
}
