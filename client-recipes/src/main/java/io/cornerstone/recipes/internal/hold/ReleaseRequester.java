package io.cornerstone.recipes.internal.hold;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks one holder to release, and forces it after the grace period.
 *
 * <p>A holder that is cut off relies on its key for up to one TTL. So the key stays, and a marker
 * tells the holder that it has lost. A live holder acknowledges by deleting its key. Otherwise the
 * requester deletes it, once the marker has existed for one TTL of the holder.
 *
 * <pre>
 * ASKING    the request is stored                      GRACE
 * GRACE     the grace period has passed                MARKING
 * MARKING   the marker is stored                       MARKED
 * MARKED    one TTL has passed, the marker is gone     MARKING
 *           one TTL has passed, the key is deleted     DONE
 * any       the key is gone; refused; cancelled        DONE
 * </pre>
 */
final class ReleaseRequester {
  private static final Log LOG = Log.of(ReleaseRequester.class);
  private static final Duration TTL_READ_PAUSE = Duration.ofSeconds(1);
  private static final long ANY_REVISION = Long.MAX_VALUE - 1;

  /** Several requesters can write one key. The last one takes it over, and with it its deletion. */
  private static final class LastWriters {
    final Map<Bytes, ReleaseRequester> byKey = new ConcurrentHashMap<>();
  }

  private enum State {
    ASKING,
    GRACE,
    MARKING,
    MARKED,
    DONE
  }

  private final Session session;
  private final Client client;
  private final KeyValue holder;
  private final ReleaseRequest request;
  private final Bytes requestKey;
  private final Bytes markerKey;
  private final PutOptions attached;
  private final Map<Bytes, ReleaseRequester> lastWriters;
  private final SerialExecutor steps;
  private final CompletableFuture<Boolean> result;
  private final Slot timer = new Slot();
  private final Slot holderWatch = new Slot();
  private final Slot sessionEnd = new Slot();

  private State state = State.ASKING;
  private boolean isHolderGone;
  private boolean hasMarked;
  private CompletableFuture<Long> lastWrite = ParkingFuture.completedFuture(0L); // Revision.

  /**
   * @param result gets whether the holder has released in time; completing it withdraws the request
   */
  ReleaseRequester(
      Session session, KeyValue holder, ReleaseRequest request, CompletableFuture<Boolean> result) {
    this.session = session;
    this.client = session.client();
    this.holder = holder;
    this.request = request;
    this.result = result;
    this.requestKey = ReleaseRequests.requestKey(holder.key());
    this.markerKey = ReleaseRequests.markerKey(holder.key());
    this.attached = PutOptions.DEFAULT.withLease(session.leaseId());
    this.lastWriters =
        SessionAccess.get().attachment(session, LastWriters.class, LastWriters::new).byKey;
    this.steps = new SerialExecutor(Environment.of(client));
  }

  void start() {
    steps.execute(this::ask);
    steps.whenDone(result, () -> withdraw());
  }

  private void ask() {
    sessionEnd.put(
        session.onEnded(last -> steps.execute(() -> fail(SessionAccess.get().expired(session)))));
    CompletableFuture<Void> gone =
        RangeFollower.await(
            client,
            KeyRange.single(holder.key()),
            keys -> keys.values().stream().noneMatch(this::isHolder));
    holderWatch.put(() -> gone.cancel(true));
    steps.whenDone(gone, done -> holderGone(), this::fail);
    Txn put = whileHeld().then(Op.put(requestKey, ReleaseRequests.encode(request), attached));
    lastWriters.put(requestKey, this);
    write(put, this::asked);
  }

  private void asked(TxnResult stored) {
    if (stored.succeeded()) {
      state = State.GRACE;
      timer.put(steps.schedule(request.grace(), this::mark));
    } else {
      finish(true);
    }
  }

  /** Also writes the holder's key, unchanged: that is the only key which each holder watches. */
  private void mark() {
    state = State.MARKING;
    hasMarked = true;
    PutOptions unchanged = PutOptions.DEFAULT.withIgnoreValue().withIgnoreLease();
    Txn mark =
        whileHeld()
            .then(Op.put(markerKey, Bytes.EMPTY, attached))
            .then(Op.get(markerKey))
            .then(Op.put(holder.key(), Bytes.EMPTY, unchanged))
            .otherwise(Op.get(markerKey));
    write(mark, this::marked);
  }

  private void marked(TxnResult stored) {
    if (!stored.succeeded()) { // The holder may have acknowledged an attempt without a response.
      finish(!ReleaseRequests.isMarked(stored.get(0), holder.createRevision()));
    } else if (isHolderGone) {
      finish(false);
    } else {
      state = State.MARKED;
      awaitTtl(stored.get(1).kvs().get(0));
    }
  }

