package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.RangeFollower;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to release a hold. The request for the holder with the key {@code a/<suffix>} is the key
 * {@code a!release/<suffix>}, attached to the session of the requesting process. It is not under
 * {@code a/}, because etcd's own lock would wait for it there.
 */
public final class ReleaseRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ReleaseRequests.class);

  private ReleaseRequests() {}

  private static Bytes requestKey(Bytes holder) {
    String key = holder.utf8();
    int slash = key.lastIndexOf('/');
    return Bytes.of(key.substring(0, slash) + "!release/" + key.substring(slash + 1));
  }

  private static Bytes encode(ReleaseRequest request) {
    return Bytes.of(request.grace().toMillis() + " " + request.reason());
  }

  private static Optional<ReleaseRequest> decode(Bytes value) {
    String[] parts = value.utf8().split(" ", 2);
    try {
      return Optional.of(new ReleaseRequest(parts[1], Duration.ofMillis(Long.parseLong(parts[0]))));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      LOG.warn("ignoring a release request in an unknown format: {}", value);
      return Optional.empty();
    }
  }

  /**
   * Calls a listener on the callback executor with each request to a holder.
   *
   * @param holder its key
   * @param fencingToken the create revision of the key: the session may have used the name before,
   *     and a request to that earlier holder may still exist
   */
  static Registration follow(
      Client client, Bytes holder, long fencingToken, Consumer<? super ReleaseRequest> listener) {
    return RangeFollower.start(
        client,
        KeyRange.single(requestKey(holder)),
        new RangeFollower.Listener() {
          private long reported = fencingToken; // The revision of the last request.

          @Override
          public void onKeys(Map<Bytes, KeyValue> keys) {
            for (KeyValue kv : keys.values()) {
              if (kv.modRevision() > reported) {
                reported = kv.modRevision();
                decode(kv.value()).ifPresent(this::notifyListener);
              }
            }
          }

          private void notifyListener(ReleaseRequest request) {
            try {
              listener.accept(request);
            } catch (Throwable e) {
              LOG.error("a listener for release requests threw: {}", holder, e);
            }
          }

          @Override
          public void onEnded(EtcdException cause) {
            LOG.warn("release requests are no longer followed: {}", holder, cause);
          }
        });
  }

  /**
   * Asks the present holder of a name to release it, and takes it away if it does not do so in
   * time. Has no effect if there is no holder, or if this session is the holder. Transient failures
   * are retried as long as the session lives.
   *
   * <p>Cancelling the returned future withdraws the request.
   *
   * @param prefix the name and a slash
   * @return whether the name was released, rather than taken away
   */
  public static CompletableFuture<Boolean> send(
      Session session, Bytes prefix, ReleaseRequest request) {
    Timeouts.requirePositive(request.grace());
    CompletableFuture<Void> end = new CompletableFuture<>();
    CompletableFuture<Boolean> released =
        Retry.untilAnswered(
                session.client(),
                () -> Contenders.read(session.client(), prefix, kv -> kv),
                failure -> end.isDone() || session.state().isFinal())
            .thenCompose(
                contenders ->
                    contenders.isEmpty() || contenders.get(0).lease().equals(session.leaseId())
                        ? CompletableFuture.completedFuture(true)
                        : ask(session, contenders.get(0), request, end));
    var unused = released.whenComplete((done, failure) -> end.complete(null));
    return released;
  }

  /**
   * @param end completes when the caller has the result or has stopped waiting
   */
  private static CompletableFuture<Boolean> ask(
      Session session, KeyValue holder, ReleaseRequest request, CompletableFuture<Void> end) {
    Client client = session.client();
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    AtomicBoolean isLate = new AtomicBoolean(); // Then the deletion says what happened.
    CompletableFuture<Void> gone =
        RangeFollower.await(
            client,
            KeyRange.single(holder.key()),
            keys ->
                keys.values().stream()
                    .noneMatch(kv -> kv.createRevision() == holder.createRevision()));
    var unusedGone =
        gone.whenComplete(
            (done, failure) -> {
              if (failure != null) {
                result.completeExceptionally(Retry.unwrap(failure));
              } else if (!isLate.get()) {
                result.complete(true);
              }
            });
    Bytes key = requestKey(holder.key());
    PutOptions attached = PutOptions.DEFAULT.withLease(session.leaseId());
    CompletableFuture<TxnResult> sent =
        whileHeld(session, holder, Op.put(key, encode(request), attached), result);
    Timeouts.limit(
        client,
        result,
        request.grace(),
        () -> {
          isLate.set(true);
          var unused =
              whileHeld(session, holder, Op.delete(holder.key()), result)
                  .thenAccept(done -> result.complete(!done.succeeded()));
        });
    var unusedEnd = end.thenRun(() -> result.cancel(true));
    return result.whenComplete(
        (released, failure) -> {
          gone.cancel(true);
          var unused =
              sent.whenComplete(
                  (done, refusal) -> {
                    var unusedToo =
                        client
                            .kv()
                            .delete(key); // If this fails, the key is deleted with the session.
                  });
        });
  }

  /** Runs an operation unless the holder has released the name. The result gets its failure. */
  private static CompletableFuture<TxnResult> whileHeld(
      Session session, KeyValue holder, Op operation, CompletableFuture<Boolean> result) {
    Txn txn =
        session
            .client()
            .txn()
            .when(Compare.createRevision(holder.key(), Relation.EQUAL, holder.createRevision()))
            .then(operation);
    return Retry.untilAnswered(
            session.client(), txn::commit, failure -> result.isDone() || session.state().isFinal())
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
              }
            });
  }
}
