package io.cornerstone.client.stm;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs the body of {@link Stm#call} on the calling thread. It needs no thread for callbacks. */
record BlockingRun<T, E extends Exception>(TransactionRun<T> run, Stm.Body<T, E> body) {
  T call() throws E, InterruptedException {
    try {
      Optional<StmResult<T>> result = attempt();
      while (result.isEmpty()) {
        CompletableFuture<Void> turn = run.nextTurn();
        run.mailbox().await(turn);
        outcomeOf(turn);
        result = attempt();
      }
      if (result.get() instanceof StmResult.Contended<T> contended) {
        CompletableFuture<List<Compare>> failed = run.failedOf(contended.compares());
        run.mailbox().await(failed);
        throw new ContendedException(
            new StmResult.Contended<>(contended.attempts(), outcomeOf(failed)));
      }
      return result.get().orElseThrow();
    } finally {
      run.close();
    }
  }

  private Optional<StmResult<T>> attempt() throws E, InterruptedException {
    requireNoInterrupt();
    Attempt attempt = run.begin();
    BlockingTransaction transaction = new BlockingTransaction(attempt, run.mailbox());
    T value;
    try {
      value = body.call(transaction);
    } catch (Exception e) {
      if (attempt.isCompacted() && !(e instanceof InterruptedException)) {
        return run.compacted(); // The body may have wrapped the exception of the read.
      }
      throw e;
    } finally {
      transaction.end();
    }
    requireNoInterrupt();
    return commit(attempt, value);
  }

  private Optional<StmResult<T>> commit(Attempt attempt, T value) throws InterruptedException {
    CompletableFuture<Optional<StmResult<T>>> commit = run.finish(attempt, value);
    try {
      run.mailbox().await(commit);
    } catch (InterruptedException e) {
      if (!attempt.readWriteSet().changes(KeyRange.all())) {
        throw e;
      }
      Thread.currentThread().interrupt();
      if (!commit.isDone()) {
        IndeterminateException unknown =
            new IndeterminateException(
                StatusCode.CANCELLED, null, "interrupted during the commit, which may take effect");
        unknown.initCause(e);
        throw unknown;
      }
    }
    return outcomeOf(commit);
  }

  private static void requireNoInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before the commit; nothing was written");
    }
  }

  /** Returns the result of a future that is done, or throws its failure unwrapped. */
  @CanIgnoreReturnValue
  static <V> V outcomeOf(CompletableFuture<V> done) {
    try {
      return done.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
