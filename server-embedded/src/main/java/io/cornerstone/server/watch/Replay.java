package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.watch.ClientStream.Offer;
import io.cornerstone.server.watch.Collected.Stop;
import java.util.List;
import java.util.function.Consumer;

/**
 * One bounded step through past events for a group of watchers. The store is read once for all of
 * them, and each gets its events in one response.
 */
final class Replay {
  /** Maximum number of revisions per step, and so per response; as in etcd. */
  static final int REVISIONS_MAX = 1000;

  /** A step ends after the revision that reaches this size. */
  private static final long BYTES_MAX = 2 << 20;

  /** Revisions per read, because a read in progress cannot be stopped early. */
  private static final int CHUNK_REVISIONS = 32;

  private final MvccStore store;
  private final List<Watcher> group;
  private final Collector collector;
  private final EventLimit limit;
  private final Consumer<Watcher> onEnd;

  // The last revision that was collected or is being collected, and the heap of the events.
  private long readUpTo;
  private long gatheredBytes;

  /**
   * @param onEnd is told of a watcher before it is cancelled
   */
  Replay(MvccStore store, List<Watcher> group, EventLimit limit, Consumer<Watcher> onEnd) {
    this.limit = limit;
    this.onEnd = onEnd;
    this.store = store;
    this.group = group;
    WatcherIndex index = new WatcherIndex();
    group.forEach(index::add);
    this.collector = new Collector(index, limit, group.get(0));
  }

  /**
   * Collects the events with {@code from <= revision <= until}. Stops earlier if they are large,
   * but collects at least one revision.
   *
   * @return the last revision that was collected
   * @throws io.cornerstone.server.refusal.RefusedException if a compaction overtakes the read
   */
  long read(long from, long until) {
    try {
      readUpTo = from - 1;
      while (readUpTo < until && hasRoom()) {
        readChunk(until);
      }
      return readUpTo;
    } catch (RuntimeException e) {
      forgetAll();
      throw e;
    } finally {
      group.forEach(Replay::unlink);
    }
  }

  private void readChunk(long until) {
    long chunkUpTo = store.history(readUpTo + 1, until, CHUNK_REVISIONS, this::gather);
    if (hasRoom()) {
      readUpTo = chunkUpTo;
    }
  }

  /** Completes the revision that it has begun, and begins another only if the step has room. */
  private void gather(Event event) {
    if (modRevision(event) == readUpTo || hasRoom()) {
      readUpTo = modRevision(event);
      gatheredBytes += MvccStore.EVENT_BYTES + event.getSerializedSize();
      collector.collect(new SharedEvent(store, event));
    }
  }

  /**
   * Sends a watcher its collected events and advances it past the step. Does not advance it if the
   * events were not accepted. At a revision that exceeds the limit, it changes to fragments or is
   * cancelled.
   *
   * @param revision the revision for the response header
   */
  Offer deliver(Watcher watcher, long revision) {
    Collected collected = watcher.collected;
    watcher.collected = null;
    if (collected != null && !collected.events().isEmpty()) {
      Offer offer = watcher.stream.offerEvents(watcher, revision, collected.events());
      if (offer != Offer.SENT) {
        return offer;
      }
    }
    if (collected == null || collected.stop() == Stop.NONE) {
      watcher.from = Math.max(watcher.from, readUpTo + 1);
      return Offer.SENT;
    }
    watcher.from = collected.revision();
    if (collected.stop() == Stop.DEFERRED) {
      return Offer.SENT;
    }
    ClientStream stream = watcher.stream;
    if (watcher.wantsFragments()) {
      watcher.fragments = new Fragments(watcher, stream.header(revision));
      return Offer.SENT;
    }
    onEnd.accept(watcher); // First, so that the id is free when the client sees the cancellation.
    stream.end(watcher, Responses.tooLarge(watcher.id, stream.header(watcher.from), limit));
    return Offer.ENDED;
  }

  private boolean hasRoom() {
    return gatheredBytes + collector.prevKvBytes() < BYTES_MAX;
  }

  private void forgetAll() {
    group.forEach(watcher -> watcher.collected = null);
  }

  private static void unlink(Watcher watcher) {
    watcher.next = null;
    watcher.previous = null;
  }

  private static long modRevision(Event event) {
    return event.getKv().getModRevision();
  }
}
