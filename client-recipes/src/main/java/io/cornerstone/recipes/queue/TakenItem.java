package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.contention.AbstractHold;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.HeldWork;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import io.cornerstone.recipes.internal.contention.WorkGroup;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.QueueHold;
import io.cornerstone.recipes.queue.Settlement.Kind;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of an item. It ends with one {@link Settlement}: a transaction that deletes the key
 * of the delivery together with, or in exchange for, the other keys of the item.
 *
 * <pre>
 * OPEN      ack, nack, release or timeout   SETTLING
 * SETTLING  answered                        SETTLED; an ack that finds the item lost: OPEN
 *           refused                         OPEN, for another attempt
 * </pre>
 */
final class TakenItem<T> extends AbstractHold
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
  private final CompletableFuture<Void> finished = new ParkingFuture<>();

  private final SerialExecutor steps;
  private State state = State.OPEN;

  /** The last attempt to end the delivery; null before the first one. Only steps write it. */
  private volatile @Nullable Settlement settlement;

  /** Set by the first call that ends the delivery, so that it counts before its step has run. */
  private volatile boolean isEnding;

  /** Of an acknowledgement that has failed but may have been applied, for its repetition. */
  private @Nullable IndeterminateException ackDoubt;

  private enum State {
    OPEN,
    SETTLING,
    SETTLED
  }

  /**
   * @param place has the key of the delivery, but was never entered: transactions of the queue
   *     create and delete the key, and the release of the place only returns its name
   * @param token the create revision of the key
   * @param body the payload; null if it is missing
   */
  TakenItem(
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
    this.steps = SerialExecutor.withoutHandOff(Environment.of(session.client()));
    this.visibility = new Visibility(Environment.of(client()), this::timeOut);
  }

  /** Closes a resource when the delivery or its session has ended. */
  void keepUntilEnd(Registration resource) {
    var unused = finished.thenRun(resource::close);
  }

  /** Keeps the seat that {@link Suspects} has given to this item, at most until the end. */
  void keepSeat(Registration given) {
    seat.put(given);
    keepUntilEnd(seat);
  }

  /** Starts the visibility timeout, if there is one. */
  TakenItem<T> started() {
    keepUntilEnd(session.onEnded(last -> finished.complete(null)));
    if (!spec.options().visibilityTimeout().isZero()) {
      visibility.limit(spec.options().visibilityTimeout());
    }
    return this;
  }

  Session session() {
    return session;
  }

  /** Whether nothing has begun to end the delivery. */
  boolean isInProgress() {
    return !isEnding && settlement == null;
  }

  @Override
  public boolean hasSessionEnded() {
    return session.state().isFinal();
  }

  @Override
  protected Client client() {
    return session.client();
  }

  @Override
  protected List<WorkGroup> groups() {
    return List.of(work);
  }

  @Override
  public T payload() {
    if (body == null) {
      throw new IllegalStateException("the payload of the item was deleted: " + id);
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
    return !isEnding && hold.isHeld();
  }

  @Override
  public Duration remaining() {
    Duration ofSession = hold.remaining();
    Duration ofItem = isEnding ? Duration.ZERO : visibility.remaining();
    return ofItem.compareTo(ofSession) < 0 ? ofItem : ofSession;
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
          Settlement last = settlement;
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
    Arguments.requirePositive(visibilityTimeout, "visibilityTimeout");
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
    List<Op> all = Stream.concat(List.copyOf(results).stream(), ackOps().stream()).toList();
    Settlement next = new Settlement(Kind.ACK);
    work.detachCaller();
    begin(next, () -> settle(all, next), before -> joinAck(before, next));
    return next.done().thenAccept(done -> {});
  }

  /** An acknowledgement shares the outcome of an earlier one, and fails after anything else. */
  private void joinAck(Settlement before, Settlement next) {
    if (before.kind() == Kind.ACK) {
      steps.whenDone(
          before.done(), outcome -> report(next, outcome), failure -> report(next, failure));
    } else {
      report(next, over());
    }
  }

  private void report(Settlement ended, ReleaseOutcome outcome) {
    steps.deliver(() -> ended.done().complete(outcome));
  }

  private void report(Settlement ended, Throwable failure) {
    steps.deliver(() -> ended.done().completeExceptionally(failure));
  }

  private HoldLostException over() {
    return new HoldLostException("the item was lost or given back: " + id);
  }

  /** Runs one of two steps; the second gets the settlement that has been made or is under way. */
  private void begin(Settlement next, Runnable start, Consumer<Settlement> otherwise) {
    isEnding = true;
    steps.execute(
        () -> {
          if (state == State.OPEN) {
            state = State.SETTLING;
            settlement = next;
            try {
              start.run();
            } catch (RuntimeException e) { // The client refuses the user's operations.
              reopen(next, e);
            }
          } else {
            otherwise.accept(requireNonNull(settlement));
          }
        });
  }

  @Override
  public CompletableFuture<Void> nack(Duration delay) {
    return giveBack(giveBacks.after(ItemOptions.atLeastZero(delay))).thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<Void> fail(Throwable cause) {
    return giveBack(giveBacks.afterFailure(requireNonNull(cause, "cause"), isOverdue()))
        .thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return giveBack(giveBacks.after(Duration.ZERO));
  }

  /** Does not wait for the work: the timeout is meant for work that hangs. */
  private void timeOut() {
    run.close();
    GiveBack way = giveBacks.afterVisibilityTimeout();
    giveBack(way, new Settlement(Kind.TIMEOUT), ParkingFuture.completedFuture(null));
  }

  /** Work is stopped a margin before the visibility timeout. */
  @Override
  public boolean isOverdue() {
    Duration left = visibility.remaining();
    return left.compareTo(HeldWork.MARGIN_MAX) <= 0 && left.compareTo(hold.remaining()) <= 0;
  }

  /** Whether the item may belong to another worker for another reason than its timeout. */
  boolean isLost() {
    return !hold.isHeld() && !isOverdue();
  }

  private CompletableFuture<ReleaseOutcome> giveBack(GiveBack way) {
    Settlement next = new Settlement(Kind.GIVE_BACK);
    work.detachCaller();
    isEnding = true; // First, so that no work starts which the stop would miss.
    giveBack(way, next, work.stopOthers());
    return next.done().copy();
  }

  /** Waits for an acknowledgement that is under way, and gives the item back if that fails. */
  private void giveBack(GiveBack way, Settlement next, CompletableFuture<Void> workStopped) {
    List<Op> ops = way.ops(spec.layout(), this);
    begin(
        next,
        () -> {
          reportFailure();
          steps.whenDone(workStopped, done -> settle(ops, next), failure -> reopen(next, failure));
        },
        before ->
            steps.whenDone(
                before.done(),
                outcome -> report(next, outcome),
                failure -> giveBack(way, next, workStopped)));
  }

  @Override
  public CompletableFuture<?> undo() {
    Bytes entry = spec.layout().ready(id);
    Op uncount = Op.put(entry, countBefore.encode());
    // After the end of the session, the count can be taken back until another worker acts on it.
    Op late = Op.when(Compare.modRevision(entry, Relation.EQUAL, fencingToken())).then(uncount);
    return endUnlessEnded(next -> settle(List.of(Op.delete(key()), uncount), next, late));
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
    steps.execute(() -> settlement = settlement == null ? new Settlement(Kind.ACK) : settlement);
  }

  @Override
  public CompletableFuture<?> forget() {
    return endUnlessEnded(next -> settled(next, ReleaseOutcome.RELEASED));
  }

  private CompletableFuture<?> endUnlessEnded(Consumer<Settlement> start) {
    Settlement next = new Settlement(Kind.GIVE_BACK);
    begin(
        next,
        () -> start.accept(next),
        before -> steps.whenDone(before.done(), () -> report(next, ReleaseOutcome.RELEASED)));
    return next.done().copy();
  }

  /** Completes with what the caller has to send; empty if another settlement came first. */
  CompletableFuture<Optional<Ending>> beginAck(CompletableFuture<ReleaseOutcome> done) {
    Settlement next = new Settlement(Kind.ACK, done);
    CompletableFuture<Optional<Ending>> begun = new ParkingFuture<>();
    work.detachCaller();
    begin(
        next,
        () -> begun.complete(Optional.of(new Ending(this, ackOps(), next))),
        before -> {
          joinAck(before, next);
          begun.complete(Optional.empty());
        });
    return begun;
  }

  Op readBody() {
    return Op.get(spec.layout().body(id), GetOptions.DEFAULT.withKeysOnly());
  }

  private void settle(List<Op> ops, Settlement next, Op... ifLost) {
    Txn txn = client().txn().guardedBy(this).then(ops).otherwise(readBody()).otherwise(ifLost);
    AckBatches.send(txn, List.of(new Ending(this, ops, next)), (answer, index) -> answer);
  }

  /** Takes the outcome of a transaction; {@code part} finds the result of this delivery. */
  void ended(Ending ending, Outcome<TxnResult> outcome, UnaryOperator<TxnResult> part) {
    steps.execute(
        () ->
            outcome.accept(
                answer -> {
                  spec.recent().note(answer.revision());
                  answered(part.apply(answer), outcome.doubt(), ending.settlement());
                },
                failure -> failed(failure, outcome.doubt(), ending)));
  }

  private void failed(Throwable failure, @Nullable IndeterminateException doubt, Ending ending) {
    Settlement next = ending.settlement();
    if (next.kind() != Kind.ACK && hasSessionEnded()) {
      runs.reportLateEnd(spec, this);
      settled(next, ReleaseOutcome.ALREADY_LOST);
    } else if (next.kind() != Kind.ACK && ending.ops().size() > 1) {
      // A full cluster refuses puts. The item then returns at once, or is buried by its next taker.
      settle(List.of(Op.delete(key())), next);
    } else {
      if (next.kind() != Kind.ACK) {
        ackDoubt = null;
        steps.deliver(() -> giveBacks.refused(this, failure, finished));
      } else if (doubt != null) {
        ackDoubt = doubt;
      }
      reopen(next, doubt == null ? failure : doubt);
    }
  }

  /** The guard also fails if an earlier attempt was successful and its response was lost. */
  private void answered(
      TxnResult answer, @Nullable IndeterminateException latest, Settlement next) {
    IndeterminateException doubt = latest == null && next.kind() == Kind.ACK ? ackDoubt : latest;
    if (answer.succeeded()) {
      settled(next, ReleaseOutcome.RELEASED);
    } else if (next.kind() != Kind.ACK) {
      runs.reportLateEnd(spec, this);
      settled(next, doubt == null ? ReleaseOutcome.ALREADY_LOST : ReleaseOutcome.RELEASED);
    } else if (doubt == null || !answer.get(0).kvs().isEmpty()) {
      reopen(next, over());
    } else {
      confirmAck(doubt, next);
    }
  }

  private void confirmAck(IndeterminateException doubt, Settlement next) {
    steps.whenDone(
        AckBatches.proveLease(session, spec.layout()),
        written -> settled(next, ReleaseOutcome.RELEASED),
        failure -> reopen(next, doubt));
  }

  private void reopen(Settlement failed, Throwable failure) {
    state = State.OPEN;
    report(failed, failure);
  }

  private void settled(Settlement last, ReleaseOutcome outcome) {
    state = State.SETTLED;
    visibility.close();
    steps.deliver(
        () -> {
          finished.complete(null);
          if (last.kind() != Kind.TIMEOUT) { // After a timeout, the listeners hear of the loss.
            hold.release();
          }
          last.done().complete(outcome);
        });
  }
}
