package io.cornerstone.recipes.queue.internal.count;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The delayed items whose time has come. They stay under {@code later} until a consumer asks for an
 * item, so they pile up there while all handlers are busy. Pure.
 *
 * @param since the due time of the first one
 */
public record DueItems(long count, Optional<Instant> since) {
  /** The first item may lie behind foreign keys. */
  private static final int PAGE = 8;

  /**
   * Returns the read that finds them.
   *
   * @param from no delayed item is before this key
   * @param revision 0 for that of the transaction
   */
  public static Op read(QueueKeys layout, Bytes from, Instant now, long revision) {
    Bytes start = Collections.max(List.of(from, layout.usualItems(ItemPart.LATER).key()));
    return Op.get(
        KeyRange.between(start, layout.later(Math.max(0, now.toEpochMilli()) + 1, "")),
        GetOptions.DEFAULT.withRevision(revision).withLimit(PAGE));
  }

  /** Takes the result of {@link #read}. */
  public static DueItems of(QueueKeys layout, GetResult found) {
    List<KeyValue> items = found.kvs().stream().filter(layout::isItem).toList();
    return new DueItems(
        found.count() - (found.kvs().size() - items.size()),
        items.stream().findFirst().map(kv -> Instant.ofEpochMilli(QueueKeys.dueMillis(kv.key()))));
  }
}
