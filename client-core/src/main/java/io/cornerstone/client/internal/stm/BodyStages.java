package io.cornerstone.client.internal.stm;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one run of an asynchronous body has ended, and refuses it if a write comes later. A
 * commit without that write would be half a transaction.
 *
 * <pre>
 * RUNNING  → RETURNED  the future of the body has succeeded
 * RUNNING  → FAILED    the future of the body has failed
 * RETURNED → ENDED     no read is running its stages; from now on, a write refuses the attempt
 * ENDED    → FAILED    a write has come
 * ENDED    → ACCEPTED  no open read has a stage, and none is running its stages
 * </pre>
 */
public final class BodyStages {
  private static final Log LOG = Log.of(BodyStages.class);

  private enum Phase {
    RUNNING,
    RETURNED,
    ENDED,
    ACCEPTED,
    FAILED
  }

  private final Mailbox mailbox;
  private final Runnable atEnd;
  private final CompletableFuture<Void> verdict = new ParkingFuture<>();
  // The other fields are guarded by this object's monitor.
  private final Set<Stage<?>> openReads = new HashSet<>();
  private Phase phase = Phase.RUNNING;
  private int runningStages;
  private @Nullable IllegalStateException lateWrite;

  /** Calls {@code atEnd}, which must be short, when the body has ended with a result. */
  public BodyStages(Mailbox mailbox, Runnable atEnd) {
    this.mailbox = mailbox;
    this.atEnd = atEnd;
  }

  /** Starts a read, and returns its future for the user. {@code decode} may be code of the user. */
  public <A, T> CompletableFuture<T> read(
      Supplier<CompletableFuture<A>> start, Function<A, T> decode) {
    Stage<T> read = new Stage<>(mailbox, this, null);
    synchronized (this) {
      if (phase == Phase.ACCEPTED || phase == Phase.FAILED) {
        throw usedTooLate();
      }
      openReads.add(read);
    }
    CompletableFuture<A> answer = start.get();
    Runnable delivery = () -> deliver(read, () -> decode.apply(Waiting.join(answer)));
    if (answer.isDone()) {
      delivery.run();
    } else {
      var _ = answer.whenComplete((value, failure) -> mailbox.deliver(read, delivery));
    }
    return read;
  }

  /** Makes a short change to the transaction, or throws if the body has ended. */
  public synchronized void write(Runnable change) {
    if (phase != Phase.RUNNING && phase != Phase.RETURNED) {
      lateWrite = usedTooLate();
      if (phase == Phase.ACCEPTED) {
        // The exception ends in a stage that nobody looks at.
        LOG.warn("a stage has used its transaction too late to be part of the commit", lateWrite);
      }
      throw lateWrite;
    }
    change.run();
  }

  /** Returns the result of the body once it is safe to commit. */
  public <T> CompletableFuture<T> resultOf(CompletionStage<T> body) {
    CompletableFuture<T> returned = new ParkingFuture<>();
    var _ =
        body.handle((value, failure) -> {
          advance(() -> phase = failure == null ? Phase.RETURNED : Phase.FAILED);
          return failure == null
              ? returned.complete(value)
              : returned.completeExceptionally(failure);
        });
    return returned.thenCompose(value -> verdict.thenApply(nothing -> value));
  }

  /** Runs an {@code …Async} stage that has no executor of its own. */
  void runStage(Future<?> source, Runnable stage) {
    advance(() -> runningStages++);
    mailbox.deliver(
        source,
        () -> {
          try {
            stage.run();
          } finally {
            advance(() -> runningStages--);
          }
        });
  }

  /** Completes a read or a stage, which runs the stages that depend on it. */
  boolean runCompletion(BooleanSupplier completion) {
    advance(() -> runningStages++);
    try {
      return completion.getAsBoolean();
    } finally {
      advance(() -> runningStages--);
    }
  }

  private <T> void deliver(Stage<T> read, Supplier<T> value) {
    try {
      read.complete(value.get());
    } catch (Throwable e) {
      read.completeExceptionally(e instanceof CompletionException ? e : new CompletionException(e));
    }
    advance(() -> openReads.remove(read));
  }

  /** Applies an event under the monitor, and makes the transitions that follow from it. */
  private void advance(Runnable event) {
    IllegalStateException refusal;
    synchronized (this) {
      event.run();
      if (phase == Phase.RETURNED && runningStages == 0) {
        phase = Phase.ENDED;
        atEnd.run();
      }
      if (phase != Phase.ENDED || (lateWrite == null && mayStillWrite())) {
        return;
      }
      refusal = lateWrite;
      phase = refusal == null ? Phase.ACCEPTED : Phase.FAILED;
    }
    if (refusal == null) {
      verdict.complete(null);
    } else {
      verdict.completeExceptionally(refusal);
    }
  }

  private boolean mayStillWrite() {
    return runningStages > 0
        || openReads.stream().anyMatch(read -> read.getNumberOfDependents() > 0);
  }

  private static IllegalStateException usedTooLate() {
    return new IllegalStateException(
        "this attempt of the transaction has ended, but a stage still uses it. Return a future that"
            + " includes every stage: nest reads with thenCompose, not with thenAccept or"
            + " thenApply, and handle a failure before you pass its stage to allOf. Or use"
            + " Stm.call, which needs no futures");
  }
}
