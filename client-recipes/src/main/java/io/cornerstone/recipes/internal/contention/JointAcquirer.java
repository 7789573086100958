package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.JointDeletion;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a hold that consists of several keys, all of them or none.
 *
 * <p>One transaction creates all keys, so they have the same create revision. Two contenders are
 * therefore in the same order in all queues that they share, and cannot deadlock each other. If a
 * key is deleted during the wait, or the request {@linkplain DeadlockCheck gives way} to nested
 * locks, the request starts again with a new entry, at the end of the queues.
 */
public final class JointAcquirer implements Contention<Hold> {
  private final Client client;
  private final Supplier<Entry> entries;

  /** One request: the keys to create, and the actions when it is admitted or withdrawn. */
  public interface Entry {
    /** The keys to create, none of which exists yet. The first has the session of the caller. */
    CompletableFuture<List<Part>> open();

    /** Makes the hold once all keys are admitted. */
    Hold admitted(List<OwnedKey> keys);

    /** The request ended without a hold. Its keys are deleted by then, or soon. */
    default void withdrawn() {}
  }

  /** One key, and the queue that it joins. */
  public record Part(QueueRule rule, ContenderKey key) {}

  /**
   * @param entries makes the entry of each request
   */
  public JointAcquirer(Client client, Supplier<Entry> entries) {
    this.client = client;
    this.entries = entries;
  }

  @Override
  public CompletableFuture<Hold> acquire() {
    return new Request<Hold>(hold -> hold, null).start();
  }

  @Override
  public CompletableFuture<Hold> acquire(Duration timeout) {
    Arguments.requireWait(timeout);
    return new Request<Hold>(hold -> hold, null).start(timeout);
  }

  @Override
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return new Request<Optional<Hold>>(Optional::of, Optional.empty())
        .start(client.config().callTimeout());
  }

  private enum State {
    OPENING,
    CONTENDING,
    DONE
  }

  /**
   * The caller may complete the result at any time, for example by cancelling it.
   *
   * <pre>
   * OPENING     entry opened                             CONTENDING
   *             entry failed, or opened too late         DONE
   * CONTENDING  a key or a further session was lost      OPENING
   *             the request has given way                OPENING
   *             admitted, blocked, failed, cancelled     DONE
   * </pre>
   */
  private final class Request<T> {
    private final SerialExecutor steps = SerialExecutor.withoutHandOff(Environment.of(client));
    private final Function<Hold, T> whenAdmitted;
    private final @Nullable T whenBlocked; // Null for a request that waits.
    private final CompletableFuture<T> result = new ParkingFuture<>();

    private final CompletableFuture<Void> blocked = new ParkingFuture<>();
    private final AtomicInteger stalls = new AtomicInteger(); // See DeadlockCheck.
    private State state = State.OPENING;
    private @Nullable Contender<Long> contender; // The last one.
    private @Nullable CompletableFuture<Long> admission; // Of the last contender.

    Request(Function<Hold, T> whenAdmitted, @Nullable T whenBlocked) {
      this.whenAdmitted = whenAdmitted;
      this.whenBlocked = whenBlocked;
    }

    CompletableFuture<T> start() {
      steps.execute(this::open);
      steps.whenDone(result, () -> cancel());
      return result;
    }

    CompletableFuture<T> start(Duration timeout) {
      CompletableFuture<T> started = start();
      Runnable late = () -> steps.execute(() -> giveUp(timeout));
      if (whenBlocked != null) {
        late = Timeouts.unlessExtended(client, result, Deadline.ofRequest(client), late);
      }
      Timeouts.limitWait(client, result, timeout, blocked, late);
      return started;
    }

    private void giveUp(Duration timeout) {
      Consumer<TimeoutException> fail =
          late -> client.callbackExecutor().execute(() -> result.completeExceptionally(late));
      if (contender == null) {
        fail.accept(Timeouts.notAcquired(timeout, "no key could be requested yet", null));
      } else {
        contender.describeTimeout(timeout, fail);
      }
    }

    private void open() {
      state = State.OPENING;
      Entry entry = entries.get();
      steps.whenDone(entry.open(), parts -> contend(entry, parts), failure -> end(entry, failure));
    }

    private void contend(Entry entry, List<Part> parts) {
      if (result.isDone()) {
        JointDeletion.abandon(parts.stream().map(Part::key).toList());
        end(entry, null);
        return;
      }
      state = State.CONTENDING;
      boolean isFirst = contender == null;
      contender = new Contender<>(parts, revision -> revision, whenBlocked == null ? null : 0L);
      contender.whenBlocked(() -> blocked.complete(null));
      if (isFirst) {
        Meters.request(client, contender::subjects, result, whenBlocked);
      }
      admission = contender.startAttempt(stalls);
      steps.whenDone(
          admission,
          revision -> {
            if (revision == 0) {
              end(entry, null);
            } else {
              admit(entry, parts, revision);
            }
          },
          failure -> failed(entry, parts, failure));
    }

    private void admit(Entry entry, List<Part> parts, long revision) {
      if (result.isDone()) {
        JointDeletion.abandon(parts.stream().map(Part::key).toList());
        end(entry, null);
        return;
      }
      state = State.DONE;
      steps.deliver(() -> {
        Hold hold =
            entry.admitted(parts.stream().map(part -> new OwnedKey(part.key(), revision)).toList());
        if (!result.complete(whenAdmitted.apply(hold))) {
          hold.release();
        }
      });
    }

    private void failed(Entry entry, List<Part> parts, Throwable failure) {
      boolean isEntryLost =
          failure instanceof HoldLostException
              || (failure instanceof SessionExpiredException
                  && !parts.get(0).key().session().state().isFinal());
      if (isEntryLost && !result.isDone()) {
        entry.withdrawn();
        open();
      } else {
        end(entry, failure);
      }
    }

    private void cancel() {
      if (state == State.CONTENDING && admission != null) {
        admission.cancel(true);
      }
    }

    private void end(Entry entry, @Nullable Throwable failure) {
      state = State.DONE;
      entry.withdrawn();
      if (failure != null) {
        steps.deliver(() -> result.completeExceptionally(failure));
      } else if (whenBlocked != null) {
        steps.deliver(() -> result.complete(whenBlocked));
      }
    }
  }
}
