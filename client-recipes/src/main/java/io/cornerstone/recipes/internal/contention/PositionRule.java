package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of a contender in one queue, from the answers and events so far. Pure;
 * {@link QueuePosition} takes the steps.
 *
 * <p>The older rivals are known in one of two ways. Usually {@link Predecessors} has their keys.
 * Behind the many holders of a semaphore, a {@link PredecessorCount} has only their number.
 *
 * <p>A contender that is <i>far</i> from the front watches a few single keys, and reads again when
 * one changes. One that is <i>near</i> watches all deletions in the queue. These arrive in order
 * and include its own key, so it needs no read once it knows all predecessors. No wait depends on
 * an action of another process, which may be dead.
 */
final class PositionRule {
  enum Next {
    /** The predecessors leave room. */
    ADMIT,
    /** They leave none: watch what {@link #watch} selects. */
    WAIT,
    /** The events change nothing. */
    STAY,
    /** Send {@link #readFirstPage}, and pass the answer to {@link #onPage}. */
    READ_FIRST_PAGE,
    /** Send {@link #readNextPage}, and pass the answer to {@link #onPage}. */
    READ_NEXT_PAGE,
    /** Send {@link #readCount}, and pass the answer to {@link #onCount}. */
    READ_COUNT,
    /** Call {@link #startOver} after a pause, since a change is unlikely but possible. */
    START_OVER_SOON,
    /**
     * Watch all deletions, and then call {@link #startOver}. A waiter for a lock does so one turn
     * before its own. So its read overlaps with that turn, and the hand-over takes one round trip:
     * the release, and its event.
     */
    MOVE_UP
  }

  /**
   * What a waiting contender watches.
   *
   * @param ranges the whole queue, or single keys
   */
  record Watch(List<KeyRange> ranges, boolean hasPuts, boolean hasPrevKvs) {}

  private final QueueRule queue;
  private final Bytes ownKey;
  private final long createRevision;

  private Predecessors predecessors;
  private @Nullable PredecessorCount count; // If present, it replaces the predecessors.
  private boolean mayCount = true; // Until a count has met a key that may be no rival.

  /**
   * @param createRevision that of the own key; 0 for a try that has no key yet
   */
  PositionRule(QueueRule queue, Bytes ownKey, long createRevision) {
    this.queue = queue;
    this.ownKey = ownKey;
    this.createRevision = createRevision;
    this.predecessors = new Predecessors(queue, ownKey);
  }

  /** Begins with the result of {@link Predecessors#newest}, read without the own keys. */
  Next start(GetResult firstPage, long readAt) {
    predecessors.add(firstPage, readAt);
    return afterPages();
  }

  /** Begins a new reading, because the last one may be out of date. */
  Next startOver() {
    if (count != null) {
      return Next.READ_COUNT;
    }
    predecessors = predecessors.again();
    return Next.READ_FIRST_PAGE;
  }

  Txn readFirstPage(Txn ofOwnKey) {
    return ofOwnKey.then(predecessors.newestBefore(createRevision));
  }

  Txn readNextPage(Txn ofOwnKey) {
    return predecessors.next(ofOwnKey);
  }

  Txn readCount(Txn ofOwnKey) {
    return PredecessorCount.read(ofOwnKey, queue, createRevision);
  }

  Next onPage(TxnResult seen) {
    predecessors.add(seen);
    return afterPages();
  }

  Next onCount(TxnResult seen) {
    if (seen.succeeded()) {
      count = new PredecessorCount(queue, createRevision, seen);
      return areFewEnough() ? Next.ADMIT : Next.WAIT;
    }
    boolean arePagesStale = count != null; // They have missed the deletions since the first count.
    count = null;
    mayCount = false;
    return arePagesStale ? startOver() : afterPages();
  }

  private Next afterPages() {
    if (predecessors.isDecided()) {
      return areFewEnough() ? Next.ADMIT : Next.WAIT;
    }
    return mayCount && predecessors.isWorthCounting() ? Next.READ_COUNT : Next.READ_NEXT_PAGE;
  }

  /**
   * Selects what to watch. A rival also leaves if someone overwrites its key without the lease.
   * That is rare, and puts would double the events, so mostly only a long wait includes them.
   *
   * @param isOfSameProcess whether a key belongs to this process
   */
  Watch watch(boolean isLongWait, Predicate<KeyValue> isOfSameProcess) {
    List<KeyValue> keys;
    if (count != null) {
      keys = List.of();
    } else if (isLongWait && queue.permits() == 1) {
      keys = List.of(predecessors.rivalToWatch()); // Puts in the whole range may be data.
    } else {
      keys = predecessors.keysToWatch(isOfSameProcess);
    }
    if (keys.isEmpty()) { // A count needs the deleted key to tell a predecessor from a successor.
      return new Watch(List.of(queue.rivals()), isLongWait, count != null);
    }
    // A waiter for permits writes its key when it is admitted, and a writer when it gives way.
    boolean doPutsMatter = queue.permits() > 1 || queue.readsValues();
    return new Watch(
        keys.stream().map(kv -> KeyRange.single(kv.key())).toList(),
        isLongWait || doPutsMatter,
        false);
  }

  /**
   * Whether another watcher can take over without a read. It may deliver a deletion again, which a
   * count would subtract twice.
   */
  boolean toleratesRepeatedEvents() {
    return count == null;
  }

  /** Takes the update of a range that {@link #watch} has selected. */
  Next onUpdate(KeyRange watched, Update update, boolean isSessionAlive) {
    return watched.equals(queue.rivals()) ? whenNear(update, isSessionAlive) : whenFar(update);
  }

  private Next whenFar(Update update) {
    if (update.events().stream().anyMatch(change -> change.modRevision() > readAt())) {
      return predecessors.looksAhead() ? Next.MOVE_UP : startOver();
    }
    // The watcher cannot tell what has happened in this many revisions after the read.
    long missed = update.after() - readAt();
    if (missed > predecessors.calmRevisions()) {
      return startOver();
    }
    return missed > 0 ? Next.START_OVER_SOON : Next.STAY;
  }

  /** Removes the rivals that have left, and admits only if the room that this gives is certain. */
  private Next whenNear(Update update, boolean isSessionAlive) {
    boolean isCertain = update.after() <= readAt(); // Otherwise events in between are missing.
    for (WatchEvent event : update.events()) {
      boolean isRival = event instanceof WatchEvent.Put put && queue.isRival(put.kv());
      if (event.modRevision() > readAt() && !isRival) {
        isCertain &= remove(event) && !event.key().equals(ownKey);
      }
    }
    if (isCertain && !areFewEnough()) {
      return Next.STAY;
    }
    boolean areAllKnown = count != null || predecessors.areAllKnown();
    return isCertain && areAllKnown && isSessionAlive ? Next.ADMIT : startOver();
  }

  /** Returns false if the event does not show whether a predecessor has left. */
  private boolean remove(WatchEvent departure) {
    if (count != null) {
      return !(departure instanceof WatchEvent.Put) && count.remove(departure);
    }
    predecessors.remove(departure.key());
    return true;
  }

  private boolean areFewEnough() {
    return count != null ? count.areFewEnough() : predecessors.areFewEnough();
  }

  /** All keys that were created up to this revision are taken into account. */
  long readAt() {
    return count != null ? count.readAt() : predecessors.readAt();
  }

  /** What the pages have shown. */
  Predecessors predecessors() {
    return predecessors;
  }
}
