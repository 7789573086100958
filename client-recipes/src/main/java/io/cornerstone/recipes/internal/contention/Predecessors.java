package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a contender knows of its rivals in one queue, and which read tells more. Sends nothing
 * itself; {@link PositionRule} decides what follows from it.
 *
 * <p>A rival is a key that is older than those of the contender, and that the {@link QueueRule}
 * counts. Each rival stands for one permit. The contender is admitted if the rivals leave as many
 * permits as it wants. With 5 permits, a contender that wants 2 is admitted behind at most 3
 * rivals. A lock has one permit, so any rival blocks it.
 *
 * <p>The rivals are known in one of two ways. Usually a {@link PredecessorList} has their keys.
 * Behind the many holders of a semaphore, a {@link PredecessorCount} has only their number.
 */
final class Predecessors {
  /**
   * What a contender asks of a queue.
   *
   * @param createRevision that of the own key; 0 for a try that has no key yet
   */
  record Request(QueueRule queue, Bytes ownKey, long createRevision) {
    /** Whether the contender is admitted when all rivals are deleted, and not before. */
    boolean isExclusive() {
      return queue.permits() == 1 && !queue.readsValues();
    }

    /** The contender is admitted behind at most this many rivals. */
    int room() {
      return queue.permits() - queue.permitsWanted();
    }

    /**
     * The number of rivals that is sufficient for the decision. With one permit, one rival is. With
     * more, one rival more than permits shows that the newest one waits, too.
     */
    int rivalsNeeded() {
      return queue.permits() == 1 ? 1 : queue.permits() + 1;
    }
  }

  /**
   * A read of the queue, with the way to learn from its answer.
   *
   * @param addTo adds the read to a transaction that has one operation in each branch
   */
  record Read(UnaryOperator<Txn> addTo, Consumer<TxnResult> onAnswer) {}

  private final Request request;

  private PredecessorList list;
  private @Nullable PredecessorCount count; // If present, it replaces the list.
  private boolean mayCount = true; // Until a count has met a key that may be no rival.

  Predecessors(Request request) {
    this.request = request;
    this.list = new PredecessorList(request);
  }

  /** Begins with the result of {@link PredecessorScan#newest}, read without the own keys. */
  void start(GetResult firstPage, long readAt) {
    list.start(firstPage, readAt);
  }

  /** Begins a new reading, because the last one may be out of date, and returns its first read. */
  Read startOver() {
    if (count != null) {
      return countRead();
    }
    list = list.again();
    return list.nextRead();
  }

  /** Returns the read that an undecided reading needs. */
  Read nextRead() {
    return mayCount && isWorthCounting() ? countRead() : list.nextRead();
  }

  /**
   * Whether a count is likely to succeed, and is cheaper than further pages. Its cost grows with
   * the waiters, and that of the pages with the permits.
   */
  private boolean isWorthCounting() {
    QueueRule queue = request.queue();
    return queue.isIdentifiedByValue()
        && list.scan().otherKeys() <= 2L * queue.permits()
        && !list.scan().hasOtherValues();
  }

  private Read countRead() {
    return new Read(txn -> PredecessorCount.read(txn, request), this::addCount);
  }

  private void addCount(TxnResult seen) {
    if (seen.succeeded()) {
      count = new PredecessorCount(request, seen);
      return;
    }
    if (count != null) {
      list = list.again(); // It has missed the deletions since the first count.
    }
    count = null;
    mayCount = false;
  }

  /**
   * Removes the rivals that have left, according to a watch of the whole queue.
   *
   * @return whether the rest is certain, and the own key still exists
   */
  boolean follow(Update update) {
    boolean isCertain = update.after() <= readAt(); // Otherwise events in between are missing.
    for (WatchEvent event : update.events()) {
      boolean isRival = event instanceof WatchEvent.Put put && request.queue().isRival(put.kv());
      if (event.modRevision() > readAt() && !isRival) {
        isCertain &= remove(event) && !event.key().equals(request.ownKey());
      }
    }
    return isCertain;
  }

  /** Returns false if the event does not show whether a predecessor has left. */
  private boolean remove(WatchEvent departure) {
    if (count != null) {
      return !(departure instanceof WatchEvent.Put) && count.remove(departure);
    }
    list.remove(departure.key());
    return true;
  }

  Request request() {
    return request;
  }

  /** What the pages have shown. It is out of date while the rivals are counted. */
  PredecessorList list() {
    return list;
  }

  boolean isCounted() {
    return count != null;
  }

  boolean isDecided() {
    return count != null || list.isDecided();
  }

  boolean areAllKnown() {
    return count != null || list.areAllKnown();
  }

  /** Whether the known rivals leave room. */
  boolean areFewEnough() {
    return count != null ? count.areFewEnough() : list.areFewEnough();
  }

  /** All keys that were created up to this revision are taken into account. */
  long readAt() {
    return count != null ? count.readAt() : list.scan().readAt();
  }
}
