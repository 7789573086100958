package io.cornerstone.client.stm;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.StatusCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs the body of {@link Stm#call} on the calling thread. It needs no thread for callbacks. */
record BlockingRun<T, E extends Exception>(CallPosition position, Stm.Body<T, E> body) {
  /** Runs the body in the current attempt of the outer transaction. */
  T callInOuter() throws E, InterruptedException {
    while (true) {
      requireNoInterrupt();
      OpenBody open = position.beginInOuter();
      T value;
      try {
        value = runBody(open);
      } catch (Exception e) {
        if (open.isStale() && !(e instanceof InterruptedException)) {
          continue;
        }
        throw e;
      }
      requireNoInterrupt();
      if (open.merge()) {
        return value;
      }
    }
  }

  /** Runs the body as a transaction of its own. */
  T call(TransactionRun<T> run) throws E, InterruptedException {
    try {
      Optional<StmResult<T>> result = attempt(run);
      while (result.isEmpty()) {
        CompletableFuture<Void> turn = run.nextTurn();
        run.mailbox().await(turn);
        outcomeOf(turn);
        result = attempt(run);
      }
      position.committed();
      return result.get().orElseThrow();
    } finally {
      run.close();
    }
  }

  private Optional<StmResult<T>> attempt(TransactionRun<T> run) throws E, InterruptedException {
    requireNoInterrupt();
    Attempt attempt = run.begin();
    T value;
    try {
      value = runBody(position.begin(attempt));
    } catch (Exception e) {
      if (attempt.isCompacted() && !(e instanceof InterruptedException)) {
        return run.compacted(); // The body may have wrapped the exception of the read.
      }
      throw e;
    }
    requireNoInterrupt();
    return commit(run, attempt, value);
  }

  private T runBody(OpenBody open) throws E, InterruptedException {
    BlockingTransaction transaction = new BlockingTransaction(open.attempt());
    try (Registration _ = open.enter(BlockingRun.class)) {
      return body.call(transaction);
    } finally {
      open.end();
      transaction.requireNoInterruptedRead();
    }
  }

  private Optional<StmResult<T>> commit(TransactionRun<T> run, Attempt attempt, T value)
      throws InterruptedException {
    CompletableFuture<Optional<StmResult<T>>> commit = run.finish(attempt, value);
    try {
      run.mailbox().await(commit);
    } catch (InterruptedException e) {
      if (!attempt.writes().changes(KeyRange.all())) {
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
    try {
      return outcomeOf(commit);
    } catch (ContendedException e) {
      CompletableFuture<ContendedException> explained = run.explainConflict();
      run.mailbox().await(explained);
      throw outcomeOf(explained);
    }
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
      return Waiting.join(done);
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
