package io.cornerstone.client.internal.bulk;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.internal.callback.Callbacks;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.flow.Drain;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutAllException;
import io.cornerstone.client.kv.PutAllResult;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link Kv#putAll}. The answer to a batch starts the next one, so the fields need no
 * lock.
 *
 * @param <R> the answer to a batch
 */
public final class BulkPut<R> {
  /** The default limit of a server for the operations of a transaction. */
  private static final int ENTRIES_MAX = 128;

  private static final int SHOWN_KEY_BYTES_MAX = 1024;

  private final Batches batches;
  private final Sender<R> sender;
  private final Function<R, Header> headerOf;
  private final CompletableFuture<PutAllResult> result;

  /** Prevents a recursion if batches complete at once. */
  private final Drain drain = new Drain(this::sendNext, e -> fail("the call failed", e, true));

  private volatile @Nullable CompletableFuture<R> open;
  private Executor callbacks;
  private Header header = Header.NONE;
  private long confirmed;

  /** Writes a batch with one request. */
  @FunctionalInterface
  public interface Sender<R> {
    CompletableFuture<R> send(List<Map.Entry<Bytes, Bytes>> batch);
  }

  private BulkPut(
      Batches batches,
      Sender<R> sender,
      Function<R, Header> headerOf,
      Executor callbacks,
      CompletableFuture<PutAllResult> result) {
    this.batches = batches;
    this.sender = sender;
    this.headerOf = headerOf;
    this.callbacks = callbacks;
    this.result = result;
  }

  /** Writes the entries in batches. The result completes on the callback executor. */
  public static CompletableFuture<PutAllResult> inBatches(
      Sender<Header> sender,
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries,
      Executor callbacks) {
    ClientFuture<PutAllResult> result = new ClientFuture<>(callbacks);
    new BulkPut<>(new Batches(entries, ENTRIES_MAX), sender, same -> same, callbacks, result)
        .start();
    result.markOwnStages();
    return result;
  }

  /**
   * Writes the entries through a {@link Kv} of which neither transactions nor threads are known.
   */
  public static CompletableFuture<PutAllResult> oneByOne(
      Kv kv, Iterable<? extends Map.Entry<Bytes, Bytes>> entries, PutOptions options) {
    CompletableFuture<PutAllResult> result = new ParkingFuture<>();
    Sender<PutResult> sender = one -> kv.put(one.get(0).getKey(), one.get(0).getValue(), options);
    new BulkPut<>(new Batches(entries, 1), sender, PutResult::header, Runnable::run, result)
        .start();
    return result;
  }

  /** Returns a view that converts each entry when it is read. A collection stays a collection. */
  public static <T> Iterable<Map.Entry<Bytes, Bytes>> mapped(
      Iterable<? extends Map.Entry<T, T>> entries,
      Function<T, Bytes> key,
      Function<T, Bytes> value) {
    Function<Map.Entry<T, T>, Map.Entry<Bytes, Bytes>> convert =
        entry -> {
          Map.Entry<T, T> checked = Batches.copy(entry);
          return Map.entry(key.apply(checked.getKey()), value.apply(checked.getValue()));
        };
    return MappedSource.of(entries, convert);
  }

  private void start() {
    var _ = result.whenComplete((written, failure) -> cancelOpenBatch());
    try {
      batches.open();
    } catch (Throwable e) {
      fail("the first entry could not be read", e, false);
      return;
    }
    proceed();
  }

  private void cancelOpenBatch() {
    CompletableFuture<R> call = open;
    if (call != null) {
      call.cancel(false);
    }
  }

  private void proceed() {
    // A supplied executor may run its tasks on the network thread. A simulation has no pool.
    Executor reader = callbacks instanceof Callbacks real ? real.ownPool() : callbacks;
    try {
      reader.execute(drain);
    } catch (RejectedExecutionException e) {
      fail(
          "no further batch was sent",
          new EtcdException(StatusCode.CANCELLED, null, "the client is closed"),
          false);
    }
  }

  private void sendNext() {
    List<Map.Entry<Bytes, Bytes>> batch;
    try {
      batch = batches.next(result::isDone);
    } catch (Throwable e) {
      fail("the next entries could not be read", e, false);
      return;
    }
    if (result.isDone()) {
      return;
    }
    if (batch.isEmpty()) {
      PutAllResult written = new PutAllResult(header, confirmed);
      finish(() -> result.complete(written));
    } else {
      send(batch);
    }
  }

  private void send(List<Map.Entry<Bytes, Bytes>> batch) {
    CompletableFuture<Header> answer;
    try {
      CompletableFuture<R> call = sender.send(batch);
      open = call;
      if (call.defaultExecutor() instanceof Callbacks ofClient) {
        callbacks = ofClient; // Behind a wrapper, only the futures lead to the client's threads.
      }
      answer = call.thenApply(headerOf);
    } catch (Throwable e) {
      answer = ParkingFuture.failedFuture(e);
    }
    if (result.isDone()) {
      cancelOpenBatch();
    }
    var _ =
        answer.whenComplete((written, failure) -> {
          if (failure == null) {
            onConfirmed(batch, written);
          } else {
            onFailed(batch, Completions.unwrap(failure));
          }
        });
  }

  private void onConfirmed(List<Map.Entry<Bytes, Bytes>> batch, Header written) {
    header = written;
    confirmed += batch.size();
    batches.confirm(batch);
    proceed();
  }

  private void onFailed(List<Map.Entry<Bytes, Bytes>> batch, Throwable failure) {
    if (!(failure instanceof EtcdException refusal) || failure instanceof IndeterminateException) {
      fail(describe(batch) + " may have been written", failure, true);
    } else if (batches.shrink(batch, refusal)) {
      proceed();
    } else {
      fail(describe(batch) + " was not written", failure, false);
    }
  }

  /** Shows a key as text if it is text, since {@link Bytes#toString} shortens it. */
  private static String describe(List<Map.Entry<Bytes, Bytes>> batch) {
    Bytes key = batch.get(0).getKey();
    boolean isText =
        key.size() <= SHOWN_KEY_BYTES_MAX
            && Bytes.of(key.utf8()).equals(key)
            && key.utf8().chars().noneMatch(Character::isISOControl);
    String named = "the key '" + (isText ? key.utf8() : key.toString()) + "'";
    return batch.size() == 1 ? named : "the batch of " + batch.size() + " entries from " + named;
  }

  private void fail(String what, Throwable cause, boolean isIndeterminate) {
    String message = "putAll stopped after " + confirmed + " entries; " + what + ": " + cause;
    PutAllException failure =
        new PutAllException(message, cause, confirmed, header.revision(), isIndeterminate);
    finish(() -> result.completeExceptionally(failure));
  }

  private void finish(Runnable completion) {
    if (result instanceof ClientFuture<PutAllResult> own) {
      own.dispatch(completion);
    } else {
      callbacks.execute(completion);
    }
  }
}
