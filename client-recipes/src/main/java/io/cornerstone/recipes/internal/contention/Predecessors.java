package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.ephemeral.ContenderSearch;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a contender is admitted, and otherwise which rivals it waits for. Pure.
 *
 * <p>A rival is a key that is older than those of the contender, and that the {@link QueueRule}
 * counts. Each rival stands for one permit. The contender is admitted if the rivals leave as many
 * permits as it wants. With 5 permits, a contender that wants 2 is admitted behind at most 3
 * rivals. A lock has one permit, so any rival blocks it.
 *
 * <p>This class reads the rivals in pages, newest first, and stops as soon as it can decide. If the
 * number of all keys under the prefix leaves room, the first page is enough.
 *
 * <p>Pages have no values unless the rule needs them, and on etcd 3.7 they then have no leases
 * either. A key that has the name of a rival and shows no lease is therefore <i>in doubt</i>: it
 * may be data. A <i>check</i> reads such keys in full if the decision depends on them. If the
 * prefix has much data, a {@link ContenderSearch} replaces the further pages.
 */
final class Predecessors {
  /**
   * The size of the first page, which each acquisition reads, so it is small. One key would do for
   * a lock if the prefix had only contenders. The others save a second request if it has a little
   * data.
   */
  private static final int PAGE_FIRST = 8;

  /**
   * The usual least size of the following pages. The server scans the whole prefix for each page,
   * so a few large pages cost less than many small ones.
   */
  private static final int PAGE_NEXT = 1_000;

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
   * The most keys that one contender watches one by one. Each costs a watcher, so a contender that
   * would need more watches all deletions in the queue.
   */
  private static final int WATCHES_MAX = 16;

  /** A watch of one key costs about as many messages as this number of events. */
  private static final int EVENTS_PER_WATCH = 4;

  /**
   * A waiter for a lock follows all deletions if it has at most this many rivals. Their events cost
   * less than another read and a new watcher.
   */
  private static final int NEAR = 8;

  private final QueueRule rule;
  private final @Nullable Bytes ownKey;
  private final int room; // The contender is admitted behind at most this many rivals.
  private final Map<Bytes, KeyValue> found = new LinkedHashMap<>(); // Newest first.

  /** The rivals that the previous reading of the queue has found. */
  private Map<Bytes, KeyValue> foundBefore = Map.of();

  private long readAt; // The revision of the first page; 0 before it.
  private int ownKeys; // How many keys of the contender the first page counts.

  /** How many other keys the first page has counted under the prefix, of any age and kind. */
  private long otherKeys;

  /**
   * The possible rivals of the last page that are not in {@link #found}. The first is in doubt,
   * unless enough rivals are found already.
   */
  private final Deque<KeyValue> candidates = new ArrayDeque<>();

  private boolean hasOtherValues; // A page has shown a key without the value of the rule.
  private int checks; // How many candidates the last check has read.
  private @Nullable Op nextPage; // Null after the last page.

  private long nextRevision; // The newest create revision of the next page.
  private boolean hasSeenData;
  private long scannedData; // Positive once a search has begun.

  private @Nullable ContenderSearch search;

  /**
   * @param ownKey null if the contender has none
   */
  Predecessors(QueueRule rule, @Nullable Bytes ownKey) {
    this.rule = rule;
    this.ownKey = ownKey;
    this.room = rule.permits() - rule.permitsWanted();
  }

  /** Begins a new reading, in which the rivals of this one are not in doubt while unchanged. */
  Predecessors again() {
    Predecessors next = new Predecessors(rule, ownKey);
    next.foundBefore = found;
    return next;
  }

  /** Reads the newest keys, before those of the contender exist. */
  static Op newest(QueueRule rule) {
    return read(rule, GetOptions.DEFAULT, PAGE_FIRST);
  }

  /** Reads the newest keys that were created before those of the contender. */
  Op newestBefore(long revision) {
    ownKeys = rule.permitsWanted();
    return before(revision, PAGE_FIRST);
  }

