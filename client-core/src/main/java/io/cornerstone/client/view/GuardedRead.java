package io.cornerstone.client.view;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.internal.environment.Completions;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One read that is repeated until its revision is high enough. One step runs at a time. */
final class GuardedRead<T> {
  private final RevisionGuard guard;
  private final RevisionGuard.Read<T> read;
  private final RevisionGuard.Revisioned<T> revision;
  private final @Nullable KeyRange range;
  private final ClientFuture<T> result;
  // Revisions that are seen after the start of the read do not apply to it.
  private long least;
  private long received;
  private int sent;
  private volatile @Nullable CompletableFuture<T> call;

  GuardedRead(
      RevisionGuard guard,
      RevisionGuard.Read<T> read,
      RevisionGuard.Revisioned<T> revision,
      @Nullable KeyRange range) {
    this.guard = guard;
    this.read = read;
    this.revision = revision;
    this.range = range;
    this.result = new ClientFuture<>(guard.callbackExecutor());
  }

  CompletableFuture<T> start() {
    result.onAbandoned(() -> {
      CompletableFuture<T> running = call;
      if (running != null) {
        running.cancel(false);
      }
    });
    begin();
    return result;
  }

  private void begin() {
    least = guard.seenRevision();
    received = guard.receivedRevision();
    sent = 0;
    send();
  }

  private void send() {
    if (result.isDone()) {
      return;
    }
    sent++;
    CompletableFuture<T> running = read.send();
    call = running;
    running.whenComplete((answer, failure) -> attempt(() -> answered(answer, failure)));
  }

  /** Runs a step that has no caller to throw to. What it throws fails the read. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      result.completeExceptionally(e);
    }
  }

  private void answered(T answer, @Nullable Throwable failure) {
    if (failure != null) {
      result.completeExceptionally(Completions.unwrap(failure));
      return;
    }
    long at = revision.of(answer);
    if (at >= least) {
      guard.sawRead(at);
      result.complete(answer);
    } else if (sent < guard.attemptsMax()) {
      guard.pausing().execute(() -> attempt(this::send));
    } else if (range != null && at < received) {
      CompletableFuture<Void> _ =
          guard.isRestored(range, received).thenAccept(isRestored -> confirmed(isRestored, at));
    } else {
      confirmed(false, at);
    }
  }

  private void confirmed(boolean isRestored, long at) {
    if (isRestored) {
      attempt(this::begin);
    } else {
      result.completeExceptionally(new StaleReadException(least, at));
    }
  }
}
