package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.Stopwatch;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Sets timers for the next day. Beside them, it measures the delay of single timers, and then the
 * rate of many that are due at once. A second burst shows that rate in warm JVMs. The handler does
 * nothing.
 */
public final class TimerLoad {
  /** The first word of the line with the results. */
  static final String RESULT = "timers";

  private static final int SETTERS = 16;
  private static final int SINGLES = 500;
  private static final Duration SINGLES_SPAN = Duration.ofSeconds(10); // One poll of db-scheduler.
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);
  private static final String PAYLOAD = "x".repeat(100);

  private final TimerClient client;
  private final BlockingQueue<Duration> delays = new LinkedBlockingQueue<>();

  private TimerLoad(TimerClient client) {
    this.client = client;
  }

  /**
   * Prints the sets per second, the median and the 99th percentile of the delay in milliseconds,
   * the runs per second, the seconds from the common due time to the last run, and the runs per
   * second of the second burst.
   *
   * @param arguments the address, the number of timers, the number that are due at once, and the
   *     number of threads for the handler
   */
  public static void run(String[] arguments, Function<String, TimerClient> connect)
      throws InterruptedException, ExecutionException {
    try (TimerClient client = connect.apply(arguments[0])) {
      System.out.println(
          new TimerLoad(client)
              .measure(
                  Integer.parseInt(arguments[1]),
                  Integer.parseInt(arguments[2]),
                  Integer.parseInt(arguments[3])));
    }
  }

  private String measure(int count, int atOnce, int threads)
      throws InterruptedException, ExecutionException {
    Instant tomorrow = now().plus(Duration.ofDays(1));
    Stopwatch setting = Stopwatch.start();
    setAll("later-", count, tomorrow::plusSeconds);
    double setsPerSecond = count / setting.seconds();

    client.start(threads, due -> delays.add(Duration.between(due, Instant.now())));
    Instant first = afterSetting(SINGLES, setsPerSecond);
    setAll("single-", SINGLES, i -> first.plusMillis(i * SINGLES_SPAN.toMillis() / SINGLES));
    requireAhead(first);
    List<Double> singles = awaitSeconds(SINGLES);

    List<Double> burst = burst("at-once-", atOnce, setsPerSecond);
    List<Double> second = burst("again-", atOnce, setsPerSecond);
    return String.format(
        Locale.ROOT,
        "%s %.0f %.1f %.1f %.0f %.1f %.0f",
        RESULT,
        setsPerSecond,
        1_000 * singles.get(SINGLES / 2),
        1_000 * singles.get(SINGLES * 99 / 100),
        rate(burst),
        burst.get(atOnce - 1),
        rate(second));
  }

  /** Sets timers that are due at once, and returns their sorted delays. */
  private List<Double> burst(String prefix, int count, double setsPerSecond)
      throws InterruptedException, ExecutionException {
    Instant due = afterSetting(count, setsPerSecond);
    setAll(prefix, count, i -> due);
    requireAhead(due);
    return awaitSeconds(count);
  }

  private static double rate(List<Double> delays) {
    return (delays.size() - 1) / (delays.getLast() - delays.get(0));
  }

  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  private static Instant afterSetting(int count, double setsPerSecond) {
    return now().plusMillis((long) (2_000 + 2_000 * count / setsPerSecond));
  }

  private static void requireAhead(Instant due) {
    if (now().isAfter(due)) {
      throw new IllegalStateException("timers were due before all were set; is the machine idle?");
    }
  }

  private void setAll(String prefix, int count, IntFunction<Instant> due)
      throws InterruptedException, ExecutionException {
    AtomicInteger next = new AtomicInteger();
    Callable<Boolean> setter =
        () -> {
          for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
            client.set(prefix + i, due.apply(i), PAYLOAD);
          }
          return true;
        };
    ExecutorService threads = Executors.newFixedThreadPool(SETTERS);
    try {
      for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(SETTERS, setter))) {
        done.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** The delays of the next runs, sorted. */
  private List<Double> awaitSeconds(int count) throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < count) {
      Duration delay = delays.poll(WAIT_MAX.toSeconds(), TimeUnit.SECONDS);
      if (delay == null) {
        throw new IllegalStateException("only " + seconds.size() + " of " + count + " timers ran");
      }
      seconds.add(delay.toNanos() / 1e9);
    }
    Collections.sort(seconds);
    return seconds;
  }
}
