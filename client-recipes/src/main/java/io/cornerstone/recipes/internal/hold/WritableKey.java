package io.cornerstone.recipes.internal.hold;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A hold whose key has a value that the holder changes. */
public class WritableKey extends OwnedKey {
  private final AtomicReference<CompletableFuture<?>> lastWrite =
      new AtomicReference<>(ParkingFuture.completedFuture(null));
  private long modRevision; // Of the key, as far as it is known. Writes follow one another.

  /** See {@link OwnedKey#OwnedKey}. */
  public WritableKey(ContenderKey place, long fencingToken) {
    super(place, fencingToken);
    this.modRevision = fencingToken;
  }

  /**
   * Changes the value of the key while the hold lasts. Completes when the cluster has done so;
   * fails with {@link HoldLostException} if the hold is over, and with {@link EtcdException} if the
   * cluster refuses. Writes take effect in the order of the calls.
   */
  protected final CompletableFuture<Void> write(Bytes value) {
    CompletableFuture<Void> written = new ParkingFuture<>();
    CompletableFuture<Void> ended = new ParkingFuture<>();
    var _ =
        requireNonNull(lastWrite.getAndSet(ended))
            .thenCompose(done -> send(value))
            .whenCompleteAsync(
                (done, failure) -> {
                  ended.complete(null); // First, since the stages of the user may block.
                  if (failure == null) {
                    written.complete(null);
                  } else {
                    written.completeExceptionally(Failures.unwrap(failure));
                  }
                },
                client().callbackExecutor());
    return written;
  }

  private CompletableFuture<Void> send(Bytes value) {
    // The condition prevents that a delayed duplicate of this request overwrites a later value.
    Txn put =
        client()
            .txn()
            .guardedBy(this)
            .when(Compare.modRevision(key(), Relation.EQUAL, modRevision))
            .then(Op.put(key(), value, PutOptions.DEFAULT.withLease(session().leaseId())))
            .otherwise(Op.get(key()));
    return Retry.untilAnswered(client(), put::commit, failure -> hasEnded())
        .exceptionallyCompose(
            failure -> ParkingFuture.failedFuture(hasEnded() ? ended(failure) : failure))
        .thenCompose(result -> answered(value, result));
  }

  private CompletableFuture<Void> answered(Bytes value, TxnResult result) {
    if (result.succeeded()) {
      modRevision = result.revision();
      return ParkingFuture.completedFuture(null);
    }
    if (!isOwnKey(result.get(0))) {
      return ParkingFuture.failedFuture(ended(null));
    }
    // An attempt whose response was lost has changed the key, or another client has.
    KeyValue present = result.get(0).kvs().get(0);
    modRevision = present.modRevision();
    return present.value().equals(value) ? ParkingFuture.completedFuture(null) : send(value);
  }

  private HoldLostException ended(@Nullable Throwable cause) {
    HoldLostException ended = new HoldLostException("the hold is over: " + key());
    ended.initCause(cause);
    return ended;
  }
}
