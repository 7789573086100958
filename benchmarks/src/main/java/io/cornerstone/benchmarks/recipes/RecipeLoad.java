package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipeClient.Step;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * The load for the recipes of each system, with one thread for each client. Runs in a separate
 * process and prints one {@link PeerResult} per line.
 */
public final class RecipeLoad {
  /** Until they have run a few thousand steps, the JVMs of client and server are much slower. */
  private static final int WARM_UP_STEPS = 5_000;

  private static final int WARM_UPS_MAX = 10;
  private static final int WARM_UP_CLIENTS = 8;
  private static final List<Integer> CONTENDERS = List.of(1, 8, 64);
  private static final int SEMAPHORE_CLIENTS = 16;
  private static final int PERMITS = 4;
  private static final int COUNTER_CLIENTS = 8;
  private static final int QUEUE_CLIENTS = 8;
  private static final int WRITES_OUTSTANDING = 100;
  private static final byte[] VALUE = new byte[256];
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Connector connector;
  private final Duration duration;
  private final Size size;
  private final PrintStream out;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** Connects a client. */
  @FunctionalInterface
  public interface Connector {
    RecipeClient connect() throws Exception;
  }

  /** The number of nodes in a cache, and of clients that have one. */
  record Size(int nodes, int caches) {
    static final Size DEFAULT = new Size(1_000, 100);
  }

  RecipeLoad(Connector connector, Duration duration, Size size, PrintStream out) {
    this.connector = connector;
    this.duration = duration;
    this.size = size;
    this.out = out;
  }

  /**
   * Runs the whole load and prints the results.
   *
   * @param connect returns what connects clients to an endpoint
   * @param arguments endpoint, and milliseconds per line
   */
  public static void run(Function<? super String, ? extends Connector> connect, String... arguments)
      throws Exception {
    Duration duration = Duration.ofMillis(Long.parseLong(arguments[1]));
    new RecipeLoad(connect.apply(arguments[0]), duration, Size.DEFAULT, System.out).run();
  }

  void run() throws Exception {
    try {
      runAll();
    } finally {
      threads.shutdownNow();
    }
  }

  private void runAll() throws Exception {
    warmUp();
    for (int contenders : CONTENDERS) {
      String title =
          "lock hand-overs, " + contenders + (contenders == 1 ? " contender" : " contenders");
      print(steps(title, contenders, client -> client.lock("/lock-" + contenders)));
    }
    print(
        steps(
            "semaphore, " + SEMAPHORE_CLIENTS + " contenders for " + PERMITS + " permits",
            SEMAPHORE_CLIENTS,
            client -> client.semaphore("/semaphore", PERMITS)));
    print(
        steps(
            "counter increments, " + COUNTER_CLIENTS + " clients",
            COUNTER_CLIENTS,
            client -> client.counter("/counter")));
    print(
        steps(
            "queue items, put and taken by " + QUEUE_CLIENTS + " clients",
            QUEUE_CLIENTS,
            client -> client.queue("/queue")));
    print(election());
    print(cache());
  }

  private void warmUp() throws Exception {
    double steps = 0;
    for (int i = 0; i < WARM_UPS_MAX && steps < WARM_UP_STEPS; i++) {
      PeerResult result = steps("warm-up", WARM_UP_CLIENTS, client -> client.lock("/warm-up"));
      steps += result.values().getOrDefault(Metric.PER_SECOND, 0.0) * duration.toMillis() / 1e3;
    }
  }

  /** Clients repeat a step, each as fast as it can. */
  private PeerResult steps(String title, int clients, Function<RecipeClient, Step> recipe)
      throws Exception {
    LongAdder done = new LongAdder();
    AtomicBoolean isOver = new AtomicBoolean();
    Semaphore ended = new Semaphore(0); // Gets a permit early only if a client fails.
    List<RecipeClient> connected = connect(clients);
    List<Future<?>> runs = new ArrayList<>();
    for (RecipeClient client : connected) {
      Step step = recipe.apply(client);
      runs.add(threads.submit(() -> repeat(step, done, isOver, ended)));
    }
    boolean hasFailed = ended.tryAcquire(duration.toMillis() / 2, TimeUnit.MILLISECONDS);
    long before = done.sum();
    Stopwatch watch = Stopwatch.start();
    hasFailed = hasFailed || ended.tryAcquire(duration.toMillis(), TimeUnit.MILLISECONDS);
    double perSecond = (done.sum() - before) / watch.seconds();
    isOver.set(true);
    for (Future<?> run : runs) {
      await(run);
    }
    close(connected);
    if (hasFailed) {
      throw new IllegalStateException(title + " ended early");
    }
    return perSecond(title, perSecond);
  }

