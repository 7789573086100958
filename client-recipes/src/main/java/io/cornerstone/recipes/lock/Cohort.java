package io.cornerstone.recipes.lock;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.contention.Contention;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The callers of one process that contend for a lock as one. While the process has the key, which
 * is its turn, they hand the lock to each other in the order of their calls.
 *
 * <pre>
 * IDLE       acquire                                      ACQUIRING
 *            try                                          TRYING
 * ACQUIRING, TRYING   key held                            HELD; all callers gone: RELEASING
 *            failed, no room, or all callers gone         IDLE
 * HELD       release, with a waiter and time left         HELD, by that waiter
 *            other release                                RELEASING
 *            key lost while callers wait                  IDLE
 * RELEASING  key deleted, or deletion refused             IDLE
 * </pre>
 *
 * <p>IDLE with waiters becomes ACQUIRING in the same step.
 */
final class Cohort implements Contention<Hold> {
  private enum State {
    IDLE,
    ACQUIRING,
    TRYING,
    HELD,
    RELEASING
  }

  private record Waiter<T>(
      CompletableFuture<T> result,
      Function<Hold, T> whenAdmitted,
      CompletableFuture<Void> blocked) {
    Waiter(Function<Hold, T> whenAdmitted) {
      this(new ParkingFuture<>(), whenAdmitted, new ParkingFuture<>());
    }

    void admit(Hold hold) {
      if (!result.complete(whenAdmitted.apply(hold))) {
        hold.release();
      }
    }
  }

  private final Client client;
  private final String name;
  private final Acquirer<OwnedKey> cluster;
  private final Duration turnMax;
  private final SerialExecutor steps;
  private final SequencedSet<Waiter<?>> waiters = new LinkedHashSet<>(); // Oldest first.

  private State state = State.IDLE;
  private @Nullable CompletableFuture<OwnedKey> request; // While ACQUIRING.
  private boolean isRequestBlocked; // The request waits for another process.
  private @Nullable Turn turn; // While HELD.

  /**
   * @param name of the lock, for errors
   * @param cluster acquires the key
   * @param turnMax no hand-over takes place later than this after the key was acquired
   */
  public Cohort(Client client, String name, Acquirer<OwnedKey> cluster, Duration turnMax) {
    this.client = client;
    this.name = name;
    this.cluster = cluster;
    this.turnMax = turnMax;
    this.steps = new SerialExecutor(Environment.of(client));
  }

  @Override
  public CompletableFuture<Hold> acquire() {
    return enqueue(new Waiter<>(hold -> hold));
  }

  private CompletableFuture<Hold> enqueue(Waiter<Hold> waiter) {
    steps.execute(() -> add(waiter));
    var _ =
        waiter.result.exceptionally(failure -> {
          steps.execute(() -> withdraw(waiter));
          return null;
        });
    return waiter.result;
  }

  @Override
  public CompletableFuture<Hold> acquire(Duration timeout) {
    Arguments.requireWait(timeout);
    Waiter<Hold> waiter = new Waiter<>(hold -> hold);
    CompletableFuture<Hold> result = enqueue(waiter);
    Timeouts.limitWait(
        client,
        result,
        timeout,
        waiter.blocked,
        () -> result.completeExceptionally(Timeouts.notAcquired(timeout, name, null)));
    return result;
  }

