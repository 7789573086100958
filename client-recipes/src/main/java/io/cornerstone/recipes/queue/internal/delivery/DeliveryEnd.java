package io.cornerstone.recipes.queue.internal.delivery;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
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
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.queue.internal.EndingTxn;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.delivery.Settlement.Kind;
import io.cornerstone.recipes.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the delivery of a {@link TakenItem} with one {@link Settlement}: a transaction that deletes
 * the key of the delivery together with, or in exchange for, the other keys of the item.
 *
 * <pre>
 * OPEN      ack, nack, release or timeout   SETTLING
 * SETTLING  answered                        SETTLED; an ack that finds the item lost: OPEN
 *           refused                         OPEN, for another attempt
 * </pre>
 *
 * <p>The first call wins. A later acknowledgement shares the outcome of an earlier one, and fails
 * after any other end. A later attempt to give the item back waits for the first call, and acts
 * only if that fails.
 *
 * <p>Each transaction is guarded by the key of the delivery. If the response to an acknowledgement
 * is lost, the repeated request finds that key gone. It then also reads the payload. If that still
 * exists, the item was lost and not acknowledged. If it is gone too, a write with the lease proves
 * that the session has lasted, so the acknowledgement was this worker's own.
 */
public final class DeliveryEnd {
  private final TakenItem<?> item;
  private final QueueSpec<?> spec;
  private final LocalRuns runs;
  private final GiveBacks giveBacks;
  private final OwnedKey hold;
  private final Visibility visibility;
  private final CompletableFuture<Void> finished = new ParkingFuture<>();

  private final SerialExecutor steps;
  private State state = State.OPEN;

  /** The last attempt to end the delivery; null before the first one. Only steps write it. */
  private volatile @Nullable Settlement settlement;

  /** Set by the first call that ends the delivery, so that it counts before its step has run. */
  private volatile boolean isEnding;

  /**
   * The failure of an earlier acknowledgement that may have been applied. If the user repeats the
   * acknowledgement, it must allow for that.
   */
  private @Nullable IndeterminateException ackDoubt;

  /** The outcome of the latest acknowledgement; null before the first one. */
  private volatile @Nullable CompletableFuture<?> lastAck;

  /** Whether an acknowledgement has removed the item. */
  public enum Acknowledged {
    YES,
    NO,
    UNKNOWN
  }

  private enum State {
    OPEN,
    SETTLING,
    SETTLED
  }

  DeliveryEnd(
      TakenItem<?> item,
      QueueSpec<?> spec,
      LocalRuns runs,
      GiveBacks giveBacks,
      OwnedKey hold,
      Visibility visibility) {
    this.item = item;
    this.spec = spec;
    this.runs = runs;
    this.giveBacks = giveBacks;
    this.hold = hold;
    this.visibility = visibility;
    this.steps = SerialExecutor.withoutHandOff(Environment.of(giveBacks.session().client()));
  }

  /** Closes a resource when the delivery or its session has ended. */
  void closeAfterwards(Registration resource) {
    var _ = finished.thenRun(resource::close);
  }

  void sessionEnded() {
    finished.complete(null);
  }

  /** Whether a call has begun to end the delivery. */
  boolean hasBegun() {
    return isEnding;
  }

  /** Whether no call has begun to end the delivery, and none has announced that. */
  boolean isInProgress() {
    return !isEnding && settlement == null;
  }

  /** Whether the holder itself deletes the key of the delivery, which is then no loss. */
  boolean isDeletionExpected() {
    Settlement last = settlement;
    return last != null && last.kind() != Kind.TIMEOUT;
  }

  /** Completes at once, unless an acknowledgement is under way. Never fails. */
  CompletableFuture<Acknowledged> acknowledgement() {
    CompletableFuture<?> ack = lastAck;
    if (ack == null) {
      return ParkingFuture.completedFuture(Acknowledged.NO);
    }
    return ack.handle((done, failure) -> {
      if (failure == null) {
        return Acknowledged.YES;
      }
      return failure instanceof IndeterminateException ? Acknowledged.UNKNOWN : Acknowledged.NO;
    });
  }

  void expectDeletion() {
    hold.expectDeletion();
    steps.execute(() -> settlement = settlement == null ? new Settlement(Kind.ACK) : settlement);
  }

