package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Executes one range request at a fixed revision: scans the index, filters, sorts and limits the
 * matches, and only then reads the values to return. The caller must check before and after that
 * the revision is not compacted.
 */
final class RangeScan implements ChangeReader {
  /** The estimated heap of a match, apart from its key and value. */
  private static final int MATCH_BYTES = 64;

  private final KeyTree tree;
  private final Engine engine;
  private final RangeRequest request;
  private final long revision;
  private final boolean countsAll;
  private final long keptMax;
  private final List<Match> matches = new ArrayList<>();
  private ReadAllowance allowance = ReadAllowance.UNLIMITED;
  private long count;
  private boolean more;

  /**
   * @param countsAll whether to count keys beyond the limit; otherwise the scan stops there
   */
  RangeScan(KeyTree tree, Engine engine, RangeRequest request, long revision, boolean countsAll) {
    this.tree = tree;
    this.engine = engine;
    this.request = request;
    this.revision = revision;
    this.countsAll = countsAll;
    this.keptMax = keptMax(request);
  }

  /** Makes {@link #run} report its work, and the memory that it keeps. */
  RangeScan within(ReadAllowance limit) {
    allowance = limit;
    return this;
  }

  /** Rejects unknown sort options. */
  static void checkSort(RangeRequest request) {
    if (request.getSortOrder() == SortOrder.UNRECOGNIZED
        || request.getSortTarget() == SortTarget.UNRECOGNIZED) {
      throw new RefusedException(EtcdError.INVALID_SORT_OPTION);
    }
  }

  /**
   * @param current the revision to report as the store's current one
   */
  RangeResult run(long current) {
    allowance.step();
    final KeyRange range = KeyRange.of(request.getKey(), request.getRangeEnd());
    if (range.isSingle()) {
      final KeyEntry entry = tree.get(range.from());
      if (entry != null) {
        final boolean _ = take(entry);
      }
    } else {
      tree.scan(range.from(), range.until(), this::take);
    }
    return new RangeResult(read(), count, more, current);
  }

  /**
   * Returns the memory that {@link #run} needs, or any number above {@code bytesMax} if it needs
   * more. Holds no more than that meanwhile. The scan cannot be run afterwards.
   */
  long weigh(int keyValueOverheadBytes, long bytesMax) {
    if (request.getCountOnly()) {
      return 0;
    }
    final boolean sortsValues = request.getSortTarget() == SortTarget.VALUE;
    final long[] bytes = {0};
    final KeyRange range = KeyRange.of(request.getKey(), request.getRangeEnd());
    tree.scan(
        range.from(),
        range.until(),
        entry -> {
          final Match match = entry.matchAt(revision);
          if (match != null && passes(match)) {
            count++;
            final boolean isReturned = !hasLimit() || count <= request.getLimit();
            bytes[0] += keyValueOverheadBytes;
            if (sortsValues || (isReturned && !request.getKeysOnly())) {
              bytes[0] += stored(match.revision()).kv().size();
            } else if (isReturned) {
              bytes[0] += entry.key().length;
            }
          }
          return bytes[0] <= bytesMax && count < keptMax;
        });
    return bytes[0];
  }

  @Override
  public Engine.StoredChange stored(Revision at) {
    final Engine.StoredChange change = engine.storedInMemory(at);
    if (change != null) {
      allowance.readMemory(change.kv().size());
      return change;
    }
    allowance.readFile();
    return engine.stored(at);
  }

  private boolean take(KeyEntry entry) {
    allowance.step();
    if (request.getCountOnly() || more) {
      count += entry.existsAt(revision) ? 1 : 0;
      return true;
    }
    final Match match = entry.matchAt(revision);
    if (match != null) {
      count++;
      if (passes(match)) {
        keep(match);
      }
    }
    return countsAll || !more;
  }

  private void keep(Match match) {
    if (matches.size() == keptMax) {
      more = true; // The remaining keys are only counted.
    } else {
      if (request.getSortTarget() == SortTarget.VALUE) {
        allowance.take(match.kv(this).getSerializedSize());
      }
      allowance.take(MATCH_BYTES);
      matches.add(match);
    }
  }

  /**
   * The number of matches that can affect the result. As in etcd, a limit without an explicit sort
   * order applies before sorting: the first {@code limit + 1} matches in key order are sorted, and
   * the last one is cut off.
   */
  private static long keptMax(RangeRequest request) {
    final long limit = request.getLimit();
    if (limit > 0 && isInKeyOrder(request)) {
      return limit;
    }
    final boolean cutsFirst = request.getSortOrder() == SortOrder.NONE && !filters(request);
    return limit > 0 && cutsFirst ? limit + 1 : Long.MAX_VALUE;
  }

  private static boolean filters(RangeRequest request) {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || filtersCreation(request);
  }

  private boolean hasLimit() {
    return request.getLimit() > 0;
  }

  private static boolean isInKeyOrder(RangeRequest request) {
    return request.getSortTarget() == SortTarget.KEY && request.getSortOrder() != SortOrder.DESCEND;
  }

  private boolean passes(Match match) {
    return isWithin(match.modRevision(), request.getMinModRevision(), request.getMaxModRevision())
        && (!filtersCreation(request)
            || isWithin(
                match.createRevision(this),
                request.getMinCreateRevision(),
                request.getMaxCreateRevision()));
  }

  private static boolean filtersCreation(RangeRequest request) {
    return request.getMinCreateRevision() != 0 || request.getMaxCreateRevision() != 0;
  }

  private static boolean isWithin(long value, long min, long max) {
    return (min == 0 || value >= min) && (max == 0 || value <= max);
  }

  private List<KeyValue> read() {
    if (!isInKeyOrder(request)) {
      sort();
    }
    List<Match> chosen = matches;
    if (hasLimit() && matches.size() > request.getLimit()) {
      more = true;
      chosen = matches.subList(0, (int) request.getLimit());
    }
    if (!request.getKeysOnly()) {
      return EncodedKeyValues.of(chosen, this::encoded);
    }
    final List<KeyValue> kvs = new ArrayList<>(chosen.size());
    for (Match match : chosen) {
      final KeyValue kv = match.withoutValue(this);
      allowance.take(kv.getSerializedSize());
      kvs.add(kv);
    }
    return Collections.unmodifiableList(kvs);
  }

  private ByteString encoded(Match match) {
    final ByteString kv = stored(match.revision()).kv();
    allowance.take(kv.size());
    return kv;
  }

  private void sort() {
    if (request.getSortTarget() == SortTarget.KEY) {
      Collections.reverse(matches); // Only descending order gets here.
      return;
    }
    final Comparator<Match> ascending = comparator();
    final boolean isDescending = request.getSortOrder() == SortOrder.DESCEND;
    matches.sort(isDescending ? ascending.reversed() : ascending);
  }

  private Comparator<Match> comparator() {
    return switch (request.getSortTarget()) {
      case VERSION -> Comparator.comparingLong(match -> match.version(this));
      case CREATE -> Comparator.comparingLong(match -> match.createRevision(this));
      case MOD -> Comparator.comparingLong(Match::modRevision);
      case VALUE ->
          Comparator.comparing(
              match -> match.kv(this).getValue(), ByteString.unsignedLexicographicalComparator());
      case KEY, UNRECOGNIZED -> throw new IllegalStateException("unexpected sort target");
    };
  }
}
