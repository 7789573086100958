package io.cornerstone.recipes.internal.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The work that runs under one key. A release stops it, and waits for it, before the key is
 * deleted. That wait has no limit while the key excludes others, since a successor would work
 * beside it.
 *
 * <p>Work starts and ends on the threads of the user, which cannot wait for a step of an executor.
 * So a lock guards the state.
 */
public final class WorkGroup {
  private final Session session;
  private final Client client;
  private final CompletableFuture<Void> forfeited = new ParkingFuture<>();

  @GuardedBy("this")
  private final Set<HeldWork> running = new LinkedHashSet<>();

  public WorkGroup(Session session) {
    this.session = session;
    this.client = session.client();
  }

  Session session() {
    return session;
  }

  /** Adds work. It must check the hold afterwards, since a release may have missed it. */
  synchronized void add(HeldWork work) {
    running.add(work);
  }

  synchronized void remove(HeldWork work) {
    running.remove(work);
  }

  private synchronized List<HeldWork> snapshot() {
    return List.copyOf(running);
  }

  /**
   * Lowers the margin of the running work to the {@linkplain HeldWork#marginFor margin} of a new
   * time limit, if that is less. Call it first, so that no check sees that limit with the old
   * margin.
   */
  public void beforeExtension(Duration limit) {
    snapshot().forEach(work -> work.beforeExtension(limit));
  }

  /**
   * Lets the work of the calling thread, which releases the hold, run on without the hold. The
   * failure of all other work will name this release.
   */
  public void detachCaller() {
    for (HeldWork work : snapshot()) {
      if (work.isCaller()) {
        work.detach();
      } else {
        work.noteRelease();
      }
    }
  }

  /** Whether the calling thread runs work of this group that was told to stop. */
  boolean isCallerStopped() {
    return snapshot().stream().anyMatch(work -> work.isCaller() && work.isStopped());
  }

  /**
   * Reports that the key no longer excludes others, or is taken away: by a loss, a forced release
   * or a time limit of the user. A release then waits for the work only for its patience.
   */
  public void forfeit() {
    forfeited.complete(null);
  }

  /** As {@link #stopOthers(Duration)}, with the client's call timeout as the patience. */
  public CompletableFuture<Boolean> stopOthers() {
    return stopOthers(client.config().callTimeout());
  }

  /**
   * Stops all work except that of the calling thread, and completes with true when it has ended.
   *
   * <p>Completes with false if work outlasts the patience, and the key is {@linkplain #forfeit
   * forfeited} or the session has ended. The caller must send nothing in a session that has ended,
   * because the lease of a closed session protects the work until it expires.
   *
   * @param patience after which the stack of the work is logged
   */
  public CompletableFuture<Boolean> stopOthers(Duration patience) {
    List<HeldWork> others = new ArrayList<>(snapshot());
    others.removeIf(HeldWork::isExempt);
    if (others.isEmpty()) {
      return ParkingFuture.completedFuture(true);
    }
    others.forEach(HeldWork::stop);
    others.forEach(work -> work.warnIfStuck(patience));
    CompletableFuture<Boolean> hasEnded =
        ParkingFuture.allOf(
                others.stream().map(HeldWork::left).toArray(CompletableFuture<?>[]::new))
            .thenApply(done -> true);
    CompletableFuture<Void> late = new ParkingFuture<>();
    Timeouts.complete(client, late, null, patience);
    Registration sessionEnd = session.onEnded(last -> forfeit());
    var _ = late.runAfterBoth(forfeited, () -> hasEnded.complete(false));
    return hasEnded.whenCompleteAsync(
        (isInTime, never) -> {
          late.cancel(false);
          sessionEnd.close();
        },
        client.callbackExecutor());
  }
}
