package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.contention.Predecessors.Read;
import io.cornerstone.recipes.internal.contention.Predecessors.Request;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The rivals that one reading of the queue has found, newest first. Sends nothing itself.
 *
 * <p>A {@link PredecessorScan} supplies the keys, and the reading stops as soon as they decide. If
 * the number of all keys under the prefix leaves room, the first page is enough. A <i>check</i>
 * reads keys that are in doubt in full, if the decision depends on them.
 */
final class PredecessorList {
  /**
   * The most keys that one check reads. Each needs a condition and a read, and servers allow 128 of
   * each by default.
   */
  private static final int CHECKS_MAX = 64;

  /**
   * Room is ample if this many permits are free beyond those that the contender wants. Others are
   * unlikely to take them all within one request.
   */
  private static final int ROOM_AMPLE = 16;

  /**
   * A waiter for a lock follows all deletions if it has at most this many rivals. Their events cost
   * less than another read and a new watcher.
   */
  private static final int NEAR = 8;

  private final Request request;
  private final QueueRule rule;
  private final PredecessorScan scan;
  private final SequencedMap<Bytes, KeyValue> found = new LinkedHashMap<>();

  /**
   * The possible rivals of the last page that are not in {@link #found}. The first is in doubt,
   * unless enough rivals are found already.
   */
  private final Deque<KeyValue> candidates = new ArrayDeque<>();

  private int checks; // How many candidates the last check could read.

  PredecessorList(Request request) {
    this(request, Map.of());
  }

  private PredecessorList(Request request, Map<Bytes, KeyValue> foundBefore) {
    this.request = request;
    this.rule = request.queue();
    this.scan = new PredecessorScan(request, foundBefore);
  }

  /** Begins a new reading, in which the rivals of this one are not in doubt while unchanged. */
  PredecessorList again() {
    return new PredecessorList(request, found);
  }

  PredecessorScan scan() {
    return scan;
  }

  /** See {@link PredecessorScan#start}. */
  void start(GetResult firstPage, long readAt) {
    addCandidates(scan.start(firstPage, readAt));
  }

  /** Returns the read that an undecided list needs. */
  Read nextRead() {
    return candidates.isEmpty() ? scan.nextRead(this::addCandidates) : check();
  }

  /** The check transfers no values if none of its keys has a lease. */
  private Read check() {
    // The first check reads only as many keys as are wanted. If they turn out to be data, each
    // further check reads eight times as many.
    checks = Math.min(CHECKS_MAX, Math.max(wanted() - found.size(), 8 * checks));
    List<Bytes> keys = candidates.stream().limit(checks).map(KeyValue::key).toList();
    List<Compare> haveNoLease =
        keys.stream()
            .<Compare>map(key -> Compare.lease(key, Relation.EQUAL, LeaseId.NONE))
            .toList();
    return new Read(
        txn -> txn.when(haveNoLease).otherwise(keys.stream().map(Op::get).toList()),
        seen -> addChecked(keys.size(), seen));
  }

  private void addChecked(int keys, TxnResult seen) {
    // Each rival is kept, also beyond the wanted ones: without it, all would seem to be known.
    for (int i = 1; i <= keys; i++) {
      long created = candidates.remove().createRevision();
      if (!seen.succeeded()) {
        // A key that was created again is newer than the contender.
        seen.get(i)
            .first()
            .filter(kv -> kv.createRevision() == created && rule.isRival(kv))
            .ifPresent(kv -> found.put(kv.key(), kv));
      }
    }
    takeCertainRivals();
  }

  private void addCandidates(List<KeyValue> keys) {
    candidates.addAll(keys);
    takeCertainRivals();
  }

  private void takeCertainRivals() {
    while (found.size() < wanted() && !candidates.isEmpty() && rule.isRival(candidates.element())) {
      KeyValue rival = candidates.remove();
      found.put(rival.key(), rival);
    }
  }

  /**
   * Returns how many rivals to collect, which can be more than the decision needs. A waiter for a
   * lock wants all of them if they are few and need no further page. Otherwise it wants two, so
   * that it can watch the second.
   */
  private int wanted() {
    if (!request.isExclusive()) {
      return request.rivalsNeeded();
    }
    return !scan.hasMore() && possibleRivals() <= NEAR ? NEAR : 2;
  }

  /** Whether enough is known. Keys in doubt do not matter if there is room for all of them. */
  boolean isDecided() {
    boolean isRoomForAll = possibleRivals() <= request.room();
    return scan.hasBegun()
        && (isRoomByCount(0)
            || found.size() >= request.rivalsNeeded()
            || (!scan.hasMore() && (candidates.isEmpty() || isRoomForAll)));
  }

  /** Whether there is room even if several contenders arrive first. */
  boolean hasAmpleRoom() {
    return isRoomByCount(ROOM_AMPLE);
  }

  /** With one permit, the own keys may be more than one, or under another prefix. */
  private boolean isRoomByCount(int spare) {
    return rule.permits() > 1 && scan.otherKeys() + spare <= request.room();
  }

  /** Whether the known rivals leave room. Once {@link #isDecided} is true, this is the decision. */
  boolean areFewEnough() {
    return found.size() <= request.room();
  }

  /** Whether there are no older rivals than those that were read. */
  boolean areAllKnown() {
    return !scan.hasMore() && candidates.isEmpty();
  }

  /** The rivals that were read, newest first. */
  Collection<KeyValue> rivals() {
    return found.values();
  }

  /** How many of the keys that were read are rivals, or may be. */
  int possibleRivals() {
    return found.size() + candidates.size();
  }

  /** The oldest rival, which is a holder, if it is among those that were read. */
  Optional<KeyValue> holder() {
    return areAllKnown() && !found.isEmpty()
        ? Optional.of(found.sequencedValues().getLast())
        : Optional.empty();
  }

  /** Takes the deletion of a key after the first page into account. */
  void remove(Bytes key) {
    found.remove(key);
  }
}
