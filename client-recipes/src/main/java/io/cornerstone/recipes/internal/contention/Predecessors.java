package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a contender is admitted, and otherwise which rival it waits for. Reads the older
 * rivals in pages, newest first, until the decision is possible.
 *
 * <p>Pages have no values, and on etcd 3.7 no leases either. A key that has the name of a rival and
 * shows no lease is therefore in doubt, and is read in full if the decision depends on it.
 */
final class Predecessors {
  /**
   * The minimum size of the first page. One key is sufficient if there are only contenders under
   * the prefix.
   */
  private static final int PAGE_FIRST = 8;

  /** The size of the following pages. */
  private static final int PAGE_NEXT = 1_000;

  /** How many keys one transaction reads in full, at most. Servers allow 128 by default. */
  private static final int CHECKS_MAX = 64;

  private final QueueRule rule;
  private final List<KeyValue> found = new ArrayList<>();
  private long readAt; // The revision of the first page; 0 before it.

  /** The possible rivals of the last page that are not in {@link #found}. The first is in doubt. */
  private final Deque<KeyValue> candidates = new ArrayDeque<>();

  private int checks; // How many candidates the last check has read.
  private @Nullable Op nextPage; // Null after the last page.

  Predecessors(QueueRule rule) {
    this.rule = rule;
  }

  /** Reads the newest keys. */
  Op newest() {
    return read(GetOptions.DEFAULT, firstPage());
  }

  /** Reads the newest keys that were created before a revision. */
  Op newestBefore(long revision) {
    return before(revision, firstPage());
  }

  /**
   * Adds the next reads to a transaction that has one operation in each branch: a check of the keys
   * in doubt, or else the next page. The check transfers no values if none of its keys has a lease.
   */
  Txn next(Txn txn) {
    if (candidates.isEmpty()) {
      return txn.then(requireNonNull(nextPage));
    }
    checks = Math.min(CHECKS_MAX, Math.max(needed() - found.size(), 8 * checks));
    List<Bytes> keys = candidates.stream().limit(checks).map(KeyValue::key).toList();
    return txn.when(
            keys.stream().map(key -> Compare.lease(key, Relation.EQUAL, LeaseId.NONE)).toList())
        .otherwise(keys.stream().map(Op::get).toList());
  }

  private static long lastRevision(GetResult page) {
    List<KeyValue> keys = page.kvs();
    return keys.get(keys.size() - 1).createRevision();
  }

  private Op before(long revision, int limit) {
    return read(GetOptions.DEFAULT.withCreateRevision(0, revision - 1), limit);
  }

  private int firstPage() {
    return Math.max(PAGE_FIRST, needed() + 1);
  }

  /**
   * The number of older rivals that is sufficient for the decision. With one place, one rival is.
   * With more places, as many rivals as places make this contender the first waiting one, and one
   * more means that another one waits before it.
   */
  private int needed() {
    return rule.permits() == 1 ? 1 : rule.permits() + 1;
  }

  private Op read(GetOptions filter, int limit) {
    GetOptions options =
        filter.withLimit(limit).withSort(SortTarget.CREATE_REVISION, SortOrder.DESCENDING);
    return Op.get(
        KeyRange.prefix(rule.rivalPrefix()), rule.readsValues() ? options : options.withKeysOnly());
  }

  /** Adds the result of {@link #newestBefore} or {@link #next}, after one other operation. */
  void add(TxnResult seen) {
    if (candidates.isEmpty()) {
      add(seen.get(1), seen.revision());
      return;
    }
    for (int i = 1; i <= checks && !candidates.isEmpty(); i++) {
      long created = candidates.remove().createRevision();
      if (!seen.succeeded() && found.size() < needed()) {
        // A key that was created again is newer than the contender.
        seen.get(i)
            .first()
            .filter(kv -> kv.createRevision() == created && rule.isRival(kv))
            .ifPresent(found::add);
      }
    }
    takeCertainRivals();
  }

  /**
   * Adds a page.
   *
   * @param seenAt the revision at which it was read
   */
  void add(GetResult page, long seenAt) {
    readAt = readAt == 0 ? seenAt : readAt;
    // One transaction can create several keys, and the page may have ended between them. So the
    // next page includes all keys of the last revision of this one.
    long end = page.more() ? lastRevision(page) : 0;
    nextPage = page.more() ? before(end + 1, Math.max(PAGE_NEXT, 2 * page.kvs().size())) : null;
    page.kvs().stream()
        .filter(kv -> kv.createRevision() > end)
        .filter(kv -> rule.isRival(kv) || isInDoubt(kv))
        .forEach(candidates::add);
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
    while (found.size() < needed() && !candidates.isEmpty() && rule.isRival(candidates.element())) {
      found.add(candidates.remove());
    }
  }

  /** Whether enough is known. Keys in doubt do not matter if there is room for all of them. */
  boolean isDecided() {
    boolean isRoomForAll = found.size() + candidates.size() < rule.permits();
    return found.size() >= needed() || (nextPage == null && (candidates.isEmpty() || isRoomForAll));
  }

  /** Whether the contender is admitted. */
  boolean areFewEnough() {
    return found.size() < rule.permits();
  }

  /**
   * Whether this contender is the first waiting one, so that it waits until any older rival leaves.
   * Always false with one place, where the contender watches the newest rival.
   */
  boolean isNextInLine() {
    return rule.permits() > 1 && found.size() == rule.permits();
  }

  /** The first revision that a waiting contender must watch. */
  long watchFrom() {
    return readAt + 1;
  }

  /** The rival right before the contender. */
  KeyValue newestRival() {
    return found.get(0);
  }
}
