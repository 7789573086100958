package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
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
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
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
 * is never repeated: all its additions fail. While rivals change the same key, a write carries
 * {@link Guesses}.
 */
final class Additions {
  private final Client client;
  private final KeyRange range;
  private final Layout layout;
  private final SerialExecutor serial;
  private final List<Addition> waiting = new ArrayList<>(); // In order; sent ones come first.
  private @Nullable Cell cell; // Null if it must be read.
  private long drift; // What rivals have added between the last two known states of the cell.
  private boolean mayGuess = true; // Until a server with a low max-txn-ops has refused that.

  /** Where a counter is stored. Pure. */
  interface Layout {
    /** The key to write next, given all keys of the counter. */
    Bytes choose(GetResult read);

    /** Whether a key may hold this number. */
    default boolean fits(long number) {
      return true;
    }

    /** See {@link Guesses#around}. A layout with guesses has one key, and no {@link #reads}. */
    default Guesses guess(long known, long drift, long amount) {
      return Guesses.NONE;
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
    Addition addition = new Addition(delta, new ParkingFuture<>());
    serial.execute(() -> {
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
      Cell found =
          kv == null
              ? new Cell(key, 0, Bytes.EMPTY, 0)
              : new Cell(key, kv.modRevision(), kv.value(), number.decode(kv.value()));
      drift = cell == null ? 0 : found.number() - cell.number();
      cell = found;
    } catch (RuntimeException e) {
      fail(waiting.size(), e);
      return;
    }
    sendNext();
  }

  private void write(Cell from) {
    int count = waiting.size();
    Txn txn =
        client.txn().when(Compare.modRevision(from.key(), Relation.EQUAL, from.modRevision()));
    if (from.modRevision() > 0) { // A restored cluster uses revisions again.
      txn = txn.when(Compare.value(from.key(), Relation.EQUAL, from.stored()));
    }
    List<OptionalLong> steps = steps(from.number(), count);
    boolean writes = steps.stream().anyMatch(OptionalLong::isPresent);
    if (writes) {
      Bytes stored = Codec.DECIMAL.encode(after(from.number(), count));
      txn = txn.then(Op.put(from.key(), stored)).then(layout.reads());
    }
    Guesses guesses =
        mayGuess ? layout.guess(from.number(), drift, waiting.get(0).delta()) : Guesses.NONE;
    serial.whenDone(
        txn.otherwise(guesses.op(from.key(), guess -> after(guess, count), Op.get(range))).commit(),
        result -> {
          if (!result.succeeded()) {
            guesses.resolve(result, guess -> written(from, guess, count, result), this::read);
          } else if (writes) {
            written(from, from.number(), count, result);
          } else {
            finish(steps, 0);
          }
        },
        failure -> {
          if (mayGuess
              && failure instanceof EtcdException refused
              && refused.error().orElse(null) == EtcdError.TOO_MANY_OPS) {
            mayGuess = false;
            sendNext();
          } else {
            fail(count, failure);
          }
        });
  }

  private void written(Cell from, long replaced, int count, TxnResult result) {
    long number = after(replaced, count);
    drift = replaced - from.number();
    cell = new Cell(from.key(), result.revision(), Codec.DECIMAL.encode(number), number);
    finish(steps(replaced, count), layout.total(result, number) - number);
  }

  /** The number after each of the first additions; empty for one that does not fit. */
  private List<OptionalLong> steps(long start, int count) {
    List<OptionalLong> steps = new ArrayList<>();
    long number = start;
    for (Addition addition : waiting.subList(0, count)) {
      OptionalLong sum = sum(number, addition.delta());
      steps.add(sum);
      number = sum.orElse(number);
    }
    return steps;
  }

  /** The number after all {@link #steps}. */
  private long after(long start, int count) {
    long number = start;
    for (Addition addition : waiting.subList(0, count)) {
      number = sum(number, addition.delta()).orElse(number);
    }
    return number;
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