  private void awaitTtl(KeyValue marker) {
    send(
        () -> client.leases().timeToLive(holder.lease()),
        lease -> {
          // A lease that has ended takes the key with it; a member that lags does not know it yet.
          boolean isKnown = lease.granted().compareTo(Duration.ZERO) > 0;
          timer.put(
              isKnown
                  ? steps.schedule(lease.granted(), () -> deleteHolder(marker))
                  : steps.schedule(TTL_READ_PAUSE, () -> awaitTtl(marker)));
        });
  }

  /** Another requester may have withdrawn the marker, and the holder has then never seen it. */
  private void deleteHolder(KeyValue marker) {
    Txn delete =
        whileHeld()
            .when(Compare.createRevision(markerKey, Relation.EQUAL, marker.createRevision()))
            .then(Op.delete(holder.key()))
            .otherwise(Op.get(holder.key()));
    write(
        delete,
        deleted -> {
          Optional<KeyValue> left = deleted.succeeded() ? Optional.empty() : deleted.get(0).first();
          if (left.filter(this::isHolder).isPresent()) {
            mark();
          } else {
            finish(false);
          }
        });
  }

  private void holderGone() {
    isHolderGone = true;
    switch (state) {
      case ASKING, GRACE -> finish(true);
      case MARKED -> finish(false);
      case MARKING, DONE -> {} // The response says whether the marker came first.
    }
  }

  private boolean isHolder(KeyValue kv) {
    return kv.createRevision() == holder.createRevision();
  }

  private Txn whileHeld() {
    return client
        .txn()
        .when(Compare.createRevision(holder.key(), Relation.EQUAL, holder.createRevision()));
  }

  private void write(Txn txn, Consumer<TxnResult> onResponse) {
    lastWrite = send(txn::commit, onResponse).thenApply(TxnResult::revision);
  }

  @CanIgnoreReturnValue
  private <T> CompletableFuture<T> send(
      Supplier<CompletableFuture<T>> call, Consumer<T> onResponse) {
    CompletableFuture<T> response = Retry.untilAnswered(client, call, failure -> result.isDone());
    steps.whenDone(
        response,
        value -> {
          if (state != State.DONE) {
            onResponse.accept(value);
          }
        },
        this::fail);
    return response;
  }

  private void finish(boolean isReleased) {
    withdraw();
    steps.deliver(() -> result.complete(isReleased));
  }

  private void fail(Throwable failure) {
    if (state != State.DONE) {
      withdraw();
      steps.deliver(() -> result.completeExceptionally(failure));
    }
  }

  private void withdraw() {
    if (state == State.DONE) {
      return;
    }
    state = State.DONE;
    timer.close();
    holderWatch.close();
    sessionEnd.close();
    steps.whenDone(lastWrite, this::deleteOwnKeys, failure -> deleteKeysInDoubt());
  }

  private void deleteOwnKeys(long writtenUpTo) {
    lastWriters.remove(requestKey, this);
    deleteIfOwn(requestKey, writtenUpTo);
    if (hasMarked) {
      deleteIfOwn(markerKey, writtenUpTo);
    }
  }

  /**
   * The last write has no known revision, so a read supplies one. The marker needs none: a later
   * requester that misses it marks again.
   */
  private void deleteKeysInDoubt() {
    Txn read = client.txn().then(Op.get(requestKey));
    steps.whenDone(
        Retry.untilAnswered(client, read::commit, failure -> session.state().isFinal()),
        seen -> deleteRequestIfLast(seen.revision()),
        failure -> deleteRequestIfLast(ANY_REVISION));
    if (hasMarked) {
      deleteIfOwn(markerKey, ANY_REVISION);
    }
  }

  private void deleteRequestIfLast(long writtenUpTo) {
    if (lastWriters.remove(requestKey, this)) {
      deleteIfOwn(requestKey, writtenUpTo);
    }
  }

  /** The revision keeps a repeated deletion from a later request of the same session. */
  private void deleteIfOwn(Bytes key, long writtenUpTo) {
    Txn delete =
        client
            .txn()
            .when(Compare.lease(key, Relation.EQUAL, session.leaseId()))
            .when(Compare.modRevision(key, Relation.LESS, writtenUpTo + 1))
            .then(Op.delete(key));
    steps.whenDone(
        Retry.untilAnswered(client, delete::commit, failure -> session.state().isFinal()),
        deleted -> {},
        failure -> {
          if (!session.state().isFinal() && !Failures.isClientClosed(failure)) {
            LOG.warn("a withdrawn release request stays until its session ends: {}", key, failure);
          }
        });
  }
}
