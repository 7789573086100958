package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The dead letters of a {@link WorkQueue}. They stay in the cluster until they are replayed,
 * deleted, or {@linkplain ItemOptions#withDeduplicationKey replaced by a put}. Writes are retried
 * until the cluster responds; except for {@link #replayFirst}, cancelling the future does not stop
 * them.
 *
 * @param <T> the type of the payloads
 */
public final class DeadLetters<T> {
  /** The maximum number of letters that {@link #first} and {@link #after} return. */
  public static final int LIST_MAX = 100;

  private final Client client;
  private final QueueSpec<T> spec;

  DeadLetters(Client client, QueueSpec<T> spec) {
    this.client = client;
    this.spec = spec;
  }

  /**
   * The first dead letters in the order of the queue.
   *
   * @param count the maximum number of letters, from 1 to {@link #LIST_MAX}
   */
  public CompletableFuture<List<DeadLetter<T>>> first(int count) {
    return page(
        spec.layout().allDead().key(),
        Arguments.requireInRange(count, 1, LIST_MAX, "count"),
        List.of());
  }

  /**
   * The next page of dead letters. A page with fewer letters than asked for is the last one.
   *
   * @param itemId of the last letter of the previous page, which need not exist any more
   * @param count the maximum number of letters, from 1 to {@link #LIST_MAX}
   * @throws IllegalArgumentException if no item can have this id
   */
  public CompletableFuture<List<DeadLetter<T>>> after(String itemId, int count) {
    Bytes last = spec.layout().dead(ItemIds.requireId(requireNonNull(itemId, "itemId")));
    return page(
        KeyOrder.successor(last), Arguments.requireInRange(count, 1, LIST_MAX, "count"), List.of());
  }

  /**
   * The dead letter with this id; empty if the item is no dead letter, or is gone.
   *
   * @param itemId from {@link WorkQueue#submit} or {@link Delivery#itemId}
   * @throws IllegalArgumentException if no item can have this id
   */
  public CompletableFuture<Optional<DeadLetter<T>>> get(String itemId) {
    Bytes key = spec.layout().dead(ItemIds.requireId(requireNonNull(itemId, "itemId")));
    return client
        .kv()
        .get(key)
        .thenCompose(found -> withPayloads(entries(found).toList()))
        .thenApply(letters -> letters.stream().findFirst());
  }

  /** Reads on until the page is full, since some keys may be no letters. */
  private CompletableFuture<List<DeadLetter<T>>> page(
      Bytes from, int count, List<DeadLetter<T>> before) {
    return keys(from)
        .thenCompose(found -> {
          int missing = count - before.size();
          List<KeyValue> entries = entries(found).limit(missing).toList();
          boolean isCut = entries.size() == missing;
          return withPayloads(entries)
              .thenCompose(letters -> {
                List<DeadLetter<T>> all = new ArrayList<>(before);
                all.addAll(letters);
                return all.size() == count || !(isCut || found.more())
                    ? ParkingFuture.completedFuture(List.copyOf(all))
                    : page(KeyOrder.afterLast(isCut ? entries : found.kvs()), count, all);
              });
        });
  }

  private CompletableFuture<GetResult> keys(Bytes from) {
    KeyRange rest = KeyRange.between(from, spec.layout().allDead().rangeEnd());
    return client.kv().get(rest, GetOptions.DEFAULT.withLimit(LIST_MAX));
  }

  private Stream<KeyValue> entries(GetResult found) {
    return found.kvs().stream().filter(spec.layout()::isDeadLetter);
  }

  private CompletableFuture<List<DeadLetter<T>>> withPayloads(List<KeyValue> entries) {
    if (entries.isEmpty()) {
      return ParkingFuture.completedFuture(List.of());
    }
    return readEach(entries, spec.layout()::body)
        .thenCombine(
            readEach(entries, spec.layout()::lastError),
            (bodies, errors) -> letters(entries, bodies, errors));
  }

  private CompletableFuture<TxnResult> readEach(
      List<KeyValue> entries, Function<String, Bytes> keyOfId) {
    List<Op> reads =
        entries.stream().map(kv -> Op.get(keyOfId.apply(ItemIds.idOf(kv.key())))).toList();
    return client.txn().then(reads).commit();
  }

  /**
   * Skips letters without a payload: they were replayed and acknowledged after they were listed.
   */
  private List<DeadLetter<T>> letters(List<KeyValue> entries, TxnResult bodies, TxnResult errors) {
    List<DeadLetter<T>> letters = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Optional<KeyValue> body = bodies.get(i).first();
      if (body.isPresent()) {
        Optional<StoredFailure> failure =
            errors.get(i).first().flatMap(kv -> FailureFormat.decode(kv.value()));
        letters.add(new DeadLetter<>(entries.get(i), body.get().value(), spec.codec(), failure));
      }
    }
    return letters;
  }

  /**
   * Returns a letter to its old position in the queue, even if the queue is full, and resets its
   * number of deliveries and its last failure. Has no effect if it is no longer a dead letter.
   */
  public CompletableFuture<Void> replay(DeadLetter<T> letter) {
    return commit(Replay.transaction(client, spec.layout(), List.of(letter.entry())));
  }

  /**
   * Replays the first letters in the order of the queue, until the queue has reached its
   * {@linkplain QueueOptions#withCapacity capacity}. Items that become dead letters after the start
   * of the call stay, so no letter is replayed twice. It logs a warning if letters stay because the
   * queue is full. Cancelling the future ends the replay after the batch that was sent.
   *
   * @param countMax the most letters to replay; {@link Long#MAX_VALUE} for all
   * @return how many letters were replayed
   * @throws IllegalArgumentException if the count is not positive
   */
  public CompletableFuture<Long> replayFirst(long countMax) {
    Arguments.requirePositive(countMax, "countMax");
    return new Replay(client, spec.layout(), spec.options().capacity(), countMax).run();
  }

  /** Deletes a letter permanently. Has no effect if it is no longer a dead letter. */
  public CompletableFuture<Void> delete(DeadLetter<T> letter) {
    KeyValue entry = letter.entry();
    return commit(
        client
            .txn()
            .when(Compare.modRevision(entry.key(), Relation.EQUAL, entry.modRevision()))
            .then(Op.delete(entry.key()))
            .then(spec.layout().deleteContent(letter.itemId(), true)));
  }

  /** A duplicate of the transaction has no effect. */
  private CompletableFuture<Void> commit(Txn txn) {
    return Retry.untilAnswered(client, txn::commit, failure -> false).thenAccept(done -> {});
  }
}