  /**
   * Acknowledges the item. An acknowledgement with results of the handler never shares its request,
   * so that these results get a revision of their own.
   */
  CompletableFuture<Void> ack(List<Op> results) {
    List<Op> ops = Stream.concat(results.stream(), item.ackOps().stream()).toList();
    Settlement next = new Settlement(Kind.ACK);
    lastAck = next.done();
    Runnable start =
        results.isEmpty()
            ? () -> await(handedOff(commitAck(guarded(ops))), new Ending(this, ops, next))
            : () -> settle(ops, next);
    begin(next, start, before -> joinAck(before, next));
    return next.done().thenAccept(done -> {});
  }

  /** Completes with what the caller has to send; empty if another settlement came first. */
  CompletableFuture<Optional<Ending>> beginAck(CompletableFuture<ReleaseOutcome> done) {
    Settlement next = new Settlement(Kind.ACK, done);
    lastAck = done;
    CompletableFuture<Optional<Ending>> begun = new ParkingFuture<>();
    begin(
        next,
        () -> begun.complete(Optional.of(new Ending(this, item.ackOps(), next))),
        before -> {
          joinAck(before, next);
          begun.complete(Optional.empty());
        });
    return begun;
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

  /**
   * @param stopWork stops the work under the delivery, and tells whether that has ended
   */
  CompletableFuture<ReleaseOutcome> giveBack(
      GiveBack way, Supplier<CompletableFuture<Boolean>> stopWork) {
    Settlement next = new Settlement(Kind.GIVE_BACK);
    isEnding = true; // First, so that no work starts which the stop would miss.
    giveBack(way, next, stopWork.get());
    return next.done().copy();
  }

  void timeOut(GiveBack way) {
    giveBack(way, new Settlement(Kind.TIMEOUT), ParkingFuture.completedFuture(true));
  }

  /** Waits for an acknowledgement that is under way, and gives the item back if that fails. */
  private void giveBack(GiveBack way, Settlement next, CompletableFuture<Boolean> workStopped) {
    List<Op> ops = way.ops(spec.layout(), item);
    begin(
        next,
        () -> {
          if (!way.isPostponed()) {
            spec.reportFailure();
          }
          afterWork(workStopped, next, () -> settle(ops, next));
        },
        before ->
            steps.whenDone(
                before.done(),
                outcome -> report(next, outcome),
                failure -> giveBack(way, next, workStopped)));
  }

  /** The lease of a session that has ended protects work that still runs, until it expires. */
  private void afterWork(CompletableFuture<Boolean> workStopped, Settlement next, Runnable send) {
    steps.whenDone(
        workStopped,
        hasEnded -> {
          if (hasEnded || !item.hasSessionEnded()) {
            send.run();
          } else {
            settled(next, ReleaseOutcome.ALREADY_LOST);
          }
        },
        failure -> reopen(next, failure));
  }

  CompletableFuture<?> undo(Supplier<CompletableFuture<Boolean>> stopWork) {
    isEnding = true;
    CompletableFuture<Boolean> workStopped = stopWork.get();
    List<Op> ops = GiveBack.postponed(0).ops(spec.layout(), item);
    // After the end of the session, the count can be taken back until another worker acts on it.
    Op late = restoreCount();
    return endUnlessEnded(next -> afterWork(workStopped, next, () -> settle(ops, next, late)));
  }

  /** Is no settlement: the key of the delivery stays, and any end can still follow. */
  void uncount() {
    Txn txn = item.client().txn().guardedBy(item).then(restoreCount());
    var _ = Retry.outcome(item.client(), txn::commit, failure -> item.hasSessionEnded());
  }

  /** Restores the count of the item, unless that has changed since the claim. */
  private Op restoreCount() {
    Bytes entry = spec.layout().ready(item.itemId());
    return Op.when(Compare.modRevision(entry, Relation.EQUAL, item.fencingToken()))
        .then(Op.put(entry, item.countBefore().encode()));
  }

  CompletableFuture<?> forget() {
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

  /**
   * Runs {@code start} in a step if the delivery is open. Otherwise it runs {@code otherwise} with
   * the settlement that has been made or is under way.
   */
  private void begin(Settlement next, Runnable start, Consumer<Settlement> otherwise) {
    isEnding = true;
    steps.execute(() -> {
      if (state == State.OPEN) {
        state = State.SETTLING;
        settlement = next;
        if (next.kind() == Kind.ACK) {
          hold.expectDeletion();
        }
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

  Session session() {
    return item.session();
  }

  /** The transaction that runs these operations if the item is still taken. */
  Op.Nested guarded(List<Op> ops) {
    return new Op.Nested(List.of(), ops, List.of(readBody())).guardedBy(item);
  }

  private Op readBody() {
    return Op.get(spec.layout().body(item.itemId()), GetOptions.DEFAULT.withKeysOnly());
  }

  /** Sends an acknowledgement without operations of the user. It may share a request. */
  CompletableFuture<Outcome<TxnResult>> commitAck(Op.Nested txn) {
    return spec.options().prefetch() > 0
        ? spec.acks().commit(session(), txn)
        : EndingTxn.commit(session(), txn);
  }

  /** A stage of the user may block, and must not hold up the others of a shared request. */
  private <R> CompletableFuture<R> handedOff(CompletableFuture<R> answer) {
    return spec.options().prefetch() > 0
        ? answer.thenApplyAsync(same -> same, session().client().callbackExecutor())
        : answer;
  }

  private void settle(List<Op> ops, Settlement next, Op... ifLost) {
    Op.Nested txn = guarded(ops).otherwise(ifLost);
    await(EndingTxn.commit(session(), txn), new Ending(this, ops, next));
  }

  private void await(CompletableFuture<Outcome<TxnResult>> request, Ending ending) {
    var _ = request.thenAccept(outcome -> ended(ending, outcome, answer -> answer));
  }

  /** Takes the outcome of a transaction; {@code part} finds the result of this delivery. */
  void ended(Ending ending, Outcome<TxnResult> outcome, UnaryOperator<TxnResult> part) {
    steps.execute(() ->
        outcome.accept(
            answer -> {
              spec.recent().note(answer.revision());
              answered(part.apply(answer), outcome.doubt(), ending.settlement());
            },
            failure -> failed(failure, outcome.doubt(), ending)));
  }

  private void failed(Throwable failure, @Nullable IndeterminateException doubt, Ending ending) {
    Settlement next = ending.settlement();
    if (next.kind() != Kind.ACK && item.hasSessionEnded()) {
      runs.reportLateEnd(spec, item);
      settled(next, ReleaseOutcome.ALREADY_LOST);
    } else if (next.kind() != Kind.ACK && ending.ops().size() > 1) {
      // A full cluster refuses puts. The item then returns at once, or is buried by its next taker.
      settle(List.of(Op.delete(item.key())), next);
    } else {
      if (next.kind() != Kind.ACK) {
        ackDoubt = null;
        steps.deliver(() -> giveBacks.refused(item, failure, finished));
      } else if (doubt != null) {
        ackDoubt = doubt;
      }
      reopen(next, doubt == null ? failure : doubt);
    }
  }

  /**
   * Interprets the answer to a settlement. The guard fails if the item was lost, but also if an
   * earlier attempt has succeeded and its response was lost.
   */
  private void answered(
      TxnResult answer, @Nullable IndeterminateException latest, Settlement next) {
    IndeterminateException doubt = latest == null && next.kind() == Kind.ACK ? ackDoubt : latest;
    if (answer.succeeded()) {
      settled(next, ReleaseOutcome.RELEASED);
    } else if (next.kind() != Kind.ACK) {
      runs.reportLateEnd(spec, item);
      settled(next, doubt == null ? ReleaseOutcome.ALREADY_LOST : ReleaseOutcome.RELEASED);
    } else if (doubt == null || !answer.get(0).kvs().isEmpty()) {
      reopen(next, over());
    } else {
      confirmAck(doubt, next);
    }
  }

  private void confirmAck(IndeterminateException doubt, Settlement next) {
    steps.whenDone(
        AckBatches.proveLease(item.session(), spec.layout()),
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
    steps.deliver(() -> {
      finished.complete(null);
      if (last.kind() != Kind.TIMEOUT) { // After a timeout, the listeners hear of the loss.
        hold.release();
      }
      last.done().complete(outcome);
    });
  }

  private void report(Settlement ended, ReleaseOutcome outcome) {
    steps.deliver(() -> ended.done().complete(outcome));
  }

  private void report(Settlement ended, Throwable failure) {
    steps.deliver(() -> ended.done().completeExceptionally(failure));
  }

  private HoldLostException over() {
    return new HoldLostException("the item was lost or given back: " + item.itemId());
  }
}
