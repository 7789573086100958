package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.Polling;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Random ordinary work through the client and the recipes. The seed alone decides the steps, and
 * each step checks its result.
 */
final class OrdinaryWork {
  /** For results that have no deadline of their own, such as events. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final int[] VALUE_BYTES = {10, 100, 300, 20_000, 50_000, 700_000, 1_000_000};
  private static final int SINGLE_PUTS_MAX = 4000;
  private static final Codec<Integer> SIZES = Codec.of(size -> Bytes.EMPTY, Bytes::size);

  private final Client client;
  private final Size size;
  private final Random random;
  private final List<Range> ranges = new ArrayList<>();
  private String step = "";

  /** The bounds of the work: what is stored at one time, and what is requested at one time. */
  record Size(int steps, int keys, int valueBytes, int bytesInFlight) {
    static final Size FULL = new Size(12, 200_000, 64_000_000, 40_000_000);
  }

  /** Who asks for the previous values: one party at most, since the test's heap must hold them. */
  private enum Previous {
    NONE,
    WATCHER,
    CALLER
  }

  private record Range(String prefix, int keys, int valueBytes) {
    Bytes key(int index) {
      return Bytes.of(prefix + "%036d".formatted(index));
    }

    KeyRange all() {
      return KeyRange.prefix(prefix);
    }
  }

  OrdinaryWork(Client client, Size size, long seed) {
    this.client = client;
    this.size = size;
    this.random = new Random(new SplittableRandom(seed).nextLong());
  }

