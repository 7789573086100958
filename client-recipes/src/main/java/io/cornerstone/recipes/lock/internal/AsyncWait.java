package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One wait of an {@link AsyncLock}. It waits for its turn in this process, then for a session, and
 * then for the cluster. It repeats the last two steps after the loss of a session.
 *
 * <p>One step runs at a time, and the end of the result cancels it. The last step either hands the
 * turn and the claim of the name to an entry, or gives them back.
 */
final class AsyncWait {
  private final AsyncLock access;
  private final Context context;
  private final Client client;
  private final Deadline deadline;
  private final boolean isTry;
  private final boolean isOfWork;
  private final @Nullable AsyncEntry outer;
  private final CompletableFuture<Optional<AsyncEntry>> result = new ParkingFuture<>();
  private final Slot turn = new Slot();
  private final Slot claim = new Slot();

  AsyncWait(AsyncLock access, Deadline deadline, boolean isTry, @Nullable AsyncEntry outer) {
    this.access = access;
    this.context = access.context();
    this.client = context.client();
    this.deadline = deadline;
    this.isTry = isTry;
    this.isOfWork = context.work().includesCaller();
    this.outer = outer;
  }

  CompletableFuture<Optional<AsyncEntry>> start(Optional<FairGate> gate, Runnable onTurn) {
    Registration closing =
        context
            .lifecycle()
            .onRefusal(isOfWork, () -> result.completeExceptionally(Lifecycle.closed()));
    var _ = result.whenComplete((entry, failure) -> closing.close());
    context.waits().failInOutage(result);
    limit(result, deadline.withAttempt());
    if (gate.isEmpty()) {
      attempt(onTurn);
    } else if (gate.get().tryEnter()) {
      turn.put(gate.get()::leave);
      attempt(onTurn);
    } else if (isTry) {
      result.complete(Optional.empty());
    } else {
      awaitTurn(gate.get(), onTurn);
    }
    return result;
  }

  private void limit(CompletableFuture<?> step, Deadline end) {
    Timeouts.limit(client, step, end, () -> step.completeExceptionally(new TimeoutException()));
  }

  private void awaitTurn(FairGate gate, Runnable onTurn) {
    CompletableFuture<Boolean> admitted = gate.enter();
    limit(admitted, deadline);
    then(
        admitted,
        yes -> {
          turn.put(gate::leave);
          // Another thread goes on, or waiters that fail at once would call each other recursively.
          client.callbackExecutor().execute(() -> attempt(onTurn));
        });
  }

  void reenter(AsyncEntry held) {
    deliver(held.nested(access, outer, turn));
  }

  void requestFromCluster() {
    claim.put(access.cluster().claimName());
    awaitSession();
  }

  private void awaitSession() {
    Optional<Session> current = context.sessions().current();
    if (current.isPresent()) {
      request(current.get());
      return;
    }
    CompletableFuture<Session> opened = new ParkingFuture<>();
    Registration listening =
        context
            .sessions()
            .onSession(session -> {
              if (!session.state().isFinal()) {
                opened.complete(session);
              }
            });
    Registration ending =
        context.sessions().onEnded(() -> opened.completeExceptionally(Lifecycle.closed()));
    var _ =
        opened.whenComplete((session, failure) -> {
          listening.close();
          ending.close();
        });
    then(opened, this::request);
  }

  private void request(Session session) {
    if (result.isDone()) {
      giveBack();
    } else {
      await(access.cluster().request(session, isTry ? Duration.ZERO : deadline.left()));
    }
  }

  private <V> void await(ClusterLock.Answer<V> answer) {
    then(answer.future(), value -> accept(answer.hold().apply(value)));
  }

  private void accept(Optional<? extends Hold> hold) {
    if (hold.isPresent()) {
      deliver(AsyncEntry.outermost(access, outer, hold.get(), claim, turn, isOfWork));
    } else {
      giveBack();
      result.complete(Optional.empty());
    }
  }

  private void deliver(AsyncEntry entry) {
    if (!result.complete(Optional.of(entry))) {
      var _ = entry.leave(null);
    }
  }

  private <V> void then(CompletableFuture<V> step, Consumer<V> next) {
    var _ = result.whenComplete((entry, failure) -> step.cancel(true));
    var _ =
        step.whenComplete((value, failure) -> {
          if (failure == null) {
            attempt(() -> next.accept(value));
          } else {
            fail(Failures.unwrap(failure));
          }
        });
  }

  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      fail(e);
    }
  }

  private void fail(Throwable failure) {
    if (failure instanceof SessionExpiredException && !result.isDone()) {
      client.callbackExecutor().execute(() -> attempt(this::awaitSession));
    } else {
      giveBack();
      result.completeExceptionally(failure);
    }
  }

  private void giveBack() {
    claim.close();
    turn.close();
  }
}
