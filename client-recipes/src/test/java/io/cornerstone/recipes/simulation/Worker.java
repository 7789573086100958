package io.cornerstone.recipes.simulation;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Invocation;
import io.cornerstone.testkit.history.Locks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Acquires a hold, writes under its guard, and releases it, again and again. */
final class Worker {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final String NAME = "job";

  private final String name;
  private final History<Invocation> history;
  private final Function<Session, CompletableFuture<Hold>> acquire;
  private int rounds;

  Worker(
      String name,
      History<Invocation> history,
      Function<Session, CompletableFuture<Hold>> acquire) {
    this.name = name;
    this.history = history;
    this.acquire = acquire;
  }

  /** The number of complete rounds. */
  int rounds() {
    return rounds;
  }

  /** Begins to work in a new process. */
  void start(Client client, ScheduledExecutorService executor) {
    var _ =
        Session.open(client, TTL)
            .thenCompose(session ->
                acquire(session)
                    .thenCompose(hold -> work(client, executor, hold))
                    .thenRun(() -> rounds++)
                    .whenComplete((done, failure) -> session.closeAsync()))
            .whenComplete((done, failure) -> {
              var _ = executor.schedule(() -> start(client, executor), 1, TimeUnit.SECONDS);
            });
  }

  private CompletableFuture<Hold> acquire(Session session) {
    History.Running<Invocation> running = history.begin(name, Locks.acquire(NAME));
    return acquire
        .apply(session)
        .thenApply(hold -> {
          if (hold.isHeld()) { // Otherwise it may have ended before this moment.
            running.returned(hold.fencingToken());
            history.begin("cluster", Locks.expire(NAME, hold.fencingToken()));
          }
          return hold;
        });
  }

  private CompletableFuture<?> work(Client client, ScheduledExecutorService executor, Hold hold) {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    var _ = executor.schedule(() -> pause.complete(null), 1, TimeUnit.SECONDS);
    return pause
        .thenCompose(done ->
            history.callAsync(
                name,
                Locks.write(NAME, hold.fencingToken()),
                () ->
                    client
                        .txn()
                        .guardedBy(hold)
                        .then(Op.put("result", name))
                        .commit()
                        .thenApply(result -> result.succeeded())))
        .thenCompose(written ->
            history.runAsync(name, Locks.release(NAME, hold.fencingToken()), () -> hold.release()));
  }

  @Override
  public String toString() {
    return name;
  }
}
