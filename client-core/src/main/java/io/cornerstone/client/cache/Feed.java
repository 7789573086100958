package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.history.HistoryBound;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.keys.CopyCheck;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
  private static final Duration NO_ROOM_PAUSE = Duration.ofSeconds(3);

  private final Keyspace keyspace;
  private final KeyRange range;
  private final CacheOptions options;
  private final Sink sink;
  private final Executor retries;
  private volatile boolean closed;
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
    this.retries = Environment.of(keyspace).delayed(RETRY_PAUSE);
    this.events = new Events();
  }

  /** Lists the range at the newest revision. */
  void list() {
    new Pages().read(range, 0);
  }

  /** Whether the watcher follows a history that has ended, and is about to report that. */
  boolean isHistoryOver() {
    return watcher instanceof HistoryBound bound && bound.isHistoryOver();
  }

  void close() {
    closed = true;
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

  private void listed(List<KeyValue> kvs, long revision) {
    Events next = new Events();
    events = next;
    if (accepted(() -> sink.listed(kvs, revision))) {
      accepted(() -> watch(revision + 1, next));
    }
  }

  private void listFailed(Throwable cause) {
    if (cause instanceof EtcdException e && e.code() == StatusCode.CANCELLED) {
      sink.closed(); // The client was closed.
    } else if (cause instanceof CompactedException
        || (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV)) {
      retries.execute(this::list); // Compacted or restored between two pages.
    } else if (cause instanceof EtcdException e && e.isTransient()) {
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

  /** Reads the range in pages at one revision. Reports nothing after the feed was closed. */
  private final class Pages {
    private final List<KeyValue> found = new ArrayList<>();

    void read(KeyRange rest, long revision) {
      if (closed) {
        return;
      }
      accepted(() -> request(rest, revision));
    }

    private void request(KeyRange rest, long revision) {
      GetOptions page = GetOptions.DEFAULT.withRevision(revision).withLimit(options.pageSize());
      keyspace
          .kv()
          .get(rest, page)
          .whenComplete(
              (result, failure) -> {
                if (closed) {
                  return;
                }
                if (failure != null) {
                  listFailed(Completions.unwrap(failure));
                } else {
                  // The first page decides the revision; later headers have the current one.
                  add(result, revision == 0 ? result.revision() : revision);
                }
              });
    }

    private void add(GetResult result, long revision) {
      found.addAll(result.kvs());
      if (result.more() && !result.kvs().isEmpty()) {
        Bytes last = result.kvs().get(result.kvs().size() - 1).key();
        read(new KeyRange(KeyOrder.successor(last), range.rangeEnd()), revision);
      } else {
        listed(found, revision);
      }
    }
  }

  private final class Events implements WatchListener {
    private final CompletableFuture<Watcher> own = new ParkingFuture<>();
    private final CopyCheck check =
        new CopyCheck(
            keyspace,
            range,
            options.pageSize(),
            retries,
            (cause, isOtherHistory) -> abandon(cause));
    private volatile @Nullable Throwable abandoned;

    /** Ends the watcher, so that a list follows its last call. */
    private void abandon(Throwable cause) {
      abandoned = cause;
      CompletableFuture<Void> unused = own.thenAccept(Watcher::close);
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
      } else if (end instanceof WatchEnd.Compacted gap) {
        listAgain(
            new CompactedException(
                StatusCode.OUT_OF_RANGE,
                gap.nextRevision(),
                "revision " + gap.nextRevision() + " is compacted"));
      } else if (end instanceof WatchEnd.Refused refused && refused.isHistoryChange()) {
        listAgain(new EtcdException(StatusCode.DATA_LOSS, null, refused.reason()));
      } else if (end instanceof WatchEnd.Refused refused && refused.isRevisionTooLarge()) {
        listAgain(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, refused.reason()));
      } else if (end instanceof WatchEnd.Refused refused && refused.isOutOfRoom()) {
        sink.gap(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, refused.reason()));
        watcher = null;
        LOG.warn("the cache has no watcher, and lists again after a pause: {}", refused.reason());
        Environment.of(keyspace).after(NO_ROOM_PAUSE, Feed.this::list);
      } else if (end instanceof WatchEnd.Closed) {
        sink.closed();
      } else {
        sink.failed(
            new EtcdException(StatusCode.FAILED_PRECONDITION, null, "the watch ended: " + end));
      }
    }
  }
}
