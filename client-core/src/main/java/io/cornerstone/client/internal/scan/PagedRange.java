package io.cornerstone.client.internal.scan;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.keys.KeyOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits one get into pages, and joins their results. Pure.
 *
 * <p>Pages are in order of keys, and the server applies the revision bounds. For another order all
 * pages are read, and only the best keys so far are kept. The size of a page follows from the bytes
 * of the previous one.
 */
final class PagedRange {
  private static final int FIRST_PAGE_KEYS = 16;
  private static final int GROWTH_MAX = 8;
  private static final long PAGE_BYTES = 2 << 20;

  /** The heap of a key-value, apart from the bytes of its key and value. */
  private static final int KEY_VALUE_BYTES = 120;

  private final GetOptions options;
  private final long limit;
  private final boolean isInKeyOrder;
  private final List<KeyValue> kept = new ArrayList<>();
  private KeyRange rest;
  private long revision;
  private long pageKeys;
  private long pageBytes = PAGE_BYTES;
  private long missingKeys;
  private boolean isSerializable;
  private @Nullable GetResult first;
  private long bytes;
  private boolean more;

  /**
   * @param revision applies if the options have none; 0 for that of the first page
   */
  PagedRange(KeyRange range, GetOptions options, long revision) {
    this.options = options;
    this.rest = range;
    this.revision = options.revision() > 0 ? options.revision() : revision;
    this.limit = options.limit() > 0 ? options.limit() : Long.MAX_VALUE;
    this.isInKeyOrder =
        options.sortTarget() == SortTarget.KEY && options.sortOrder() != SortOrder.DESCENDING;
    this.pageKeys = range.isSingle() ? 1 : FIRST_PAGE_KEYS;
    this.missingKeys = isInKeyOrder ? limit : Long.MAX_VALUE;
    this.isSerializable = options.serializable();
  }

  KeyRange rest() {
    return rest;
  }

  GetOptions nextPage() {
    GetOptions page =
        GetOptions.DEFAULT
            .withRevision(revision)
            .withLimit(Math.min(pageKeys, missingKeys))
            .withModRevision(options.minModRevision(), options.maxModRevision())
            .withCreateRevision(options.minCreateRevision(), options.maxCreateRevision());
    page = options.countOnly() ? page.withCountOnly() : page;
    page = options.keysOnly() && !sortsValues() ? page.withKeysOnly() : page;
    return isSerializable ? page.withSerializable() : page;
  }

  private boolean sortsValues() {
    return options.sortTarget() == SortTarget.VALUE;
  }

  /** Whether the pages are bound to a revision that the caller has not asked for. */
  boolean hasChosenRevision() {
    return options.revision() <= 0 && revision > 0;
  }

  /** Returns false if the page cannot be smaller. */
  boolean shrinkPage() {
    long refused = Math.min(pageKeys, missingKeys);
    pageKeys = Math.max(1, refused / 4);
    pageBytes = Math.max(PAGE_BYTES / 16, pageBytes / 2);
    return refused > 1;
  }

  /** A linearizable page waits for a member that lags. Returns false if pages are that already. */
  boolean makeLinearizable() {
    boolean wasSerializable = isSerializable && (first != null || hasChosenRevision());
    isSerializable = false;
    return wasSerializable;
  }

  /** Returns whether the page was the last one. */
  boolean add(GetResult page) {
    if (first == null) {
      first = new GetResult(page.header(), List.of(), false, page.count());
      revision = revision > 0 ? revision : page.revision();
    }
    List<KeyValue> kvs = page.kvs();
    long added = bytesOf(kvs);
    kept.addAll(kvs);
    bytes += added;
    missingKeys -= kvs.size();
    boolean isLast = !page.more() || kvs.isEmpty() || missingKeys <= 0;
    if (!isInKeyOrder && (isLast || kept.size() - limit > limit / 4)) {
      keepBest();
    }
    if (isLast) {
      more |= page.more();
    } else {
      rest = new KeyRange(KeyOrder.afterLast(kvs), rest.rangeEnd());
      pageKeys = Math.max(1, Math.min(GROWTH_MAX * pageKeys, pageBytes * kvs.size() / added));
    }
    return isLast;
  }

  private void keepBest() {
    Comparator<KeyValue> ascending =
        switch (options.sortTarget()) {
          case KEY -> Comparator.comparing(KeyValue::key);
          case VERSION -> Comparator.comparingLong(KeyValue::version);
          case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
          case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
          case VALUE -> Comparator.comparing(KeyValue::value);
        };
    kept.sort(options.sortOrder() == SortOrder.DESCENDING ? ascending.reversed() : ascending);
    if (kept.size() > limit) {
      List<KeyValue> dropped = kept.subList((int) limit, kept.size());
      bytes -= bytesOf(dropped);
      dropped.clear();
      more = true;
    }
  }

  private static long bytesOf(List<KeyValue> kvs) {
    return kvs.stream()
        .mapToLong(kv -> (long) KEY_VALUE_BYTES + kv.key().size() + kv.value().size())
        .sum();
  }

  /** The heap of the keys that are kept. */
  long bytes() {
    return bytes;
  }

  /** The result, after the last page. */
  GetResult result() {
    if (options.keysOnly() && sortsValues()) {
      kept.replaceAll(PagedRange::withoutValue);
    }
    GetResult start = requireNonNull(first);
    return new GetResult(start.header(), List.copyOf(kept), more, start.count());
  }

  private static KeyValue withoutValue(KeyValue kv) {
    return new KeyValue(
        kv.key(), Bytes.EMPTY, kv.createRevision(), kv.modRevision(), kv.version(), kv.lease());
  }
}
