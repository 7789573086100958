package io.cornerstone.client.stm;

import static io.cornerstone.internal.environment.ParkingFuture.completedFuture;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.prefix.KvView;
import io.cornerstone.client.internal.stm.Mailbox;
import io.cornerstone.client.internal.stm.Turns;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one transaction: commits its attempts, and decides when the next one may begin.
 * {@link BlockingRun} and {@link AsyncRun} call the body between {@link #begin} and {@link
 * #finish}.
 *
 * <p>One step runs at a time. Only {@link #close} may be called beside it.
 *
 * <p>Conflicting transactions of one client take {@link Turns}, so that they do not defeat each
 * other again and again. The first attempt runs its body without a turn, and takes one only for its
 * commit. If it would have to wait for that turn, it gives up without a request, unless it is the
 * last attempt. A later attempt pauses, and then waits for its turn before the body runs. So if ten
 * threads increment one key at once, one commits, and the other nine usually succeed one after the
 * other in their second attempts.
 */
final class TransactionRun<T> {
  private final Terms terms;
  private final Keyspace keyspace;
  private final StmOptions options;
  private final ConflictBackoff backoff;
  private final List<Guard> guards;
  private final Turns turns;
  private final Mailbox mailbox;
  private int attempts;
  private long attemptBeganNanos;

  // The keys of the last commit's conditions, as keys of the whole store.

  /**
   * The keys in the conditions of the last attempt that was ready to commit. They are keys of the
   * whole store, so that transactions in different namespaces find each other.
   */
  private Set<KeyRange> checked = Set.of();

  /** Those of the {@link #checked} keys that the attempt also writes. */
  private Set<KeyRange> changed = Set.of();

  /** The latest turn, which may have ended. It is null until the transaction has had one. */
  private volatile Turns.@Nullable Turn turn;

  private volatile @Nullable CompletableFuture<TxnResult> sent;
  private volatile boolean isClosed;

  /** The conditions of the last attempt, once that has had a conflict. */
  private volatile List<Compare> lastConflict = List.of();

  TransactionRun(Terms terms, StmOptions options, ConflictBackoff backoff) {
    this.terms = terms;
    this.keyspace = terms.keyspace();
    this.options = options;
    this.backoff = backoff;
    this.guards = terms.guards();
    this.turns = Turns.of(keyspace.callbackExecutor());
    this.mailbox = new Mailbox(keyspace.callbackExecutor());
  }

  Mailbox mailbox() {
    return mailbox;
  }

  Attempt begin() {
    attempts++;
    attemptBeganNanos = mailbox.environment().nanos();
    return Attempt.begin(terms, mailbox);
  }

  /** Returns the commit of a dry run, with the conditions of the guards first. */
  StmPlan<T> plan(Attempt attempt, T value) {
    StmPlan<T> plan = attempt.readWriteSet().plan(value);
    List<Compare> compares = new ArrayList<>();
    guards.forEach(guard -> compares.addAll(Commit.comparesOf(guard)));
    compares.addAll(plan.compares());
    return new StmPlan<>(value, plan.snapshot(), List.copyOf(compares), plan.ops());
  }

  /**
   * Commits an attempt. The result is empty if the body must run again after {@link #nextTurn}. A
   * conflict of the last attempt fails with {@link ContendedException}.
   */
  CompletableFuture<Optional<StmResult<T>>> finish(Attempt attempt, T value) {
    StmPlan<T> plan = attempt.readWriteSet().plan(value);
    if (plan.ops().isEmpty() && options.isolation().readsNeedNoCommit()) {
      return guards.isEmpty()
          ? completedFuture(committed(value, plan.snapshot()))
          : send(new Commit(guards, List.of(), List.of()))
              .thenApply(revision -> committed(value, plan.snapshot()));
    }
    checked = keysInStore(plan, range -> true);
    changed = keysInStore(plan, attempt.writes()::changes);
    if (turn == null) {
      Turns.Turn free = turns.tryTake(changed);
      if (free == null && attempts < options.attemptsMax()) {
        // This commit would fail, or defeat a transaction that has waited for its turn.
        return completedFuture(Optional.empty());
      }
      turn = free;
    }
    return send(new Commit(guards, plan.compares(), plan.ops()))
        .thenApply(revision ->
            revision.isPresent() ? committed(value, revision.get()) : conflict(plan.compares()));
  }

  /**
   * Ends an attempt whose revision was compacted. It counts as a conflict, and the next attempt
   * reads at a new revision.
   *
   * @throws ContendedException if it was the last attempt
   */
  Optional<StmResult<T>> compacted() {
    return conflict(List.of());
  }

  /**
   * Completes when the next attempt may begin, which is after a pause and the wait for a turn. A
   * body that is too slow for a turn only pauses, since its turn would delay the others in vain.
   */
  CompletableFuture<Void> nextTurn() {
    Turns.Turn last = turn;
    if (last != null && last.isTooShortFor(mailbox.environment().nanos() - attemptBeganNanos)) {
      return mailbox.send(this::pause);
    }
    return mailbox
        .send(this::pause)
        .thenCompose(paused -> {
          Turns.Turn next = turns.take(changed, checked);
          turn = next;
          closeAgainIfClosed();
          return next.begun();
        });
  }

  /** Returns the failure of the last attempt, narrowed to the keys that have changed. */
  CompletableFuture<ContendedException> explainConflict() {
    return failedOf(lastConflict).thenApply(failed -> new ContendedException(attempts, failed));
  }

  /** Asks which conditions of a failed commit do not hold. Without an answer, returns them all. */
  private CompletableFuture<List<Compare>> failedOf(List<Compare> compares) {
    if (compares.size() <= 1) {
      return completedFuture(compares);
    }
    List<Op> checks =
        compares.stream()
            .<Op>map(compare -> new Op.Nested(List.of(compare), List.of(), List.of()))
            .toList();
    return mailbox
        .send(() -> keyspace.txn().then(checks).commit())
        .thenApply(answer ->
            IntStream.range(0, checks.size())
                .filter(i -> !answer.nested(i).succeeded())
                .mapToObj(compares::get)
                .toList())
        .handle((failed, failure) -> failure != null || failed.isEmpty() ? compares : failed);
  }

  /** Gives up the turn, and cancels a commit that is under way. */
  void close() {
    isClosed = true;
    endTurn(false);
    CompletableFuture<TxnResult> commit = sent;
    if (commit != null && !commit.isDone()) {
      commit.cancel(false);
    }
  }

  /** Releases what a step has acquired while another thread closed the transaction. */
  private void closeAgainIfClosed() {
    if (isClosed) {
      close();
    }
  }

  private CompletableFuture<Void> pause() {
    CompletableFuture<Void> paused = new ParkingFuture<>();
    backoff.after(attempts, options, mailbox.callbacks(), () -> paused.complete(null));
    return paused;
  }

  private Set<KeyRange> keysInStore(StmPlan<T> plan, Predicate<KeyRange> filter) {
    Kv kv = keyspace.kv();
    return plan.compares().stream()
        .map(Compare::range)
        .filter(filter)
        .map(range -> KvView.inStore(kv, range))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the revision of the commit; empty after a conflict. */
  private CompletableFuture<Optional<Long>> send(Commit commit) {
    CompletableFuture<TxnResult> call = mailbox.send(() -> commit.send(keyspace));
    sent = call;
    closeAgainIfClosed();
    return call.handle((answer, failure) -> {
      if (failure != null) {
        throw new CompletionException(commit.explain(Completions.unwrap(failure)));
      }
      return commit.hasSucceeded(answer) ? Optional.of(answer.revision()) : Optional.empty();
    });
  }

  private Optional<StmResult<T>> committed(T value, long revision) {
    endTurn(true);
    return Optional.of(new StmResult.Committed<>(value, revision, attempts));
  }

  private Optional<StmResult<T>> conflict(List<Compare> compares) {
    endTurn(false);
    if (attempts < options.attemptsMax()) {
      return Optional.empty();
    }
    lastConflict = compares;
    throw new ContendedException(attempts, compares);
  }

  private void endTurn(boolean hasCommitted) {
    Turns.Turn last = turn;
    if (last != null) {
      turns.end(last, hasCommitted);
    }
  }
}