  /**
   * Adds the next reads to a transaction that has one operation in each branch: a check of the keys
   * in doubt, or else the next page. The check transfers no values if none of its keys has a lease.
   */
  Txn next(Txn txn) {
    if (candidates.isEmpty()) {
      if (scannedData == 0 && hasSeenData && otherKeys > (long) PAGE_FIRST * needed()) {
        scannedData = otherKeys;
        search = new ContenderSearch(rule.rivalPrefixes(), nextRevision, ownKey);
      }
      return search == null ? txn.then(requireNonNull(nextPage)) : txn.then(search.next());
    }
    // The first check reads only as many keys as are wanted. If they turn out to be data, each
    // further check reads eight times as many.
    checks = Math.min(CHECKS_MAX, Math.max(wanted() - found.size(), 8 * checks));
    List<Bytes> keys = candidates.stream().limit(checks).map(KeyValue::key).toList();
    return txn.when(
            keys.stream().map(key -> Compare.lease(key, Relation.EQUAL, LeaseId.NONE)).toList())
        .otherwise(keys.stream().map(Op::get).toList());
  }

  private static long lastRevision(GetResult page) {
    List<KeyValue> keys = page.kvs();
    return keys.getLast().createRevision();
  }

  private Op before(long revision, int limit) {
    return read(rule, GetOptions.DEFAULT.withCreateRevision(0, revision - 1), limit);
  }

  /**
   * The number of older rivals that is sufficient for the decision. With one permit, one rival is.
   * With more, one rival more than permits shows that the newest one waits, too.
   */
  private int needed() {
    return rule.permits() == 1 ? 1 : rule.permits() + 1;
  }

  /**
   * Returns how many rivals to collect, which can be more than {@link #needed}. A waiter for a lock
   * wants all of them if they are few and need no further page. Otherwise it wants two, for {@link
   * #rivalToWatch}.
   */
  private int wanted() {
    if (!isExclusive()) {
      return needed();
    }
    return nextPage == null && found.size() + candidates.size() <= NEAR ? NEAR : 2;
  }

  /** Whether the contender is admitted when all rivals are deleted, and not before. */
  private boolean isExclusive() {
    return rule.permits() == 1 && !rule.readsValues();
  }

  private static Op read(QueueRule rule, GetOptions filter, int limit) {
    GetOptions options =
        filter.withLimit(limit).withSort(SortTarget.CREATE_REVISION, SortOrder.DESCENDING);
    return Op.get(rule.rivals(), rule.readsValues() ? options : options.withKeysOnly());
  }

