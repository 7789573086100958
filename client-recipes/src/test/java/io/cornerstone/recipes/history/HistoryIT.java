package io.cornerstone.recipes.history;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.PatientClient;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.SharedValue;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * Several workers use the recipes while members restart, connections break and sessions are lost.
 * For a longer run: {@code -Dcornerstone.soak.seconds=3600}; a failure names its seed, which {@code
 * -Dcornerstone.seed} repeats.
 */
@WithCluster(members = 3, isolation = Isolation.CLUSTER)
class HistoryIT {
  private static final Duration TTL = Duration.ofSeconds(4);
  private static final Duration RUN =
      Duration.ofSeconds(Long.getLong("cornerstone.soak.seconds", 4));
  private static final long SEED = Long.getLong("cornerstone.seed", new Random().nextLong());
  private static final int WORKERS = 6;
  private static final int WRITES_MIN = 50;

  /** How a worker asks for each name. */
  private static final Map<String, BiFunction<Session, String, CompletableFuture<? extends Hold>>>
      RECIPES =
          Map.of(
              "mutex", (session, name) -> new Mutex(session, name).acquire(),
              "leader",
                  (session, name) -> new Election(session.client(), name).campaign(session, ""),
              "permits", (session, name) -> new Semaphore(session, name, 3).acquire(),
              "readers", (session, name) -> new ReadWriteLock(session, name).acquireRead(),
              "writers", (session, name) -> new ReadWriteLock(session, name).acquireWrite());

  private static final Map<String, Integer> PLACES = Map.of("permits", 3);

  /** Readers and writers share one lock. */
  private static String nameOf(String recipe) {
    return recipe.equals("readers") || recipe.equals("writers") ? "document" : recipe;
  }

  @Test
  void holdersWriteOnlyWhileTheyHold(TestCluster cluster) throws Exception {
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    try (Client observer = PatientClient.of(cluster);
        Faults faults = new Faults(cluster, SEED)) {
      record(observer, events);
      long end = System.nanoTime() + RUN.toNanos();
      AtomicInteger written = new AtomicInteger();
      BooleanSupplier isOver = () -> System.nanoTime() >= end && written.get() >= WRITES_MIN;
      inParallel(WORKERS, worker -> useAll(faults, new Random(SEED + worker), written, isOver));
      faults.stop();
      HoldHistory history = readUntilNow(observer, events);
      assertThat(history.violations()).as("seed %s", SEED).isEmpty();
      assertThat(history.writes()).as("writes").isGreaterThanOrEqualTo(WRITES_MIN);
    }
  }

  /** Records all that happens from now on. */
  private static void record(Client client, BlockingQueue<WatchEvent> events) {
    long now = client.kv().get("now").join().revision();
    client.watch().prefix("").from(now + 1).listen(events::add);
  }

  private interface Work {
    void run(int worker) throws Exception;
  }

