package io.cornerstone.recipes.queue.internal.delivery;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.hold.AbstractHold;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.WorkGroup;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.QueueHold;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The delivery of an item, as its handler sees it. {@link DeliveryEnd} ends it. */
public final class TakenItem<T> extends AbstractHold
    implements Delivery<T>, QueueHold, HeldWork.TimeLimited {
  private final QueueSpec<T> spec;
  private final Session session;
  private final OwnedKey hold;
  private final String id;
  private final DeliveryCount countBefore;
  private final GiveBacks giveBacks;
  private final @Nullable Bytes body;
  private final Visibility visibility;
  private final WorkGroup work;
  private final LocalRuns runs;
  private final Slot run = new Slot();
  private final Slot seat = new Slot();
  private final DeliveryEnd end;
  private volatile boolean wasEndedWhileHeld;
  private volatile boolean wasGivenBackWhileHeld;
  private volatile boolean wasBuriedWhileHeld;
  private volatile @Nullable Duration postponement;

  /**
   * @param place has the key of the delivery, but was never entered: transactions of the queue
   *     create and delete the key, and the release of the place only returns its name
   * @param token the create revision of the key
   * @param body the payload; null if it is missing
   */
  public TakenItem(
      QueueSpec<T> spec,
      LocalRuns runs,
      ContenderKey place,
      long token,
      String id,
      DeliveryCount countBefore,
      @Nullable Bytes body) {
    this.spec = spec;
    this.runs = runs;
    this.session = place.session();
    this.hold = new OwnedKey(place, token);
    this.id = id;
    this.countBefore = countBefore;
    this.giveBacks = new GiveBacks(spec, session, deliveries());
    this.body = body;
    this.work = new WorkGroup(session);
    this.visibility = new Visibility(Environment.of(client()), this::timeOut);
    this.end = new DeliveryEnd(this, spec, runs, giveBacks, hold, visibility);
  }

  /** Closes a resource when the delivery or its session has ended. */
  public void keepUntilEnd(Registration resource) {
    end.closeAfterwards(resource);
  }

  /** Keeps the seat that {@code Suspects} has given to this item, at most until the end. */
  public void keepSeat(Registration given) {
    seat.put(given);
    keepUntilEnd(seat);
  }

  /** Starts the visibility timeout, if there is one. */
  public TakenItem<T> started() {
    keepUntilEnd(session.onEnded(last -> end.sessionEnded()));
    if (!spec.options().visibilityTimeout().isZero()) {
      visibility.limit(spec.options().visibilityTimeout());
    }
    return this;
  }

  Session session() {
    return session;
  }

  /** Whether nothing has begun to end the delivery. */
  public boolean isInProgress() {
    return end.isInProgress();
  }

  @Override
  public boolean hasSessionEnded() {
    return session.state().isFinal();
  }

  @Override
  public Client client() {
    return session.client();
  }

  @Override
  protected List<WorkGroup> groups() {
    return List.of(work);
  }

  @Override
  public T payload() {
    if (body == null) {
      throw new IllegalStateException("the payload of the item was deleted: " + Printable.of(id));
    }
    return spec.codec().decode(body);
  }

  @Override
  public void reportFailure() {
    spec.reportFailure();
  }

  @Override
  public Optional<Bytes> body() {
    return Optional.ofNullable(body);
  }

  @Override
  public String itemId() {
    return id;
  }

  @Override
  public int deliveries() {
    return (int) countBefore.deliveries() + 1;
  }

  @Override
  public DeliveryCount countBefore() {
    return countBefore;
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
  public List<Compare> compares() {
    return hold.compares();
  }

  @Override
  public boolean isHeld() {
    return !end.hasBegun() && hold.isHeld();
  }

  @Override
  public Duration remaining() {
    Duration ofSession = hold.remaining();
    Duration ofItem = end.hasBegun() ? Duration.ZERO : visibility.remaining();
    return ofItem.compareTo(ofSession) < 0 ? ofItem : ofSession;
  }

  @Override
  public Optional<String> lossDetail() {
    return hold.lossDetail();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    requireNonNull(listener, "listener");
    return hold.onLost(cause -> {
      if (!end.isDeletionExpected()) {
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
    Arguments.requirePositive(visibilityTimeout, "visibilityTimeout");
    work.beforeExtension(visibilityTimeout);
    visibility.limit(visibilityTimeout);
  }

  @Override
  public List<Op> ackOps() {
    return Stream.concat(
            Stream.of(Op.delete(key()), Op.delete(spec.layout().ready(id))),
            spec.layout().deleteContent(id, deliveries() > 1).stream())
        .toList();
  }

  @Override
  public CompletableFuture<Void> ack(List<Op> results) {
    spec.requireNoTransaction();
    return ackHandled(results);
  }

  /** For a worker, whose thread may be in a transaction that has nothing to do with the item. */
  public CompletableFuture<Void> ackHandled(List<Op> results) {
    List<Op> copy = List.copyOf(results);
    beforeEnd();
    return end.ack(copy);
  }

  @Override
  public CompletableFuture<Void> nack(Duration delay) {
    return giveBack(giveBacks.after(Arguments.atLeastZero(delay))).thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<Void> postpone(Duration delay) {
    Duration pause = Arguments.atLeastZero(delay);
    if (isHeld()) {
      postponement = pause;
    }
    return giveBack(GiveBack.postponed(spec.dueMillis(pause))).thenAccept(done -> {});
  }

  /** The delay, if {@link #postpone} has ended the delivery before any loss was known. */
  public Optional<Duration> postponement() {
    return Optional.ofNullable(postponement);
  }

  @Override
  public CompletableFuture<Void> fail(Throwable cause) {
    Optional<Duration> delay = spec.attempts().postponement(requireNonNull(cause, "cause"));
    return delay.isPresent()
        ? postpone(delay.get())
        : giveBack(giveBacks.afterFailure(cause, isOverdue())).thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return giveBack(giveBacks.after(Duration.ZERO));
  }

  /** Does not wait for the work: the timeout is meant for work that hangs. */
  private void timeOut() {
    run.close();
    work.forfeit(); // A release may be waiting for the work.
    end.timeOut(giveBacks.afterVisibilityTimeout());
  }

  /** Work is stopped a margin before the visibility timeout. */
  @Override
  public boolean isOverdue() {
    return visibility.isWithinMargin() && visibility.remaining().compareTo(hold.remaining()) <= 0;
  }

  @Override
  public Duration remainingWithoutLimit() {
    return hold.remaining();
  }

  /** Whether the item may belong to another worker for another reason than its timeout. */
  public boolean isLost() {
    return !hold.isHeld() && !isOverdue();
  }

  private CompletableFuture<ReleaseOutcome> giveBack(GiveBack way) {
    if (isHeld()) {
      wasBuriedWhileHeld = way.isFinal();
      wasGivenBackWhileHeld = true;
    }
    beforeEnd();
    return end.giveBack(way, work::stopOthers);
  }

  private void beforeEnd() {
    if (isHeld()) {
      wasEndedWhileHeld = true;
    }
    work.detachCaller();
  }

  /** Whether a call has acknowledged the item or given it back before any loss was known. */
  public boolean wasEndedWhileHeld() {
    return wasEndedWhileHeld;
  }

  /** Whether such a call has given the item back. */
  public boolean wasGivenBackWhileHeld() {
    return wasGivenBackWhileHeld;
  }

  /** See {@link DeliveryEnd#acknowledgement}. */
  public CompletableFuture<DeliveryEnd.Acknowledged> acknowledgement() {
    return end.acknowledgement();
  }

  /** Whether such a call has made the item a dead letter. */
  public boolean wasBuriedWhileHeld() {
    return wasBuriedWhileHeld;
  }

  @Override
  public CompletableFuture<?> undo() {
    return end.undo(work::stopOthers);
  }

  @Override
  public void uncount() {
    end.uncount();
  }

  @Override
  public Registration beginRun() {
    run.put(runs.begin(spec.layout(), this));
    return run;
  }

  @Override
  public void endSeparation() {
    seat.close();
  }

  @Override
  public void expectDeletion() {
    end.expectDeletion();
  }

  @Override
  public CompletableFuture<Outcome<TxnResult>> commitEnd(Op.Nested txn) {
    return end.commitAck(txn);
  }

  @Override
  public CompletableFuture<?> forget() {
    return end.forget();
  }

  /** Completes with what the caller has to send; empty if another settlement came first. */
  CompletableFuture<Optional<Ending>> beginAck(CompletableFuture<ReleaseOutcome> done) {
    beforeEnd();
    return end.beginAck(done);
  }
}
