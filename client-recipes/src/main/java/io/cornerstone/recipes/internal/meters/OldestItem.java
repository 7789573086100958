package io.cornerstone.recipes.internal.meters;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the oldest item of a queue. Items are ordered by priority and then by age, so it is the
 * first of some priority, and each priority takes one read.
 */
public final class OldestItem {
  /** Further priorities are not looked at. */
  private static final int READS_MAX = 8;

  private OldestItem() {}

  /**
   * Its key under {@code ready}.
   *
   * @param revision 0 for the present one
   */
  public static CompletableFuture<Optional<KeyValue>> in(
      Client client, QueueKeys layout, long revision) {
    GetOptions first = GetOptions.DEFAULT.withRevision(revision).withLimit(1);
    return from(client, layout, layout.items(ItemPart.READY), first, READS_MAX);
  }

  /** As {@link #in}, for the present, and for a caller that knows of no item before a key. */
  public static CompletableFuture<Optional<KeyValue>> above(
      Client client, QueueKeys layout, Bytes floor) {
    KeyRange all = layout.items(ItemPart.READY);
    KeyRange rest = all.contains(floor) ? KeyRange.between(floor, all.rangeEnd()) : all;
    return from(client, layout, rest, GetOptions.DEFAULT.withLimit(1), READS_MAX);
  }

  private static CompletableFuture<Optional<KeyValue>> from(
      Client client, QueueKeys layout, KeyRange range, GetOptions options, int readsLeft) {
    return client
        .kv()
        .get(range, options)
        .thenCompose(
            found -> {
              Optional<KeyValue> first =
                  found.first().filter(kv -> layout.isItemKey(ItemPart.READY, kv.key()));
              if (!found.more() || readsLeft == 1) {
                return CompletableFuture.completedFuture(first);
              }
              Bytes key = found.kvs().get(0).key();
              Bytes next =
                  first.isPresent()
                      ? layout.ready(ItemIds.pastPriority(ItemIds.idOf(key)))
                      : layout.pastForeign(ItemPart.READY, key);
              return !range.contains(next)
                  ? CompletableFuture.completedFuture(first)
                  : from(
                          client,
                          layout,
                          KeyRange.between(next, range.rangeEnd()),
                          options,
                          readsLeft - 1)
                      .thenApply(other -> isOlder(other, first) ? other : first);
            });
  }

  private static boolean isOlder(Optional<KeyValue> one, Optional<KeyValue> other) {
    return other.isEmpty() || (one.isPresent() && age(one.get()).compareTo(age(other.get())) < 0);
  }

  private static String age(KeyValue kv) {
    return ItemIds.age(ItemIds.idOf(kv.key()));
  }
}
