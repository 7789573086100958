package io.cornerstone.recipes.queue.internal.count;

import static io.cornerstone.internal.environment.ParkingFuture.completedFuture;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reads the ready items that are probably the oldest, and since when they are due. Items are
 * ordered by priority and then by age, so these are the first few of each priority.
 */
public final class FrontItems {
  /** A read returns this many keys more than there are taken items. */
  private static final int PAGE = 8;

  /** Further priorities are not looked at. */
  private static final int READS_MAX = 8;

  /** The back-off is looked up for this many waiting items, and for as many taken ones. */
  private static final int RETRIES_MAX = 16;

  private final Client client;
  private final QueueKeys layout;
  private final Set<String> taken;
  private final GetOptions then;

  /**
   * An item that waits or is taken.
   *
   * @param entry its key under {@code ready}
   * @param dueAt the time of its put, or the end of its delay or its last back-off; empty if that
   *     is not known
   */
  public record Item(KeyValue entry, boolean isTaken, Optional<Instant> dueAt) {
    public String id() {
      return ItemIds.idOf(entry.key());
    }

    private boolean isRetry() {
      return Long.parseLong(entry.value().utf8()) > (isTaken ? 1 : 0);
    }
  }

  /**
   * @param taken the ids of the items that are taken at the revision
   */
  public FrontItems(Client client, QueueKeys layout, Set<String> taken, long revision) {
    this.client = client;
    this.layout = layout;
    this.taken = taken;
    this.then = GetOptions.DEFAULT.withRevision(revision);
  }

  /**
   * Returns the items in the order of their puts.
   *
   * @param floor no item is before this key
   */
  public CompletableFuture<List<Item>> read(Bytes floor) {
    KeyRange all = layout.items(ItemPart.READY);
    KeyRange rest = all.contains(floor) ? KeyRange.between(floor, all.rangeEnd()) : all;
    return collect(rest, new ArrayList<>(), READS_MAX).thenCompose(this::afterBackOffs);
  }

  private CompletableFuture<List<Item>> collect(KeyRange range, List<Item> items, int readsLeft) {
    return client
        .kv()
        .get(range, then.withLimit(taken.size() + PAGE))
        .thenCompose(found -> {
          found.kvs().stream().filter(layout::isItem).map(this::item).forEach(items::add);
          Bytes next = found.more() ? after(found.kvs()) : range.rangeEnd();
          return readsLeft == 1 || !range.contains(next)
              ? completedFuture(items)
              : collect(KeyRange.between(next, range.rangeEnd()), items, readsLeft - 1);
        });
  }

  /** Skips the rest of a priority once an item of it is known to wait. */
  private Bytes after(List<KeyValue> page) {
    KeyValue last = page.getLast();
    if (!layout.isItem(last)) {
      return layout.pastForeign(ItemPart.READY, last.key());
    }
    String id = ItemIds.idOf(last.key());
    return taken.contains(id) ? KeyOrder.afterLast(page) : layout.ready(ItemIds.pastPriority(id));
  }

  private Item item(KeyValue entry) {
    String id = ItemIds.idOf(entry.key());
    return new Item(entry, taken.contains(id), firstDue(id));
  }

  private Optional<Instant> firstDue(String id) {
    if (isTimer(id)) {
      return Optional.of(Instant.ofEpochMilli(TimerKeys.runMillis(id)));
    }
    Instant delayEnd = Instant.ofEpochMilli(ItemIds.firstDueMillis(id));
    return ItemIds.putTime(id).map(put -> Collections.max(List.of(put, delayEnd)));
  }

  private boolean isTimer(String id) {
    return layout.isOfTimers() && TimerKeys.keyOf(id).isPresent();
  }

  /** The id of an item does not show a back-off. Its last error does, or the state of its timer. */
  private CompletableFuture<List<Item>> afterBackOffs(List<Item> items) {
    items.sort(Comparator.comparing(item -> ItemIds.age(item.id())));
    List<Item> retries = Stream.concat(retries(items, false), retries(items, true)).toList();
    if (retries.isEmpty()) {
      return completedFuture(items);
    }
    return client
        .txn()
        .then(retries.stream().map(item -> Op.get(backOffKey(item.id()), then)).toList())
        .commit()
        .thenApply(found ->
            items.stream()
                .map(item -> item.isRetry() ? retry(item, retries.indexOf(item), found) : item)
                .toList());
  }

  private static Stream<Item> retries(List<Item> items, boolean isTaken) {
    return items.stream()
        .filter(item -> item.isRetry() && item.isTaken() == isTaken)
        .limit(RETRIES_MAX);
  }

  private Bytes backOffKey(String id) {
    return isTimer(id) ? layout.content(id) : layout.lastError(id);
  }

  /**
   * @param index of the item's read; negative if it was not looked up
   */
  private Item retry(Item item, int index, TxnResult found) {
    if (index < 0) {
      return new Item(item.entry(), item.isTaken(), Optional.empty());
    }
    Optional<Instant> backOffEnd =
        found
            .get(index)
            .first()
            .map(KeyValue::value)
            .flatMap(isTimer(item.id()) ? TimerKeys::wakeTime : FailureFormat::dueAgainAt);
    return new Item(item.entry(), item.isTaken(), backOffEnd.or(item::dueAt));
  }
}
