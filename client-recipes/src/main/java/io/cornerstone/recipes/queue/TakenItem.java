package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.HeldWork;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of an item. It ends with one {@link Settlement}: a transaction that deletes the key
 * of the delivery together with, or in exchange for, the other keys of the item.
 */
final class TakenItem<T> implements Delivery<T> {
  private final QueueSpec<T> spec;
  private final Session session;
  private final OwnedKey hold;
  private final String id;
  private final int deliveries;
  private final @Nullable Bytes body;
  private final Visibility visibility;

  /** The last attempt to end the delivery; null before the first one. */
  private final AtomicReference<@Nullable Settlement> settlement = new AtomicReference<>();

  /** Of an acknowledgement that has failed but may have been applied, for its repetition. */
  private final AtomicReference<@Nullable IndeterminateException> ackDoubt =
      new AtomicReference<>();

  private enum Kind {
    ACK,
    GIVE_BACK,
    TIMEOUT
  }

  private record Settlement(Kind kind, CompletableFuture<ReleaseOutcome> done) {
    Settlement(Kind kind) {
      this(kind, new CompletableFuture<>());
    }

    boolean hasFailed() {
      return done.isCompletedExceptionally();
    }
  }

  /**
   * @param place has the key of the delivery, but was never entered: transactions of the queue
   *     create and delete the key, and the release of the place only returns its name
   * @param token the create revision of the key
   * @param body the payload; null if it is missing
   */
  TakenItem(
      QueueSpec<T> spec,
      ContenderKey place,
      long token,
      String id,
      long deliveries,
      @Nullable Bytes body) {
    this.spec = spec;
    this.session = place.session();
    this.hold = new OwnedKey(place, token);
    this.id = id;
    this.deliveries = (int) deliveries;
    this.body = body;
    this.visibility = new Visibility(client().callbackExecutor(), this::timeOut);
  }

  /** Starts the visibility timeout, if there is one. */
  TakenItem<T> started() {
    if (!spec.options().visibilityTimeout().isZero()) {
      visibility.limit(spec.options().visibilityTimeout());
    }
    return this;
  }

  private Client client() {
    return session.client();
  }

  @Override
  public T payload() {
    if (body == null) {
      throw new IllegalStateException("the payload of the item was deleted: " + id);
    }
    return spec.codec().decode(body);
  }

  @Override
  public String itemId() {
    return id;
  }

  @Override
  public int deliveries() {
    return deliveries;
  }

  @Override
  public Bytes key() {
    return hold.key();
  }

  @Override
  public long fencingToken() {
    return hold.fencingToken();
  }

  @Override
  public <R> CompletableFuture<R> callAsync(Supplier<? extends CompletableFuture<R>> work) {
    return HeldWork.callAsync(client(), this, work);
  }

  @Override
  public List<Compare> compares() {
    return hold.compares();
  }

  @Override
  public boolean isHeld() {
    return settlement.get() == null && hold.isHeld();
  }

  @Override
  public Duration remaining() {
    Duration ofSession = hold.remaining();
    Duration ofItem = settlement.get() == null ? visibility.remaining() : Duration.ZERO;
    return ofItem.compareTo(ofSession) < 0 ? ofItem : ofSession;
  }

  @Override
  public CompletableFuture<LossCause> lost() {
    CompletableFuture<LossCause> lost = new CompletableFuture<>();
    Registration listener = onLost(lost::complete);
    var unused = lost.whenComplete((cause, failure) -> listener.close());
    return lost;
  }

  @Override
  public Optional<String> lossDetail() {
    return hold.lossDetail();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    requireNonNull(listener, "listener");
    return hold.onLost(
        cause -> {
          Settlement last = settlement.get();
          if (last == null || last.kind() == Kind.TIMEOUT) { // Else the caller has deleted the key.
            listener.accept(cause);
          }
        });
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    return hold.onReleaseRequested(listener);
  }

  @Override
  public void extend(Duration visibilityTimeout) {
    if (requireNonNull(visibilityTimeout, "visibilityTimeout").isNegative()
        || visibilityTimeout.isZero()) {
      throw new IllegalArgumentException(
          "visibilityTimeout must be positive: " + visibilityTimeout);
    }
    visibility.limit(visibilityTimeout);
  }