  @Override
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    Waiter<Optional<Hold>> trier = new Waiter<>(Optional::of);
    steps.execute(() -> attempt(trier));
    return trier.result;
  }

  private void add(Waiter<?> waiter) {
    waiters.add(waiter);
    if (state == State.HELD || (state == State.ACQUIRING && isRequestBlocked)) {
      waiter.blocked.complete(null);
    }
    if (state == State.IDLE) {
      contend();
    } else if (turn != null) {
      turn.followLoss();
    }
  }

  private void withdraw(Waiter<?> waiter) {
    if (waiters.remove(waiter) && waiters.isEmpty() && request != null) {
      request.cancel(false); // If it is too late, the key is released on arrival.
    }
  }

  private void attempt(Waiter<Optional<Hold>> trier) {
    if (turn != null && turn.isLost()) {
      turn.lost();
    }
    if (state != State.IDLE) {
      steps.deliver(() -> trier.result.complete(Optional.empty()));
      return;
    }
    state = State.TRYING;
    steps.whenDone(
        cluster.tryAcquire(),
        key -> {
          if (key.isPresent()) {
            begin(key.get()).admit(trier);
            reportBlocked();
          } else {
            steps.deliver(() -> trier.result.complete(Optional.empty()));
            contend();
          }
        },
        failure -> {
          steps.deliver(() -> trier.result.completeExceptionally(failure));
          contend();
        });
  }

  /** The process has no key. Asks for one if callers wait. */
  private void contend() {
    state = waiters.isEmpty() ? State.IDLE : State.ACQUIRING;
    isRequestBlocked = false;
    request = waiters.isEmpty() ? null : cluster.acquire(() -> steps.execute(this::requestBlocked));
    if (request != null) {
      steps.whenDone(request, this::acquired, this::notAcquired);
    }
  }

  private void requestBlocked() {
    isRequestBlocked = true;
    reportBlocked();
  }

  private void reportBlocked() {
    waiters.forEach(waiter -> waiter.blocked.complete(null));
  }

  private void acquired(OwnedKey key) {
    request = null;
    Turn begun = begin(key);
    if (waiters.isEmpty()) {
      begun.end(new ParkingFuture<>());
    } else {
      begun.admit(nextWaiter());
      reportBlocked();
    }
  }

  private void notAcquired(Throwable failure) {
    if (!(failure instanceof CancellationException)) {
      for (Waiter<?> waiter : List.copyOf(waiters)) {
        steps.deliver(() -> waiter.result.completeExceptionally(failure));
      }
      waiters.clear();
    }
    contend();
  }

  private Turn begin(OwnedKey key) {
    state = State.HELD;
    turn = new Turn(key);
    return turn;
  }

  private Waiter<?> nextWaiter() {
    Waiter<?> oldest = waiters.getFirst();
    waiters.remove(oldest);
    return oldest;
  }

  /** The time with one key. */
  private final class Turn {
    private final OwnedKey key;
    private final Registration timer;
    private @Nullable Registration loss;
    private boolean hasTimeLeft = true;

    Turn(OwnedKey key) {
      this.key = key;
      this.timer = steps.schedule(turnMax, () -> hasTimeLeft = false);
    }

    void admit(Waiter<?> waiter) {
      Hold hold =
          new CohortHold(
              client, key, (mayPass, result) -> steps.execute(() -> released(mayPass, result)));
      steps.deliver(() -> waiter.admit(hold));
      if (!waiters.isEmpty()) {
        followLoss();
      }
    }

    /** Waiters must not depend on the release of a hold that is lost. Costs a watcher. */
    void followLoss() {
      if (loss == null) {
        loss = key.onLost(cause -> steps.execute(this::lost));
      }
    }

    boolean isLost() {
      return key.loss().isPresent();
    }

    void lost() {
      if (turn == this) {
        leave();
        contend();
      }
    }

    private void released(boolean mayPass, CompletableFuture<ReleaseOutcome> result) {
      if (turn != this) {
        deleteKey(result, () -> {});
      } else if (mayPass && hasTimeLeft && !waiters.isEmpty() && key.isHeld()) {
        admit(nextWaiter());
        steps.deliver(() -> result.complete(ReleaseOutcome.RELEASED));
      } else {
        end(result);
      }
    }

    void end(CompletableFuture<ReleaseOutcome> result) {
      leave();
      state = State.RELEASING;
      deleteKey(result, Cohort.this::contend);
    }

    private void leave() {
      turn = null;
      timer.close();
      if (loss != null) {
        loss.close();
      }
    }

    /** Not in a step: its thread may run work under the key, which a release would not await. */
    private void deleteKey(CompletableFuture<ReleaseOutcome> result, Runnable next) {
      steps.deliver(() ->
          steps.whenDone(
              key.release(),
              outcome -> {
                next.run();
                steps.deliver(() -> result.complete(outcome));
              },
              refusal -> {
                next.run();
                steps.deliver(() -> result.completeExceptionally(refusal));
              }));
    }
  }
}
