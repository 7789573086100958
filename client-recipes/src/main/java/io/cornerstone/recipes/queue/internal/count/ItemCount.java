package io.cornerstone.recipes.queue.internal.count;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Counts the items in a folder of a queue, without the keys of recipes whose names lie in it.
 *
 * <p>The cluster counts the {@linkplain QueueKeys#usualItems usual items}. The keys before and
 * after them are read, and there are normally none. That read goes on only while it ends at a
 * foreign key, and within a bound. Keys that it has not reached count as items, so the result is
 * never too low.
 */
public final class ItemCount {
  private static final int PAGE_FIRST = 8;
  private static final int PAGE_NEXT = 256;
  private static final int PAGES_MAX = 8;

  private final Client client;
  private final QueueKeys layout;
  private final ItemPart part;
  private final int index;
  private final long revision;
  private final List<KeyRange> margins;

  private ItemCount(Client client, QueueKeys layout, ItemPart part, int index, long revision) {
    this.client = client;
    this.layout = layout;
    this.part = part;
    this.index = index;
    this.revision = revision;
    KeyRange all = layout.items(part);
    KeyRange usual = layout.usualItems(part);
    this.margins =
        Stream.of(
                KeyRange.between(all.key(), usual.key()),
                KeyRange.between(usual.rangeEnd(), all.rangeEnd()))
            .filter(range -> !range.key().equals(range.rangeEnd()))
            .toList();
  }

  /**
   * Appends what the count needs to the reads of a transaction.
   *
   * @param revision 0 for that of the transaction
   */
  public static ItemCount addTo(
      List<Op> reads, Client client, QueueKeys layout, ItemPart part, long revision) {
    return add(reads, client, layout, part, revision, layout.usualItems(part));
  }

  /** As {@link #addTo}, for the present, and for a caller that knows of no item before a key. */
  public static ItemCount addFrom(
      List<Op> reads, Client client, QueueKeys layout, ItemPart part, Bytes from) {
    KeyRange usual = layout.usualItems(part);
    KeyRange rest = usual.contains(from) ? KeyRange.between(from, usual.rangeEnd()) : usual;
    return add(reads, client, layout, part, 0, rest);
  }

  private static ItemCount add(
      List<Op> reads,
      Client client,
      QueueKeys layout,
      ItemPart part,
      long revision,
      KeyRange counted) {
    ItemCount count = new ItemCount(client, layout, part, reads.size(), revision);
    GetOptions then = GetOptions.DEFAULT.withRevision(revision);
    reads.add(Op.get(counted, then.withCountOnly()));
    count.margins.forEach(
        range -> reads.add(Op.get(range, then.withKeysOnly().withLimit(PAGE_FIRST))));
    return count;
  }

  /** The number of items, from the answer of that transaction. */
  public CompletableFuture<Long> in(TxnResult answer) {
    long at = revision == 0 ? answer.revision() : revision;
    CompletableFuture<Long> sum = ParkingFuture.completedFuture(answer.get(index).count());
    for (int i = 0; i < margins.size(); i++) {
      sum =
          sum.thenCombine(
              from(answer.get(index + 1 + i), margins.get(i), at, PAGES_MAX), Long::sum);
    }
    return sum;
  }

  private CompletableFuture<Long> from(GetResult page, KeyRange range, long at, int pagesLeft) {
    long seen = page.kvs().stream().filter(kv -> layout.isItemKey(part, kv.key())).count();
    if (!page.more()) {
      return ParkingFuture.completedFuture(seen);
    }
    long atMost = seen + page.count() - page.kvs().size();
    Bytes last = page.kvs().getLast().key();
    if (pagesLeft == 0 || layout.isItemKey(part, last)) {
      return ParkingFuture.completedFuture(atMost);
    }
    Bytes next = layout.pastForeign(part, last);
    if (!range.contains(next)) {
      return ParkingFuture.completedFuture(seen);
    }
    return client
        .kv()
        .get(
            KeyRange.between(next, range.rangeEnd()),
            GetOptions.DEFAULT.withRevision(at).withKeysOnly().withLimit(PAGE_NEXT))
        .thenCompose(rest -> from(rest, range, at, pagesLeft - 1))
        .thenApply(rest -> seen + rest)
        .exceptionallyCompose(failure ->
            Failures.is(failure, EtcdError.COMPACTED)
                ? ParkingFuture.completedFuture(atMost)
                : ParkingFuture.failedFuture(failure));
  }
}
