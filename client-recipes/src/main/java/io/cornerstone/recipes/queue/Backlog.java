package io.cornerstone.recipes.queue;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first items of a queue at one revision, and the decision of a taker which of them to take or
 * move. Pure.
 *
 * @param revision when it was read
 * @param ready the first items that wait or are taken, in the order of the queue
 * @param isCut whether a read with greater limits may find an item
 * @param taken the ids of all taken items
 * @param foreign how many of the keys that were read are no items
 * @param later the first delayed items, in the order in which they become due
 */
record Backlog(
    long revision,
    List<KeyValue> ready,
    boolean isCut,
    Set<String> taken,
    List<KeyValue> later,
    int foreign) {

  /**
   * Reads the front of a queue, with {@code limit} items that wait or are taken, and room for
   * foreign keys.
   */
  static List<Op> read(Layout layout, int limit, int foreign) {
    return List.of(
        Op.get(layout.allReady(), GetOptions.DEFAULT.withLimit(limit + foreign)),
        Op.get(layout.allTaken()),
        Op.get(layout.allLater(), GetOptions.DEFAULT.withLimit(Move.BATCH_MAX + foreign)));
  }

  /** From the answer to {@link #read}. */
  static Backlog of(Layout layout, TxnResult answer) {
    GetResult ready = answer.get(0);
    Set<String> taken =
        answer.get(1).kvs().stream().map(kv -> kv.value().utf8()).collect(Collectors.toSet());
    GetResult later = answer.get(2);
    List<KeyValue> items = ready.kvs().stream().filter(layout::isItem).toList();
    List<KeyValue> delayed = later.kvs().stream().filter(layout::isItem).toList();
    int foreign = ready.kvs().size() - items.size() + later.kvs().size() - delayed.size();
    boolean isCut = ready.more() || (later.more() && delayed.isEmpty());
    return new Backlog(answer.revision(), items, isCut, taken, delayed, foreign);
  }

  static long deliveries(KeyValue kv) {
    return Codec.DECIMAL.decode(kv.value());
  }

  private Stream<KeyValue> free() {
    return ready.stream().filter(kv -> !taken.contains(Layout.idOf(kv.key())));
  }

  /** The items to take next. */
  List<KeyValue> next(int count) {
    return free().limit(count).toList();
  }

  /**
   * The changes to make before an item is taken: delayed items become ready when they are due, and
   * items that were delivered too often become dead letters.
   */
  List<Move> moves(QueueSpec<?> spec) {
    Layout layout = spec.layout();
    long now = spec.clock().millis();
    Stream<Move> due =
        later.stream()
            .filter(kv -> Layout.dueMillis(kv.key()) <= now)
            .map(kv -> new Move(kv, layout.ready(Layout.idOf(kv.key())), kv.value()));
    Stream<Move> dead =
        free()
            .filter(kv -> spec.isExhausted(deliveries(kv)))
            .map(kv -> new Move(kv, layout.dead(Layout.idOf(kv.key())), kv.value()));
    return Stream.concat(due, dead).limit(Move.BATCH_MAX).toList();
  }

  /** What a taker waits for if there is no free item. */
  WorkLoop.Obstacle obstacle(QueueSpec<?> spec) {
    Duration wait =
        later.isEmpty()
            ? WorkLoop.Obstacle.NO_LIMIT
            : Duration.ofMillis(
                Math.max(1, Layout.dueMillis(later.get(0).key()) - spec.clock().millis()));
    return new WorkLoop.Obstacle(revision, wait);
  }
}
