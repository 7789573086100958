package io.cornerstone.client.internal.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.flow.Backlogs;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.history.HistoryBound;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.QuickListener;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * A user's handle of one watcher. Delivers events on the callback executor, in order.
 *
 * <p>The queue of events is bounded in number and in bytes. Above a bound, the watcher is paused at
 * the server; at half of both bounds, it is resumed. Only the client loop decides this, by the
 * current length of the queue. This class only signals that the length has crossed one of these
 * marks, so the order of the signals does not matter.
 *
 * <p>Events are delivered in units: a batch, or a revision for a {@link RevisionListener}.
 * Beginning a unit and closing share one lock, so the next revision of a closed watcher separates
 * the delivered events from the dropped ones.
 */
final class WatcherHandle implements Watcher, HistoryBound {
  private static final Log LOG = Log.of(WatcherHandle.class);
  private static final AtomicIntegerFieldUpdater<WatcherHandle> PENDING =
      AtomicIntegerFieldUpdater.newUpdater(WatcherHandle.class, "pending");
  private static final AtomicLongFieldUpdater<WatcherHandle> PENDING_BYTES =
      AtomicLongFieldUpdater.newUpdater(WatcherHandle.class, "pendingBytes");

  /** The service that runs the watcher. Thread-safe. */
  interface Owner {
    void close(WatcherHandle handle);

    /**
     * Pauses or resumes the watcher, depending on the current {@link #isFull} and {@link #hasRoom}.
     */
    void queueChanged(WatcherHandle handle);

    /** The executor for user code. */
    Executor callbacks();
  }

  private final long id;
  private final History history;
  private final WatchListener listener;
  private final Owner owner;
  private final int pendingMax;
  private final SerialTasks tasks; // Also the lock of the guarded fields.

  @GuardedBy("tasks")
  private @Nullable ClientFuture<Long> created;

  @GuardedBy("tasks")
  private @Nullable ClientFuture<WatchEnd> ended;

  @GuardedBy("tasks")
  private @Nullable WatchEnd end; // Set before the listener is notified.

  @GuardedBy("tasks")
  private boolean isEndTold; // Set after the listener's last call has returned.

  @GuardedBy("tasks")
  private long createdAt; // 0 until the watcher is created.

  @GuardedBy("tasks")
  private boolean over;

  @GuardedBy("tasks")
  private long received; // All events below this revision have been queued.

  private volatile int pending;
  private volatile long pendingBytes;
  private boolean hasWarned; // Owned by the client loop.

  // Written under the lock.
  private volatile boolean closed;
  private volatile long nextRevision;

  WatcherHandle(
      long id, History history, WatchOptions options, WatchListener listener, Owner owner) {
    this.id = id;
    this.history = history;
    this.listener = listener;
    this.owner = owner;
    this.pendingMax = options.pendingEventsMax();
    this.tasks = new SerialTasks(owner.callbacks());
  }

  long id() {
    return id;
  }

  /** The history that its start revision belongs to. */
  History history() {
    return history;
  }

  @Override
  public boolean isHistoryOver() {
    return history.end() != null;
  }

  @Override
  public CompletableFuture<Long> created() {
    synchronized (tasks) {
      if (created == null) {
        created = new ClientFuture<>(owner.callbacks());
        if (createdAt != 0) {
          created.complete(createdAt);
        } else if (end != null) {
          created.completeExceptionally(neverCreated(end));
        }
      }
      return created.copy();
    }
  }

  @Override
  public CompletableFuture<WatchEnd> ended() {
    synchronized (tasks) {
      if (ended == null) {
        ended = new ClientFuture<>(owner.callbacks());
        if (end != null && isEndTold) {
          ended.complete(end);
        }
      }
      return ended.copy();
    }
  }

  @Override
  public long nextRevision() {
    return nextRevision;
  }

  @Override
  public void close() {
    synchronized (tasks) {
      closed = true;
    }
    owner.close(this);
  }

  /** Whether too many events wait for the listener. */
  boolean isFull() {
    return pending > pendingMax || pendingBytes > bytesMax();
  }

  /** Whether so few events wait for the listener that a paused watcher can resume. */
  boolean hasRoom() {
    return pending <= pendingMax / 2 && pendingBytes <= bytesMax() / 2;
  }

  private long bytesMax() {
    return Backlogs.bytesMax(pendingMax, WatchOptions.DEFAULT.pendingEventsMax());
  }

  /** Commits to the delivery of a unit. Returns false if the watcher is closed. */
  private boolean beginUnit(WatchBatch unit) {
    synchronized (tasks) {
      if (!closed) {
        nextRevision = unit.revision() + 1;
      }
      return !closed;
    }
  }

  /**
   * Passes over revisions without events, unless an earlier event waits or may have been dropped.
   */
  private void followServer() {
    synchronized (tasks) {
      boolean isStart = nextRevision == 0;
      if (received > nextRevision && (isStart || (!closed && pending == 0))) {
        nextRevision = received;
      }
    }
  }

