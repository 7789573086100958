package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Deletes a key again and again, because a delayed request may create it after its removal. The
 * pauses double, and together last two hours: TCP retransmits for about 15 minutes, and a suspended
 * server can process a request even later.
 */
final class LateDeletion {
  private static final Duration PAUSE_FIRST = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 13;

  private final Environment environment;
  private final Backoff pauses;
  private final Supplier<CompletableFuture<?>> delete;
  private final Slot timer = new Slot();
  private final Slot sessionEnd = new Slot();

  private LateDeletion(Environment environment, Supplier<CompletableFuture<?>> delete) {
    this.environment = environment;
    this.pauses = new Backoff(environment, PAUSE_FIRST, Duration.ofHours(2));
    this.delete = delete;
  }

  /** Ends with the session, since the timer would keep a closed client in memory. */
  static void start(Session session, Supplier<CompletableFuture<?>> delete) {
    LateDeletion deletion = new LateDeletion(Environment.of(session.client()), delete);
    deletion.sessionEnd.put(session.onEnded(last -> deletion.timer.close()));
    deletion.schedule(ATTEMPTS);
  }

  private void schedule(int attemptsLeft) {
    if (attemptsLeft == 0) {
      sessionEnd.close();
      return;
    }
    timer.put(
        environment.after(
            pauses.next(),
            () -> {
              var _ = delete.get(); // After a failure there are further attempts.
              schedule(attemptsLeft - 1);
            }));
  }
}
