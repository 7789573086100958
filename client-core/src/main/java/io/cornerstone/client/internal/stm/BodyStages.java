package io.cornerstone.client.internal.stm;

import io.cornerstone.client.Registration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the futures of one run of an asynchronous body, and finds work that the body's own future
 * does not include. A commit without that work would be half a transaction.
 *
 * <pre>
 * RUNNING  → RETURNED  the future of the body has succeeded
 * RETURNED → READING   no read is running its stages; the transaction is closed for the user
 * READING  → SETTLING  the reads that had stages are answered
 * SETTLING → OVER      their stages are done, or the grace period has passed
 * </pre>
 *
 * <p>A read that is open when the body ends is surely left out, so all its stages must succeed. A
 * read that was answered before may have side branches in a correct body. These prevent the commit
 * only if they use the transaction, or if an action fails unnoticed. The only chain of a read is no
 * side branch, so it must also end in time.
 */
public final class BodyStages {
  private static final Logger LOG = LoggerFactory.getLogger(BodyStages.class);

  /** Lets a harmless stage on another executor finish, such as one that logs. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private enum Phase {
    RUNNING,
    RETURNED,
    READING,
    SETTLING,
    OVER
  }

  private final Mailbox mailbox;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  // The other fields are guarded by this object's monitor.
  private final List<Stage<?>> reads = new ArrayList<>();
  private Phase phase = Phase.RUNNING;
  private int deliveries; // In progress.
  private List<Stage<?>> openAtEnd = List.of();
  private List<Stage<?>> leftOut = List.of(); // Those reads, and their stages that were pending.
  private boolean hasHiddenStages; // Of those reads.
  private @Nullable IllegalStateException lateUse;
  private boolean mayCommit;

  public BodyStages(Mailbox mailbox) {
    this.mailbox = mailbox;
  }

  /** Starts a read, and returns its future for the user. {@code decode} may be code of the user. */
  public <A, T> CompletableFuture<T> read(
      Supplier<CompletableFuture<A>> start, Function<A, T> decode) {
    Stage<T> read = Stage.ofRead(mailbox);
    whileOpen(() -> reads.add(read));
    CompletableFuture<A> answer = start.get();
    Runnable delivery = () -> deliver(read, () -> decode.apply(answer.join()));
    if (answer.isDone()) {
      delivery.run();
    } else {
      var unused = answer.whenComplete((value, failure) -> mailbox.deliver(read, delivery));
    }
    return read;
  }

  /** Makes a short change to the transaction, or throws if the body has ended. */
  public synchronized void whileOpen(Runnable change) {
    if (phase != Phase.RUNNING && phase != Phase.RETURNED) {
      lateUse = fault("this attempt of the transaction has ended, but a stage still uses it", null);
      if (mayCommit) {
        // The exception ends in a stage that nobody looks at.
        LOG.warn("a stage has used its transaction too late to be part of the commit", lateUse);
      }
      throw lateUse;
    }
    change.run();
  }

  /** Returns the result of the body once it is safe to commit. */
  public <T> CompletableFuture<T> resultOf(CompletionStage<T> body) {
    CompletableFuture<T> returned = new CompletableFuture<>();
    CompletionStage<T> source = body instanceof Stage<T> stage ? stage.untracked() : body;
    var unused =
        source.handle(
            (value, failure) ->
                failure == null
                    ? returned.complete(value)
                    : returned.completeExceptionally(failure));
    return returned
        .whenComplete((value, failure) -> bodyEnded(failure == null))
        .thenCompose(value -> settled.thenApply(nothing -> value));
  }

  private <T> void deliver(Stage<T> read, Supplier<T> value) {
    synchronized (this) {
      deliveries++;
    }
    read.noteDependents();
    try {
      read.complete(value.get());
    } catch (Throwable e) {
      read.completeExceptionally(e instanceof CompletionException ? e : new CompletionException(e));
    }
    synchronized (this) {
      deliveries--;
    }
    advance();
  }

  private void bodyEnded(boolean hasSucceeded) {
    synchronized (this) {
      phase = hasSucceeded ? Phase.RETURNED : Phase.OVER;
    }
    advance();
  }

  private void advance() {
    synchronized (this) {
      if (deliveries > 0) {
        return;
      }
      if (phase == Phase.RETURNED) {
        phase = Phase.READING;
        openAtEnd = reads.stream().filter(Stage::isAwaited).toList();
        leftOut =
            openAtEnd.stream().flatMap(Stage::withStages).filter(stage -> !stage.isDone()).toList();
        hasHiddenStages = leftOut.stream().anyMatch(Stage::hasHiddenStages);
      }
      if (phase != Phase.READING || !openAtEnd.stream().allMatch(Stage::isDone)) {
        return;
      }
      phase = Phase.SETTLING;
    }
    mailbox.execute(this::awaitStages);
  }

  private void awaitStages() {
    CompletableFuture<?>[] pending = pendingStages().toArray(CompletableFuture<?>[]::new);
    if (pending.length == 0) {
      settle();
      return;
    }
    Registration timer = mailbox.environment().timer(GRACE, () -> mailbox.execute(this::settle));
    var unused =
        CompletableFuture.allOf(pending)
            .whenComplete(
                (nothing, failure) -> {
                  timer.close();
                  mailbox.execute(this::settle);
                });
  }

  private void settle() {
    Optional<IllegalStateException> fault;
    synchronized (this) {
      if (phase == Phase.OVER) {
        return;
      }
      fault = end();
      mayCommit = fault.isEmpty();
    }
    fault.ifPresentOrElse(settled::completeExceptionally, () -> settled.complete(null));
  }

  /** Returns the reason why the attempt must not commit. */
  private synchronized Optional<IllegalStateException> end() {
    phase = Phase.OVER;
    if (lateUse != null) {
      return Optional.of(lateUse);
    }
    if (Stream.concat(openAtEnd.stream(), reads.stream().filter(Stage::leadsNowhere))
        .flatMap(Stage::lastStages)
        .anyMatch(stage -> !stage.isDone())) {
      return Optional.of(fault("the body has ended, but a stage of a read is still pending", null));
    }
    return Stream.concat(
            leftOut.stream().filter(Stage::hasFailed),
            reads.stream().flatMap(Stage::unnoticedFailures))
        .findFirst()
        .map(
            stage ->
                fault("a read or its stage has failed outside the body's future", stage.failure()));
  }

  /** Nothing tells when hidden stages end, so they get the whole grace period. */
  private synchronized List<? extends CompletableFuture<?>> pendingStages() {
    return hasHiddenStages
        ? List.of(new CompletableFuture<>())
        : reads.stream().flatMap(Stage::lastStages).filter(stage -> !stage.isDone()).toList();
  }

  private static IllegalStateException fault(String what, @Nullable Throwable cause) {
    return new IllegalStateException(
        what
            + ". Return a future that includes every stage: nest reads with thenCompose, not with"
            + " thenAccept or thenApply, and handle a failure before you pass its stage to allOf."
            + " Or use Stm.call, which needs no futures",
        cause);
  }
}
