package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.queue.internal.count.ItemCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a producer reads before it writes: the position of new items, the room in the queue, and the
 * items that have the same deduplication keys.
 *
 * @param revision later than all puts that were confirmed before the read
 * @param isGuess whether the revision was not read, so that the write has to check it
 * @param room how many items fit; 0 or less if the queue is full
 * @param gateVersion how many transactions have put items into a queue with a capacity
 * @param markers for each hash, the revision of its key under {@code unique}; 0 if there is none
 * @param originals for each hash whose item waits, is delayed or is taken, the id of that item
 * @param letters for each hash whose item is a dead letter, its key under {@code dead}
 */
public record Admission(
    long revision,
    boolean isGuess,
    long room,
    long gateVersion,
    Map<String, Long> markers,
    Map<String, String> originals,
    Map<String, KeyValue> letters) {
  private static final GetOptions COUNT = GetOptions.DEFAULT.withCountOnly();

  /** For items without deduplication keys in a queue without a capacity. */
  static Admission guess(long revision) {
    return new Admission(revision, true, Long.MAX_VALUE, 0, Map.of(), Map.of(), Map.of());
  }

  /** Needs one request, and a second one if a deduplication key names an item. */
  public static CompletableFuture<Admission> read(
      Client client,
      QueueKeys layout,
      ItemCounts items,
      long capacity,
      List<PendingPut> puts,
      Predicate<Throwable> shouldAbort) {
    Function<List<Op>, CompletableFuture<TxnResult>> commit =
        ops -> Retry.untilAnswered(client, client.txn().then(ops)::commit, shouldAbort);
    List<String> hashes =
        puts.stream().map(PendingPut::hash).filter(Objects::nonNull).distinct().toList();
    List<Op> reads = new ArrayList<>();
    hashes.forEach(hash -> reads.add(Op.get(layout.unique(hash))));
    reads.add(Op.get(layout.gate()));
    Supplier<CompletableFuture<Admission>> request =
        capacity == 0
            ? () ->
                client
                    .txn()
                    .then(reads)
                    .commit()
                    .thenApply(seen -> of(seen, hashes, Long.MAX_VALUE))
            : () ->
                items
                    .with(reads)
                    .thenApply(seen ->
                        of(seen.answer(), hashes, capacity - seen.ready() - seen.delayed()));
    return Retry.untilAnswered(client, request, shouldAbort)
        .thenCompose(seen -> seen.withStatesOfItems(commit, layout));
  }

  private static Admission of(TxnResult seen, List<String> hashes, long room) {
    Map<String, Long> markers = new LinkedHashMap<>();
    Map<String, String> named = new LinkedHashMap<>();
    for (int i = 0; i < hashes.size(); i++) {
      String hash = hashes.get(i);
      Optional<KeyValue> marker = seen.get(i).first();
      markers.put(hash, marker.map(KeyValue::modRevision).orElse(0L));
      marker
          .map(kv -> kv.value().utf8())
          .filter(id -> ItemIds.hashOf(id).equals(Optional.of(hash)))
          .ifPresent(id -> named.put(hash, id));
    }
    return new Admission(
        seen.revision(),
        false,
        room,
        seen.get(hashes.size()).first().map(KeyValue::version).orElse(0L),
        markers,
        named,
        Map.of());
  }

  /**
   * Finds out which of the named items are dead letters, and which are gone. An older version of
   * this library removes an item, and leaves its key under {@code unique}.
   */
  private CompletableFuture<Admission> withStatesOfItems(
      Function<List<Op>, CompletableFuture<TxnResult>> commit, QueueKeys layout) {
    if (originals.isEmpty()) {
      return ParkingFuture.completedFuture(this);
    }
    List<Map.Entry<String, String>> named = List.copyOf(originals.entrySet());
    List<Op> reads = new ArrayList<>();
    named.forEach(item -> reads.add(Op.get(layout.body(item.getValue()), COUNT)));
    named.forEach(item -> reads.add(Op.get(layout.dead(item.getValue()))));
    return commit
        .apply(reads)
        .thenApply(found -> {
          Map<String, String> live = new LinkedHashMap<>();
          Map<String, KeyValue> dead = new LinkedHashMap<>();
          for (int i = 0; i < named.size(); i++) {
            String hash = named.get(i).getKey();
            Optional<KeyValue> letter = found.get(named.size() + i).first();
            if (letter.isPresent()) {
              dead.put(hash, letter.get());
            } else if (found.get(i).count() > 0) {
              live.put(hash, named.get(i).getValue());
            }
          }
          return new Admission(revision, false, room, gateVersion, markers, live, dead);
        });
  }

  /** The id of the item that makes a put a duplicate. */
  Optional<String> original(PendingPut put) {
    return Optional.ofNullable(put.hash()).map(originals::get);
  }

  /** The key under {@code dead} of the letter that a put replaces. */
  Optional<KeyValue> replacedLetter(PendingPut put) {
    return Optional.ofNullable(put.hash()).map(letters::get);
  }

  /**
   * Holds while there is certainly room for some items. Each transaction of another producer adds
   * at most {@link PutBatch#ITEMS_MAX}, so producers conflict only when the queue is nearly full.
   */
  public Compare hasRoom(Bytes gate, int items) {
    long tolerated = (room - items) / PutBatch.ITEMS_MAX;
    return Compare.version(gate, Relation.LESS, gateVersion + tolerated + 1);
  }
}
