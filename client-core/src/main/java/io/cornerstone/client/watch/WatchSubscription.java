package io.cornerstone.client.watch;

import io.cornerstone.client.internal.flow.Backlogs;
import io.cornerstone.client.internal.flow.Demand;
import io.cornerstone.client.internal.flow.Drain;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A watch with backpressure for one subscriber.
 *
 * <p>Batches wait in a queue until the subscriber requests them. When the queue is full, the
 * watcher is closed. When half of the queue is delivered, a new watcher starts at the revision
 * after the last queued batch. So no event is dropped; the events wait at the server.
 *
 * <p>Only the drain calls the subscriber: on the callback executor, one thread at a time.
 */
final class WatchSubscription implements Flow.Subscription {
  static final int PENDING_MAX_DEFAULT = 256;

  private final Watch watch;
  private final int pendingMax;
  private final long bytesMax;
  private final Flow.Subscriber<? super WatchBatch> subscriber;

  private final Queue<WatchBatch> pending = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final Demand demand = new Demand();
  private final Drain drain = new Drain(this::step, this::abort);
  private volatile @Nullable Executor executor;
  private volatile @Nullable QueueingListener current;
  private volatile @Nullable WatchEnd end;
  private volatile boolean cancelled;

  // Written by the listener before it sets paused; read by the drain after that.
  private long next;
  private volatile boolean paused;

  // Used by the drain only.
  private boolean ended;

  WatchSubscription(Watch watch, int pendingMax, Flow.Subscriber<? super WatchBatch> subscriber) {
    this.watch = watch;
    this.pendingMax = pendingMax;
    this.bytesMax = Backlogs.bytesMax(pendingMax, PENDING_MAX_DEFAULT);
    this.subscriber = subscriber;
  }

  void start() {
    subscriber.onSubscribe(this);
    if (cancelled) {
      return;
    }
    Watcher watcher = begin(watch);
    Executor callbacks = watcher.created().defaultExecutor();
    executor = callbacks;
    callbacks.execute(drain); // For requests that were made meanwhile.
  }

  private Watcher begin(Watch from) {
    QueueingListener listener = new QueueingListener();
    current = listener;
    Watcher watcher = from.listen(listener);
    listener.watcher.complete(watcher);
    if (cancelled) {
      watcher.close();
    }
    return watcher;
  }

  @Override
  public void request(long n) {
    demand.add(n);
    Executor callbacks = executor;
    if (callbacks != null) {
      callbacks.execute(drain);
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
    QueueingListener listener = current;
    if (listener != null) {
      listener.close();
    }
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
    Throwable wrong = demand.misuse();
    if (wrong != null) {
      ended = true;
      cancel();
      subscriber.onError(wrong);
      return;
    }
    WatchEnd over = end; // Read before the queue, whose batches came before the end.
    deliver();
    if (cancelled) {
      return;
    }
    if (paused && waiting.get() <= pendingMax / 2 && waitingBytes.get() <= bytesMax / 2) {
      paused = false;
      begin(watch.from(next));
    } else if (over != null && pending.isEmpty()) {
      ended = true;
      finish(over);
    }
  }

  private void deliver() {
    while (!cancelled && !pending.isEmpty() && demand.take()) {
      WatchBatch batch = pending.remove();
      waiting.decrementAndGet();
      waitingBytes.addAndGet(-bytesOf(batch));
      subscriber.onNext(batch);
    }
  }

  private static long bytesOf(WatchBatch batch) {
    long bytes = 0;
    for (WatchEvent event : batch.events()) {
      bytes += event.key().size() + event.prevKv().map(kv -> kv.value().size()).orElse(0);
      if (event instanceof WatchEvent.Put put) {
        bytes += put.kv().value().size();
      }
    }
    return bytes;
  }

  private void finish(WatchEnd over) {
    switch (over) {
      case WatchEnd.Closed _ -> subscriber.onComplete();
      case WatchEnd.Compacted _, WatchEnd.Refused _ ->
          subscriber.onError(new WatchEndedException(over));
    }
  }

  /** Queues the batches of one watcher, and closes it when the queue is full. */
  private final class QueueingListener implements WatchListener {
    private final CompletableFuture<Watcher> watcher = new CompletableFuture<>();
    private boolean full;

    @Override
    public void onEvents(WatchBatch batch) {
      if (cancelled) {
        return;
      }
      // One large batch does not pause a subscriber that keeps up.
      boolean isHeavy = waitingBytes.getAndAdd(bytesOf(batch)) > bytesMax;
      pending.add(batch);
      // Synthetic events may have old revisions. Their header has that of the list.
      boolean isResync = batch.events().get(0).isSynthetic();
      onProgress(isResync ? batch.header().revision() : batch.revision());
      if ((waiting.incrementAndGet() >= pendingMax || isHeavy) && !full) {
        full = true;
        close();
      }
      drain.run();
    }

    @Override
    public void onProgress(long revision) {
      next = revision + 1; // Lower than before if the cluster was restored.
    }

    @Override
    public void onClosed(WatchEnd reason) {
      if (cancelled) {
        return;
      }
      if (full) {
        paused = true;
      } else {
        end = reason;
      }
      drain.run();
    }

    void close() {
      CompletableFuture<Void> _ = watcher.thenAccept(Watcher::close);
    }
  }
}
