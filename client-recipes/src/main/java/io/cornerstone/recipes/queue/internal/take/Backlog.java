package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.scan.Cursor;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The front of a queue at one revision, and the decision of a consumer which items to take or move.
 * Pure.
 *
 * <p>An item keeps its key under {@code ready} while it is taken. It is free if no delivery under
 * {@code taken} names it. To read all items in progress for each take would be slow, so the read
 * begins at a {@link Cursor} behind them, and only counts the keys before it. If there are as many
 * of these items as there are deliveries for them, none is free. Otherwise this backlog is not
 * {@linkplain #isReliable reliable}, and the consumer reads again from the start.
 *
 * <p>Suppose that the cluster counts 100 deliveries and 98 items before the cursor, and the read
 * shows 2 deliveries of items from the cursor on. That leaves 98 deliveries for 98 items, so all
 * are taken. If one of them returns, only 97 deliveries are left for them, which shows a free item.
 *
 * <p>In a long queue the read also has an end, since etcd walks over a whole range whatever the
 * limit. The id of an item contains the revision of its put, so the <i>width</i> of the range is a
 * number of revisions; see {@link #width}.
 */
public final class Backlog {
  /**
   * With fewer deliveries than this, the next read begins at the start. They are cheaper to read
   * than to skip, which needs two counts in each request.
   */
  private static final int SKIP_MIN = 16;

  /**
   * Keeps the doubling of the width from overflowing. No real backlog spans this many revisions.
   */
  private static final long WIDTH_MAX = 1L << 40;

  private final QueueSpec<?> spec;
  private final QueueKeys layout;
  private final Cursor cursor;
  private final long revision;

  /** The keys under {@code ready} that were read from the cursor on, including foreign keys. */
  private final GetResult ready;

  /** The deliveries that are newer than {@link Cursor#since}. */
  private final List<KeyValue> recent;

  private final List<KeyValue> later;

  /** The number of all deliveries. */
  private final long takenCount;

  /** The number of keys under {@code ready} from the floor up to the cursor. */
  private final long countBefore;

  private final Set<Bytes> taken;
  private final List<Bytes> recentItems; // The ready key for each of the recent deliveries.
  private final List<KeyValue> items; // The ready keys that were read, without foreign ones.
  private final List<KeyValue> free;
  private final Set<KeyValue> heldBack; // The free items that this consumer must leave for now.
  private final boolean isReliable;

  /**
   * @param later the keys of {@code later} that the same request has returned
   * @param mustWait whether this consumer must leave a free item in the queue; see {@link Suspects}
   */
  Backlog(
      QueueSpec<?> spec,
      Cursor cursor,
      Cursor.Found found,
      List<KeyValue> later,
      Predicate<KeyValue> mustWait) {
    this.spec = spec;
    this.layout = spec.layout();
    this.cursor = cursor;
    this.revision = found.revision();
    this.ready = found.ready();
    this.recent = found.recent();
    this.later = later;
    this.takenCount = found.takenCount();
    this.countBefore = found.countBefore();
    this.recentItems =
        recent.stream().map(kv -> layout.allReady().key().concat(kv.value())).toList();
    this.taken = new HashSet<>(recentItems);
    this.items = ready.kvs().stream().filter(layout::isItem).toList();
    this.free = items.stream().filter(kv -> !taken.contains(kv.key())).toList();
    this.heldBack =
        free()
            .filter(mustWait)
            .filter(kv -> !spec.isExhausted(deliveries(kv)))
            .collect(Collectors.toSet());
    this.isReliable = hidesNothing();
  }

  public static long deliveries(KeyValue kv) {
    return Codec.DECIMAL.decode(kv.value());
  }

  /** Returns the recent deliveries of the items whose keys are this one or later. */
  private Stream<KeyValue> deliveriesFrom(Bytes key) {
    return IntStream.range(0, recent.size())
        .filter(i -> recentItems.get(i).compareTo(key) >= 0)
        .mapToObj(recent::get);
  }

  private Stream<KeyValue> free() {
    return free.stream();
  }

  private boolean isHeldBack(KeyValue item) {
    return !heldBack.isEmpty() && heldBack.contains(item);
  }

  /** Whether the first free item is held back, so that a consumer in order can take nothing. */
  boolean isFrontHeldBack() {
    return !free.isEmpty() && isHeldBack(free.get(0));
  }

  /**
   * Whether it is certain that no free item lies before the cursor, and that the items which look
   * free really are.
   */
  boolean isReliable() {
    return isReliable;
  }

  /**
   * Compares the counts, as the comment of the class explains. An item could also look free because
   * its delivery is too old to be among the recent ones. That cannot be if it was never delivered,
   * or has changed after {@link Cursor#since}: a claim writes the item and its delivery at one
   * revision. A shutdown later restores the count alone, but {@link #oldestDelivery} keeps the
   * delivery of such an item among the recent ones, as it does for any other.
   */
  private boolean hidesNothing() {
    return cursor.isAtStart()
        || (countBefore == takenCount - deliveriesFrom(cursor.from()).count()
            && recent.stream().allMatch(kv -> ItemIds.isId(kv.value().utf8()))
            && free().allMatch(kv -> deliveries(kv) == 0 || kv.modRevision() > cursor.since()));
  }

  /** Returns a key that lies among the items that were read, and is no item. */
  Optional<Bytes> foreignKey() {
    return ready.kvs().size() == items.size() && later.isEmpty()
        ? Optional.empty()
        : Stream.concat(ready.kvs().stream(), later.stream())
            .filter(kv -> !layout.isItem(kv))
            .map(KeyValue::key)
            .findFirst();
  }

  /** Whether another read may find more items. */
  boolean isCut() {
    return ready.more() || cursor.until() != null || cursor.skipsLater();
  }

  /** Whether the end of the range, and not the limit or the end of the queue, ended the read. */
  boolean isRangeUsedUp() {
    return cursor.until() != null && !ready.more();
  }

  /** The items that can be taken, in the order of the queue. */
  List<KeyValue> candidates() {
    return free().filter(kv -> !isHeldBack(kv) && !spec.isExhausted(deliveries(kv))).toList();
  }

  /** About how many items are free or due, also beyond the limit of the read. */
  long available(long nowMillis) {
    long unusable =
        deliveriesFrom(cursor.from()).count() + heldBack.size() + ready.kvs().size() - items.size();
    return Math.max(0, ready.count() - unusable) + due(nowMillis).count();
  }

  private Stream<KeyValue> due(long nowMillis) {
    return delayed().stream().filter(kv -> QueueKeys.dueMillis(kv.key()) <= nowMillis);
  }

  private List<KeyValue> delayed() {
    return later.stream().filter(layout::isItem).toList();
  }

  /**
   * Timers have no priorities, so those that are due can stay delayed while more are ready than one
   * read returns. Otherwise each read would walk over all timers that are due at once.
   */
  private boolean skipsLater(int count) {
    return layout.isOfTimers() && isReliable && ready.more() && candidates().size() > count;
  }

  /** Makes the first delayed items ready if they are due. */
  List<ItemStateChange> promotions(long nowMillis) {
    return due(nowMillis)
        .limit(layout.isOfTimers() ? ItemStateChange.TIMERS_MAX : ItemStateChange.BATCH_MAX)
        .map(kv -> new ItemStateChange(kv, layout.ready(ItemIds.idOf(kv.key())), kv.value()))
        .toList();
  }

  /** Makes dead letters of the items that were delivered too often. */
  List<ItemStateChange> burials(long nowMillis) {
    return free()
        .filter(kv -> spec.isExhausted(deliveries(kv)))
        .limit(ItemStateChange.BATCH_MAX)
        .map(kv -> burial(kv, nowMillis))
        .toList();
  }

  /** A worker that has died could not store an error, so the burial stores one for it. */
  private ItemStateChange burial(KeyValue entry, long nowMillis) {
    String id = ItemIds.idOf(entry.key());
    DeliveryCount count = DeliveryCount.of(entry.value());
    StoredFailure death =
        new StoredFailure(
            DeliveryCount.DEATH,
            Instant.ofEpochMilli(nowMillis),
            DeliveryCount.UNKNOWN_WORKER,
            (int) count.deliveries());
    Bytes error = layout.lastError(id);
    Op store = Op.put(error, FailureFormat.encode(death));
    List<Op> writes =
        switch (count.unreported()) {
          case 0 -> List.of();
          // A single death is mostly not the fault of the item, so an earlier error says more.
          case 1 -> List.of(Op.when(Compare.missing(error)).then(store));
          default -> List.of(store);
        };
    return new ItemStateChange(
        entry, layout.dead(id), DeliveryCount.reported(count.deliveries()).encode(), writes);
  }

  /** What a consumer waits for if there is no free item, or if it yields them all. */
  EmptyRead empty(DelayedFront.Items delayed, long sweepMillis) {
    return new EmptyRead(
        revision, delayed.keys(), delayed.hasMore(), sweepMillis, heldBack, candidates().size());
  }

  /** The result for a consumer that can take nothing, even when a delayed item becomes due. */
  EmptyRead emptyUntilWoken() {
    return new EmptyRead(revision, List.of(), false, EmptyRead.NEVER, heldBack, 0);
  }

  /** Returns where the next read begins and ends, for a consumer that needs {@code count} items. */
  Cursor next(int count) {
    Bytes start = cursor.floor();
    // The limit of the next read grows by twice the items that are held back. So a few reads get
    // past many such items.
    int passed = 2 * heldBack.size();
    if (!isReliable()) {
      return new Cursor(
          start,
          start,
          cursor.until(),
          cursor.width(),
          0,
          (int) takenCount + passed,
          skipsLater(count));
    }
    Bytes from = takenCount < SKIP_MIN ? start : afterTakenItems();
    int foreign = ready.kvs().size() - items.size();
    long skipped =
        foreign + passed + (from.equals(start) ? takenCount : deliveriesFrom(from).count());
    long since = from.equals(start) ? 0 : oldestDelivery(from) - 1;
    int available = free.size() - heldBack.size();
    boolean isLong = ready.more() || (cursor.until() != null && available >= count);
    // The next read gets no end if the queue is short. It also gets none if no item was available,
    // since an end would hide the keys that it has to get past.
    if (!isLong || available == 0) {
      long width = isRangeUsedUp() ? wider() : cursor.width();
      return new Cursor(start, from, null, width, since, (int) skipped, skipsLater(count));
    }
    long width = width();
    Bytes until = layout.readyAfter(items.getLast().key(), width);
    return new Cursor(start, from, until, width, since, (int) skipped, skipsLater(count));
  }

  private long wider() {
    return Math.min(WIDTH_MAX, 2 * cursor.width());
  }

  /**
   * Returns the width for the next read. It aims at 128 to 512 keys in the range beyond those that
   * a read returns. With fewer keys the range is soon used up, which costs another read. With more,
   * the server walks over them in vain. For example, a width of 64 becomes 128 if only 50 keys were
   * left over, and 32 if 600 were left over in a range with an end.
   */
  private long width() {
    long beyond = ready.count() - ready.kvs().size();
    if (beyond < 128) {
      return wider();
    }
    return cursor.until() != null && beyond > 512
        ? Math.max(1, cursor.width() / 2)
        : cursor.width();
  }

  /**
   * Returns the key behind the taken items at the beginning of this read. It does not move past
   * foreign keys or deliveries without an item, which would falsify the counts.
   */
  private Bytes afterTakenItems() {
    List<KeyValue> passed =
        IntStream.range(0, items.size())
            .takeWhile(i -> items.get(i).key().equals(ready.kvs().get(i).key()))
            .mapToObj(items::get)
            .takeWhile(kv -> taken.contains(kv.key()))
            .toList();
    boolean hasDeliveryBelowFloor = deliveriesFrom(cursor.floor()).count() < recent.size();
    if (passed.isEmpty() || hasDeliveryBelowFloor) {
      return cursor.from();
    }
    Bytes next = KeyOrder.afterLast(passed);
    long deliveries = deliveriesFrom(cursor.from()).count() - deliveriesFrom(next).count();
    return deliveries == passed.size() ? next : cursor.from();
  }

  /**
   * Returns the oldest revision that the next read must cover to see all deliveries of the items
   * from this key on. A free item that was delivered before counts too; see {@link #hidesNothing}.
   */
  private long oldestDelivery(Bytes from) {
    return Stream.concat(deliveriesFrom(from), free().filter(kv -> deliveries(kv) > 0))
        .mapToLong(KeyValue::modRevision)
        .min()
        .orElse(revision + 1);
  }
}
