package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.lock.internal.thread.ThreadHabits.Tracker;
import java.util.concurrent.CompletableFuture;

/**
 * The hold of a lock or of permits that belongs to no thread. The coordinator does not know what
 * runs under it, so closing never releases it. Closing waits for it, and then stops renewing the
 * session.
 */
public final class DetachedHold {
  private final Context context;
  private final String title;
  private final Hold hold;
  private final Tracker tracker;

  /** Completes when the user has released the hold, or the hold is lost. */
  private final CompletableFuture<Void> workEnded = new ParkingFuture<>();

  /** Completes when the cluster has answered the release, or the hold is lost. */
  private final CompletableFuture<Void> ended = new ParkingFuture<>();

  /** Takes over a hold. Releases it and throws if the coordinator is closing. */
  DetachedHold(Context context, String title, Hold hold, Registration claim, Tracker tracker) {
    this.context = context;
    this.title = title;
    this.hold = hold;
    this.tracker = tracker;
    boolean isOfWork = context.work().includesCaller();
    context.work().beginWithoutThread(title + " from acquire", workEnded);
    var _ = ended.thenRun(() -> workEnded.complete(null));
    Lifecycle.Part part;
    try {
      // Closing waits for the hold in its last phase, where no later step needs any time.
      part = context.lifecycle().add(Lifecycle.Phase.LEAVE, ended::copy, isOfWork);
    } catch (IllegalStateException closed) {
      ended.complete(null);
      hold.release();
      throw closed;
    }
    // A loss ends the wait too, because the user might never close a lost hold.
    Registration loss = hold.onLost(cause -> ended.complete(null));
    var _ =
        ended.thenRun(() -> {
          loss.close();
          claim.close();
          part.forget();
        });
  }

  void whenEnded(Runnable action) {
    var _ = workEnded.thenRun(action);
  }

  public Hold hold() {
    return hold;
  }

  /** See {@link Hold#release}. */
  public CompletableFuture<ReleaseOutcome> release() {
    tracker.onRelease();
    CompletableFuture<ReleaseOutcome> outcome = hold.release();
    workEnded.complete(null);
    return outcome.whenComplete((answer, refusal) -> ended.complete(null)).copy();
  }

  /** See {@link Hold#close}. */
  public void close() {
    Blocking.awaitRelease(context.client(), release());
  }

  /** As {@link #close}, and then throws if the hold was lost, as the unlock of a thread does. */
  public void unlock() {
    boolean wasHeld = hold.isHeld(); // The release may stay unanswered, or in doubt.
    CompletableFuture<ReleaseOutcome> release = release();
    boolean isAnswered = Blocking.awaitCluster(release, Deadline.ofCall(context.client()));
    if ((isAnswered && !Acquisition.confirms(release, context, hold)) || !wasHeld) {
      throw new HoldLostException(title + " was lost before it was released");
    }
  }
}
