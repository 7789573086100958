package io.cornerstone.client.internal.scan;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.flow.Demand;
import io.cornerstone.client.internal.flow.Drain;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.protocol.EtcdError;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The subscription of one subscriber to the keys in a range.
 *
 * <p>The next page is requested when the previous one is delivered and there is demand, so at most
 * one is in memory. All pages are read at the revision of the first, so together they are one state
 * of the store, unless the scan resumes after a compaction.
 *
 * <p>Only the drain calls the subscriber: on the callback executor, one thread at a time. Nothing
 * is read before {@code onSubscribe} has returned, so no signal overlaps it.
 */
public final class Scan implements Flow.Subscription {
  private final Pages pages;
  private final KeyRange range;
  private final ScanOptions options;
  private final Flow.Subscriber<? super KeyValue> subscriber;

  private final Demand demand = new Demand();
  private final Drain drain = new Drain(this::step, this::abort);
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicReference<@Nullable GetResult> arrived = new AtomicReference<>();
  private final AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
  private volatile @Nullable Executor executor;
  private volatile boolean cancelled;

  // Each is set before the other is read, so a request that races with the end of onSubscribe
  // advances the scan on at least one of the two threads.
  private volatile boolean subscribed;
  private volatile boolean requested;

  // Accessed by the drain only, after the first request.
  private Iterator<KeyValue> page = Collections.emptyIterator();
  private Bytes next;
  private long revision;
  private int pageSize;
  private boolean serializable;
  private boolean hasMore = true;
  private boolean fetching;
  private boolean ended;

  private Scan(
      Pages pages,
      KeyRange range,
      ScanOptions options,
      Flow.Subscriber<? super KeyValue> subscriber) {
    this.pages = pages;
    this.range = range;
    this.options = options;
    this.subscriber = subscriber;
    this.next = range.key();
    this.revision = options.revision();
    this.pageSize = options.pageSize();
    this.serializable = options.serializable();
  }

  /** Publishes the keys in a range. Each subscriber has its own pages. */
  public static Flow.Publisher<KeyValue> publisher(
      Supplier<? extends Pages> pages, KeyRange range, ScanOptions options) {
    return subscriber ->
        new Scan(pages.get(), range, options, requireNonNull(subscriber, "subscriber")).subscribe();
  }

  private void subscribe() {
    subscriber.onSubscribe(this);
    subscribed = true;
    if (requested) {
      advance();
    }
  }

  @Override
  public void request(long n) {
    demand.add(n);
    requested = true;
    if (subscribed) {
      advance();
    }
  }

  private void advance() {
    if (cancelled) {
      return;
    }
    if (started.compareAndSet(false, true)) {
      fetch();
      return;
    }
    Executor known = executor;
    if (known != null) {
      known.execute(drain);
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
    pages.cancel();
  }

  private void fetch() {
    fetching = true;
    GetOptions page = GetOptions.DEFAULT.withLimit(pageSize).withRevision(revision);
    page = options.keysOnly() ? page.withKeysOnly() : page;
    page = serializable ? page.withSerializable() : page;
    CompletableFuture<GetResult> answer = pages.page(new KeyRange(next, range.rangeEnd()), page);
    executor = answer.defaultExecutor();
    CompletableFuture<GetResult> _ = answer.whenCompleteAsync(this::answered, executor);
  }

  private void answered(@Nullable GetResult result, @Nullable Throwable failure) {
    if (failure != null
        && revision > 0
        && serializable
        && PagedRead.is(failure, EtcdError.FUTURE_REV)) {
      serializable = false; // A linearizable read waits until the member has reached the revision.
      fetch();
      return;
    }
    if (failure != null && pageSize > 1 && PagedRead.isTooLarge(failure)) {
      pageSize = Math.max(1, pageSize / 4);
      fetch();
      return;
    }
    if (failure != null
        && revision > 0
        && options.resumeAfterCompaction()
        && PagedRead.is(failure, EtcdError.COMPACTED)) {
      revision = 0;
      serializable = false; // A member that lags could lack keys that existed at the start.
      fetch();
      return;
    }
    if (failure != null) {
      failed.compareAndSet(null, withRemedy(failure));
    } else {
      arrived.set(result);
    }
    drain.run();
  }

  private Throwable withRemedy(Throwable failure) {
    if (options.revision() == 0 && Completions.unwrap(failure) instanceof CompactedException e) {
      String remedy =
          "; if the scan need not be one snapshot, use ScanOptions.withResumeAfterCompaction()";
      return new CompactedException(e.code(), e.requestedRevision(), e.getMessage() + remedy);
    }
    return failure;
  }

  /** Tells a subscriber that has thrown, so that nobody waits for its end in vain. */
  private void abort(Throwable thrown) {
    boolean awaitsEnd = !cancelled && !ended;
    cancel();
    if (awaitsEnd) {
      subscriber.onError(thrown);
    }
  }

  private void step() {
    if (cancelled || ended) {
      return;
    }
    Throwable failure = demand.misuse() != null ? demand.misuse() : failed.get();
    if (failure != null) {
      ended = true;
      pages.cancel();
      subscriber.onError(failure);
      return;
    }
    GetResult result = arrived.getAndSet(null);
    if (result != null) {
      take(result);
    }
    handOut();
    if (cancelled || page.hasNext() || fetching) {
      return;
    }
    if (!hasMore) {
      ended = true;
      subscriber.onComplete();
    } else if (demand.isPositive()) {
      fetch();
    }
  }

  private void take(GetResult result) {
    fetching = false;
    List<KeyValue> kvs = result.kvs();
    page = kvs.iterator();
    hasMore = result.more() && !kvs.isEmpty();
    if (revision == 0) {
      revision = result.header().revision();
    }
    if (hasMore) {
      next = KeyOrder.afterLast(kvs);
    }
  }

  private void handOut() {
    while (!cancelled && page.hasNext() && demand.take()) {
      subscriber.onNext(page.next());
    }
  }
}