  /** Adds the result of {@link #newestBefore} or {@link #next}, after one other operation. */
  void add(TxnResult seen) {
    if (search != null) {
      addSearched(search, seen);
      return;
    }
    if (candidates.isEmpty()) {
      add(seen.get(1), seen.revision());
      return;
    }
    // Each rival is kept, also beyond the wanted ones: without it, all would seem to be known.
    for (int i = 1; i <= checks && !candidates.isEmpty(); i++) {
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

  private void addSearched(ContenderSearch running, TxnResult seen) {
    running.add(seen, 1);
    if (running.isFutile()) {
      search = null;
    } else if (running.isDone()) {
      nextPage = null;
      running.found().stream().filter(rule::isRival).forEach(candidates::add);
      takeCertainRivals();
    }
  }

  /** How many keys the server scans for each request, if most of them are data; otherwise 0. */
  long scannedData() {
    return scannedData;
  }

  /**
   * Adds a page.
   *
   * @param seenAt the revision at which it was read
   */
  void add(GetResult page, long seenAt) {
    int nextSize = Math.max(PAGE_NEXT, 2 * page.kvs().size());
    if (readAt == 0) {
      readAt = seenAt;
      otherKeys = page.count() - ownKeys;
      nextSize = rule.permits() > 1 ? needed() + PAGE_FIRST : nextSize;
    }
    // One transaction can create several keys, and the page may have ended between them. So the
    // next page includes all keys of the last revision of this one.
    long end = page.more() ? lastRevision(page) : 0;
    nextRevision = end;
    nextPage = page.more() ? before(end + 1, nextSize) : null;
    for (KeyValue read : page.kvs()) {
      KeyValue known = foundBefore.get(read.key());
      KeyValue kv = known != null && known.modRevision() == read.modRevision() ? known : read;
      hasOtherValues |= !kv.value().equals(rule.value());
      hasSeenData = hasSeenData || !rule.isRival(kv);
      if (kv.createRevision() > end && (rule.isRival(kv) || isInDoubt(kv))) {
        candidates.add(kv);
      }
    }
    takeCertainRivals();
  }

  private boolean isInDoubt(KeyValue kv) {
    if (rule.readsValues() || !kv.lease().isNone()) {
      return false;
    }
    LeaseId named = ContenderNames.leaseInName(kv.key());
    return rule.isRival(
        new KeyValue(
            kv.key(), kv.value(), kv.createRevision(), kv.modRevision(), kv.version(), named));
  }

  private void takeCertainRivals() {
    while (found.size() < wanted() && !candidates.isEmpty() && rule.isRival(candidates.element())) {
      KeyValue rival = candidates.remove();
      found.put(rival.key(), rival);
    }
  }

  /** Whether enough is known. Keys in doubt do not matter if there is room for all of them. */
  boolean isDecided() {
    boolean isRoomForAll = found.size() + candidates.size() <= room;
    return isRoomByCount()
        || found.size() >= needed()
        || (nextPage == null && (candidates.isEmpty() || isRoomForAll));
  }

  /** With one permit, the own keys may be more than one, or under another prefix. */
  private boolean isRoomByCount() {
    return rule.permits() > 1 && otherKeys <= room;
  }

  /**
   * Whether a {@link PredecessorCount} is likely to succeed, and is cheaper than further pages. Its
   * cost grows with the waiters, and that of the pages with the permits.
   */
  boolean isWorthCounting() {
    return rule.isIdentifiedByValue() && otherKeys <= 2L * rule.permits() && !hasOtherValues;
  }

  /** Whether the known rivals leave room. Once {@link #isDecided} is true, this is the decision. */
  boolean areFewEnough() {
    return found.size() <= room;
  }

  /** Whether there is room even if several contenders arrive first. */
  boolean hasAmpleRoom() {
    return otherKeys + ROOM_AMPLE <= room && rule.permits() > 1;
  }

  /** Whether there are no older rivals than those that were read. */
  boolean areAllKnown() {
    return nextPage == null && candidates.isEmpty();
  }

  /** The rivals that were read, newest first. */
  Collection<KeyValue> known() {
    return found.values();
  }

  /** The oldest rival, which is a holder, if it is among those that were read. */
  Optional<KeyValue> holder() {
    return areAllKnown()
        ? found.values().stream().reduce((newer, older) -> older)
        : Optional.empty();
  }

  /** Whether another rival has its turn between {@link #rivalToWatch} and the contender. */
  boolean looksAhead() {
    return isExclusive() && found.size() > 1;
  }

  /**
   * The rival that a blocked contender for one permit waits for. If possible, that is the second
   * one before it, so that the contender can read the queue while the first one holds the lock.
   */
  KeyValue rivalToWatch() {
    return found.values().stream().skip(looksAhead() ? 1 : 0).findFirst().orElseThrow();
  }

  /** Takes the deletion of a key after {@link #readAt} into account. */
  void remove(Bytes key) {
    found.remove(key);
  }

  /**
   * Returns for how many revisions the {@link #keysToWatch} are unlikely to change. The rivals
   * before them usually leave first, and each needs a revision for that.
   */
  long calmRevisions() {
    return rule.permits() == 1 ? found.size() - (looksAhead() ? 2 : 1) + candidates.size() : 0;
  }

  /** The revision of the first page. */
  long readAt() {
    return readAt;
  }

  /**
   * The rivals of which one must change before a blocked contender can be admitted. Empty if it is
   * cheaper or faster to watch all deletions in the queue.
   *
   * @param isOfSameProcess whether a key belongs to this process, which cannot die separately
   */
  List<KeyValue> keysToWatch(Predicate<KeyValue> isOfSameProcess) {
    List<KeyValue> rivals = List.copyOf(found.values());
    if (rule.permits() == 1) { // A rival can also give way by changing its value.
      return areAllKnown() && isExclusive() ? List.of() : List.of(rivalToWatch());
    }
    // A rival with another number of permits may hold already, or be admitted after this contender.
    boolean isBehindWaiter =
        rivals.size() > rule.permits() && rivals.get(0).value().equals(rule.value());
    if (isBehindWaiter && isOfSameProcess.test(rivals.get(0))) {
      return rivals.subList(0, 1); // It waits, and writes its key again when it is admitted.
    }
    // The contender is blocked as long as more than `room` rivals exist, so one of any room + 1
    // rivals has to leave. With 3 permits, a contender for one of them that is far from the front
    // watches the 3 nearest rivals.
    int watches = room + 1;
    boolean isFar =
        !areAllKnown()
            && otherKeys - room > (long) EVENTS_PER_WATCH * watches
            && rivals.stream().allMatch(rival -> rival.version() == 1);
    return isFar && watches <= WATCHES_MAX ? rivals.subList(0, watches) : List.of();
  }
}
