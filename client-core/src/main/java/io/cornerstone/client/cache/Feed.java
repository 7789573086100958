package io.cornerstone.client.cache;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.history.HistoryBound;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.keys.CopyCheck;
import io.cornerstone.internal.keys.CopyLoad;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a cache with content: lists the range in pages at one revision, watches from the next
 * revision on, and lists again if that revision is compacted or too large, or the cluster has
 * another history. Runs on the callback executor, one step at a time; only {@link #verify} runs
 * beside these steps.
 */
final class Feed {
  private static final Log LOG = Log.of(Feed.class);
  private static final Duration NO_ROOM_PAUSE = Duration.ofSeconds(3);

  private final Keyspace keyspace;
  private final KeyRange range;
  private final CacheOptions options;
  private final Sink sink;
  private final CopyLoad load;
  private volatile boolean closed;
  private volatile boolean listSpansFailure;
  private volatile @Nullable Watcher watcher;
  private volatile Events events;

  /** Receives the content. An exception of a method ends the feed. */
  interface Sink {
    void listed(List<KeyValue> kvs, long revision);

    void events(WatchBatch batch);

    void progress(long revision);

    /** No changes arrive until {@link #resumed} or {@link #listed}. */
    void stale(Throwable cause);

    /** Changes are missing. A list is requested after this call. */
    void gap(Throwable cause);

    /** Changes arrive again. All changes up to this revision have arrived before. */
    void resumed(long revision);

    /** The feed has ended with a failure. */
    void failed(Throwable cause);

    /** The feed has ended because the client was closed. */
    void closed();
  }

  Feed(Keyspace keyspace, KeyRange range, CacheOptions options, Sink sink) {
    this.keyspace = keyspace;
    this.range = range;
    this.options = options;
    this.sink = sink;
    this.load = new CopyLoad(keyspace, range, options.pageSize(), Long.MAX_VALUE, new Lists());
    this.events = new Events();
  }

  /** Lists the range at the newest revision. */
  void list() {
    accepted(load::start);
  }

  /** Whether the cluster may have lost its data between two pages of the last list. */
  boolean listSpansFailure() {
    return listSpansFailure;
  }

  /** Whether the watcher follows a history that has ended, and is about to report that. */
  boolean isHistoryOver() {
    return watcher instanceof HistoryBound bound && bound.isHistoryOver();
  }

  void close() {
    closed = true;
    load.close();
    events.check.close();
    Watcher running = watcher;
    if (running != null) {
      running.close();
    }
  }

  /**
   * Compares the content with the range of the cluster at the same revision, while the watcher
   * continues. Lists again if they differ, or if that revision cannot be read.
   */
  void verify(Supplier<CopyCheck.Snapshot<?>> content) {
    events.check.request(content);
  }

  private void listAgain(Throwable cause) {
    sink.gap(cause);
    watcher = null;
    list();
  }

  private void watch(long revision, Events listener) {
    Watcher started = keyspace.watch().range(range).from(revision).listen(listener);
    watcher = started;
    listener.own.complete(started);
    if (closed) {
      started.close();
    }
  }

  /** Returns false, and ends the feed, if the step throws. */
  private boolean accepted(Runnable step) {
    try {
      step.run();
      return true;
    } catch (Throwable e) {
      close();
      sink.failed(e);
      return false;
    }
  }

  private final class Lists implements CopyLoad.Listener {
    @Override
    public void onLoaded(List<KeyValue> kvs, long revision, boolean spansFailure) {
      Events next = new Events();
      events = next;
      listSpansFailure = spansFailure;
      if (accepted(() -> sink.listed(kvs, revision))) {
        accepted(() -> watch(revision + 1, next));
      }
    }

    @Override
    public void onInterrupted(Throwable cause) {
      sink.stale(cause);
    }

    @Override
    public void onFailed(Throwable cause) {
      if (cause instanceof EtcdException e && e.code() == StatusCode.CANCELLED) {
        sink.closed(); // The client was closed.
      } else {
        sink.failed(cause);
      }
    }
  }

  private final class Events implements WatchListener {
    private final CompletableFuture<Watcher> own = new ParkingFuture<>();
    private final CopyCheck check =
        new CopyCheck(
            keyspace, range, options.pageSize(), (cause, isOtherHistory) -> abandon(cause));
    private volatile @Nullable Throwable abandoned;

    /** Ends the watcher, so that a list follows its last call. */
    private void abandon(Throwable cause) {
      abandoned = cause;
      CompletableFuture<Void> _ = own.thenAccept(Watcher::close);
    }

    @Override
    public void onEvents(WatchBatch batch) {
      if (!closed) {
        accepted(() -> sink.events(batch));
      }
    }

    @Override
    public void onProgress(long revision) {
      if (!closed) {
        sink.progress(revision);
      }
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      if (closed) {
        return;
      }
      if (isConnected) {
        sink.resumed(own.isDone() ? Waiting.join(own).nextRevision() - 1 : 0);
      } else {
        String lost = "the connection that served the watch was lost";
        sink.stale(new EtcdException(StatusCode.UNAVAILABLE, null, lost));
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      check.close();
      if (closed) {
        return;
      }
      Throwable cause = abandoned;
      if (cause != null) {
        listAgain(cause);
        return;
      }
      switch (end) {
        case WatchEnd.Compacted(long next, _) ->
            listAgain(
                new CompactedException(
                    StatusCode.OUT_OF_RANGE, next, "revision " + next + " is compacted"));
        case WatchEnd.Refused refused -> onRefused(refused);
        case WatchEnd.Closed _ -> sink.closed();
      }
    }

    private void onRefused(WatchEnd.Refused refused) {
      if (refused.isHistoryChange()) {
        listAgain(new EtcdException(StatusCode.DATA_LOSS, null, refused.reason()));
      } else if (refused.isRevisionTooLarge()) {
        listAgain(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, refused.reason()));
      } else if (refused.isOutOfRoom()) {
        sink.gap(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, refused.reason()));
        watcher = null;
        LOG.warn("the cache has no watcher, and lists again after a pause: {}", refused.reason());
        Environment.of(keyspace).after(NO_ROOM_PAUSE, Feed.this::list);
      } else {
        sink.failed(
            new EtcdException(StatusCode.FAILED_PRECONDITION, null, "the watch ended: " + refused));
      }
    }
  }
}