  @Override
  public List<Op> ackOps() {
    return Stream.concat(
            Stream.of(Op.delete(key()), Op.delete(spec.layout().ready(id))),
            spec.layout().deleteContent(id).stream())
        .toList();
  }

  @Override
  public CompletableFuture<Void> ack(List<Op> results) {
    List<Op> all = Stream.concat(List.copyOf(results).stream(), ackOps().stream()).toList();
    Settlement next = new Settlement(Kind.ACK);
    Settlement before = begin(next);
    if (before == null) {
      settle(all, next);
    } else if (before.kind() != Kind.ACK) {
      return CompletableFuture.failedFuture(over());
    }
    return (before == null ? next : before).done().thenAccept(done -> {});
  }

  boolean isLastDelivery() {
    return spec.isExhausted(deliveries);
  }

  private HoldLostException over() {
    return new HoldLostException("the item was lost or given back: " + id);
  }

  /** Returns the settlement that has been made or is under way; null if this one can start. */
  private @Nullable Settlement begin(Settlement next) {
    while (true) {
      Settlement before = settlement.get();
      if (before != null && !before.hasFailed()) {
        return before;
      }
      if (settlement.compareAndSet(before, next)) {
        return null;
      }
    }
  }

  @Override
  public CompletableFuture<Void> nack(Duration delay) {
    return giveBack(spec.dueMillis(ItemOptions.requireDelay(delay)), Kind.GIVE_BACK)
        .thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return giveBack(0, Kind.GIVE_BACK);
  }

  @Override
  public void close() {
    release()
        .completeOnTimeout(null, client().config().callTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private void timeOut() {
    var unused = giveBack(0, Kind.TIMEOUT);
  }

  /** Waits for an acknowledgement that is under way, and gives the item back if that fails. */
  private CompletableFuture<ReleaseOutcome> giveBack(long dueMillis, Kind kind) {
    Settlement next = new Settlement(kind);
    Settlement before = begin(next);
    if (before != null) {
      return before
          .done()
          .handle((outcome, failure) -> failure == null)
          .thenCompose(isOver -> isOver ? before.done().copy() : giveBack(dueMillis, kind));
    }
    Bytes count = Codec.DECIMAL.encode((long) deliveries);
    Op ready = Op.delete(spec.layout().ready(id));
    if (spec.isExhausted(deliveries)) {
      settle(List.of(Op.delete(key()), ready, Op.put(spec.layout().dead(id), count)), next);
    } else if (dueMillis > 0) {
      Op later = Op.put(spec.layout().later(dueMillis, id), count);
      settle(List.of(Op.delete(key()), ready, later), next);
    } else {
      settle(List.of(Op.delete(key())), next);
    }
    return next.done().copy();
  }

  /** Returns an item that no caller has received, and does not count the delivery. */
  void undo() {
    Settlement next = new Settlement(Kind.GIVE_BACK);
    if (begin(next) == null) {
      Bytes count = Codec.DECIMAL.encode(deliveries - 1L);
      settle(List.of(Op.delete(key()), Op.put(spec.layout().ready(id), count)), next);
    }
  }

  /** Acknowledges the deliveries of each session in batches. */
  static CompletableFuture<Void> ackAll(List<? extends Delivery<?>> deliveries) {
    List<CompletableFuture<?>> outcomes = new ArrayList<>();
    Map<Session, List<Ending>> bySession = new LinkedHashMap<>();
    for (Delivery<?> delivery : deliveries) {
      Settlement next = new Settlement(Kind.ACK);
      if (delivery instanceof TakenItem<?> item && item.begin(next) == null) {
        bySession
            .computeIfAbsent(item.session, session -> new ArrayList<>())
            .add(new Ending(item, item.ackOps(), next));
        outcomes.add(next.done());
      } else {
        outcomes.add(delivery.ack());
      }
    }
    for (List<Ending> all : bySession.values()) {
      for (int i = 0; i < all.size(); i += Claims.BATCH_MAX) {
        List<Ending> batch = all.subList(i, Math.min(all.size(), i + Claims.BATCH_MAX));
        Txn txn = batch.get(0).item().client().txn().then(batch.stream().map(Ending::op).toList());
        send(txn, batch, TxnResult::nested);
      }
    }
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new));
  }

