package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A local copy of a range of keys, with decoded values, that a watch keeps up to date.
 *
 * <pre>{@code
 * try (Cache<String> config = Cache.open(client, "config/", Codec.TEXT)) {
 *   config.ready().join();
 *   Optional<CacheEntry<String>> color = config.get("config/color"); // Sends no request.
 *   config.get("config/color", Freshness.linearizable()).join(); // As current as a get.
 * }
 * }</pre>
 *
 * <p>The cache reads the range at one revision and then applies the events from the next revision
 * on. All changes of a revision become visible together. While the connection is lost, the cache is
 * {@link CacheState.Stale}; then it continues at the next revision. If that revision is compacted
 * meanwhile, the cache reads the range again and reports the difference to its listeners, marked as
 * {@link CacheChange#resynced()}. It does the same if the cluster was restored from a backup or has
 * lost its data; its revision, and those of its entries, may then go back. To notice that, it
 * compares its whole range with the cluster after each reconnection.
 *
 * <p><b>Freshness</b> is chosen for each read: see {@link Freshness}. A read that waits fails with
 * {@code DEADLINE_EXCEEDED} after {@link CacheOptions#readTimeout()}, or the call timeout.
 *
 * <p><b>Decoding.</b> If the codec throws for a value, the cache reports it to {@link
 * CacheListener#onUndecodable} and logs a warning. It keeps the last version of the key that it
 * could decode, with the {@code modRevision} of that version. If there is none, the key is missing.
 * This applies to reads of every freshness.
 *
 * <p>Thread-safe. Futures complete and listeners run on the callback executor.
 *
 * @param <V> the type of the values
 */
public final class Cache<V> implements AutoCloseable {
  private static final Log LOG = Log.of(Cache.class);

  private final KeyRange range;
  private final Executor executor;
  private final ClientFuture<Cache<V>> ready;
  private final Feed feed;
  private final Proof proof;
  private final FreshReads<V> reads;

  private final Object lock = new Object();
  // The fields below are guarded by the lock.
  private final CacheContent<V> content;
  private final Set<Waiter<V>> waiters = new LinkedHashSet<>();
  private final List<ListenerQueue<V>> listeners = new ArrayList<>();
  private CacheState state = new CacheState.Starting();

  /** A read that waits until the content satisfies it. */
  private record Waiter<V>(
      Predicate<CacheContent<V>> isSatisfied,
      Function<CacheContent<V>, Runnable> completion,
      Consumer<Throwable> fail) {}

  private Cache(Keyspace keyspace, KeyRange range, Codec<V> codec, CacheOptions options) {
    this.range = range;
    this.executor = keyspace.callbackExecutor();
    this.content = new CacheContent<>();
    this.ready = new ClientFuture<>(executor);
    Updates updates = new Updates(codec);
    this.feed = new Feed(keyspace, range, options, updates);
    this.proof = new Proof(lock, content, feed, () -> updates.progress(0)); // Wakes the reads.
    this.reads = new FreshReads<>(keyspace, range, options.readTimeout(), proof, new ReadContent());
  }

  /** Opens a cache of the keys that begin with a prefix. */
  public static <V> Cache<V> open(Keyspace keyspace, String prefix, Codec<V> codec) {
    return open(keyspace, KeyRange.prefix(prefix), codec, CacheOptions.DEFAULT);
  }

  /** Opens a cache of a range and starts to fill it. */
  public static <V> Cache<V> open(
      Keyspace keyspace, KeyRange range, Codec<V> codec, CacheOptions options) {
    Cache<V> cache =
        new Cache<>(
            requireNonNull(keyspace, "keyspace"),
            requireNonNull(range, "range"),
            requireNonNull(codec, "codec"),
            requireNonNull(options, "options"));
    cache.executor.execute(cache.feed::list);
    return cache;
  }

  /** Completes with this cache when it is filled. Fails if the cache ends before. */
  public CompletableFuture<Cache<V>> ready() {
    return ready.copy();
  }

  /** The current state. */
  public CacheState state() {
    synchronized (lock) {
      return state;
    }
  }

  /** The revision of the local content; 0 until the cache is filled. */
  public long revision() {
    synchronized (lock) {
      return content.revision();
    }
  }

  /**
   * Reads a key from the local content.
   *
   * @throws IllegalStateException if the cache is not filled yet, has failed or is closed
   * @throws IllegalArgumentException if the key is outside the range of the cache
   */
  public Optional<CacheEntry<V>> get(Bytes key) {
    requireInside(key);
    synchronized (lock) {
      requireReadable();
      return content.get(key);
    }
  }

  /** Reads a key from the local content; see {@link #get(Bytes)}. */
  public Optional<CacheEntry<V>> get(String key) {
    return get(Bytes.of(requireNonNull(key, "key")));
  }

  /**
   * Returns all entries at one revision, from the local content.
   *
   * @throws IllegalStateException if the cache is not filled yet, has failed or is closed
   */
  public CacheSnapshot<V> snapshot() {
    synchronized (lock) {
      requireReadable();
      return content.snapshot();
    }
  }

  /**
   * Reads a key with the requested freshness. Waits until the cache is filled.
   *
   * @throws IllegalArgumentException if the key is outside the range of the cache
   */
  public CompletableFuture<Optional<CacheEntry<V>>> get(Bytes key, Freshness freshness) {
    requireInside(key);
    return reads.read(KeyRange.single(key), freshness, c -> c.get(key));
  }

  /** Reads a key with the requested freshness; see {@link #get(Bytes, Freshness)}. */
  public CompletableFuture<Optional<CacheEntry<V>>> get(String key, Freshness freshness) {
    return get(Bytes.of(requireNonNull(key, "key")), freshness);
  }

  /** Returns all entries with the requested freshness. Waits until the cache is filled. */
  public CompletableFuture<CacheSnapshot<V>> snapshot(Freshness freshness) {
    return reads.read(range, freshness, CacheContent::snapshot);
  }

  /**
   * Adds a listener. It receives the whole content first, when the cache is filled, and then each
   * change once, unless it {@linkplain CacheListener falls far behind}.
   *
   * @return removes the listener when closed; the calls that wait for it still arrive
   */
  public Registration listen(CacheListener<V> listener) {
    ListenerQueue<V> queue = new ListenerQueue<>(requireNonNull(listener, "listener"), executor);
    synchronized (lock) {
      CacheState now = state;
      if (isFilled()) {
        queue.addContent(content.snapshot());
      }
      if (now.isFinal()) {
        queue.addState(now);
      } else {
        listeners.add(queue);
      }
    }
    queue.flush();
    return () -> {
      synchronized (lock) {
        listeners.remove(queue);
      }
    };
  }

  /**
   * Ends the cache. Waiting reads fail; listeners get their backlog. Does nothing when repeated.
   */
  @Override
  public void close() {
    feed.close();
    end(
        new CacheState.Closed(),
        new EtcdException(StatusCode.CANCELLED, null, "the cache is closed"));
  }

  /** See {@link FreshReads.Content#await}. */
  private <R> boolean await(
      Predicate<CacheContent<V>> isSatisfied,
      Function<CacheContent<V>, R> answer,
      ClientFuture<R> result,
      boolean mayWait) {
    Runnable completion;
    synchronized (lock) {
      if (state.isFinal()) {
        IllegalStateException failure = unreadable();
        completion = () -> result.fail(failure);
      } else if (isFilled() && isSatisfied.test(content)) {
        R found = answer.apply(content);
        completion = () -> result.succeed(found);
      } else {
        if (mayWait) {
          addWaiter(
              new Waiter<>(isSatisfied, c -> succeed(result, answer.apply(c)), result::fail),
              result);
        }
        return false;
      }
    }
    completion.run();
    return true;
  }

  /** Must hold the lock. The waiter is removed when the result is completed or cancelled. */
  private void addWaiter(Waiter<V> waiter, ClientFuture<?> result) {
    waiters.add(waiter);
    result.whenComplete((answer, failure) -> {
      synchronized (lock) {
        waiters.remove(waiter);
      }
    });
  }

  private static <R> Runnable succeed(ClientFuture<R> result, R answer) {
    return () -> result.succeed(answer);
  }

  private boolean isFilled() {
    return content.revision() > 0;
  }

  private void requireInside(Bytes key) {
    if (!range.contains(requireNonNull(key, "key"))) {
      throw new IllegalArgumentException("the key is outside the range of this cache: " + key);
    }
  }

  private void requireReadable() {
    if (state.isFinal()) {
      throw unreadable();
    }
    if (!isFilled()) {
      throw new IllegalStateException("the cache is not filled yet; see ready()");
    }
  }

  private IllegalStateException unreadable() {
    return state instanceof CacheState.Failed failed
        ? new IllegalStateException("the cache has failed", failed.cause())
        : new IllegalStateException("the cache is closed");
  }

  private void end(CacheState last, Throwable cause) {
    List<Waiter<V>> left;
    synchronized (lock) {
      if (state.isFinal()) {
        return;
      }
      moveTo(last);
      left = List.copyOf(waiters);
      waiters.clear();
    }
    flush();
    left.forEach(waiter -> waiter.fail().accept(cause));
    ready.fail(cause);
  }

  /** Must hold the lock. */
  private void moveTo(CacheState next) {
    if (!state.equals(next) && !state.isFinal()) {
      state = next;
      listeners.forEach(queue -> queue.addState(next));
    }
  }

  /** Must hold the lock. Returns the completions to run after the lock is released. */
  private List<Runnable> satisfied() {
    List<Runnable> completions = new ArrayList<>();
    for (Iterator<Waiter<V>> i = waiters.iterator(); i.hasNext(); ) {
      Waiter<V> waiter = i.next();
      if (waiter.isSatisfied().test(content)) {
        i.remove();
        completions.add(waiter.completion().apply(content));
      }
    }
    return completions;
  }

  private void flush() {
    List<ListenerQueue<V>> all;
    synchronized (lock) {
      all = List.copyOf(listeners);
    }
    all.forEach(ListenerQueue::flush);
  }

  /** Gives reads access to the content. */
  private final class ReadContent implements FreshReads.Content<V> {
    @Override
    public CacheContent.Position position() {
      synchronized (lock) {
        return content.position();
      }
    }

    @Override
    public boolean isHistoryOver() {
      return feed.isHistoryOver();
    }

    @Override
    public <R> boolean await(
        Predicate<CacheContent<V>> isSatisfied,
        Function<CacheContent<V>, R> answer,
        ClientFuture<R> result,
        boolean mayWait) {
      return Cache.this.await(isSatisfied, answer, result, mayWait);
    }
  }

  /** Applies the updates of the feed. */
  private final class Updates implements Feed.Sink {
    private final Codec<V> codec;

    Updates(Codec<V> codec) {
      this.codec = codec;
    }

    @Override
    public void gap(Throwable cause) {
      synchronized (lock) {
        content.gap();
      }
      stale(cause);
    }

    @Override
    public void listed(List<KeyValue> kvs, long revision) {
      DecodedValues<V> values = DecodedValues.of(codec, lackingAmong(kvs));
      List<CacheContent.Undecodable> undecodable;
      List<Runnable> completions;
      synchronized (lock) {
        if (state.isFinal()) {
          return;
        }
        boolean isFirst = !isFilled();
        List<CacheChange<V>> changes = content.replace(kvs, revision, values);
        proof.listed();
        undecodable = content.takeUndecodable();
        if (isFirst) {
          listeners.forEach(queue -> queue.addContent(content.snapshot()));
          report(List.of(), undecodable, 0);
        } else {
          report(changes, undecodable, values.bytes());
        }
        moveTo(new CacheState.Current());
        completions = satisfied();
      }
      log(undecodable);
      flush();
      completions.forEach(Runnable::run);
      ready.succeed(Cache.this);
      proof.pursue();
    }

    @Override
    public void events(WatchBatch batch) {
      DecodedValues<V> values = DecodedValues.of(codec, batch);
      List<CacheContent.Undecodable> undecodable;
      List<Runnable> completions;
      synchronized (lock) {
        if (state.isFinal()) {
          return;
        }
        List<CacheChange<V>> changes = content.apply(batch, values);
        proof.applied();
        undecodable = content.takeUndecodable();
        report(changes, undecodable, values.bytes());
        completions = satisfied();
      }
      log(undecodable);
      flush();
      completions.forEach(Runnable::run);
      proof.pursue();
    }

    @Override
    public void progress(long revision) {
      List<Runnable> completions;
      synchronized (lock) {
        content.progress(revision);
        completions = satisfied();
      }
      completions.forEach(Runnable::run);
    }

    @Override
    public void stale(Throwable cause) {
      synchronized (lock) {
        proof.disconnected();
        if (isFilled()) {
          moveTo(new CacheState.Stale(content.revision(), cause));
        }
      }
      flush();
    }

    @Override
    public void resumed(long revision) {
      List<Runnable> completions;
      synchronized (lock) {
        proof.reconnected();
        content.progress(revision);
        if (isFilled()) {
          moveTo(new CacheState.Current());
        }
        completions = satisfied();
      }
      flush();
      completions.forEach(Runnable::run);
      proof.pursue();
    }

    @Override
    public void failed(Throwable cause) {
      if (ready.isDone()) { // Otherwise it has the failure.
        LOG.warn("a cache has failed, and receives no further changes", cause);
      }
      end(new CacheState.Failed(cause), cause);
    }

    @Override
    public void closed() {
      close();
    }

    private List<KeyValue> lackingAmong(List<KeyValue> kvs) {
      synchronized (lock) {
        return kvs.stream().filter(content::lacks).toList();
      }
    }

    private void log(List<CacheContent.Undecodable> versions) {
      if (!versions.isEmpty()) {
        LOG.warn(
            "a cache cannot decode {} values and keeps the previous ones: firstRevision={}",
            versions.size(),
            versions.get(0).modRevision());
      }
    }

    private void report(
        List<CacheChange<V>> changes, List<CacheContent.Undecodable> undecodable, long bytes) {
      List<CacheChange<V>> copy = List.copyOf(changes);
      listeners.forEach(queue -> queue.addChanges(copy, undecodable, bytes));
    }
  }
}
