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
  private Set<KeyRange> checked = Set.of();
  private Set<KeyRange> changed = Set.of();

  private volatile Turns.@Nullable Turn turn;
  private volatile @Nullable CompletableFuture<TxnResult> sent;
  private volatile boolean isClosed;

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

  /** Commits an attempt. The result is empty if the body must run again after {@link #nextTurn}. */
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
        .thenApply(
            revision ->
                revision.isPresent()
                    ? committed(value, revision.get())
                    : conflict(plan.compares()));
  }

  /** As {@link #finish}, for an attempt whose revision is gone. The next one has a new revision. */
  Optional<StmResult<T>> compacted() {
    return conflict(List.of());
  }

  /** Completes when the next attempt may begin. */
  CompletableFuture<Void> nextTurn() {
    Turns.Turn last = turn;
    if (last != null && last.isTooShortFor(mailbox.environment().nanos() - attemptBeganNanos)) {
      return mailbox.send(this::pause);
    }
    return mailbox
        .send(this::pause)
        .thenCompose(
            paused -> {
              Turns.Turn next = turns.take(changed, checked);
              turn = next;
              closeAgainIfClosed();
              return next.begun();
            });
  }

  /** Asks which conditions of a failed commit do not hold. Without an answer, returns them all. */
  CompletableFuture<List<Compare>> failedOf(List<Compare> compares) {
    if (compares.size() <= 1) {
      return completedFuture(compares);
    }
    List<Op> checks =
        compares.stream()
            .<Op>map(compare -> new Op.Nested(List.of(compare), List.of(), List.of()))
            .toList();
    return mailbox
        .send(() -> keyspace.txn().then(checks).commit())
        .thenApply(
            answer ->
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
    return call.handle(
        (answer, failure) -> {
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
    return attempts < options.attemptsMax()
        ? Optional.empty()
        : Optional.of(new StmResult.Contended<>(attempts, compares));
  }

  private void endTurn(boolean hasCommitted) {
    Turns.Turn last = turn;
    if (last != null) {
      turns.end(last, hasCommitted);
    }
  }
}
