package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the contenders among much data, without reading that data. Pure.
 *
 * <p>A contender has a lease, and data usually has none. One comparison tells whether a range has
 * any key with a lease. Such a range is read if it is small, and otherwise split by the next
 * character of a contender's name. A key with such a name is read in full only if it has the lease
 * that its name says.
 */
public final class ContenderSearch {
  private static final int PAGE = 8;

  /** A server allows 128 operations along a chain of nested transactions by default. */
  private static final int PARTS_PER_REQUEST = 100;

  /** So many parts to search show that the data has leases too. */
  private static final int PARTS_MAX = 512;

  private static final String CHARACTERS = "-0123456789abcdef";
  private static final Pattern NAME_START = Pattern.compile("-?([0-9a-f]{1,16}(-[0-9]{0,19})?)?");

  private final long createdUpTo;
  private final GetOptions page;
  private final @Nullable Bytes ownKey;
  private final Deque<Part> open = new ArrayDeque<>();
  private final List<KeyValue> found = new ArrayList<>();
  private int sent;

  /** The keys whose names under a prefix have this start, or the one key with this name. */
  private record Part(Bytes prefix, String name, boolean isOneKey) {
    Bytes key() {
      return prefix.concat(Bytes.of(name));
    }

    KeyRange range() {
      return name.isEmpty() ? ContenderNames.range(prefix) : KeyRange.prefix(key());
    }
  }

  /**
   * @param createdUpTo newer contenders are left out
   * @param ownKey a newer contender, which need not be searched for
   */
  public ContenderSearch(List<Bytes> prefixes, long createdUpTo, @Nullable Bytes ownKey) {
    this.createdUpTo = createdUpTo;
    this.page =
        GetOptions.DEFAULT.withKeysOnly().withCreateRevision(0, createdUpTo).withLimit(PAGE);
    this.ownKey = ownKey;
    prefixes.forEach(prefix -> open.add(new Part(prefix, "", false)));
  }

  public boolean isDone() {
    return open.isEmpty();
  }

  /** Whether reading all keys is cheaper than going on. */
  public boolean isFutile() {
    return open.size() > PARTS_MAX;
  }

  /** Those that still existed when they were read, newest first. */
  public List<KeyValue> found() {
    return found.stream()
        .sorted(Comparator.comparingLong(KeyValue::createRevision).reversed())
        .toList();
  }

  /** The operations of the next request. */
  public List<Op> next() {
    List<Op> reads = open.stream().limit(PARTS_PER_REQUEST).map(this::read).toList();
    sent = reads.size();
    return reads;
  }

  private Op read(Part part) {
    if (part.isOneKey()) {
      Bytes key = part.key();
      return Op.when(Compare.lease(key, Relation.EQUAL, ContenderNames.leaseInName(key)))
          .then(Op.get(key));
    }
    List<Compare> hasNoLease =
        withoutOwnKey(part.range()).stream()
            .<Compare>map(range -> new Compare.Lease(range, Relation.EQUAL, LeaseId.NONE))
            .toList();
    return new Op.Nested(hasNoLease, List.of(), List.of(Op.get(part.range(), page)));
  }

  private List<KeyRange> withoutOwnKey(KeyRange range) {
    if (ownKey == null || !range.contains(ownKey)) {
      return List.of(range);
    }
    KeyRange after = KeyRange.between(KeyOrder.successor(ownKey), range.rangeEnd());
    return range.key().equals(ownKey)
        ? List.of(after)
        : List.of(KeyRange.between(range.key(), ownKey), after);
  }

  /** Takes a response that has the results of {@link #next} from an index on. */
  public void add(TxnResult response, int index) {
    for (int i = 0; i < sent; i++) {
      Part part = open.remove();
      TxnResult result = response.nested(index + i);
      if (!result.results().isEmpty()) {
        add(part, result.get(0));
      }
    }
  }

  private void add(Part part, GetResult read) {
    if (part.isOneKey()) {
      read.first()
          .filter(kv ->
              kv.createRevision() <= createdUpTo && ContenderNames.isContender(part.prefix(), kv))
          .ifPresent(found::add);
    } else if (read.more()) {
      addKey(part.prefix(), part.name());
      CHARACTERS
          .chars()
          .mapToObj(next -> part.name() + (char) next)
          .filter(NAME_START.asMatchPredicate())
          .forEach(start -> open.add(new Part(part.prefix(), start, false)));
    } else {
      read.kvs()
          .forEach(kv -> addKey(part.prefix(), kv.key().substring(part.prefix().size()).utf8()));
    }
  }

  private void addKey(Bytes prefix, String name) {
    Part key = new Part(prefix, name, true);
    if (NAME_START.matcher(name).matches() && !ContenderNames.leaseInName(key.key()).isNone()) {
      open.add(key);
    }
  }
}