  /** All events below this revision have been delivered. Returns false if the watcher is closed. */
  private boolean passOver(long next) {
    synchronized (tasks) {
      if (!closed) {
        nextRevision = Math.max(nextRevision, next);
      }
      return !closed;
    }
  }

  private void deliverUnit(WatchBatch unit) {
    if (beginUnit(unit)) {
      listener.onEvents(unit);
    }
  }

  // The methods below run on the client loop.

  void movedTo(long next) {
    synchronized (tasks) {
      received = next;
      followServer();
    }
  }

  void onCreated(long revision) {
    tasks.execute(() -> {
      ClientFuture<Long> asked;
      synchronized (tasks) {
        createdAt = revision;
        asked = created;
        created = null;
      }
      if (asked != null) {
        asked.complete(revision);
      }
    });
  }

  void onEvents(ResponseHeader header, List<Event> events) {
    if (listener instanceof QuickListener) {
      deliverUnit(batch(header, events));
      return;
    }
    int waiting = PENDING.getAndAdd(this, events.size());
    // One large batch does not pause a listener that keeps up.
    long bytes = waiting == 0 ? 0 : bytesOf(events);
    long waitingBytes = PENDING_BYTES.getAndAdd(this, bytes);
    tasks.execute(() -> deliver(header, events, bytes));
    if (crosses(pendingMax, waiting, events.size()) || crosses(bytesMax(), waitingBytes, bytes)) {
      owner.queueChanged(this);
      if (waiting > 0 && !hasWarned) {
        hasWarned = true;
        LOG.warn(
            "a watcher pauses until its listener has caught up: events={} nextRevision={}",
            waiting + events.size(),
            nextRevision);
      }
    }
  }

  void onProgress(long revision) {
    tasks.execute(() -> {
      if (!closed) {
        listener.onProgress(revision);
      }
    });
  }

  /** During the call, the next revision is at least the one where the watcher resumes. */
  void onConnectionChange(boolean isConnected) {
    long resumesAt;
    synchronized (tasks) {
      resumesAt = received;
    }
    tasks.execute(() -> {
      if (passOver(resumesAt)) {
        listener.onConnectionChange(isConnected);
      }
    });
  }

  void onEnded(WatchEnd reason) {
    synchronized (tasks) {
      if (over) {
        return;
      }
      over = true;
    }
    tasks.execute(() -> end(reason));
  }

  // The methods below run on the callback executor.

  private void deliver(ResponseHeader header, List<Event> events, long bytes) {
    try {
      if (closed) {
        return;
      }
      WatchBatch batch = batch(header, events);
      if (events.size() > 1 && RevisionListener.wantsSingleRevisions(listener)) {
        deliverByRevision(batch);
      } else {
        deliverUnit(batch);
      }
    } finally {
      int left = PENDING.addAndGet(this, -events.size());
      long leftBytes = PENDING_BYTES.addAndGet(this, -bytes);
      if (left == 0) {
        followServer();
      }
      if (crosses(pendingMax / 2, left, events.size())
          || crosses(bytesMax() / 2, leftBytes, bytes)) {
        owner.queueChanged(this);
      }
    }
  }

  private void deliverByRevision(WatchBatch batch) {
    List<WatchEvent> events = batch.events();
    int from = 0;
    for (int until = 1; until <= events.size(); until++) {
      if (until == events.size()
          || events.get(until).modRevision() != events.get(from).modRevision()) {
        deliverUnit(new WatchBatch(batch.header(), events.subList(from, until)));
        from = until;
      }
    }
  }

  private void end(WatchEnd reason) {
    ClientFuture<Long> askedCreated;
    synchronized (tasks) {
      end = reason;
      askedCreated = created;
    }
    if (askedCreated != null) {
      askedCreated.completeExceptionally(neverCreated(reason)); // Has no effect if it is completed.
    }
    try {
      listener.onClosed(reason);
    } finally {
      ClientFuture<WatchEnd> askedEnded;
      synchronized (tasks) {
        isEndTold = true;
        askedEnded = ended;
      }
      if (askedEnded != null) {
        askedEnded.complete(reason);
      }
    }
  }

  /** Whether a length is within a mark without the step, and above it with the step. */
  private static boolean crosses(long mark, long length, long step) {
    return length <= mark && length + step > mark;
  }

  private static long bytesOf(List<Event> events) {
    long bytes = 0;
    for (Event event : events) {
      bytes += event.getKv().getKey().size() + event.getKv().getValue().size();
      bytes += event.getPrevKv().getValue().size();
    }
    return bytes;
  }

  private static CancellationException neverCreated(WatchEnd reason) {
    return new CancellationException("the watcher ended: " + reason);
  }

  private static WatchBatch batch(ResponseHeader header, List<Event> events) {
    List<WatchEvent> result = new ArrayList<>(events.size());
    for (Event event : events) {
      result.add(WatchWire.event(event));
    }
    return new WatchBatch(KvWire.header(header), List.copyOf(result));
  }
}
