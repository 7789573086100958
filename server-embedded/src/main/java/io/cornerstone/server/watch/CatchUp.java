package io.cornerstone.server.watch;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.watch.ClientStream.Offer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Reads past events for the watchers that are behind. Runs on the catch-up executor only.
 *
 * <p>The watchers wait in a queue. A step takes the first one and reads at most {@link
 * Replay#REVISIONS_MAX} revisions from its position. Watchers near the head of the queue whose next
 * revision is in the same window join the step. Afterwards they return to the tail of the queue or,
 * if they have reached the current revision, to the apply executor. A watcher that is far behind
 * thus does not delay the others, and many watchers at the same position share one read.
 *
 * <p>Watchers of a stream that accepts no events are parked with the stream until the client reads
 * again; nothing is read for them meanwhile.
 */
final class CatchUp {
  /** Maximum number of watchers examined per step; as in etcd. */
  private static final int GROUP_MAX = 512;

  /** Receives watchers that leave the queue. Called on the catch-up executor. */
  interface Listener {
    /** These watchers have reached the current revision. The listener becomes their owner. */
    void caughtUp(List<Watcher> watchers);

    /** The next revision of this watcher is compacted or too large; it is about to be canceled. */
    void ending(Watcher watcher);
  }

  private final SerialExecutor executor;
  private final EventLimit limit;
  private final int fragmentBytesMax;
  private final Listener listener;
  private final ArrayDeque<Watcher> queue = new ArrayDeque<>();
  private MvccStore store;
  private boolean stepPending;
  private volatile boolean closed;

  // Set when the store turns out to be closed, until it is replaced.
  private boolean waitsForStore;

  CatchUp(
      SerialExecutor executor,
      MvccStore store,
      EventLimit limit,
      int fragmentBytesMax,
      Listener listener) {
    this.fragmentBytesMax = fragmentBytesMax;
    this.limit = limit;
    this.executor = executor;
    this.store = store;
    this.listener = listener;
  }

  /** Takes ownership of watchers; {@code from} is the next revision of each. */
  void add(Collection<Watcher> watchers) {
    queue.addAll(watchers);
    scheduleStep();
  }

  /** The client of this stream reads again. */
  void ready(ClientStream stream) {
    List<Watcher> waiting = stream.unpark();
    if (!waiting.isEmpty()) {
      add(waiting);
    }
  }

  /** Drops the parked watchers of a closed stream. Those in the queue are dropped at their turn. */
  void closed(ClientStream stream) {
    stream.unpark();
  }

  /** Continues with another store. */
  void replaceStore(MvccStore replacement) {
    store = replacement;
    waitsForStore = false;
    scheduleStep();
  }

  /** Stops all work. Any thread. */
  void close() {
    closed = true;
  }

  private void scheduleStep() {
    if (!stepPending && !waitsForStore && !closed && !queue.isEmpty()) {
      stepPending = true;
      executor.execute(this::step);
    }
  }

  private void step() {
    stepPending = false;
    if (closed) {
      return;
    }
    try {
      long present = store.currentRevision();
      List<Watcher> group = nextGroup(present);
      if (!group.isEmpty()) {
        advance(group, present);
      }
    } catch (Engine.ClosedEngineException e) {
      waitsForStore = true; // Either a replacement follows or the member is stopping.
    }
    scheduleStep();
  }

  /** Takes the first watcher that can be served, and those that can share its read. */
  private List<Watcher> nextGroup(long present) {
    List<Watcher> group = new ArrayList<>();
    List<Watcher> others = new ArrayList<>();
    for (int looks = 0; looks < GROUP_MAX && !queue.isEmpty(); looks++) {
      Watcher watcher = queue.remove();
      if (!isServable(watcher)) {
        continue;
      }
      if (group.isEmpty() || sharesRead(watcher, group.get(0), present)) {
        group.add(watcher);
      } else {
        others.add(watcher);
      }
    }
    for (int i = others.size() - 1; i >= 0; i--) {
      queue.addFirst(others.get(i)); // Keep their positions.
    }
    return group;
  }

  private static boolean sharesRead(Watcher watcher, Watcher first, long present) {
    long afterWindow = Math.min(first.from + Replay.REVISIONS_MAX, present + 1);
    return watcher.fragments == null
        && first.fragments == null
        && watcher.from >= first.from
        && watcher.from <= afterWindow;
  }

  /** Filters out watchers that have ended, are compacted or are blocked. */
  private boolean isServable(Watcher watcher) {
    ClientStream stream = watcher.stream;
    if (!stream.isLive(watcher)) {
      return false;
    }
    long compactRevision = store.compactRevision();
    if (watcher.from < compactRevision) {
      // Notify the listener first, so that the id is free by the time the client sees the
      // cancellation.
      listener.ending(watcher);
      // etcd leaves the revision of this header at 0.
      stream.end(watcher, Responses.compacted(watcher.id, stream.header(0), compactRevision));
      return false;
    }
    if (!stream.isWritable(watcher)) {
      stream.park(watcher);
      return false;
    }
    return true;
  }

  private void advance(List<Watcher> group, long present) {
    Watcher first = group.get(0);
    Replay replay = new Replay(store, group, limit, listener::ending);
    Offer fragment = null;
    try {
      if (first.fragments == null) {
        replay.read(first.from, Math.min(present, first.from + Replay.REVISIONS_MAX - 1));
      } else {
        fragment = first.fragments.sendNext(store, fragmentBytesMax);
      }
    } catch (RefusedException e) {
      if (e.error() != EtcdError.COMPACTED) {
        throw e;
      }
      // A compaction has overtaken the read. The next step cancels the affected watchers.
      queue.addAll(group);
      return;
    } catch (Engine.ClosedEngineException e) {
      queue.addAll(group);
      throw e;
    }
    List<Watcher> caughtUp = new ArrayList<>();
    for (Watcher watcher : group) {
      Offer offer = fragment == null ? replay.deliver(watcher, present) : fragment;
      if (offer == Offer.BLOCKED) {
        watcher.stream.park(watcher);
      } else if (offer == Offer.SENT && watcher.from > present) {
        caughtUp.add(watcher);
      } else if (offer == Offer.SENT) {
        queue.add(watcher);
      }
    }
    if (!caughtUp.isEmpty()) {
      listener.caughtUp(caughtUp);
    }
  }
}
