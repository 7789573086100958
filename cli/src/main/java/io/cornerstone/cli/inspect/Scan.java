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
 * <p>No key lists the recipes, and they can lie among millions of keys of other data. So the scan
 * reads keys without their values, and recognizes a recipe by the {@linkplain RecipeKeys form of a
 * key}. A page ends when it is full, when the range ends, or when the scan has done the most work
 * that one page may cost. Its cursor then tells where the next page begins.
 *
 * <p><b>Skipping.</b> If a whole read shows no recipe and many keys remain, the scan has met a
 * <i>run</i> of other data. It {@linkplain Skips guesses} where the run ends, and continues there.
 * For example, after a read from {@code data/0001} to {@code data/0999}, it continues behind all
 * keys that have a digit after {@code data/}. It still finds {@code data/locks/}.
 *
 * <p>The guess can step over a recipe. So the scan also looks at the keys of the leases in the
 * skipped range, which show the recipes that sessions are using. It can still miss a recipe that
 * has no leased key, or whose leases are not among those that {@link Sessions#leasedKeys} reads.
 * The page names each skipped range, and a thorough search skips no run.
 */
final class Scan {
  /**
   * A larger read needs fewer requests, but has a larger response. This many keys without a recipe
   * also count as a run of other data.
   */
  private static final int KEYS_PER_READ = 1_000;

  /**
   * Bounds the reads for one page. A higher limit would fill more pages, and let the caller wait
   * longer.
   */
  private static final int READS_MAX = 30;

  /**
   * Bounds the work of the server for one page. etcd counts the keys up to the end of a range
   * whatever the limit, so the sum of these counts measures that work. If about a million keys
   * remain, a page ends after three or four reads.
   */
  private static final long COUNTED_MAX = 3_000_000;

  /** If at most this many keys remain, the scan skips no run. Ten reads cover them all. */
  private static final long SMALL_STORE = 10_000;

  private final Client client;
  private final KeyRange range;
  private final int limit;
  private final Search search;

  /** The first key of the jobs, for an application whose key prefix is the prefix of the scan. */
  private final Bytes jobRoot;

  /** The recipes that this page has listed, and those that its cursor names as listed before. */
  private final Set<RecipeId> seen;

  private final List<RecipeId> found = new ArrayList<>();
  private final List<KeyRange> skipped = new ArrayList<>();

  /** The key at which the next read begins. It is null at the end of the range. */
  private @Nullable Bytes position;

  /**
   * The first key of the run that the scan is skipping. It is null if the last read led to no skip.
   */
  private @Nullable Bytes runStart;

  /** The result of {@link Sessions#leasedKeys} for the range. It is read at the first skip. */
  private @Nullable NavigableSet<Bytes> leasedKeys;

  private boolean isFull;

  /** The sum of the counts of all reads; see {@link #COUNTED_MAX}. */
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

  /** Reads the next keys, lists their recipes, and moves the position on. */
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
    Bytes last = page.kvs().getLast().key();
    if (!keys.isEmpty() || isHistory(last) || search.isThorough() || page.count() <= SMALL_STORE) {
      runStart = null;
      moveTo(pastKnownKeys(last, keys));
    } else {
      skip(page.kvs().get(0).key(), last);
    }
  }

  /**
   * Returns the keys that belong to recipes. The data key {@code users/42} has the form of a
   * contender for the lock {@code users}, so a key of that form counts only if it has a lease. If
   * the server has left the leases out, the name of the key must decide.
   */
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

  /** Whether data could have the same name, so that only a lease shows the key to be a recipe's. */
  private static boolean needsLease(Bytes key) {
    return !isItem(key) && RecipeKeys.marked(key).isEmpty();
  }

  private static boolean isItem(Bytes key) {
    return ItemIds.isId(ItemIds.idOf(key));
  }

  /**
   * Whether a key has the lease that its recipe would give it. A contender has the lease in its
   * name. Any lease will do for a timed lock, and for a key beside a recipe, such as a note.
   */
  private static boolean namesItsLease(KeyValue kv) {
    return RecipeKeys.isBeside(kv.key()) || isTimed(kv)
        ? !kv.lease().isNone()
        : RecipeKeys.isContender(RecipeKeys.folder(kv.key()), kv);
  }

  /**
   * Guesses from its name whether a key has a lease. Servers choose long lease ids of up to 16
   * hexadecimal digits, whereas numbered data has short names such as {@code 42}. The limit of 12
   * digits lies between the two. Our own contenders are named {@code <lease>-<number>}.
   */
  private static boolean isLikelyLease(KeyValue kv) {
    String name = RecipeKeys.last(kv.key());
    return name.length() >= 12 || name.indexOf('-') > 0 || isTimed(kv);
  }

  private static boolean isTimed(KeyValue kv) {
    return TimedLocks.hasDefaultPrefix(kv.key().utf8());
  }

  /**
   * Asks whether any key from the first to the last of these has a lease. etcd 3.7 leaves the
   * leases out of a read without values, but still compares them.
   */
  private boolean hasLeases(List<KeyValue> kvs) {
    KeyRange span = KeyRange.between(kvs.get(0).key(), KeyOrder.afterLast(kvs));
    Compare hasNone = new Compare.Lease(span, Relation.EQUAL, LeaseId.NONE);
    return !await(client.txn().when(hasNone).commit()).succeeded();
  }

  /**
   * Lists the recipes of these keys. Returns false if one of them does not fit into the page. The
   * position is then the key of that recipe.
   */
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
   * Returns where to continue after the last key of a read. If that key lies in the history of
   * jobs, in the keys of partitions or timers, or among the items of a queue, further keys of the
   * same kind would show no new recipe. So the scan continues behind them.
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

  /**
   * Returns the end of the usual ids if the last key is among them, since other recipes can have
   * their names in the rest of the folder. Otherwise returns the end of the folder.
   */
  private static Bytes pastItems(QueueKeys queue, QueueKeys.ItemPart part, Bytes last) {
    KeyRange usual = queue.usualItems(part);
    return usual.contains(last) ? usual.rangeEnd() : queue.all(part).rangeEnd();
  }

  /**
   * Skips the rest of a run after a read without a recipe, and lists the recipes that have leased
   * keys in the skipped range.
   */
  private void skip(Bytes first, Bytes last) {
    // If the last skip has ended inside the same run, the guess uses the first key of that run.
    // Keys that are further apart usually share a shorter prefix, so the skips grow.
    Bytes start = runStart != null && sharesStart(runStart, last) ? runStart : first;
    runStart = start;
    Bytes from = KeyOrder.successor(last);
    Bytes past = Skips.pastRun(start, last);
    // A skip stops at the jobs, since no lease would show a job that has no instance.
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

  /** Whether two keys have the same first byte after the prefix of the scan. */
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
