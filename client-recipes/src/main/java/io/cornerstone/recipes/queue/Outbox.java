package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Puts the items of this process into the queue, in the order of the calls, one transaction at a
 * time.
 *
 * <p>Each transaction also writes the key of this writer, and has no effect if that key has changed
 * since the previous transaction. Repeated and delayed requests therefore never put an item twice,
 * even if it was already taken and removed. The key belongs to the session.
 */
final class Outbox implements WorkLoop.Work {
  private static final int BATCH_MAX = 40;

  /** A request must have less than 1.5 MiB; a larger item is sent alone. */
  private static final int BATCH_BYTES_MAX = 1 << 20;

  private final SessionKeeper sessions;
  private final Layout layout;
  private final long capacity;
  private final WorkLoop loop;
  private final Deque<Parcel> waiting = new ConcurrentLinkedDeque<>();

  /** Only used by the loop, one step at a time. */
  private volatile @Nullable Writer writer;

  /**
   * While this is set, the next step can be delayed indefinitely, so offers are refused at once.
   */
  private volatile boolean isWaitingForRoom;

  private volatile boolean isClosed;

  /**
   * An item that is to be put.
   *
   * @param dueMillis the time from which it can be taken; 0 for immediately
   * @param canWait whether to wait while the queue is full; otherwise the item is refused
   * @param result whether the item was put
   */
  record Parcel(
      Bytes body,
      int priority,
      long dueMillis,
      boolean canWait,
      CompletableFuture<Boolean> result) {}

  /** The key of this writer, and when it was written last. */
  private record Writer(ContenderKey place, long modRevision) {
    Writer writtenAt(long revision) {
      return new Writer(place, revision);
    }
  }

  Outbox(SessionKeeper sessions, QueueSpec<?> spec) {
    this.sessions = sessions;
    this.layout = spec.layout();
    this.capacity = spec.options().capacity();
    this.loop =
        new WorkLoop(
            sessions,
            layout.writersInLine(),
            layout.backlog(),
            WatchEvent.Delete.class::isInstance,
            this);
  }

  CompletableFuture<Boolean> put(Parcel parcel) {
    waiting.add(parcel);
    if (isWaitingForRoom) {
      refuseImpatient(waiting);
    }
    var unused =
        parcel
            .result()
            .whenComplete(
                (done, failure) -> {
                  if (waiting.remove(parcel)) {
                    loop.callerLeft();
                  }
                });
    if (isClosed) {
      parcel.result().cancel(false);
    }
    loop.start();
    return parcel.result();
  }

  private static void refuseImpatient(Iterable<Parcel> parcels) {
    for (Parcel parcel : parcels) {
      if (!parcel.canWait()) {
        parcel.result().complete(false);
      }
    }
  }

  @Override
  public boolean isWanted() {
    return !waiting.isEmpty();
  }

  @Override
  public CompletableFuture<Optional<WorkLoop.Obstacle>> step(Session session) {
    Writer present = writer;
    if (present != null && present.place().session() == session) {
      return step(session, present);
    }
    ContenderKey place = new ContenderKey(session, layout.writers(), Bytes.EMPTY);
    return place
        .enter(List.of(), failure -> session.state().isFinal())
        .whenComplete(
            (entered, failure) -> {
              if (failure != null) {
                place.abandon();
              }
            })
        .thenCompose(
            entered -> {
              Writer next = new Writer(place, ContenderKey.createRevision(entered));
              writer = next;
              return step(session, next);
            });
  }

  /**
   * Reads the revision that determines the order of the new items. It is later than all puts that
   * were acknowledged before these were called.
   */
  private CompletableFuture<Optional<WorkLoop.Obstacle>> step(Session session, Writer own) {
    // The read says nothing about the time of parcels that are added while it is under way.
    List<Parcel> earlier = waiting.stream().limit(BATCH_MAX).toList();
    Txn read = session.client().txn().then(Op.get(layout.gate()));
    if (capacity > 0) {
      read = read.then(Op.get(layout.backlog(), GetOptions.DEFAULT.withCountOnly()));
    }
    return Retry.untilAnswered(session.client(), read::commit, failure -> session.state().isFinal())
        .thenCompose(
            seen -> {
              long room = capacity > 0 ? capacity - seen.get(1).count() : BATCH_MAX;
              isWaitingForRoom = room <= 0 && waiting.stream().anyMatch(Parcel::canWait);
              if (room <= 0) {
                refuseImpatient(isWaitingForRoom ? waiting : earlier);
              }
              if (isWaitingForRoom) {
                return CompletableFuture.completedFuture(
                    Optional.of(
                        new WorkLoop.Obstacle(seen.revision(), WorkLoop.Obstacle.NO_LIMIT)));
              }
              List<Parcel> batch = nextBatch(earlier, room);
              return batch.isEmpty()
                  ? CompletableFuture.completedFuture(Optional.empty())
                  : send(own, batch, transaction(own, batch, seen))
                      .thenApply(done -> Optional.empty());
            });
  }

