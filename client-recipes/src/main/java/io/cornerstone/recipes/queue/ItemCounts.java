package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.meters.ItemCount;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the ready and the delayed items of a queue again and again. After the first counts, it
 * leaves out the finished items below the {@link Floor} and before the {@link DelayedFront}.
 * Thread-safe.
 */
final class ItemCounts implements Registration {
  private final Client client;
  private final QueueKeys layout;
  private final DelayedFront delayed;
  private volatile Bytes floor;

  /**
   * @param answer starts with the results of the caller's operations
   * @param ready includes the items that are taken
   */
  record Counted(TxnResult answer, long ready, long delayed) {}

  ItemCounts(Client client, QueueKeys layout) {
    this.client = client;
    this.layout = layout;
    this.delayed = new DelayedFront(client, layout, () -> {});
    this.floor = layout.allReady().key();
  }

  /** No item was below this key at the last count. */
  Bytes floor() {
    return floor;
  }

  /** Counts in one transaction with other reads, and repeats it if the floor has fallen. */
  CompletableFuture<Counted> with(List<Op> others) {
    Bytes from = floor;
    DelayedFront.Read front = delayed.read(JobClock.now(client).toEpochMilli());
    List<Op> reads = new ArrayList<>(others);
    reads.addAll(List.of(Op.get(layout.floor()), front.op()));
    ItemCount ready = ItemCount.addFrom(reads, client, layout, ItemPart.READY, from);
    ItemCount later = ItemCount.addFrom(reads, client, layout, ItemPart.LATER, front.range().key());
    return client
        .txn()
        .then(reads)
        .commit()
        .thenCompose(
            answer -> {
              Bytes stored = Floor.keyOf(layout, answer.get(others.size()).first());
              floor = stored;
              delayed.update(front, answer.get(others.size() + 1), answer.revision());
              return stored.compareTo(from) < 0
                  ? with(others)
                  : ready
                      .in(answer)
                      .thenCombine(later.in(answer), (now, then) -> new Counted(answer, now, then));
            });
  }

  @Override
  public void close() {
    delayed.close();
  }
}
