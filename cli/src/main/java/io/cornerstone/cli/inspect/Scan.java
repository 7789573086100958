package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.cli.inspect.RecipeId.Shape;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names for one page of recipes, in the order of their keys.
 *
 * <p>It reads keys without values. In a large store it {@linkplain Skips skips} the rest of a run
 * after a whole read without a recipe, and takes the keys in between from the leases. etcd counts
 * the keys up to the end of a range whatever the limit, so these counts are the measure of work.
 */
final class Scan {
  private static final int KEYS_PER_READ = 1_000;
  private static final int READS_MAX = 30;
  private static final long COUNTED_MAX = 3_000_000;

  /** So many remaining keys are read one by one. */
  private static final long SMALL_STORE = 10_000;

  private final Client client;
  private final KeyRange range;
  private final int limit;
  private final Search search;
  private final Bytes jobRoot; // Of an application whose key prefix is the prefix of the scan.
  private final Set<RecipeId> seen;
  private final List<RecipeId> found = new ArrayList<>();
  private final List<KeyRange> skipped = new ArrayList<>();

  private @Nullable Bytes position; // Null at the end.
  private @Nullable Bytes runStart; // Of the present run of other data.
  private @Nullable NavigableSet<Bytes> leasedKeys;
  private boolean isFull;
  private long counted;

  Scan(Client client, String prefix, Optional<Cursor> from, int limit, Search search) {
    this.client = client;
    this.range = prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
    this.limit = limit;
    this.search = search;
    this.jobRoot = JobKeys.allLive(prefix).key();
    this.position = from.map(Cursor::key).orElse(range.key());
    this.seen = new LinkedHashSet<>(from.map(Cursor::listed).orElse(Set.of()));
    if (!range.contains(position)) {
      throw new IllegalArgumentException("the cursor belongs to another prefix than " + prefix);
    }
  }

  Page<RecipeId> run() {
    for (int reads = 0; reads < READS_MAX && counted < COUNTED_MAX && !isFull; reads++) {
      if (position != null) {
        read(position);
      }
    }
    Optional<String> next = Optional.ofNullable(position).map(key -> Cursor.at(key, seen).encode());
    return new Page<>(List.copyOf(found), next, List.copyOf(skipped));
  }

  private void read(Bytes from) {
    GetOptions options = GetOptions.DEFAULT.withKeysOnly().withLimit(KEYS_PER_READ);
    GetResult page = await(client.kv().get(new KeyRange(from, range.rangeEnd()), options));
    counted += page.count();
    List<Bytes> keys = recipeKeys(page.kvs());
    if (!take(keys)) {
      return;
    }
    if (!page.more()) {
      position = null;
      return;
    }
    Bytes last = page.kvs().get(page.kvs().size() - 1).key();
    if (!keys.isEmpty() || isHistory(last) || search.isThorough() || page.count() <= SMALL_STORE) {
      runStart = null;
      moveTo(pastKnownKeys(last, keys));
    } else {
      skip(page.kvs().get(0).key(), last);
    }
  }

  private List<Bytes> recipeKeys(List<KeyValue> kvs) {
    List<KeyValue> named =
        kvs.stream()
            .filter(kv -> !RecipeKeys.of(kv.key()).isEmpty() && !isHistory(kv.key()))
            .toList();
    boolean hidesLeases =
        named.stream().anyMatch(kv -> needsLease(kv.key()))
            && kvs.stream().allMatch(kv -> kv.lease().isNone())
            && hasLeases(named);
    return named.stream()
        .filter(
            kv -> !needsLease(kv.key()) || (hidesLeases ? isLikelyLease(kv) : namesItsLease(kv)))
        .map(KeyValue::key)
        .toList();
  }

  /** A job is listed where its other keys are, so that it is on one page only. */
  private static boolean isHistory(Bytes key) {
    return JobKeys.of(key).filter(job -> job.history().contains(key)).isPresent();
  }

  private static boolean needsLease(Bytes key) {
    return !isItem(key) && RecipeKeys.marked(key).isEmpty();
  }

  private static boolean isItem(Bytes key) {
    return ItemIds.isId(ItemIds.idOf(key));
  }

