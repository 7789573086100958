package io.cornerstone.recipes.internal.contention;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work that runs under one key. A release stops it, and waits for it, before the key is
 * deleted.
 *
 * <p>Work starts and ends on the threads of the user, which cannot wait for a step of an executor.
 * So a lock guards the state.
 */
public final class WorkGroup {
  private static final Logger LOG = LoggerFactory.getLogger(WorkGroup.class);

  private final Session session;
  private final Client client;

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

  /**
   * Stops all work except that of the calling thread. Completes when it has ended, or after the
   * client's call timeout.
   */
  public CompletableFuture<Void> stopOthers() {
    Duration bound = client.config().callTimeout();
    return stopOthers(
        bound,
        () ->
            LOG.warn(
                "work still runs {} after its interrupt; its hold is given up anyway",
                Durations.text(bound)));
  }

  /** As {@link #stopOthers()}, with another bound, and an action for work that outlasts it. */
  public CompletableFuture<Void> stopOthers(Duration bound, Runnable whenLate) {
    List<HeldWork> others = new ArrayList<>(snapshot());
    others.removeIf(work -> work.isCaller() || work.isThreadGone());
    if (others.isEmpty()) {
      return ParkingFuture.completedFuture(null);
    }
    others.forEach(HeldWork::stop);
    CompletableFuture<Boolean> hasEnded =
        ParkingFuture.allOf(
                others.stream().map(HeldWork::left).toArray(CompletableFuture<?>[]::new))
            .thenApply(done -> true);
    Timeouts.complete(client, hasEnded, false, bound);
    return hasEnded.thenAcceptAsync(
        isInTime -> {
          if (!isInTime) {
            whenLate.run();
          }
        },
        client.callbackExecutor());
  }
}
