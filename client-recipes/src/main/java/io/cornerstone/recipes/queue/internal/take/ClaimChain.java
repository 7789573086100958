package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One operation that takes the first items that are still free, so that a consumer that loses a
 * race gets the next items with the same request. Pure.
 *
 * <p>The candidates form blocks with one item per slot. The operation finds the first block with an
 * unchanged item, by halves, since parsers limit the depth of a message. It takes each unchanged
 * item of that block, and reads only their payloads.
 *
 * @param candidates the {@code ready} keys of items that were free, in the order of the queue
 * @param slots the keys for the deliveries
 * @param attached binds a key to the session
 */
public record ClaimChain(
    QueueKeys layout, List<KeyValue> candidates, List<Bytes> slots, PutOptions attached) {
  /**
   * The operations that remain for the slots and the candidates, of the 128 that a cluster allows
   * by default. The other six are three for the claim at the end of the chain, one for its root,
   * and up to two that the enclosing transaction needs beyond one per slot.
   */
  private static final int OPS_MAX = 122;

  /** An item that was taken, with the index of its slot. */
  public record Won(int slot, KeyValue entry, long token, @Nullable Bytes body) {
    Won with(GetResult payload) {
      return new Won(slot, entry, token, payload.first().map(KeyValue::value).orElse(null));
    }
  }

  /**
   * Returns how many candidates a chain may have. This method counts one operation for each slot in
   * the enclosing transaction, and one for each candidate, and allows only whole blocks. That gives
   * 121 candidates for one slot, two blocks for 32 slots, and a single block for 41 to 61 slots.
   *
   * <p>etcd would accept at least one block more. It counts each nested transaction as the longest
   * of its three lists (conditions and both branches), and adds these up along each path. So the
   * claims of the last block cost nothing beside the conditions that lead to them. For two blocks
   * of 55, etcd counts 56 for the enclosing transaction, 1 for the root, 55 for the choice of the
   * block and 3 for a claim, which is 115. Our count is 55 + 110 + 6 = 171.
   */
  public static int candidatesMax(int slots) {
    return slots * (OPS_MAX / slots - 1);
  }

  public Op op() {
    return new Op.Nested(List.of(), search(0, candidates.size()), List.of());
  }

  private List<Op> search(int first, int end) {
    if (end - first <= slots.size()) {
      return IntStream.range(first, end)
          .mapToObj(i -> claim(candidates.get(i), slots.get(i - first)))
          .toList();
    }
    int middle = middle(first, end);
    List<Compare> allChanged =
        candidates.subList(first, middle).stream()
            .map(kv -> compare(kv, Relation.NOT_EQUAL))
            .toList();
    return List.of(new Op.Nested(allChanged, search(middle, end), search(first, middle)));
  }

  private int middle(int first, int end) {
    int blocks = Math.ceilDiv(end - first, slots.size());
    return first + blocks / 2 * slots.size();
  }

  private static Compare compare(KeyValue entry, Relation relation) {
    return Compare.modRevision(entry.key(), relation, entry.modRevision());
  }

  private Op claim(KeyValue entry, Bytes slot) {
    String id = ItemIds.idOf(entry.key());
    return new Op.Nested(
        List.of(compare(entry, Relation.EQUAL)),
        List.of(
            Op.put(entry.key(), DeliveryCount.of(entry.value()).claimed().encode()),
            Op.put(slot, Bytes.of(id), attached),
            Op.get(layout.content(id))),
        List.of());
  }

  /** The items that the operation took, from its result and the revision of its transaction. */
  public List<Won> won(TxnResult result, long revision) {
    TxnResult block = result;
    int first = 0;
    int end = candidates.size();
    while (end - first > slots.size()) {
      block = block.nested(0);
      if (block.succeeded()) {
        first = middle(first, end);
      } else {
        end = middle(first, end);
      }
    }
    List<Won> won = new ArrayList<>();
    for (int slot = 0; slot < block.results().size(); slot++) {
      TxnResult claim = block.nested(slot);
      if (claim.succeeded()) {
        Bytes body = claim.get(2).first().map(KeyValue::value).orElse(null);
        won.add(new Won(slot, candidates.get(first + slot), revision, body));
      }
    }
    return won;
  }

  /** The items that an earlier attempt took, without payloads, from the slots that exist. */
  List<Won> found(List<KeyValue> deliveries) {
    List<Won> won = new ArrayList<>();
    for (KeyValue delivery : deliveries) {
      Bytes key = layout.ready(delivery.value().utf8());
      int slot = slots.indexOf(delivery.key());
      candidates.stream()
          .filter(kv -> kv.key().equals(key) && kv.modRevision() < delivery.createRevision())
          .forEach(kv -> won.add(new Won(slot, kv, delivery.createRevision(), null)));
    }
    return won;
  }
}
