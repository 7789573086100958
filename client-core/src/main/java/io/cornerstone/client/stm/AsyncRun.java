package io.cornerstone.client.stm;

import static io.cornerstone.internal.environment.ParkingFuture.completedFuture;
import static io.cornerstone.internal.environment.ParkingFuture.failedFuture;
import static java.util.Objects.requireNonNull;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.internal.stm.BodyStages;
import io.cornerstone.client.internal.stm.MailboxFuture;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Waiting;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a body that composes futures, such as that of {@link Stm#run}, on the callback executor. */
record AsyncRun<T>(
    TransactionRun<T> run, Function<? super Transaction, ? extends CompletionStage<T>> body) {
  /**
   * @param report makes the future's value from the outcome, or throws its failure
   */
  <R> CompletableFuture<R> start(Function<StmResult<T>, R> report) {
    MailboxFuture<R> result = new MailboxFuture<>(run.mailbox());
    var _ = result.whenComplete((value, failure) -> run.close());
    run.mailbox().deliver(result, () -> attempt(result, report));
    return result;
  }

  CompletableFuture<StmPlan<T>> plan() {
    CompletableFuture<StmPlan<T>> plan = new MailboxFuture<>(run.mailbox());
    Attempt attempt = run.begin();
    Consumer<T> report = value -> plan.complete(run.plan(attempt, value));
    run.mailbox().deliver(plan, () -> after(runBody(attempt), plan, report));
    return plan;
  }

  private <R> void attempt(CompletableFuture<R> result, Function<StmResult<T>, R> report) {
    if (result.isDone()) {
      return;
    }
    Attempt attempt = run.begin();
    CompletableFuture<Optional<StmResult<T>>> outcome =
        runBody(attempt)
            .thenCompose(value ->
                result.isDone()
                    ? failedFuture(new CancellationException())
                    : run.finish(attempt, value))
            .exceptionallyCompose(failure ->
                Completions.unwrap(failure) instanceof CompactedException
                    ? completedFuture(run.compacted())
                    : failedFuture(failure));
    Runnable retry = () -> after(run.nextTurn(), result, begun -> attempt(result, report));
    after(
        outcome,
        result,
        last -> last.ifPresentOrElse(end -> result.complete(report.apply(end)), retry));
  }

  private CompletableFuture<T> runBody(Attempt attempt) {
    BodyStages stages = new BodyStages(run.mailbox(), attempt.readWriteSet()::ignoreFurtherReads);
    try {
      CompletionStage<T> returned = body.apply(new AsyncTransaction(attempt, stages));
      return stages.resultOf(requireNonNull(returned, "the body returned null, not a future"));
    } catch (Throwable e) {
      return stages.resultOf(failedFuture(e));
    }
  }

  /** Continues on the callback executor after a step. Any failure ends the transaction. */
  private <V> void after(CompletableFuture<V> step, CompletableFuture<?> result, Consumer<V> next) {
    Runnable delivery =
        () -> {
          try {
            next.accept(Waiting.join(step));
          } catch (Throwable e) {
            run.close(); // A slow stage of the result must not keep the turn.
            result.completeExceptionally(Completions.unwrap(e));
          }
        };
    var _ = step.whenComplete((value, failure) -> run.mailbox().deliver(result, delivery));
  }
}