  private static boolean namesItsLease(KeyValue kv) {
    return RecipeKeys.isBeside(kv.key()) || isTimed(kv)
        ? !kv.lease().isNone()
        : RecipeKeys.isContender(RecipeKeys.folder(kv.key()), kv);
  }

  /** Servers choose long ids, and numbered data has short names. */
  private static boolean isLikelyLease(KeyValue kv) {
    String name = RecipeKeys.last(kv.key());
    return name.length() >= 12 || name.indexOf('-') > 0 || isTimed(kv);
  }

  private static boolean isTimed(KeyValue kv) {
    return TimedLocks.hasDefaultPrefix(kv.key().utf8());
  }

  /** etcd 3.7 leaves the leases out of a read without values, but still compares them. */
  private boolean hasLeases(List<KeyValue> kvs) {
    KeyRange span = KeyRange.between(kvs.get(0).key(), KeyOrder.afterLast(kvs));
    Compare hasNone = new Compare.Lease(span, Relation.EQUAL, LeaseId.NONE);
    return !await(client.txn().when(hasNone).commit()).succeeded();
  }

  /** Returns false if the page became full, and then stands at the first key that is left. */
  private boolean take(Iterable<Bytes> keys) {
    for (Bytes key : keys) {
      List<RecipeId> ids =
          RecipeKeys.isBeside(key)
              ? List.of()
              : RecipeKeys.of(key).stream().filter(search::wants).toList();
      if (!seen.containsAll(ids) && found.size() >= limit) {
        position = key;
        isFull = true;
        return false;
      }
      ids.stream().filter(seen::add).forEach(found::add);
    }
    return true;
  }

  /**
   * Histories, more keys of the same partitions or timers, and more items of a queue tell nothing
   * new.
   */
  private static Bytes pastKnownKeys(Bytes last, List<Bytes> recipeKeys) {
    if (isHistory(last)) {
      return JobKeys.allLive(JobKeys.of(last).orElseThrow().prefix()).key();
    }
    Optional<RecipeId> marked = RecipeKeys.marked(last);
    if (marked.isPresent() && marked.get().shape() == Shape.TIMERS) {
      return new TimerKeys(marked.get().name()).all().rangeEnd();
    } else if (marked.isPresent()) {
      Bytes end = new PartitionKeys(marked.get().name()).owners().rangeEnd();
      return marked.get().shape() == Shape.PARTITIONS && end.compareTo(last) > 0
          ? end
          : KeyOrder.successor(last);
    }
    return QueueKeys.itemKey(last)
        .filter(item -> recipeKeys.contains(last))
        .map(item -> pastItems(new QueueKeys(item.queue()), item.part(), last))
        .orElseGet(() -> KeyOrder.successor(last));
  }

  /** Other recipes can have their names in the rest of the folder. */
  private static Bytes pastItems(QueueKeys queue, QueueKeys.ItemPart part, Bytes last) {
    KeyRange usual = queue.usualItems(part);
    return usual.contains(last) ? usual.rangeEnd() : queue.all(part).rangeEnd();
  }

  private void skip(Bytes first, Bytes last) {
    Bytes start = runStart != null && sharesStart(runStart, last) ? runStart : first;
    runStart = start;
    Bytes from = KeyOrder.successor(last);
    Bytes past = Skips.pastRun(start, last);
    // A job without an instance has no lease to be found by.
    Bytes until = from.compareTo(jobRoot) <= 0 && jobRoot.compareTo(past) < 0 ? jobRoot : past;
    if (leasedKeys == null) {
      leasedKeys = Sessions.leasedKeys(client, range);
    }
    if (take(leasedKeys.subSet(from, until))) {
      moveTo(until);
    }
    Bytes reached = isFull && position != null ? position : until;
    if (from.compareTo(reached) < 0) {
      skipped.add(KeyRange.between(from, reached));
    }
  }

  private boolean sharesStart(Bytes one, Bytes other) {
    int index = range.equals(KeyRange.all()) ? 0 : range.key().size();
    return one.size() > index
        && other.size() > index
        && one.unsignedAt(index) == other.unsignedAt(index);
  }

  private void moveTo(Bytes key) {
    position = range.contains(key) ? key : null;
  }
}
