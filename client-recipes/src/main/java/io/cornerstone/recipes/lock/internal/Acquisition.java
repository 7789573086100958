package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.hold.JointHold;
import io.cornerstone.recipes.internal.hold.LossAtRelease;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.recipes.lock.WriteHold;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The hold of a lock or of permits, together with the work of the thread that has acquired it. */
public final class Acquisition {
  private final Context context;
  private final Hold hold;
  private final Registration claim;
  private final Activity activity;
  private final Lifecycle.@Nullable Part part; // Null if others release the hold.

  /** Takes over a hold. Releases it and throws if the coordinator is closing. */
  Acquisition(Context context, String title, Hold hold, Registration claim) {
    this.context = context;
    this.hold = hold;
    this.claim = claim;
    boolean isNested = context.work().includesCaller();
    Activity work = context.work().begin(title);
    this.activity = work;
    try {
      // The hold of work that still runs is never released: a successor would work beside it.
      this.part =
          context
              .lifecycle()
              .add(
                  Lifecycle.Phase.RELEASE,
                  () -> work.runsElsewhere() ? ParkingFuture.completedFuture(null) : hold.release(),
                  isNested);
    } catch (IllegalStateException closed) {
      work.end();
      throw closed;
    }
  }

  private Acquisition(Context context, Hold hold, Activity activity) {
    this.context = context;
    this.hold = hold;
    this.claim = () -> {};
    this.activity = activity;
    this.part = null;
  }

  /** The work of the calling thread under a hold that its owner releases. */
  static Acquisition lent(Context context, String title, Hold hold, Execution execution) {
    return new Acquisition(context, hold, context.work().begin(title, execution));
  }

  /** A view of several locks that one thread holds. It is never released: its parts are. */
  public static Acquisition combine(List<Acquisition> parts) {
    Acquisition first = parts.get(0);
    return new Acquisition(
        first.context,
        JointHold.of(first.context.client(), parts.stream().map(Acquisition::hold).toList()),
        first.activity);
  }

  public Hold hold() {
    return hold;
  }

  public Activity activity() {
    return activity;
  }

  /** Returns false if the hold was lost. In an outage the change continues in the background. */
  boolean downgrade() {
    boolean wasHeld = hold.isHeld();
    CompletableFuture<Void> stored = ((WriteHold) hold).downgrade();
    try {
      if (wasHeld && Blocking.awaitCluster(stored, Deadline.ofCall(context.client()))) {
        Waiting.join(stored);
      }
      return wasHeld;
    } catch (CompletionException e) {
      if (e.getCause() instanceof HoldLostException) {
        return false;
      }
      throw Blocking.unchecked(e);
    }
  }

  /** Ends the work and starts the release. */
  void releaseAsync() {
    forgetAfter(startRelease());
  }

  private CompletableFuture<ReleaseOutcome> startRelease() {
    activity.end();
    claim.close();
    return hold.release();
  }

  private void forgetAfter(CompletableFuture<ReleaseOutcome> release) {
    Lifecycle.Part own = part;
    if (own != null) {
      var _ = release.whenComplete((outcome, failure) -> own.forget());
    }
  }

  /** Returns false if the hold was lost. In an outage the release continues in the background. */
  boolean release() {
    boolean wasHeld = hold.isHeld(); // The release may stay unanswered, or in doubt.
    CompletableFuture<ReleaseOutcome> release = startRelease();
    boolean isAnswered = Blocking.awaitCluster(release, Deadline.ofCall(context.client()));
    forgetAfter(release); // Only now: with a stage, the answer would pass the callback executor.
    try {
      return (!isAnswered || confirms(release, context, hold)) && wasHeld;
    } catch (CompletionException e) {
      throw Blocking.unchecked(e);
    }
  }

  /**
   * Returns false if a release that is complete has found its hold lost. Closing ends the session
   * and the client, which says nothing about the time of the work.
   *
   * @throws CompletionException if the cluster has refused the release
   */
  static boolean confirms(CompletableFuture<ReleaseOutcome> release, Context context, Hold hold) {
    boolean isEndedByClosing =
        context.lifecycle().isClosing()
            && (release.isCompletedExceptionally() || LossAtRelease.hasSessionEnded(hold));
    return isEndedByClosing || Waiting.join(release) == ReleaseOutcome.RELEASED;
  }
}
