package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.Retry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The dead letters of a {@link WorkQueue}. They stay in the cluster until they are replayed or
 * deleted. Writes are retried until the cluster responds; cancelling the future does not stop them.
 *
 * @param <T> the type of the payloads
 */
public final class DeadLetters<T> {
  /** The maximum number of letters that {@link #first} and {@link #after} return. */
  public static final int LIST_MAX = 100;

  private static final Bytes NEVER_DELIVERED = Codec.DECIMAL.encode(0L);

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
    return page(spec.layout().allDead().key(), requireCount(count), List.of());
  }

  /**
   * The next page of dead letters. A page with fewer letters than asked for is the last one.
   *
   * @param itemId of the last letter of the previous page, which need not exist any more
   * @param count the maximum number of letters, from 1 to {@link #LIST_MAX}
   * @throws IllegalArgumentException if no item can have this id
   */
  public CompletableFuture<List<DeadLetter<T>>> after(String itemId, int count) {
    Bytes last = spec.layout().dead(Layout.requireId(requireNonNull(itemId, "itemId")));
    return page(Layout.after(last), requireCount(count), List.of());
  }

  private static int requireCount(int count) {
    if (count < 1 || count > LIST_MAX) {
      throw new IllegalArgumentException("count must be from 1 to " + LIST_MAX + ": " + count);
    }
    return count;
  }

  /** Reads on until the page is full, since some keys may be no letters. */
  private CompletableFuture<List<DeadLetter<T>>> page(
      Bytes from, int count, List<DeadLetter<T>> before) {
    return keys(from, LIST_MAX)
        .thenCompose(
            found -> {
              int missing = count - before.size();
              List<KeyValue> entries = entries(found).limit(missing).toList();
              boolean isCut = entries.size() == missing;
              return withPayloads(entries)
                  .thenCompose(
                      letters -> {
                        List<DeadLetter<T>> all = new ArrayList<>(before);
                        all.addAll(letters);
                        return all.size() == count || !(isCut || found.more())
                            ? CompletableFuture.completedFuture(List.copyOf(all))
                            : page(afterLast(isCut ? entries : found.kvs()), count, all);
                      });
            });
  }

  private CompletableFuture<GetResult> keys(Bytes from, int count) {
    KeyRange rest = KeyRange.between(from, spec.layout().allDead().rangeEnd());
    return client.kv().get(rest, GetOptions.DEFAULT.withLimit(count));
  }

  private Stream<KeyValue> entries(GetResult found) {
    return found.kvs().stream().filter(spec.layout()::isDeadLetter);
  }

  private static Bytes afterLast(List<KeyValue> kvs) {
    return Layout.after(kvs.get(kvs.size() - 1).key());
  }

  private CompletableFuture<List<DeadLetter<T>>> withPayloads(List<KeyValue> entries) {
    if (entries.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    List<Op> reads = entries.stream().map(kv -> Op.get(body(kv))).toList();
    return client.txn().then(reads).commit().thenApply(bodies -> letters(entries, bodies));
  }

  /**
   * Skips letters without a payload: they were replayed and acknowledged after they were listed.
   */
  private List<DeadLetter<T>> letters(List<KeyValue> entries, TxnResult bodies) {
    return IntStream.range(0, entries.size())
        .boxed()
        .flatMap(
            i ->
                bodies.get(i).first().stream()
                    .map(body -> new DeadLetter<>(entries.get(i), body.value(), spec.codec())))
        .toList();
  }

  private Bytes body(KeyValue entry) {
    return spec.layout().body(Layout.idOf(entry.key()));
  }

  /**
   * Returns a letter to its old position in the queue, and resets its number of deliveries. Has no
   * effect if it is no longer a dead letter.
   */
  public CompletableFuture<Void> replay(DeadLetter<T> letter) {
    return replay(List.of(letter.entry()));
  }

  /** Returns all letters to the queue, including those that are added in the meantime. */
  public CompletableFuture<Void> replayAll() {
    return replayFrom(spec.layout().allDead().key());
  }

  /** Starts again after each batch, which may have had no effect, and steps over foreign keys. */
  private CompletableFuture<Void> replayFrom(Bytes from) {
    return keys(from, Move.BATCH_MAX)
        .thenCompose(
            found -> {
              List<KeyValue> entries = entries(found).toList();
              if (!entries.isEmpty()) {
                return replay(entries).thenCompose(done -> replayAll());
              }
              return found.more()
                  ? replayFrom(afterLast(found.kvs()))
                  : CompletableFuture.completedFuture(null);
            });
  }

  private CompletableFuture<Void> replay(List<KeyValue> entries) {
    Layout layout = spec.layout();
    List<Move> moves =
        entries.stream()
            .map(kv -> new Move(kv, layout.ready(Layout.idOf(kv.key())), NEVER_DELIVERED))
            .toList();
    return commit(Move.addAll(layout, moves, client.txn()));
  }

  /** Deletes a letter permanently. Has no effect if it is no longer a dead letter. */
  public CompletableFuture<Void> delete(DeadLetter<T> letter) {
    KeyValue entry = letter.entry();
    return commit(
        client
            .txn()
            .when(Compare.modRevision(entry.key(), Relation.EQUAL, entry.modRevision()))
            .then(Op.delete(entry.key()))
            .then(spec.layout().deleteContent(letter.itemId())));
  }

  /** A duplicate of the transaction has no effect. */
  private CompletableFuture<Void> commit(Txn txn) {
    return Retry.untilAnswered(client, txn::commit, failure -> false).thenAccept(done -> {});
  }
}
