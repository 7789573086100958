package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NoSession;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.CallerLines.Place;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One call of {@link Coordinator#once}: the work runs under a lock, unless a record exists. */
final class RunOnce {
  private static final Log LOG = Log.of(RunOnce.class);

  /** A waiter reads the record after this time, so one that has died delays no other for longer. */
  private static final Duration ROUND = Duration.ofSeconds(5);

  /** So many callers read the record at a time. Further ones share the answer of a later read. */
  private static final int READS_MAX = 8;

  private final Context context;
  private final Client client;
  private final String name;
  private final Bytes key;
  private final CoordinatedLock lock;

  private boolean hasBegun;
  private boolean isRecorded;

  RunOnce(Context context, String name, CoordinatedLock lock) {
    this.context = context;
    this.client = context.client();
    this.name = name;
    this.key = OnceRecord.key(name);
    this.lock = lock;
  }

  <E extends Exception> boolean run(CoordinatedHold.Work<E> work) throws E, InterruptedException {
    try {
      return run(Deadline.never(client), work);
    } catch (TimeoutException e) {
      throw RunOnce.<E>ofWork(e);
    }
  }

  <E extends Exception> boolean run(Deadline deadline, CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    context.lifecycle().requireAdmitted();
    if (lock.isHeldByCaller()) { // It is reentrant, so it would admit this call.
      throw new IllegalStateException("the work of once waits for itself: " + Printable.of(name));
    }
    boolean isLogged = false;
    while (!isDone(deadline)) {
      requireNoTransaction();
      try {
        return runRound(deadline, work);
      } catch (HoldLostException e) {
        if (isRecorded) {
          return true;
        } else if (hasBegun) {
          throw e;
        } else if (deadline.leftNanos() == 0) {
          throw new TimeoutException(Printable.of(late(deadline, e.getMessage())));
        }
      } catch (TimeoutException e) {
        if (hasBegun) {
          throw e;
        } else if (deadline.leftNanos() == 0) {
          throw new TimeoutException(Printable.of(late(deadline, e.getMessage())));
        } else if (!isLogged) {
          LOG.info("waiting for {} to complete: {}", name, e.getMessage());
          isLogged = true;
        }
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        throw RunOnce.<E>ofWork(e);
      }
    }
    return false;
  }

  private void requireNoTransaction() {
    if (context.transactions().isOpen()) {
      throw new IllegalStateException(
          "once would record %s as done even if the transaction of this thread is rolled back; the transaction belongs inside the work, so call once outside of it"
              .formatted(Printable.of(name)));
    }
  }

  /**
   * Waits for the lock for one round, and runs the work unless it is done by then. The callers of
   * this process line up for that, so that they need not all take the lock to find the record.
   */
  private boolean runRound(Deadline deadline, CoordinatedHold.Work<?> work) throws Exception {
    Deadline round = Deadline.after(Collections.min(List.of(ROUND, deadline.left())), client);
    try (Place<Boolean> place = context.lines().join(List.of(RunOnce.class, name), 1)) {
      if (place.hasWaited() && isDoneByOthers(place, round, deadline)) {
        return false;
      }
      return lock.<Boolean, Exception>call(
          round.left(), hold -> !isDone(deadline) && runAndRecord(hold, work));
    }
  }

  private boolean isDoneByOthers(Place<Boolean> place, Deadline round, Deadline deadline)
      throws InterruptedException, TimeoutException {
    try (Registration _ = ClusterLock.mutex(context, OnceRecord.lockName(name)).beginWait()) {
      if (context.waits().await(place.outcome(), round).isPresent()) {
        return true;
      }
    } catch (TimeoutException e) {
      return false; // The lock names the obstacle.
    }
    boolean isDone = isDone(deadline);
    if (isDone) {
      place.share(true);
    }
    return isDone;
  }

  private String late(Deadline deadline, @Nullable String obstacle) {
    return "%s was not complete within %s: %s"
        .formatted(name, Durations.text(deadline.timeout()), obstacle);
  }

  @SuppressWarnings("unchecked") // The work can only have thrown an E, or an unchecked exception.
  private static <E extends Exception> E ofWork(Throwable thrown) {
    Throwables.throwIfUnchecked(thrown);
    return (E) thrown;
  }

  /** Waits through an outage, as the lock does. A read at the deadline still gets one attempt. */
  private boolean isDone(Deadline deadline) throws InterruptedException, TimeoutException {
    Deadline limit =
        deadline.isNever() ? deadline : Deadline.after(deadline.left(), client).withAttempt();
    AtomicBoolean isOver = new AtomicBoolean();
    try (Place<Boolean> place = context.lines().join(List.of(OnceRecord.class, name), READS_MAX)) {
      Optional<Boolean> shared = context.waits().await(place.outcome(), limit);
      if (shared.isPresent()) {
        return shared.get();
      }
      CompletableFuture<GetResult> read =
          Retry.untilAnswered(client, () -> client.kv().get(key), failure -> isOver.get());
      boolean isDone = context.waits().await(read, limit).first().isPresent();
      place.share(isDone);
      return isDone;
    } catch (TimeoutException e) {
      throw NoSession.timeout(context.sessions(), late(deadline, "the cluster does not answer"));
    } finally {
      isOver.set(true);
    }
  }

  private <E extends Exception> boolean runAndRecord(
      CoordinatedHold hold, CoordinatedHold.Work<E> work) throws E, InterruptedException {
    Task task = context.runner().task(new WorkId(WorkId.Kind.ONCE, name, 1));
    WorkEnd end = task.runStepHere(() -> work.run(hold));
    hasBegun = task.hasBegun();
    switch (end) {
      case WorkEnd.Returned(), WorkEnd.Postponed _ -> record(hold);
      case WorkEnd.Failed failed -> throw RunOnce.<E>ofWork(failed.failure());
      case WorkEnd.CutOff cutOff -> {
        if (cutOff.thrown().isPresent()) {
          throw RunOnce.<E>ofWork(cutOff.thrown().get());
        }
        Thread.interrupted(); // The exception stands for it.
        throw new InterruptedException(
            "the work was interrupted, and does not count: " + Printable.of(name));
      }
    }
    return true;
  }

  private void record(Hold hold) {
    Bytes value =
        new OnceRecord(context.instanceName(), Environment.of(client).clock().instant()).encode();
    Txn put = client.txn().guardedBy(hold).then(Op.put(key, value)).otherwise(Op.get(key));
    TxnResult result = // An interrupt must not cause a repetition of the work.
        Blocking.getUninterruptibly(
            client, Retry.untilAnswered(client, put::commit, failure -> !hold.isHeld()));
    isRecorded = result.succeeded() || result.get(0).first().isPresent();
    if (!isRecorded) {
      throw new HoldLostException("the hold was lost before the work was recorded: " + name);
    }
  }
}
