package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.contention.Predecessors.Read;
import io.cornerstone.recipes.internal.contention.Predecessors.Request;
import io.cornerstone.recipes.internal.ephemeral.ContenderSearch;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that are older than those of a contender, newest first, and passes on those that
 * may be rivals. Sends nothing itself.
 *
 * <p>It reads in pages. If the prefix has much data, a {@link ContenderSearch} replaces the further
 * pages, unless that turns out to be futile.
 *
 * <p>Pages have no values unless the rule needs them, and on etcd 3.7 they then have no leases
 * either. A key that has the name of a rival and shows no lease is therefore <i>in doubt</i>: it
 * may be data.
 */
final class PredecessorScan {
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

  /** So many keys that were created up to this revision. */
  private record Page(long createdUpTo, int size) {}

  private final Request request;
  private final QueueRule rule;
  private final Map<Bytes, KeyValue> foundBefore;

  private long readAt;
  private long otherKeys;
  private boolean hasOtherValues;
  private boolean hasSeenData;
  private @Nullable Page nextPage; // Null before the first page, and after the last one.
  private @Nullable ContenderSearch search; // Null until one has begun.

  /**
   * @param foundBefore the rivals of an earlier scan, which are not in doubt while unchanged
   */
  PredecessorScan(Request request, Map<Bytes, KeyValue> foundBefore) {
    this.request = request;
    this.rule = request.queue();
    this.foundBefore = foundBefore;
  }

  /** Reads the newest keys, before those of the contender exist. */
  static Op newest(QueueRule rule) {
    return get(rule, GetOptions.DEFAULT, PAGE_FIRST);
  }

  /** Begins with the result of {@link #newest}, and returns the possible rivals in it. */
  List<KeyValue> start(GetResult firstPage, long seenAt) {
    return addFirst(firstPage, seenAt, 0);
  }

  /**
   * Returns the read that continues a scan that is not complete.
   *
   * @param onKeys gets the possible rivals in the answer
   */
  Read nextRead(Consumer<List<KeyValue>> onKeys) {
    if (!hasBegun()) {
      return read(
          new Page(request.createRevision() - 1, PAGE_FIRST),
          seen -> onKeys.accept(addFirst(seen.get(1), seen.revision(), rule.permitsWanted())));
    }
    Page page = requireNonNull(nextPage);
    if (search == null && hasSeenData && otherKeys > (long) PAGE_FIRST * request.rivalsNeeded()) {
      search = new ContenderSearch(rule.rivalPrefixes(), page.createdUpTo(), request.ownKey());
    }
    ContenderSearch running = search;
    if (running == null || running.isFutile()) {
      return read(page, seen -> onKeys.accept(add(seen.get(1), sizeAfter(seen.get(1)))));
    }
    List<Op> parts = running.next();
    return new Read(txn -> txn.then(parts), seen -> onKeys.accept(addSearched(running, seen)));
  }

  private Read read(Page page, Consumer<TxnResult> onAnswer) {
    Op get = get(rule, GetOptions.DEFAULT.withCreateRevision(0, page.createdUpTo()), page.size());
    return new Read(txn -> txn.then(get), onAnswer);
  }

  private static Op get(QueueRule rule, GetOptions filter, int limit) {
    GetOptions options =
        filter.withLimit(limit).withSort(SortTarget.CREATE_REVISION, SortOrder.DESCENDING);
    return Op.get(rule.rivals(), rule.readsValues() ? options : options.withKeysOnly());
  }

  private List<KeyValue> addFirst(GetResult page, long seenAt, int ownKeys) {
    readAt = seenAt;
    otherKeys = page.count() - ownKeys;
    return add(page, rule.permits() > 1 ? request.rivalsNeeded() + PAGE_FIRST : sizeAfter(page));
  }

  private static int sizeAfter(GetResult page) {
    return Math.max(PAGE_NEXT, 2 * page.kvs().size());
  }

  private List<KeyValue> add(GetResult page, int nextSize) {
    // One transaction can create several keys, and the page may have ended between them. So the
    // next page includes all keys of the last revision of this one.
    long end = page.more() ? page.kvs().getLast().createRevision() : 0;
    nextPage = page.more() ? new Page(end, nextSize) : null;
    List<KeyValue> possibleRivals = new ArrayList<>();
    for (KeyValue read : page.kvs()) {
      KeyValue known = foundBefore.get(read.key());
      KeyValue kv = known != null && known.modRevision() == read.modRevision() ? known : read;
      hasOtherValues |= !kv.value().equals(rule.value());
      hasSeenData = hasSeenData || !rule.isRival(kv);
      if (kv.createRevision() > end && (rule.isRival(kv) || isInDoubt(kv))) {
        possibleRivals.add(kv);
      }
    }
    return possibleRivals;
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

  private List<KeyValue> addSearched(ContenderSearch running, TxnResult seen) {
    running.add(seen, 1);
    if (!running.isDone()) {
      return List.of();
    }
    nextPage = null;
    return running.found().stream().filter(rule::isRival).toList();
  }

  boolean hasBegun() {
    return readAt > 0;
  }

  /** Whether a scan that has begun has older keys left to read. */
  boolean hasMore() {
    return nextPage != null;
  }

  /** The revision of the first page; 0 before it. */
  long readAt() {
    return readAt;
  }

  /** How many other keys the first page has counted under the prefix, of any age and kind. */
  long otherKeys() {
    return otherKeys;
  }

  /** Whether a page has shown a key without the value of the rule. */
  boolean hasOtherValues() {
    return hasOtherValues;
  }

  /** How many keys the server scans for each request, if most of them are data; otherwise 0. */
  long scannedData() {
    return search == null ? 0 : otherKeys;
  }
}
