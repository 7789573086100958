package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.ReleaseOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A hold together with the work of the thread that has acquired it. */
public final class Tenure implements AutoCloseable {
  private final Hold hold;
  private final Activity activity;
  private final Scope scope;
  private final Scope.Part part;

  /** Takes over a hold. Releases it and throws if the coordinator is closing. */
  public Tenure(Scope scope, Scope.Phase phase, Hold hold) {
    this.scope = scope;
    this.hold = hold;
    boolean isNested = scope.isWorking();
    Activity work = scope.begin();
    this.activity = work;
    try {
      // The hold of work that still runs is never released: a successor would work beside it.
      this.part =
          scope.add(
              phase,
              () -> work.runsElsewhere() ? CompletableFuture.completedFuture(null) : hold.release(),
              isNested);
    } catch (IllegalStateException closed) {
      work.end();
      throw closed;
    }
  }

  public Hold hold() {
    return hold;
  }

  Activity activity() {
    return activity;
  }

  void interrupt() {
    activity.interrupt();
  }

  /** Ends the work and releases the hold. In an outage the release continues in the background. */
  @Override
  public void close() {
    activity.end();
    CompletableFuture<ReleaseOutcome> release = hold.release();
    var unused = release.whenComplete((outcome, failure) -> part.forget());
    if (Futures.awaitDoneUninterruptibly(release, scope.callDeadline()) && !scope.isClosing()) {
      try {
        release.join();
      } catch (CompletionException e) {
        throw Futures.unchecked(e);
      }
    }
  }
}
