package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.callback.Delays;
import io.cornerstone.client.internal.history.HistoryBound;
import io.cornerstone.client.internal.retry.TransientCodes;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a cache with content: lists the range in pages at one revision, watches from the next
 * revision on, and lists again if that revision is compacted or the cluster has another history.
 * Runs on the callback executor, one step at a time.
 */
final class Feed {
  private static final Bytes ZERO = KeyRange.all().rangeEnd();
  private static final long RETRY_PAUSE_MILLIS = 200;

  private final Keyspace keyspace;
  private final KeyRange range;
  private final CacheOptions options;
  private final Sink sink;
  private final Executor retries;
  private volatile boolean closed;
  private volatile @Nullable Watcher watcher;

  /** Receives the content. An exception of a method ends the feed. */
  interface Sink {
    void listed(List<KeyValue> kvs, long revision);

    void events(WatchBatch batch);

    void progress(long revision);

    /** No changes arrive until {@link #resumed} or {@link #listed}. */
    void stale(Throwable cause);

    /** Changes are missing. A list is requested after this call. */
    void gap(Throwable cause);

    /** Changes arrive again, without a gap. */
    void resumed();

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
    this.retries =
        Delays.after(
            TimeUnit.MILLISECONDS.toNanos(RETRY_PAUSE_MILLIS), keyspace.callbackExecutor());
  }

  /** Lists the range at the newest revision. */
  void list() {
    page(range, 0, new ArrayList<>());
  }

  /** Whether the watcher follows a history that has ended, and is about to report that. */
  boolean isHistoryOver() {
    return watcher instanceof HistoryBound bound && bound.isHistoryOver();
  }

  void close() {
    closed = true;
    Watcher running = watcher;
    if (running != null) {
      running.close();
    }
  }

  private void page(KeyRange rest, long revision, List<KeyValue> found) {
    if (closed) {
      return;
    }
    GetOptions page = GetOptions.DEFAULT.withRevision(revision).withLimit(options.pageSize());
    keyspace
        .kv()
        .get(rest, page)
        .whenComplete(
            (result, failure) -> {
              if (failure != null) {
                listFailed(failure instanceof CompletionException e ? e.getCause() : failure);
              } else {
                // The first page decides the revision; later headers have the current one.
                pageDone(result, revision == 0 ? result.revision() : revision, found);
              }
            });
  }

  private void pageDone(GetResult result, long revision, List<KeyValue> found) {
    found.addAll(result.kvs());
    if (result.more() && !result.kvs().isEmpty()) {
      Bytes last = result.kvs().get(result.kvs().size() - 1).key();
      page(new KeyRange(last.concat(ZERO), range.rangeEnd()), revision, found);
    } else if (!closed && accepted(() -> sink.listed(found, revision))) {
      watch(revision + 1);
    }
  }

  private void listFailed(@Nullable Throwable failure) {
    Throwable cause = failure == null ? new IllegalStateException("unknown failure") : failure;
    if (closed) {
      return;
    }
    if (cause instanceof EtcdException e && e.code() == StatusCode.CANCELLED) {
      sink.closed(); // The client was closed.
    } else if (cause instanceof CompactedException
        || (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV)) {
      retries.execute(this::list); // Compacted or restored between two pages.
    } else if (cause instanceof EtcdException e && TransientCodes.contains(e.code())) {
      sink.stale(cause);
      retries.execute(this::list);
    } else {
      sink.failed(cause);
    }
  }

  private void listAgain(Throwable cause) {
    sink.gap(cause);
    watcher = null;
    list();
  }

  private void watch(long revision) {
    Watcher started = keyspace.watch().range(range).from(revision).listen(new Events());
    watcher = started;
    if (closed) {
      started.close();
    }
  }

  /** Returns false, and ends the feed, if the sink throws. */
  private boolean accepted(Runnable delivery) {
    try {
      delivery.run();
      return true;
    } catch (RuntimeException | Error e) {
      close();
      sink.failed(e);
      return false;
    }
  }

  private final class Events implements WatchListener {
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
        sink.resumed();
      } else {
        String lost = "the connection that served the watch was lost";
        sink.stale(new EtcdException(StatusCode.UNAVAILABLE, null, lost));
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      if (closed) {
        return;
      }
      if (end instanceof WatchEnd.Compacted gap) {
        listAgain(
            new CompactedException(
                StatusCode.OUT_OF_RANGE,
                gap.nextRevision(),
                "revision " + gap.nextRevision() + " is compacted"));
      } else if (end instanceof WatchEnd.Refused refused && refused.isHistoryChange()) {
        listAgain(new EtcdException(StatusCode.DATA_LOSS, null, refused.reason()));
      } else if (end instanceof WatchEnd.Closed) {
        sink.closed();
      } else {
        sink.failed(
            new EtcdException(StatusCode.FAILED_PRECONDITION, null, "the watch ended: " + end));
      }
    }
  }
}
