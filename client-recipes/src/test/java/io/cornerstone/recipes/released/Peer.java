package io.cornerstone.recipes.released;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A process that uses one version of the recipes. Both versions share these types. */
public interface Peer extends AutoCloseable {
  /** What a contender asks for. A semaphore has three permits. */
  enum Kind {
    MUTEX,
    READER,
    WRITER,
    PERMIT,
    LEADER
  }

  /** A hold. */
  record Held(long token, Runnable release) {}

  /** A delivery. */
  record Item(String payload, int deliveries, Runnable ack, Runnable nack) {}

  CompletableFuture<Held> acquire(Kind kind, String name);

  Optional<Held> tryAcquire(Kind kind, String name);

  /** Holds a mutex until a release is requested, and returns the reason of the request. */
  CompletableFuture<String> holdUntilAsked(String name);

  /** Returns whether the holder has released by itself. */
  boolean requestRelease(String name, String reason);

  long leaderToken(String name);

  /** Puts an item into a queue that delivers it at most twice. */
  void put(String queue, String payload, int priority, Duration delay);

  /** Puts an item with a deduplication key, and returns its id. */
  String putOnce(String queue, String payload, String key);

  boolean cancel(String queue, String itemId);

  CompletableFuture<Item> take(String queue);

  /** The numbers of waiting, taken, delayed and dead items. */
  List<Long> counts(String queue);

  /** Returns the dead items to the queue, and their payloads to the caller. */
  List<String> replayDead(String queue);

  CompletableFuture<Long> add(String counter, long delta);

  long count(String counter);

  /** Adds to a sharded counter, and returns its sum. */
  long addSharded(String counter, long delta);

  void register(String service, String instance);

  List<String> instances(String service);

  /** Revokes the leases of the process, as their expiry does. */
  void expire();

  @Override
  void close();

  /** Jobs and partitions. */
  interface Work extends AutoCloseable {
    /** A job with retries that runs only on request. */
    void schedule(String job, Callable<?> work);

    /** A periodic job that runs once a day. */
    void runDaily(String job, Runnable work);

    /** Outcome, attempt and detail, newest first. */
    List<String> history(String job) throws InterruptedException;

    /** Takes part in partitions. The result tells how many it owns. */
    Supplier<Integer> share(String name, int count);

    @Override
    void close();
  }

  /** A queue and timers with one name, which have a short back-off and no dead letters. */
  interface Handlers extends AutoCloseable {
    /** Puts an item, and sets a timer for now. Their payloads are "item n" and "timer n". */
    void add(int number) throws InterruptedException;

    /** Starts a consumer of each, with eight lanes. The handler gets the payloads. */
    void handle(Consumer<String> handler);

    @Override
    void close();
  }

  /** The timers with one name. */
  interface Timers extends AutoCloseable {
    void set(String key, Instant time) throws InterruptedException;

    /** The handler gets the keys. */
    void onDue(Consumer<String> handler);

    /** Reads the schedule of a timer, and returns its text. */
    String schedule(String key) throws InterruptedException;

    @Override
    void close();
  }
}
