package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the first free items of a queue.
 *
 * <p>An item is taken by a transaction that counts the delivery in the key {@code ready} and
 * creates a key for the delivery, provided that {@code ready} has not changed since it was read.
 * Every claim changes {@code ready}, so only one of several concurrent claims succeeds, and a
 * delayed duplicate fails.
 */
final class Claims<T> {
  /** The most items that one transaction takes. */
  static final int BATCH_MAX = 16;

  private final QueueSpec<T> spec;
  private volatile int takenBefore; // How many items were taken when the queue was last read.
  private volatile int foreignBefore; // How many foreign keys that read found.

  Claims(QueueSpec<T> spec) {
    this.spec = spec;
  }

  /** Items that were taken, or why there are none. */
  record Catch<T>(List<TakenItem<T>> items, Optional<WorkLoop.Obstacle> obstacle) {}

  /** Takes up to {@code count} items. */
  CompletableFuture<Catch<T>> take(Session session, int count) {
    // Reads more items than are taken, to find a free one if there is any.
    Txn read =
        session
            .client()
            .txn()
            .then(Backlog.read(spec.layout(), takenBefore + count, foreignBefore));
    return Retry.untilAnswered(session.client(), read::commit, failure -> isOver(session))
        .thenCompose(answer -> take(session, count, Backlog.of(spec.layout(), answer)));
  }

  private CompletableFuture<Catch<T>> take(Session session, int count, Backlog backlog) {
    takenBefore = backlog.taken().size();
    foreignBefore = backlog.foreign();
    List<Move> moves = backlog.moves(spec);
    if (!moves.isEmpty()) {
      Txn move = Move.addAll(moves, session.client().txn());
      return Retry.untilAnswered(session.client(), move::commit, failure -> isOver(session))
          .thenCompose(done -> take(session, count));
    }
    List<KeyValue> next = backlog.next(count);
    if (!next.isEmpty()) {
      return claim(session, next, backlog.revision())
          .thenCompose(
              items ->
                  items.isEmpty() // Another process was faster.
                      ? take(session, count)
                      : CompletableFuture.completedFuture(new Catch<>(items, Optional.empty())));
    }
    return backlog.isCut()
        ? take(session, count)
        : CompletableFuture.completedFuture(
            new Catch<>(List.of(), Optional.of(backlog.obstacle(spec))));
  }

  private static boolean isOver(Session session) {
    return session.state().isFinal();
  }

  private CompletableFuture<List<TakenItem<T>>> claim(
      Session session, List<KeyValue> entries, long seenAt) {
    Client client = session.client();
    List<ContenderKey> places =
        entries.stream()
            .map(
                kv ->
                    new ContenderKey(
                        session, spec.layout().taken(), Bytes.of(Layout.idOf(kv.key()))))
            .toList();
    Txn txn = transaction(session, entries, places);
    return Retry.untilAnswered(client, txn::commit, failure -> isOver(session))
        .whenComplete((answer, failure) -> cleanUp(client, places, failure))
        .thenApply(answer -> taken(entries, places, seenAt, answer));
  }

  /** Both branches read the key of each delivery and the payload of each item at the end. */
  private Txn transaction(Session session, List<KeyValue> entries, List<ContenderKey> places) {
    PutOptions attached = PutOptions.DEFAULT.withLease(session.leaseId());
    List<Compare> unchanged = new ArrayList<>();
    List<Op> writes = new ArrayList<>();
    List<Op> reads = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      KeyValue entry = entries.get(i);
      String id = Layout.idOf(entry.key());
      Bytes count = Codec.DECIMAL.encode(Backlog.deliveries(entry) + 1);
      unchanged.add(Compare.modRevision(entry.key(), Relation.EQUAL, entry.modRevision()));
      writes.add(Op.put(entry.key(), count));
      writes.add(Op.put(places.get(i).key(), Bytes.of(id), attached));
      reads.add(Op.get(places.get(i).key()));
      reads.add(Op.get(spec.layout().body(id)));
    }
    return session.client().txn().when(unchanged).then(writes).then(reads).otherwise(reads);
  }

  /**
   * The items if this process has taken them, with this request or with an earlier attempt whose
   * response was lost.
   */
  private List<TakenItem<T>> taken(
      List<KeyValue> entries, List<ContenderKey> places, long seenAt, TxnResult answer) {
    int reads = answer.results().size() - 2 * entries.size();
    Optional<KeyValue> first = answer.get(reads).first();
    if (first.filter(kv -> kv.createRevision() > seenAt).isEmpty()) {
      places.forEach(ContenderKey::abandon);
      return List.of();
    }
    long token = first.get().createRevision();
    return IntStream.range(0, entries.size())
        .mapToObj(
            i ->
                new TakenItem<>(
                        spec,
                        places.get(i),
                        token,
                        Layout.idOf(entries.get(i).key()),
                        Backlog.deliveries(entries.get(i)) + 1,
                        answer.get(reads + 2 * i + 1).first().map(KeyValue::value).orElse(null))
                    .started())
        .toList();
  }

  /** A request that fails because the store is full may have taken the items. */
  private static void cleanUp(
      Client client, List<ContenderKey> places, @Nullable Throwable failure) {
    if (failure != null && Retry.unwrap(failure) instanceof IndeterminateException) {
      for (ContenderKey place : places) {
        var unused =
            Retry.untilAnswered(
                client, () -> client.kv().delete(place.key()), refusal -> isOver(place.session()));
      }
    } else if (failure != null) {
      places.forEach(ContenderKey::abandon);
    }
  }
}
