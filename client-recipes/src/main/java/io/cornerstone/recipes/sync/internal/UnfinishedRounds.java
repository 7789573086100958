package io.cornerstone.recipes.sync.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.recipes.sync.internal.barrier.Stragglers;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/**
 * The rounds of double barriers in which a member of this coordinator has stopped waiting before
 * all had left. A new entry would count the keys of their stragglers as members of its own round.
 * Thread-safe.
 */
public final class UnfinishedRounds {
  private final Context context;

  /** The revision of the mark of the latest such round, by the name of its barrier. */
  private final Map<String, Long> marks = new ConcurrentHashMap<>();

  private UnfinishedRounds(Context context) {
    this.context = context;
  }

  public static UnfinishedRounds of(Context context) {
    return SessionAccess.get()
        .attachment(
            context.sessions(), UnfinishedRounds.class, () -> new UnfinishedRounds(context));
  }

  /** Remembers a round until its stragglers have left, also if the name is never used again. */
  public void add(String name, long markedAt) {
    marks.merge(name, markedAt, Math::max);
    CompletableFuture<Void> gone = Stragglers.ofEarlierRound(context.client(), name, markedAt);
    Registration closing = context.lifecycle().cancelOnClose(gone);
    var _ =
        gone.whenComplete((done, failure) -> {
          closing.close();
          if (failure == null) {
            marks.remove(name, markedAt);
          }
        });
  }

  public boolean contains(String name) {
    return marks.containsKey(name);
  }

  /**
   * Waits for the stragglers of the remembered round, if there is one.
   *
   * @throws io.cornerstone.recipes.session.SessionExpiredException if the session ends. The cause
   *     may be a restore, after which the wait must read the mark again.
   */
  public void await(String name, Session session, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Long markedAt = marks.get(name);
    if (markedAt == null) {
      return;
    }
    CompletableFuture<Void> gone = Stragglers.ofEarlierRound(context.client(), name, markedAt);
    Registration loss =
        session.onEnded(last -> gone.completeExceptionally(SessionAccess.get().expired(session)));
    try (loss) {
      context.waits().await(gone, deadline);
    }
    marks.remove(name, markedAt);
  }
}
