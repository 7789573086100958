package io.cornerstone.benchmarks.server;

import io.cornerstone.benchmarks.ClosedLoop.Step;
import io.cornerstone.benchmarks.Keys;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One line of the comparison: callers that each repeat a step.
 *
 * @param unitsPerStep units of work per step, such as the events that it causes
 * @param prepare creates watchers and leases, and returns the step of each caller
 */
record Load(String name, int unitsPerStep, Function<Subject, List<Step>> prepare) {
  static final int KEYS = 10_000;
  static final Bytes VALUE = randomValue();
  private static final String PREFIX = "bench/";
  static final KeyRange ALL_KEYS = KeyRange.prefix(Bytes.of(PREFIX));

  private static final int FAN_OUT = 1000;
  private static final int FILL_OUTSTANDING = 256;
  private static final Duration LEASE_TTL = Duration.ofHours(1);

  private static Bytes randomValue() {
    byte[] value = new byte[256];
    new SplittableRandom(1).nextBytes(value);
    return Bytes.of(value);
  }

  static Bytes key(int number) {
    return Bytes.of(Keys.of(PREFIX, number));
  }

  /** Writes this number of keys, each once. */
  static void fill(Subject subject, int keys) {
    repeat(keys, i -> subject.client(i).kv().put(key(i), VALUE));
  }

  /** Makes a call for each number below {@code count}, several at a time. */
  static void repeat(int count, IntFunction<CompletableFuture<?>> call) {
    Deque<CompletableFuture<?>> outstanding = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      outstanding.add(call.apply(i));
      if (outstanding.size() == FILL_OUTSTANDING) {
        outstanding.remove().join();
      }
    }
    outstanding.forEach(CompletableFuture::join);
  }

  static List<Load> all() {
    return List.of(
        put(1000),
        put(100),
        put(1),
        get(1000),
        get(100),
        get(1),
        txn(1000),
        txn(100),
        mixed(1000),
        mixed(100),
        scan(),
        fanOut(),
        manyKeys(100),
        keepAlive(100),
        keepAlive(1),
        lock(8),
        lock(1));
  }

  static Load put(int callers) {
    return calls("put", callers, (client, number) -> client.kv().put(key(number), VALUE));
  }

  static Load get(int callers) {
    return calls("linearizable get", callers, (client, number) -> client.kv().get(key(number)));
  }

  private static Load txn(int callers) {
    return calls(
        "transaction",
        callers,
        (client, number) -> {
          Bytes key = key(number);
          return client.txn().when(Compare.exists(key)).then(Op.put(key, VALUE)).commit();
        });
  }

  private static Load mixed(int callers) {
    return calls(
        "90 % get, 10 % put",
        callers,
        (client, number) ->
            number % 10 == 0
                ? client.kv().put(key(number / 10), VALUE)
                : client.kv().get(key(number)));
  }

  private static Load scan() {
    return calls("scan of 10,000 keys", 2, (client, number) -> client.kv().get(ALL_KEYS));
  }

  /** Each step makes one call with the number of a random key. */
  private static Load calls(
      String name, int callers, BiFunction<Client, Integer, CompletableFuture<?>> call) {
    return of(
        name,
        callers,
        (client, caller) -> {
          SplittableRandom random = new SplittableRandom(caller);
          return step(() -> call.apply(client, random.nextInt(KEYS)));
        });
  }

  static Load keepAlive(int callers) {
    return of(
        "keep-alive",
        callers,
        (client, caller) -> {
          LeaseId lease = client.leases().grant(LEASE_TTL).join().id();
          return step(() -> client.leases().keepAliveOnce(lease));
        });
  }

  static Load lock(int contenders) {
    return of(
        "lock and unlock",
        contenders,
        (client, caller) -> {
          LeaseId lease = client.leases().grant(LEASE_TTL).join().id();
          LockService locks = client.lockService();
          return step(
              () -> locks.lock("lock", lease).thenCompose(held -> locks.unlock(held.key())));
        });
  }

  /** A step puts one key and ends when all its watchers have the event. */
  static Load fanOut() {
    return new Load(
        "events for 1,000 watchers of one key",
        FAN_OUT,
        subject -> {
          Delivery delivery = new Delivery(FAN_OUT);
          awaitAll(FAN_OUT, i -> delivery.watch(subject.client(i), key(0)));
          Client writer = subject.client(0);
          return List.of(step(() -> delivery.put(writer, key(0))));
        });
  }

  /** Each key has one watcher. A step puts one of its caller's keys and ends with the event. */
  private static Load manyKeys(int callers) {
    int share = KEYS / callers;
    return of(
        "events for watchers of 10,000 keys",
        callers,
        (client, caller) -> {
          Delivery delivery = new Delivery(1);
          awaitAll(share, i -> delivery.watch(client, key(caller * share + i)));
          SplittableRandom random = new SplittableRandom(caller);
          return step(() -> delivery.put(client, key(caller * share + random.nextInt(share))));
        });
  }

  private static void awaitAll(int count, IntFunction<CompletableFuture<?>> start) {
    IntStream.range(0, count).mapToObj(start).toList().forEach(CompletableFuture::join);
  }

  private static Load of(String name, int callers, BiFunction<Client, Integer, Step> steps) {
    return new Load(
        String.format(Locale.ROOT, "%s, %,d outstanding", name, callers),
        1,
        subject ->
            IntStream.range(0, callers).mapToObj(i -> steps.apply(subject.client(i), i)).toList());
  }

  private static Step step(Supplier<CompletableFuture<?>> call) {
    return done -> call.get().whenComplete((result, failure) -> done.with(failure));
  }

  /** Waits for the events of one put at a time. */
  private static final class Delivery {
    private final int eventsPerPut;
    private final AtomicLong events = new AtomicLong();
    private volatile CompletableFuture<Boolean> delivered = new CompletableFuture<>();

    Delivery(int eventsPerPut) {
      this.eventsPerPut = eventsPerPut;
    }

    CompletableFuture<?> watch(Client client, Bytes key) {
      return client.watch().key(key).listen(event -> received()).created();
    }

    CompletableFuture<?> put(Client client, Bytes key) {
      CompletableFuture<Boolean> next = new CompletableFuture<>();
      delivered = next;
      return client.kv().put(key, VALUE).thenCompose(written -> next);
    }

    private void received() {
      if (events.incrementAndGet() % eventsPerPut == 0) {
        delivered.complete(true);
      }
    }
  }
}
