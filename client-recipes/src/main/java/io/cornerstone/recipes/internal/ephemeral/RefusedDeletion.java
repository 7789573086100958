package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Repeats a deletion that the cluster has refused. The key would otherwise stay for as long as its
 * session, although its owner has given it up.
 */
public final class RefusedDeletion {
  private static final Log LOG = Log.of(RefusedDeletion.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private RefusedDeletion() {}

  /** Deletes after each pause, until that succeeds or the session ends. */
  public static void repeat(Session session, Bytes key, Supplier<CompletableFuture<?>> delete) {
    LOG.warn("the cluster refuses to delete key {}; trying again", key);
    schedule(session, delete);
  }

  private static void schedule(Session session, Supplier<CompletableFuture<?>> delete) {
    CompletableFuture<Void> due = new ParkingFuture<>();
    Registration timer =
        Environment.of(session.client())
            .after(Backoff.about(PAUSE, session.client()), () -> due.complete(null));
    // The timer would keep a closed client in memory.
    Registration sessionEnd = session.onEnded(last -> timer.close());
    var _ =
        due.thenRun(sessionEnd::close)
            .thenCompose(paused -> delete.get())
            .whenComplete((deleted, failure) -> {
              if (failure != null && !session.state().isFinal()) {
                schedule(session, delete);
              }
            });
  }
}
