package io.cornerstone.recipes.internal.operator;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.queue.internal.count.DueItems;
import io.cornerstone.recipes.queue.internal.count.FrontItems;
import io.cornerstone.recipes.queue.internal.count.ItemCount;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Counts the items of a queue at one revision, and finds those at its front. */
public final class QueueMeter {
  /**
   * An item that waits or is taken.
   *
   * @param entry its key under {@code ready}
   * @param dueAt since when it can be delivered; empty if that is not known
   */
  public record Item(KeyValue entry, boolean isTaken, Optional<Instant> dueAt) {
    public String id() {
      return ItemIds.idOf(entry.key());
    }
  }

  /**
   * What the meter has found.
   *
   * @param ready includes the taken items
   * @param delayed includes those that are due
   * @param dueSince the due time of the first delayed item that is due
   */
  public record Reading(
      long ready,
      long delayed,
      long dead,
      long due,
      Optional<Instant> dueSince,
      List<Item> front) {}

  private final Client client;
  private final QueueKeys layout;
  private final long revision;
  private final int dueIndex;
  private final ItemCount ready;
  private final ItemCount later;
  private final ItemCount dead;

  /** Adds its reads to those of the caller's transaction. */
  public QueueMeter(List<Op> reads, Client client, QueueKeys layout, Instant now, long revision) {
    this.client = client;
    this.layout = layout;
    this.revision = revision;
    this.dueIndex = reads.size();
    reads.add(DueItems.read(layout, layout.usualItems(ItemPart.LATER).key(), now, revision));
    this.ready = ItemCount.addTo(reads, client, layout, ItemPart.READY, revision);
    this.later = ItemCount.addTo(reads, client, layout, ItemPart.LATER, revision);
    this.dead = ItemCount.addTo(reads, client, layout, ItemPart.DEAD, revision);
  }

  /**
   * Goes on from the answer to that transaction.
   *
   * @param taken the ids of the items that consumers have
   */
  public CompletableFuture<Reading> in(TxnResult answer, Set<String> taken) {
    var inReady = ready.in(answer);
    var inLater = later.in(answer);
    var inDead = dead.in(answer);
    var front = new FrontItems(client, layout, taken, revision).read(layout.allReady().key());
    DueItems due = DueItems.of(layout, answer.get(dueIndex));
    return ParkingFuture.allOf(inReady, inLater, inDead, front)
        .thenApply(_ ->
            new Reading(
                Waiting.join(inReady),
                Waiting.join(inLater),
                Waiting.join(inDead),
                due.count(),
                due.since(),
                items(Waiting.join(front))));
  }

  private static List<Item> items(List<FrontItems.Item> front) {
    return front.stream().map(one -> new Item(one.entry(), one.isTaken(), one.dueAt())).toList();
  }
}