  private static Void repeat(Step step, LongAdder done, AtomicBoolean isOver, Semaphore ended)
      throws Exception {
    try {
      while (!isOver.get()) {
        step.run();
        done.increment();
      }
      return null;
    } finally {
      ended.release();
    }
  }

  /** The leader ends its session, and another client that waits for this becomes the leader. */
  private PeerResult election() throws Exception {
    String name = "/election";
    Histogram latencies = new Histogram(3);
    RecipeClient leader = connector.connect();
    leader.campaign(name);
    Stopwatch whole = Stopwatch.start();
    while (whole.nanos() < duration.toNanos() * 3 / 2 || latencies.getTotalCount() == 0) {
      RecipeClient next = connector.connect();
      Future<?> elected = threads.submit(call(() -> next.campaign(name)));
      while (next.candidates(name) < 2) {
        // The next client has not joined yet.
      }
      boolean isWarm = whole.nanos() > duration.toNanos() / 2;
      Stopwatch watch = Stopwatch.start();
      Future<?> closed = threads.submit(call(leader::close));
      await(elected);
      if (isWarm) {
        latencies.recordValue(watch.nanos());
      }
      await(closed);
      leader = next;
    }
    leader.close();
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.P50_MILLIS, latencies.getValueAtPercentile(50) / 1e6);
    values.put(Metric.P99_MILLIS, latencies.getValueAtPercentile(99) / 1e6);
    return new PeerResult("election, from the end of a leader to the next", values);
  }

  /** Writes all nodes, and again as soon as each cache has all changes. */
  private PeerResult cache() throws Exception {
    int changes = size.nodes() * size.caches();
    AtomicInteger missing = new AtomicInteger();
    Semaphore allSaw = new Semaphore(0);
    List<RecipeClient> followers = connect(size.caches());
    try (RecipeClient writer = connector.connect()) {
      writeNodes(writer);
      for (RecipeClient follower : followers) {
        follower.follow(
            "/cache",
            () -> {
              if (missing.decrementAndGet() == 0) {
                allSaw.release();
              }
            });
      }
      Step round =
          () -> {
            missing.set(changes);
            writeNodes(writer);
            if (!allSaw.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
              throw new IllegalStateException("the caches lack " + missing.get() + " changes");
            }
          };
      round.run(); // Warms up the JVM.
      int rounds = 0;
      Stopwatch watch = Stopwatch.start();
      do {
        round.run();
        rounds++;
      } while (watch.nanos() < duration.toNanos());
      double perSecond = rounds * (double) changes / watch.seconds();
      close(followers);
      return perSecond(
          "cache changes, " + size.nodes() + " nodes to " + size.caches() + " clients", perSecond);
    }
  }

  private void writeNodes(RecipeClient writer) throws Exception {
    for (int from = 0; from < size.nodes(); from += WRITES_OUTSTANDING) {
      int until = Math.min(size.nodes(), from + WRITES_OUTSTANDING);
      writer.write("/cache", from, until, VALUE);
    }
  }

  private List<RecipeClient> connect(int clients) throws Exception {
    List<RecipeClient> connected = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      connected.add(connector.connect());
    }
    return connected;
  }

  private static void close(List<RecipeClient> clients) throws Exception {
    for (RecipeClient client : clients) {
      client.close();
    }
  }

  private static Callable<Void> call(Step step) {
    return () -> {
      step.run();
      return null;
    };
  }

  private static void await(Future<?> run)
      throws ExecutionException, InterruptedException, TimeoutException {
    run.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static PeerResult perSecond(String title, double value) {
    return new PeerResult(title, Map.of(Metric.PER_SECOND, value));
  }

  private void print(PeerResult result) {
    out.println(result.toLine());
  }
}