  private static void inParallel(int workers, Work work) throws Exception {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      int worker = i;
      all.add(
          CompletableFuture.runAsync(
              () -> {
                try {
                  work.run(worker);
                } catch (Exception e) {
                  throw new CompletionException(e);
                }
              },
              task -> new Thread(task, "worker-" + worker).start()));
    }
    for (CompletableFuture<Void> one : all) {
      one.get(RUN.toSeconds() + 60, SECONDS);
    }
  }

  private static HoldHistory readUntilNow(Client observer, BlockingQueue<WatchEvent> events)
      throws Exception {
    // A read, because a write right after the last fault could be indeterminate.
    long last = observer.kv().get("now").join().revision();
    HoldHistory history = new HoldHistory(PLACES);
    WatchEvent event;
    do {
      event = events.poll(30, SECONDS);
      assertThat(event).as("the next event before revision %s", last).isNotNull();
      history.add(event);
    } while (event.modRevision() < last);
    return history;
  }

  private static void useAll(
      Faults faults, Random random, AtomicInteger written, BooleanSupplier isOver)
      throws Exception {
    List<String> recipes = RECIPES.keySet().stream().sorted().toList();
    try (Client client = faults.newClient()) {
      while (!isOver.getAsBoolean()) {
        try (Session session = Session.open(client, TTL).get(10, SECONDS)) {
          for (int turn = 0; turn < 10 && !isOver.getAsBoolean(); turn++) {
            use(session, recipes.get(random.nextInt(recipes.size())), written);
          }
        } catch (ExecutionException | TimeoutException e) {
          continue; // A fault has hit this worker; it goes on with another session.
        }
      }
    }
  }

  /** Writes a few times as the holder, also when the hold may be lost. */
  private static void use(Session session, String recipe, AtomicInteger written) throws Exception {
    String name = nameOf(recipe);
    var asked = requireNonNull(RECIPES.get(recipe)).apply(session, HoldHistory.QUEUES + name);
    try {
      Hold hold = asked.get(3, SECONDS);
      for (int i = 0; i < 3; i++) {
        if (write(session.client(), hold, name).get(10, SECONDS).succeeded()) {
          written.incrementAndGet();
        }
      }
      hold.release();
    } finally {
      if (!asked.cancel(true) && !asked.isCompletedExceptionally()) {
        asked.join().release();
      }
    }
  }

  private static CompletableFuture<TxnResult> write(Client client, Hold hold, String name) {
    Op put = Op.put(HoldHistory.WRITES + name, hold.key().utf8());
    return client.txn().guardedBy(hold).then(put).commit();
  }

  @Test
  void aCounterLosesNothingAndInventsNothing(TestCluster cluster) throws Exception {
    AtomicLong certain = new AtomicLong();
    AtomicLong possible = new AtomicLong();
    try (Client observer = PatientClient.of(cluster);
        Faults faults = new Faults(cluster, SEED)) {
      long end = System.nanoTime() + RUN.toNanos() / 2;
      inParallel(
          WORKERS,
          worker -> {
            try (Client client = faults.newClient()) {
              Counter counter = new Counter(client, "counter");
              while (System.nanoTime() < end) {
                countOnce(counter, certain, possible);
              }
            }
          });
      faults.stop();
      assertThat(new Counter(observer, "counter").get().join())
          .as("seed %s", SEED)
          .isBetween(certain.get(), certain.get() + possible.get());
    }
  }

  private static void countOnce(Counter counter, AtomicLong certain, AtomicLong possible)
      throws Exception {
    try {
      counter.increment().get(30, SECONDS);
      certain.incrementAndGet();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IndeterminateException) {
        possible.incrementAndGet();
      }
    }
  }

  /** Each recipe is broken on purpose, without any fault of the cluster. */
  @Test
  void theChecksFindBrokenRecipes(Client client) throws Exception {
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    record(client, events);
    try (Session session = Session.open(client, Duration.ofSeconds(30)).join()) {
      String mutex = HoldHistory.QUEUES + "mutex";
      Hold one = new Semaphore(session, mutex, 2).acquire().join();
      Hold two = new Semaphore(session, mutex, 2).acquire().join();
      write(client, two, "mutex").join();
      one.release().join();
      client.kv().put(HoldHistory.WRITES + "mutex", one.key().utf8()).join(); // Without a guard.

      ReadWriteLock lock = new ReadWriteLock(session, HoldHistory.QUEUES + "document");
      Hold writer = lock.acquireWrite().join();
      // A reader that does not wait for the writer.
      Hold reader =
          new Semaphore(session, HoldHistory.QUEUES + "document/read", 1).acquire().join();
      write(client, writer, "document").join();
      write(client, reader, "document").join();

      HoldHistory history = readUntilNow(client, events);
      assertThat(history.writes()).isEqualTo(4);
      assertThat(history.violations())
          .satisfiesExactly(
              found -> assertThat(found).contains(two.key().utf8() + " writes, with 1 before it"),
              found -> assertThat(found).contains(one.key().utf8() + ", which is gone"),
              found -> assertThat(found).contains(reader.key().utf8() + " writes, with 1"));
    }

    long acknowledged = 2;
    new Counter(client, "number").increment().join();
    // An increment that read the number before the one above and is no transaction.
    new SharedValue<>(client, "number", Codec.DECIMAL).set(1L).join();
    assertThat(new Counter(client, "number").get().join()).isLessThan(acknowledged);
  }
}
