package io.cornerstone.recipes.job.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.job.internal.layout.Instances;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The hold of a run. The work cannot release it, because other instances would then record the run
 * as cut off.
 */
final class RunHold extends OwnedKey {
  private volatile boolean isEnding;

  RunHold(ContenderKey key, long fencingToken) {
    super(key, fencingToken);
  }

  /** Tells work that polls its hold to stop. The key stays, so guarded writes still succeed. */
  void beginEnding() {
    isEnding = true;
  }

  /** Whether the key is certain to exist. */
  boolean excludesOthers() {
    return !super.remaining().isZero() && hasSession();
  }

  boolean hasSession() {
    return session().isAlive();
  }

  boolean hasSessionEnded() {
    return session().state().isFinal();
  }

  /** Whether the run was given up, before or after the end of its session. */
  boolean isGivenUpIn(LiveKeys live) {
    return isDeletedIn(live)
        || live.instances().stream()
            .map(Instances.Instance::declared)
            .anyMatch(one -> one.isGivenUp() && one.awaitedRun() == fencingToken());
  }

  /**
   * Whether the keys show that this hold was deleted while its session went on. The end of a
   * session also deletes its declaration, and the keys can show that before the session has noticed
   * it.
   */
  private boolean isDeletedIn(LiveKeys live) {
    return hasSession()
        && live.stateRevision() >= fencingToken()
        && live.runToken() != fencingToken()
        && live.instances().withSession(session().leaseId()).isPresent();
  }

  @Override
  public Duration remaining() {
    return isEnding ? Duration.ZERO : super.remaining();
  }

  CompletableFuture<ReleaseOutcome> releaseAfterRun() {
    return super.release();
  }

  @Override
  @CanIgnoreReturnValue
  public CompletableFuture<ReleaseOutcome> release() {
    return ParkingFuture.failedFuture(
        new IllegalStateException("the hold of a job is released when its work returns"));
  }

  @Override
  public void close() {}
}