  /** A settlement that has begun, with its operations. */
  private record Ending(TakenItem<?> item, List<Op> ops, Settlement settlement) {
    Op op() {
      return new Op.Nested(item.compares(), ops, List.of(item.readBody()));
    }
  }

  private Op readBody() {
    return Op.get(spec.layout().body(id), GetOptions.DEFAULT.withKeysOnly());
  }

  private void settle(List<Op> ops, Settlement next) {
    Txn txn = client().txn().guardedBy(this).then(ops).otherwise(readBody());
    send(txn, List.of(new Ending(this, ops, next)), (answer, index) -> answer);
  }

  /** Sends the transaction of deliveries of one session; {@code part} finds the result of each. */
  private static void send(
      Txn txn, List<Ending> endings, BiFunction<TxnResult, Integer, TxnResult> part) {
    Session session = endings.get(0).item().session;
    AtomicReference<@Nullable IndeterminateException> doubt = new AtomicReference<>();
    var unused =
        Retry.untilAnswered(
                session.client(),
                () -> txn.commit().whenComplete((answer, failure) -> note(failure, doubt)),
                failure -> session.state().isFinal())
            .whenComplete(
                (answer, failure) -> {
                  if (failure == null) {
                    endings.get(0).item().spec.recent().note(answer.revision());
                  }
                  for (int i = 0; i < endings.size(); i++) {
                    Ending ending = endings.get(i);
                    if (failure == null) {
                      ending
                          .item()
                          .answered(part.apply(answer, i), doubt.get(), ending.settlement());
                    } else {
                      ending.item().failed(failure, doubt.get(), ending);
                    }
                  }
                });
  }

  private void failed(Throwable failure, @Nullable IndeterminateException doubt, Ending ending) {
    Settlement next = ending.settlement();
    if (next.kind() != Kind.ACK && session.state().isFinal()) {
      settled(next, ReleaseOutcome.ALREADY_LOST);
    } else if (next.kind() != Kind.ACK && ending.ops().size() > 1) {
      // A full cluster refuses puts. The item then returns at once, or is buried by its next taker.
      settle(List.of(Op.delete(key())), next);
    } else {
      if (next.kind() != Kind.ACK) {
        ackDoubt.set(null);
      } else if (doubt != null) {
        ackDoubt.set(doubt);
      }
      next.done().completeExceptionally(doubt == null ? failure : doubt);
    }
  }

  static void note(
      @Nullable Throwable failure, AtomicReference<@Nullable IndeterminateException> doubt) {
    if (failure != null && Retry.unwrap(failure) instanceof IndeterminateException unknown) {
      doubt.set(unknown);
    }
  }

  /** The guard also fails if an earlier attempt was successful and its response was lost. */
  private void answered(
      TxnResult answer, @Nullable IndeterminateException latest, Settlement next) {
    IndeterminateException doubt =
        latest == null && next.kind() == Kind.ACK ? ackDoubt.get() : latest;
    if (answer.succeeded()) {
      settled(next, ReleaseOutcome.RELEASED);
    } else if (next.kind() != Kind.ACK) {
      settled(next, doubt == null ? ReleaseOutcome.ALREADY_LOST : ReleaseOutcome.RELEASED);
    } else if (doubt == null || !answer.get(0).kvs().isEmpty()) {
      next.done().completeExceptionally(over());
    } else {
      confirmAck(doubt, next);
    }
  }

  /**
   * If the lease still exists, no other process can have removed the item. A write with the lease
   * proves that, since it follows every revocation in the log. The session notices a revocation
   * only at its next renewal, and a lagging leader can report a time to live after one.
   */
  private void confirmAck(IndeterminateException doubt, Settlement next) {
    ContenderKey proof = new ContenderKey(session, spec.layout().consumers(), Bytes.EMPTY);
    var unused =
        proof
            .enter(List.of(), failure -> session.state().isFinal())
            .whenComplete(
                (written, failure) -> {
                  proof.abandon();
                  if (failure == null) {
                    settled(next, ReleaseOutcome.RELEASED);
                  } else {
                    next.done().completeExceptionally(doubt);
                  }
                });
  }

  private void settled(Settlement last, ReleaseOutcome outcome) {
    visibility.close();
    if (last.kind()
        != Kind.TIMEOUT) { // After a timeout, the listeners are still notified of the loss.
      hold.release();
    }
    last.done().complete(outcome);
  }
}