  /** Works on a member in this JVM. The argument is the seed. */
  public static void main(String[] arguments) {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient(ClientConfig.DEFAULT)) {
      server.ready().join();
      new OrdinaryWork(client, Size.FULL, Long.parseLong(arguments[0])).run();
    }
  }

  /** Runs all steps, and prints them. */
  void run() {
    IntStream.range(0, size.steps()).forEach(number -> step(number, () -> choose(number)));
  }

  /** Runs the largest case of each kind, whatever the seed. */
  void runLargest() {
    Range burst = new Range("burst/", 2000, 20_000);
    Range large = new Range("large/", 2000, 50_000);
    Range many = new Range("many/", 200_000, 100);
    List<Runnable> steps =
        List.of(
            () -> load(burst),
            () -> load(large),
            () -> get(large, large.keys(), false),
            () -> delete(large, Previous.NONE, true),
            () -> load(many),
            () -> delete(many, Previous.WATCHER, true),
            () -> queue("jobs", 40, 700_000, 32));
    IntStream.range(0, steps.size()).forEach(number -> step(number, steps.get(number)));
  }

  private void step(int number, Runnable work) {
    long start = System.nanoTime();
    try {
      work.run();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("step " + number + " failed: " + step, e);
    }
    System.out.printf("%d: %s, %d ms%n", number, step, (System.nanoTime() - start) / 1_000_000);
  }

  private void choose(int number) {
    int kind = random.nextInt(10);
    boolean hasRoom = freeKeys() > size.keys() / 4 && freeBytes() > size.valueBytes() / 4;
    if (ranges.isEmpty() || (hasRoom && kind < 2)) {
      int bytes = VALUE_BYTES[random.nextInt(VALUE_BYTES.length)];
      int keys = countUpTo(Math.min(freeKeys(), freeBytes() / bytes));
      load(new Range("app/prod/" + number + "/", keys, bytes));
    } else if (hasRoom && kind < 5) {
      int bytes = VALUE_BYTES[random.nextInt(VALUE_BYTES.length)];
      int items = countUpTo(Math.min(size.keys() / 200, freeBytes() / bytes));
      queue("jobs/" + number, items, bytes, countUpTo(32));
    } else if (kind % 3 == 0) {
      Range range = ranges.get(random.nextInt(ranges.size()));
      boolean isDescending = random.nextBoolean();
      get(range, countUpTo(range.keys()), isDescending);
    } else if (kind == 7) {
      getOneKeyOften(ranges.get(random.nextInt(ranges.size())));
    } else {
      Range range = ranges.remove(random.nextInt(ranges.size()));
      delete(range, Previous.values()[random.nextInt(3)], random.nextBoolean());
    }
  }

  private int freeKeys() {
    return size.keys() - ranges.stream().mapToInt(Range::keys).sum();
  }

  private int freeBytes() {
    return size.valueBytes() - ranges.stream().mapToInt(one -> one.keys * one.valueBytes).sum();
  }

  /** Half of the ranges take all the room that is left. */
  private int countUpTo(int max) {
    return random.nextBoolean() ? max : 1 + random.nextInt(max);
  }

  private void load(Range range) {
    int valueBytes = range.valueBytes();
    step = "load " + range + " beside a lock";
    ranges.add(range);
    Bytes value = Bytes.of(new byte[valueBytes]);
    int batch = range.keys() <= SINGLE_PUTS_MAX ? 1 : Math.min(128, 1_000_000 / valueBytes);
    IntFunction<CompletableFuture<?>> write =
        i ->
            batch == 1
                ? client.kv().put(range.key(i), value)
                : client
                    .txn()
                    .then(
                        IntStream.range(i * batch, Math.min(range.keys(), (i + 1) * batch))
                            .mapToObj(k -> Op.put(range.key(k), value))
                            .toList())
                    .commit();
    try (Session session = Session.open(client).join()) {
      Queue<CompletableFuture<?>> open =
          start((range.keys() + batch - 1) / batch, batch * (valueBytes + 100), write);
      new Mutex(session, "lock").acquire().join().release().join();
      open.forEach(CompletableFuture::join);
    }
  }

  /** Starts calls as fast as the bound on the bytes in flight allows, and returns the last ones. */
  private Queue<CompletableFuture<?>> start(
      int calls, int bytesEach, IntFunction<CompletableFuture<?>> call) {
    Queue<CompletableFuture<?>> open = new ArrayDeque<>();
    for (int i = 0; i < calls; i++) {
      if (open.size() >= size.bytesInFlight() / bytesEach) {
        open.remove().join();
      }
      open.add(call.apply(i).thenRun(() -> {}));
    }
    return open;
  }

  private void get(Range range, int limit, boolean isDescending) {
    step = "get " + limit + (isDescending ? " last of " : " first of ") + range;
    GetOptions options = GetOptions.DEFAULT.withLimit(limit);
    if (isDescending) {
      options = options.withSort(GetOptions.SortTarget.KEY, GetOptions.SortOrder.DESCENDING);
    }
    List<KeyValue> found = client.kv().get(range.all(), options).join().kvs();
    assertThat(found.size()).isEqualTo(limit);
    assertThat(found.get(limit - 1).key())
        .isEqualTo(range.key(isDescending ? range.keys() - limit : limit - 1));
    assertThat(found.stream().allMatch(kv -> kv.value().size() == range.valueBytes())).isTrue();
  }

  private void getOneKeyOften(Range range) {
    int calls =
        countUpTo(Math.min(size.keys() / 100, 2 * size.bytesInFlight() / range.valueBytes()));
    step = "get one key " + calls + " times of " + range;
    start(
            calls,
            range.valueBytes() + 100,
            i -> client.kv().get(range.key(0)).thenAccept(one -> assertThat(one.count()).isOne()))
        .forEach(CompletableFuture::join);
  }

  private void delete(Range range, Previous previous, boolean compacts) {
    step = "delete " + range + " with previous values for " + previous;
    AtomicLong deletions = new AtomicLong();
    Watch watch = client.watch().range(range.all()).withoutPuts();
    try (Cache<Integer> cache = Cache.open(client, range.prefix(), SIZES);
        Watcher watcher =
            (previous == Previous.WATCHER ? watch.withPrevKv() : watch)
                .listen(event -> deletions.incrementAndGet())) {
      await("the cache", cache.ready()::isDone);
      assertThat(cache.snapshot().entries().size()).isEqualTo(range.keys());
      watcher.created().join();
      long revision = deleteAll(range, previous == Previous.CALLER);
      await("the watcher", () -> deletions.get() == range.keys() || watcher.ended().isDone());
      assertThat(watcher.ended().getNow(null)).isNull();
      await("an empty cache", () -> cache.snapshot().entries().isEmpty());
      if (compacts) {
        client.kv().compact(revision).join();
      }
    }
  }

  private long deleteAll(Range range, boolean withPrevious) {
    DeleteOptions options =
        withPrevious ? DeleteOptions.DEFAULT.withPrevKv() : DeleteOptions.DEFAULT;
    DeleteResult result = client.kv().delete(range.all(), options).join();
    assertThat(result.deleted()).isEqualTo(range.keys());
    assertThat(result.prevKvs().size()).isEqualTo(withPrevious ? range.keys() : 0);
    return result.header().revision();
  }

  private void queue(String name, int items, int itemBytes, int threads) {
    step = "queue " + items + " items of " + itemBytes + " bytes for " + threads + " threads";
    Bytes payload = Bytes.of(new byte[itemBytes]);
    AtomicLong handledBytes = new AtomicLong();
    Worker.Handler<Bytes> handler =
        item -> {
          handledBytes.addAndGet(item.payload().size());
          return List.of();
        };
    try (SessionKeeper sessions = SessionKeeper.start(client, Session.TTL_DEFAULT);
        WorkQueue<Bytes> queue = new WorkQueue<>(sessions, name, Codec.BYTES)) {
      start(items, itemBytes + 100, i -> queue.put(payload)).forEach(CompletableFuture::join);
      try (Worker<Bytes> _ = Worker.start(queue, threads, handler)) {
        await("all items", () -> handledBytes.get() >= (long) items * itemBytes);
      }
      assertThat(handledBytes.get()).isEqualTo((long) items * itemBytes);
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    Polling.await(PATIENCE, what, condition);
  }
}
