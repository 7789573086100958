package io.cornerstone.client.internal.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.PacedRead;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A watcher that continues after compactions, restores and too large revisions. When its plain
 * watcher ends because of one, it lists the range and starts another plain watcher at the revision
 * after the list.
 *
 * <p>All steps run one after the other: the calls of a plain watcher, those of the list, and those
 * of the next plain watcher. So the user's listener receives one call at a time, and {@link
 * KnownKeys} needs no lock. Only {@link #close} may run at any time. It shares a lock with the
 * beginning of a resync's delivery and with the start of a plain watcher, so neither follows it.
 */
final class ResyncingWatcher implements Watcher {
  private static final Log LOG = Log.of(ResyncingWatcher.class);
  private static final Bytes ZERO = KeyRange.all().rangeEnd();

  /** The functions of the client that a resyncing watcher uses. */
  interface Source {
    /** Starts a plain watcher. Start revision 0 means the current revision. */
    Watcher watch(long startRevision, History history, WatchListener listener);

    /** The current history of the cluster. */
    History history();

    /** Reads the list. */
    Kv kv();

    /** The executor for user code. */
    Executor callbacks();

    /** Reports a resync with this number of events. */
    void resynced(long revision, int events);

    /**
     * The executor for user code, with a pause before each task. Used between two attempts of a
     * list.
     */
    Executor later();
  }

  private final Source source;
  private final KeyRange listedRange;
  private final WatchOptions options;
  private final KnownKeys known;
  private final WatchListener listener;
  private final SerialTasks tasks;
  private final ClientFuture<Long> created;
  private final ClientFuture<WatchEnd> ended;
  private final AtomicBoolean over = new AtomicBoolean();
  private final Object lock = new Object();

  @GuardedBy("lock")
  private @Nullable Watcher plain; // Null during a resync.

  // Written under the lock.
  private volatile boolean closed;
  private volatile long next;

  private volatile @Nullable CompletableFuture<?> listing;
  private volatile boolean isDisconnected; // As last reported to the listener.
  private volatile boolean mayBeRestored; // The last plain watcher ended for that reason.

  ResyncingWatcher(
      Source source,
      KeyRange range,
      WatchOptions options,
      KnownKeys known,
      WatchListener listener) {
    this.source = source;
    // A watch accepts the empty key as the start of a range; a get refuses it.
    this.listedRange = range.key().isEmpty() ? new KeyRange(ZERO, range.rangeEnd()) : range;
    this.options = options;
    this.known = known;
    this.listener = listener;
    this.tasks = new SerialTasks(source.callbacks());
    this.created = new ClientFuture<>(source.callbacks());
    this.ended = new ClientFuture<>(source.callbacks());
  }

  ResyncingWatcher start(long startRevision) {
    begin(startRevision);
    return this;
  }

  @Override
  public CompletableFuture<Long> created() {
    return created.copy();
  }

  @Override
  public CompletableFuture<WatchEnd> ended() {
    return ended.copy();
  }

  @Override
  public long nextRevision() {
    synchronized (lock) {
      return plain == null ? next : plain.nextRevision();
    }
  }

  @Override
  public void close() {
    Watcher watcher;
    synchronized (lock) {
      closed = true;
      watcher = plain;
    }
    if (watcher != null) {
      watcher.close();
      return;
    }
    CompletableFuture<?> running = listing;
    if (running != null) {
      running.cancel(false);
    }
    finish(new WatchEnd.Closed());
  }

  private void begin(long from) {
    Watcher watcher;
    synchronized (lock) {
      if (closed) {
        return;
      }
      if (from > 0) {
        known.startAt(from);
      }
      watcher = source.watch(from, known.history(), new Turn());
      plain = watcher;
    }
    CompletableFuture<Void> _ = watcher.created().thenAccept(created::complete);
  }

  /** Runs a step of a resync. What it throws counts as a failure of the list. */
  private void attempt(WatchEnd gap, Runnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      listFailed(gap, e);
    }
  }

  /**
   * Lists the range.
   *
   * @param gap the end of the plain watcher
   */
  private void resync(WatchEnd gap) {
    if (closed) {
      finish(new WatchEnd.Closed());
      return;
    }
    // The comparison needs the revision of the list before the first key arrives.
    CompletableFuture<GetResult> asked =
        source.kv().get(listedRange, GetOptions.DEFAULT.withCountOnly());
    listing = asked;
    CompletableFuture<GetResult> _ =
        asked.whenCompleteAsync(
            (answer, failure) -> {
              if (failure != null) {
                listFailed(gap, failure);
              } else {
                attempt(gap, () -> list(gap, answer.header()));
              }
            },
            source.callbacks());
    if (closed) {
      asked.cancel(false);
    }
  }

  private void list(WatchEnd gap, Header header) {
    History history = source.history();
    long revision = header.revision();
    if (mayBeRestored || history != known.history()) {
      known.restoredAs(history);
    }
    KnownKeys.Comparison comparison = known.compare(next, revision);
    GetOptions pages = GetOptions.DEFAULT.withRevision(revision).withLimit(PacedRead.PAGE_KEYS_MAX);
    Listing reader = new Listing(comparison);
    PacedRead read =
        PacedRead.loading(
            source.kv(),
            Environment.around(source.callbacks()),
            listedRange,
            options.noPut() ? pages.withKeysOnly() : pages,
            reader);
    listing = reader.isComplete;
    CompletableFuture<Boolean> _ =
        reader.isComplete.whenComplete((complete, failure) -> {
          read.close();
          if (failure != null) {
            listFailed(gap, failure);
          } else if (complete) {
            attempt(gap, () -> listed(gap, comparison, header));
          } else {
            comparison.stopTracking();
            finish(gap);
          }
        });
    if (closed) {
      reader.isComplete.cancel(false);
    }
    read.start();
  }

  private void listed(WatchEnd gap, KnownKeys.Comparison comparison, Header header) {
    long revision = header.revision();
    List<WatchEvent> events = comparison.finish(!options.noPut(), !options.noDelete());
    source.resynced(revision, events.size());
    LOG.info("a watcher resynced at revision {}", revision);
    if (isDisconnected) {
      // The plain watcher has ended without a connection, and the next does not report its first.
      isDisconnected = false;
      deliver(() -> listener.onConnectionChange(true));
    }
    deliver(() -> {
      if (beginUnit(revision) && !events.isEmpty()) {
        listener.onEvents(new WatchBatch(header, events));
      }
    });
    deliver(() -> listener.onProgress(revision));
    deliver(() -> attempt(gap, () -> begin(revision + 1)));
  }

  /** Commits to the delivery of a whole resync. Returns false if the watcher is closed. */
  private boolean beginUnit(long revision) {
    synchronized (lock) {
      if (!closed) {
        next = revision + 1;
      }
      return !closed;
    }
  }

  private void listFailed(WatchEnd gap, Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    if (closed || (cause instanceof EtcdException e && e.code() == StatusCode.CANCELLED)) {
      finish(new WatchEnd.Closed());
    } else if (cause instanceof CompactedException
        // The cluster was restored during the list.
        || (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV)
        || (cause instanceof EtcdException e && e.isTransient())) {
      source.later().execute(() -> attempt(gap, () -> resync(gap)));
    } else if (cause instanceof EtcdException e) {
      finish(new WatchEnd.Refused(String.valueOf(e.getMessage()), e.error()));
    } else {
      finish(new WatchEnd.Refused(String.valueOf(cause), Optional.empty()));
    }
  }

  private void deliver(Runnable call) {
    tasks.execute(() -> {
      if (!closed && !over.get()) {
        call.run();
      }
    });
  }

  private void finish(WatchEnd end) {
    if (!over.compareAndSet(false, true)) {
      return;
    }
    tasks.execute(() -> {
      created.completeExceptionally(new CancellationException("the watcher ended: " + end));
      try {
        listener.onClosed(end);
      } finally {
        ended.complete(end);
      }
    });
  }

  /** Passes on the events of one plain watcher. */
  private final class Turn implements RevisionListener {
    @Override
    public boolean wantsSingleRevisions() {
      return RevisionListener.wantsSingleRevisions(listener);
    }

    @Override
    public void onEvents(WatchBatch batch) {
      // Also after a close, because the plain watcher has counted this batch as delivered.
      known.apply(batch);
      listener.onEvents(batch);
    }

    @Override
    public void onProgress(long revision) {
      if (!closed) {
        listener.onProgress(revision);
      }
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      if (!closed) {
        isDisconnected = !isConnected;
        listener.onConnectionChange(isConnected);
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      mayBeRestored = end instanceof WatchEnd.Refused refused && refused.isHistoryChange();
      boolean isGap =
          switch (end) {
            case WatchEnd.Compacted _ -> true;
            case WatchEnd.Refused refused -> refused.isRevisionTooLarge();
            case WatchEnd.Closed _ -> false;
          };
      if ((mayBeRestored || isGap) && known.isComplete() && !closed) {
        synchronized (lock) {
          next = end instanceof WatchEnd.Compacted gap ? gap.nextRevision() : nextRevision();
          plain = null;
        }
        attempt(end, () -> resync(end));
      } else {
        finish(closed ? new WatchEnd.Closed() : end);
      }
    }
  }

  /** Compares the listed keys. Completes with false if there are too many. */
  private static final class Listing implements PacedRead.Reader {
    final CompletableFuture<Boolean> isComplete = new ParkingFuture<>();
    private final KnownKeys.Comparison comparison;

    Listing(KnownKeys.Comparison comparison) {
      this.comparison = comparison;
    }

    @Override
    public boolean onPage(List<KeyValue> kvs) {
      for (KeyValue kv : kvs) {
        if (!comparison.add(kv)) {
          isComplete.complete(false);
          return false;
        }
      }
      return true;
    }

    @Override
    public void onFailed(Throwable cause) {
      isComplete.completeExceptionally(cause);
    }

    @Override
    public void onEnd(long revision) {
      isComplete.complete(true);
    }
  }
}
