package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Combines the concurrent additions to a counter into one conditional write, and gives each the
 * value that it would have had alone.
 *
 * <p>At most one request is in progress. A write whose condition fails has had no effect, and is
 * repeated together with the additions that have arrived since. A write that fails in another way
 * is never repeated: all its additions fail.
 */
final class Additions {
  private final Client client;
  private final KeyRange range;
  private final Layout layout;
  private final SerialExecutor serial;
  private final List<Addition> waiting = new ArrayList<>(); // In order; sent ones come first.
  private @Nullable Cell cell; // Null if it must be read.

  /** Where a counter is stored. Pure. */
  interface Layout {
    /** The key to write next, given all keys of the counter. */
    Bytes choose(GetResult read);

    /** Whether a key may hold this number. */
    default boolean fits(long number) {
      return true;
    }

    /** The reads that follow a write in its transaction. */
    List<Op> reads();

    /** The value of the counter after a write of a number. */
    long total(TxnResult write, long number);
  }

  private record Addition(long delta, CompletableFuture<Long> result) {}

  /** The last known state of the key that this object writes; revision 0 if it did not exist. */
  private record Cell(Bytes key, long modRevision, Bytes stored, long number) {}

  Additions(Client client, KeyRange range, Layout layout) {
    this.client = client;
    this.range = range;
    this.layout = layout;
    this.serial = new SerialExecutor(Environment.of(client));
  }

  CompletableFuture<Long> add(long delta) {
    Addition addition = new Addition(delta, new CompletableFuture<>());
    serial.execute(
        () -> {
          waiting.add(addition);
          if (waiting.size() == 1) {
            sendNext();
          }
        });
    return addition.result();
  }

  private void sendNext() {
    if (waiting.isEmpty()) {
      return;
    }
    if (cell == null) {
      int count = waiting.size();
      serial.whenDone(client.kv().get(range), this::read, failure -> fail(count, failure));
    } else {
      write(cell);
    }
  }

  private void read(GetResult read) {
    try {
      Bytes key = layout.choose(read);
      KeyValue kv = read.kvs().stream().filter(one -> one.key().equals(key)).findAny().orElse(null);
      StoredNumber number = new StoredNumber(key.utf8());
      cell =
          kv == null
              ? new Cell(key, 0, Bytes.EMPTY, 0)
              : new Cell(key, kv.modRevision(), kv.value(), number.decode(kv.value()));
    } catch (RuntimeException e) {
      fail(waiting.size(), e);
      return;
    }
    sendNext();
  }

  private void write(Cell from) {
    List<OptionalLong> steps = new ArrayList<>(); // The number after each addition, if it fits.
    long number = from.number();
    for (Addition addition : waiting) {
      OptionalLong sum = sum(number, addition.delta());
      steps.add(sum);
      number = sum.orElse(number);
    }
    Txn txn =
        client.txn().when(Compare.modRevision(from.key(), Relation.EQUAL, from.modRevision()));
    if (from.modRevision() > 0) { // A restored cluster uses revisions again.
      txn = txn.when(Compare.value(from.key(), Relation.EQUAL, from.stored()));
    }
    long last = number;
    Bytes stored = Codec.DECIMAL.encode(last);
    boolean writes = steps.stream().anyMatch(OptionalLong::isPresent);
    serial.whenDone(
        (writes ? txn.then(Op.put(from.key(), stored)).then(layout.reads()) : txn)
            .otherwise(Op.get(range))
            .commit(),
        result -> {
          if (!result.succeeded()) {
            read(result.get(0));
          } else if (writes) {
            cell = new Cell(from.key(), result.revision(), stored, last);
            finish(steps, layout.total(result, last) - last);
          } else {
            finish(steps, 0);
          }
        },
        failure -> fail(steps.size(), failure));
  }

  private OptionalLong sum(long number, long delta) {
    long sum = number + delta;
    boolean overflows = delta < 0 ? sum > number : sum < number;
    return overflows || !layout.fits(sum) ? OptionalLong.empty() : OptionalLong.of(sum);
  }

  private void finish(List<OptionalLong> steps, long otherKeys) {
    for (int i = 0; i < steps.size(); i++) {
      CompletableFuture<Long> result = waiting.get(i).result();
      OptionalLong step = steps.get(i);
      serial.deliver(
          step.isPresent()
              ? () -> result.complete(otherKeys + step.getAsLong())
              : () -> result.completeExceptionally(new ArithmeticException("counter overflow")));
    }
    waiting.subList(0, steps.size()).clear();
    sendNext();
  }

  private void fail(int count, Throwable failure) {
    cell = null;
    List<Addition> failed = waiting.subList(0, count);
    failed.forEach(one -> serial.deliver(() -> one.result().completeExceptionally(failure)));
    failed.clear();
    sendNext();
  }
}
