package io.cornerstone.benchmarks.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipeClient.Backlog;
import io.cornerstone.benchmarks.recipes.RecipeClient.Members;
import io.cornerstone.benchmarks.recipes.RecipeClient.Step;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** The load for the recipes of each system. Each measurement has new clients and a new name. */
public final class RecipeLoad implements AutoCloseable {
  private static final int CLIENTS = 8;
  private static final int THREADS = 8;
  private static final int BACKLOG = 1_024;
  private static final int BATCH = 32;
  private static final int NODES = 100;
  private static final byte[] VALUE = new byte[256];
  private static final int READS_PER_WRITE = 9;
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Connector connector;
  private final int clientsMax;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<RecipeClient> connected = new ArrayList<>();
  private int measurements;
  private String endpoint = ""; // Of the running measurement.

  /** Connects a client to a server. */
  @FunctionalInterface
  public interface Connector {
    RecipeClient connect(String endpoint) throws Exception;
  }

  /**
   * @param clientsMax limits the clients, members and keys of a line, for a test of the load itself
   */
  RecipeLoad(Connector connector, int clientsMax) {
    this.connector = connector;
    this.clientsMax = clientsMax;
  }

  /**
   * Reads the name of a line, an endpoint and a number of milliseconds from each line of the
   * standard input, and prints a {@link PeerResult} for it. Ends the JVM, since some threads of
   * Curator are no daemons.
   */
  @SuppressWarnings("CatchAndPrintStackTrace") // The standard error is that of the comparison.
  public static void serve(Connector connector) {
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try (RecipeLoad load = new RecipeLoad(connector, Integer.MAX_VALUE)) {
      for (String order = orders.readLine(); order != null; order = orders.readLine()) {
        String[] words = order.split(" ", 3);
        Duration duration = Duration.ofMillis(Long.parseLong(words[2]));
        System.out.println(load.measure(RecipeLine.valueOf(words[0]), words[1], duration).toLine());
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  PeerResult measure(RecipeLine line, String server, Duration time) throws Exception {
    endpoint = server;
    String name = "/" + line.argument() + "-" + measurements++;
    Map<Metric, Double> values =
        switch (line) {
          case LOCK_1 -> steps(time, 1, 1, client -> client.lock(name));
          case LOCK_8 -> steps(time, 8, 1, client -> client.lock(name));
          case LOCK_64 -> steps(time, 64, 1, client -> client.lock(name));
          case LOCK_THREADS -> steps(time, 4, THREADS, client -> client.lockOfThreads(name));
          case ORDERS -> steps(time, 1, 1, client -> lockEachOrder(client, name));
          case ORDERS_THREADS -> steps(time, 1, 64, client -> lockEachOrder(client, name));
          case READ_WRITE_8 -> steps(time, 8, 1, client -> readAndWrite(client, name));
          case READ_WRITE_80 -> steps(time, 80, 1, client -> readAndWrite(client, name));
          case SEMAPHORE_8 -> steps(time, 8, 1, client -> client.semaphore(name, 4));
          case SEMAPHORE_80 -> steps(time, 80, 1, client -> client.semaphore(name, 4));
          case LOCKS_3 -> locks(time, name, 3);
          case LOCKS_30 -> locks(time, name, 30);
          case BARRIER_4 -> barrier(time, name, 4);
          case BARRIER_40 -> barrier(time, name, 40);
          case COUNTER -> steps(time, CLIENTS, 1, client -> client.counter(name));
          case SHARDED -> steps(time, CLIENTS, 1, client -> client.shardedCounter(name, CLIENTS));
          case SHARDED_THREADS ->
              steps(time, CLIENTS, THREADS, client -> client.shardedCounter(name, CLIENTS));
          case QUEUE -> steps(time, CLIENTS, 1, client -> client.queue(name));
          case CONSUMERS_16 -> consumers(time, name, 16);
          case CONSUMERS_100 -> consumers(time, name, 100);
          case DRAIN -> drain(time, name);
          case ELECTION -> election(time, name);
          case GROUP_300 -> members(time, 300, client -> client.group(name));
          case GROUP_3000 -> members(time, 3_000, client -> client.group(name));
          case SERVICE_300 -> members(time, 300, client -> client.service(name));
          case SERVICE_3000 -> members(time, 3_000, client -> client.service(name));
          case CONFIG_5 -> new FollowerLoad(time).config(connectOne(), connect(5), name);
          case CONFIG_50 -> new FollowerLoad(time).config(connectOne(), connect(50), name);
          case CACHE_1000 -> largeCache(time, name, 1_000);
          case CACHE_10000 -> largeCache(time, name, 10_000);
          case CACHE -> cache(time, name);
        };
    runAll(connected.stream().<Step>map(client -> client::close).toList());
    connected.clear();
    return new PeerResult(line.title(), values);
  }

  private static Step lockEachOrder(RecipeClient client, String name) {
    AtomicInteger orders = new AtomicInteger();
    return () -> client.lock(name + "/" + orders.incrementAndGet()).run();
  }

  private static Step readAndWrite(RecipeClient client, String name) {
    Step read = client.readLock(name);
    Step write = client.writeLock(name);
    AtomicInteger steps = new AtomicInteger();
    return () -> (steps.incrementAndGet() % (READS_PER_WRITE + 1) == 0 ? write : read).run();
  }

  private Map<Metric, Double> locks(Duration time, String name, int count) throws Exception {
    Step hold =
        connectOne().locks(IntStream.range(0, count).mapToObj(i -> name + "/" + i).toList());
    return Map.of(Metric.P50_MILLIS, FollowerLoad.medianMillis(time, hold));
  }

  /** A round begins when all members have left the previous one. */
  private Map<Metric, Double> barrier(Duration time, String name, int members) throws Exception {
    List<RecipeClient> clients = connect(members);
    List<Step> round =
        clients.stream().map(client -> client.doubleBarrier(name, clients.size())).toList();
    return Map.of(Metric.P50_MILLIS, FollowerLoad.medianMillis(time, () -> runAll(round)));
  }

  private Map<Metric, Double> members(
      Duration time, int count, Function<RecipeClient, Members> recipe) throws Exception {
    return new FollowerLoad(time)
        .members(
            recipe.apply(connectOne()), recipe.apply(connectOne()), Math.min(count, clientsMax));
  }

  private Map<Metric, Double> largeCache(Duration time, String name, int keys) throws Exception {
    return new FollowerLoad(time)
        .cache(connectOne(), connectOne(), name, Math.min(keys, clientsMax));
  }

  /** The threads of each client repeat one step, as fast as they can. */
  private Map<Metric, Double> steps(
      Duration time, int clients, int threadsEach, Function<RecipeClient, Step> recipe)
      throws Exception {
    LongAdder done = new LongAdder();
    AtomicBoolean isOver = new AtomicBoolean();
    Semaphore ended = new Semaphore(0); // Gets a permit early only if a thread fails.
    List<Future<Void>> runs = new ArrayList<>();
    for (Step step : connect(clients).stream().map(recipe).toList()) {
      for (int i = 0; i < threadsEach; i++) {
        runs.add(start(() -> repeat(step, done, isOver, ended)));
      }
    }
    boolean hasFailed = ended.tryAcquire(leadIn(time).toNanos(), TimeUnit.NANOSECONDS);
    long before = done.sum();
    Stopwatch watch = Stopwatch.start();
    hasFailed = hasFailed || ended.tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS);
    double perSecond = (done.sum() - before) / watch.seconds();
    isOver.set(true);
    awaitAll(runs);
    if (hasFailed) {
      throw new IllegalStateException("a thread ended early");
    }
    return Map.of(Metric.PER_SECOND, perSecond);
  }

  /** The time for new clients to reach their pace, which is not measured. */
  private static Duration leadIn(Duration time) {
    return time.dividedBy(5);
  }

  private static void repeat(Step step, LongAdder done, AtomicBoolean isOver, Semaphore ended)
      throws Exception {
    try {
      while (!isOver.get()) {
        step.run();
        done.increment();
      }
    } finally {
      ended.release();
    }
  }

  /**
   * The producers put the next item when one has reached its handler. So there are never more items
   * than producers, and most consumers wait. Twice as many items as consumers come first, since the
   * first item of a consumer also registers it and starts its threads.
   */
  private Map<Metric, Double> consumers(Duration time, String name, int count) throws Exception {
    Semaphore room = new Semaphore(CLIENTS);
    List<RecipeClient> consumers = connect(count);
    consumers.forEach(consumer -> consumer.consume(name, room::release));
    Function<RecipeClient, Step> producer =
        client -> {
          Step put = client.producer(name);
          return () -> {
            if (!room.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
              throw new IllegalStateException("the consumers have stalled");
            }
            put.run();
          };
        };
    Step first = producer.apply(connectOne());
    for (int i = 0; i < 2 * consumers.size(); i++) {
      first.run();
    }
    return steps(time, CLIENTS, 1, producer);
  }

  /** Fills a queue and drains it, again and again. Only the time for draining counts. */
  private Map<Metric, Double> drain(Duration time, String name) throws Exception {
    List<Backlog> queues = connect(CLIENTS).stream().map(client -> client.backlog(name)).toList();
    AtomicInteger batchesLeft = new AtomicInteger();
    List<Step> consumers =
        queues.stream()
            .<Step>map(queue ->
                () -> {
                  while (batchesLeft.getAndDecrement() > 0) {
                    queue.take(BATCH);
                  }
                })
            .toList();
    long items = 0;
    double seconds = 0;
    Stopwatch whole = Stopwatch.start();
    do {
      queues.get(0).put(BACKLOG);
      batchesLeft.set(BACKLOG / BATCH);
      Stopwatch watch = Stopwatch.start();
      runAll(consumers);
      seconds += watch.seconds();
      items += BACKLOG;
    } while (whole.nanos() < time.toNanos());
    return Map.of(Metric.PER_SECOND, items / seconds);
  }

  /** The leader ends its session, and another client that waits for this becomes the leader. */
  private Map<Metric, Double> election(Duration time, String name) throws Exception {
    Histogram latencies = new Histogram(3);
    RecipeClient leader = connector.connect(endpoint);
    leader.campaign(name);
    Stopwatch whole = Stopwatch.start();
    while (whole.nanos() < time.toNanos() || latencies.getTotalCount() == 0) {
      RecipeClient next = connector.connect(endpoint);
      Future<Void> elected = start(() -> next.campaign(name));
      while (!elected.isDone() && next.candidates(name) < 2) {
        // The next client has not joined yet.
      }
      Stopwatch watch = Stopwatch.start();
      Future<Void> closed = start(leader::close);
      awaitAll(List.of(elected));
      latencies.recordValue(watch.nanos());
      awaitAll(List.of(closed));
      leader = next;
    }
    connected.add(leader);
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.P50_MILLIS, latencies.getValueAtPercentile(50) / 1e6);
    return values;
  }

  /** Writes all nodes, and again as soon as each cache has all changes. */
  private Map<Metric, Double> cache(Duration time, String name) throws Exception {
    AtomicInteger missing = new AtomicInteger();
    Semaphore allSaw = new Semaphore(0);
    Runnable onChange =
        () -> {
          if (missing.decrementAndGet() == 0) {
            allSaw.release();
          }
        };
    RecipeClient writer = connectOne();
    writer.write(name, NODES, VALUE);
    List<RecipeClient> followers = connect(100);
    runAll(followers.stream().<Step>map(client -> () -> client.follow(name, onChange)).toList());
    int changes = NODES * followers.size();
    long seen = 0;
    Stopwatch watch = Stopwatch.start();
    do {
      missing.set(changes);
      writer.write(name, NODES, VALUE);
      if (!allSaw.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("the caches lack " + missing.get() + " changes");
      }
      seen += changes;
    } while (watch.nanos() < time.toNanos());
    return Map.of(Metric.PER_SECOND, seen / watch.seconds());
  }

  private RecipeClient connectOne() throws Exception {
    return connect(1).get(0);
  }

  /** The clients are closed at the end of the measurement. */
  private List<RecipeClient> connect(int count) throws Exception {
    Callable<RecipeClient> one = () -> connector.connect(endpoint);
    List<RecipeClient> clients =
        awaitAll(threads.invokeAll(Collections.nCopies(Math.min(count, clientsMax), one)));
    connected.addAll(clients);
    return clients;
  }

  private void runAll(List<Step> steps) throws Exception {
    awaitAll(steps.stream().map(this::start).toList());
  }

  private Future<Void> start(Step step) {
    return threads.submit(() -> {
      step.run();
      return null;
    });
  }

  private static <T> List<T> awaitAll(List<Future<T>> runs) throws Exception {
    List<T> results = new ArrayList<>();
    for (Future<T> run : runs) {
      results.add(run.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
    return results;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