  private List<Parcel> nextBatch(List<Parcel> parcels, long room) {
    List<Parcel> batch = new ArrayList<>();
    long bytes = 0;
    for (Parcel next : parcels) {
      if (batch.size() >= room
          || (!batch.isEmpty() && bytes + next.body().size() > BATCH_BYTES_MAX)) {
        break;
      }
      if (waiting.remove(next) && !next.result().isDone()) { // Its caller may have cancelled it.
        batch.add(next);
        bytes += next.body().size();
      }
    }
    return batch;
  }

  private Txn transaction(Writer own, List<Parcel> batch, TxnResult seen) {
    Bytes key = own.place().key();
    PutOptions attached = PutOptions.DEFAULT.withLease(own.place().session().leaseId());
    String name = Layout.idOf(key);
    List<Op> writes = new ArrayList<>();
    writes.add(Op.put(key, Bytes.EMPTY, attached));
    for (int i = 0; i < batch.size(); i++) {
      Parcel parcel = batch.get(i);
      String id = Layout.id(parcel.priority(), seen.revision(), name, i);
      Bytes entry =
          parcel.dueMillis() > 0 ? layout.later(parcel.dueMillis(), id) : layout.ready(id);
      writes.add(Op.put(layout.body(id), parcel.body()));
      writes.add(Op.put(entry, Codec.DECIMAL.encode(0L)));
    }
    Txn txn =
        sessions
            .client()
            .txn()
            .when(Compare.modRevision(key, Relation.EQUAL, own.modRevision()))
            .then(writes)
            .otherwise(Op.get(key));
    if (capacity == 0) {
      return txn;
    }
    long gate = seen.get(0).first().map(KeyValue::modRevision).orElse(0L);
    return txn.when(Compare.modRevision(layout.gate(), Relation.EQUAL, gate))
        .then(Op.put(layout.gate(), Bytes.EMPTY));
  }

  private CompletableFuture<Void> send(Writer own, List<Parcel> batch, Txn txn) {
    Session session = own.place().session();
    Client client = session.client();
    AtomicReference<@Nullable IndeterminateException> doubt = new AtomicReference<>();
    return Retry.untilAnswered(
            client,
            () -> txn.commit().whenComplete((answer, failure) -> TakenItem.note(failure, doubt)),
            failure -> session.state().isFinal())
        .handle(
            (answer, failure) -> {
              if (failure == null) {
                answered(own, batch, answer, doubt.get());
              } else {
                failed(own, batch, Retry.unwrap(failure), doubt.get());
              }
              return null;
            });
  }

  private void answered(
      Writer own, List<Parcel> batch, TxnResult answer, @Nullable IndeterminateException doubt) {
    if (answer.succeeded()) {
      done(own.writtenAt(answer.revision()), batch);
      return;
    }
    Optional<KeyValue> key = answer.get(0).first();
    // Deleted with the session or by another client, or restored from a backup.
    if (key.isEmpty() || key.get().modRevision() < own.modRevision()) {
      writer = null;
      retryOrFail(batch, doubt);
    } else if (key.get().modRevision() == own.modRevision()) {
      putBack(batch); // Another process has put items; there may be no room.
    } else {
      done(own.writtenAt(key.get().modRevision()), batch); // By an attempt whose answer was lost.
    }
  }

  private void done(Writer next, List<Parcel> batch) {
    writer = next;
    batch.forEach(parcel -> tell(() -> parcel.result().complete(true)));
  }

  private void failed(
      Writer own, List<Parcel> batch, Throwable failure, @Nullable IndeterminateException doubt) {
    if (doubt != null) {
      writer = null; // It is unknown when the key was written last.
      own.place().abandon();
    }
    if (WorkLoop.isLeaseGone(failure)) {
      own.place().session().leaseIsGone();
    }
    if (own.place().session().state().isFinal()) {
      retryOrFail(batch, doubt);
    } else {
      batch.forEach(parcel -> tell(() -> parcel.result().completeExceptionally(failure)));
    }
  }

  /** Items go to the next session, unless they may have been put in the last one. */
  private void retryOrFail(List<Parcel> batch, @Nullable IndeterminateException doubt) {
    if (doubt == null) {
      putBack(batch);
    } else {
      batch.forEach(parcel -> tell(() -> parcel.result().completeExceptionally(doubt)));
    }
  }

  private void putBack(List<Parcel> batch) {
    for (int i = batch.size() - 1; i >= 0; i--) {
      Parcel parcel = batch.get(i);
      waiting.addFirst(parcel);
      if (isClosed) {
        parcel.result().cancel(false);
      }
      if (parcel.result().isDone()) {
        waiting.remove(parcel);
      }
    }
  }

  private void tell(Runnable completion) {
    sessions.client().callbackExecutor().execute(completion);
  }

  @Override
  public void roundEnded() {
    isWaitingForRoom = false;
  }

  @Override
  public void fail(Throwable failure) {
    for (var parcel = waiting.poll(); parcel != null; parcel = waiting.poll()) {
      parcel.result().completeExceptionally(failure);
    }
  }

  /** Cancels what was not sent, and deletes the key of this writer after the last answer. */
  CompletableFuture<Void> close() {
    isClosed = true;
    waiting.forEach(parcel -> parcel.result().cancel(false));
    return loop.lastRound()
        .thenCompose(
            ended -> {
              Writer last = writer;
              writer = null;
              return last == null
                  ? CompletableFuture.completedFuture(null)
                  : last.place().abandon();
            });
  }
}
