package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedQueue.Handler;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.internal.work.HungHandlers;
import io.cornerstone.recipes.internal.work.QueueHold;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Handles the items of a queue one by one on the calling thread, for the owner of a partition. An
 * item that fails or is postponed stays taken during its pause, because later items would overtake
 * a delayed one.
 *
 * @param <T> the type of the payloads
 */
public final class InOrderConsumer<T> {
  private static final Log LOG = Log.of(InOrderConsumer.class);

  private final Context context;
  private final String name;
  private final QueueOptions options;
  private final Attempts attempts;
  private final Handler<? super T> handler;

  public InOrderConsumer(
      Context context, String name, QueueOptions options, Handler<? super T> handler) {
    if (!options.visibilityTimeout().isZero()) {
      throw new IllegalStateException(
          "handleInOrder keeps an item of %s taken through all its attempts; look the queue up without withVisibilityTimeout, and use withTimeout to limit an attempt"
              .formatted(Printable.of(name)));
    }
    this.context = context;
    this.name = name;
    this.options = options;
    this.attempts = QueueAccess.attempts(options);
    this.handler = handler;
  }

  /** Never returns normally. Leaves no item taken. */
  public void run(Codec<T> codec) throws InterruptedException {
    if (!HeldWork.isOnThisThread()) {
      throw new IllegalStateException(
          "handleInOrder needs to be the only consumer of %s; call it in the task of partitions or lead"
              .formatted(Printable.of(name)));
    }
    if (context.transactions().isOpen()) {
      throw new IllegalStateException(
          "handleInOrder would acknowledge the items of %s, while the transaction of this thread never commits; the transaction belongs inside the handler"
              .formatted(Printable.of(name)));
    }
    WorkerTakes takes = new WorkerTakes(attempts, true);
    WorkQueue<T> queue = new WorkQueue<>(context.sessions(), name, codec, options);
    try (HungHandlers hung =
        new HungHandlers(
            context.sessions(),
            new QueueKeys(name),
            new WorkerSeries(1),
            options.timeout().isPresent(),
            () -> queue.counts().thenApply(QueueCounts::waiting))) {
      awaitPredecessor();
      while (true) {
        context.lifecycle().requireOpen();
        settle(context.waits().await(QueueAccess.get().take(queue, takes)), hung);
      }
    } finally {
      Blocking.awaitEnd(context.client(), queue.closeAsync());
    }
  }

  /** An earlier consumer may still have the first item, if it was slow to stop or cut off. */
  private void awaitPredecessor() throws InterruptedException {
    KeyRange taken = new QueueKeys(name).allTaken();
    context
        .waits()
        .await(
            RangeFollower.await(
                context.client(),
                taken,
                keys ->
                    keys.values().stream()
                        .noneMatch(kv -> ContenderNames.isContender(taken.key(), kv))));
  }

  private void settle(Delivery<T> item, HungHandlers hung) throws InterruptedException {
    Optional<Throwable> finalFailure;
    try (Registration _ = ((QueueHold) item).beginRun()) {
      finalFailure = item.call(() -> handle(item, hung));
    } catch (Exception stopped) {
      Blocking.awaitEnd(context.client(), ((QueueHold) item).undo());
      if (stopped instanceof InterruptedException interrupt) {
        Thread.interrupted(); // The exception stands for it.
        throw interrupt;
      }
      throw Blocking.unchecked(stopped);
    }
    CompletableFuture<Void> settled = finalFailure.map(item::fail).orElseGet(item::ack);
    var _ = settled.exceptionallyCompose(refusal -> ((QueueHold) item).undo().thenRun(() -> {}));
    Blocking.awaitEnd(context.client(), settled); // An interrupt must not cause a repetition.
    context.get(settled.copy());
  }

  /** Tries until the handler returns, or until the item is to become a dead letter. */
  private Optional<Throwable> handle(Delivery<T> item, HungHandlers hung)
      throws InterruptedException {
    Backoff pauses =
        new Backoff(Environment.of(context.client()), options.backoffFirst(), options.backoffMax());
    for (int attempt = item.deliveries(); ; attempt++) {
      if (!(countedAttempt(item, attempt, hung) instanceof WorkEnd.Failed failed)) {
        return Optional.empty();
      }
      ((QueueHold) item).endSeparation(); // The process has survived an attempt.
      Throwable cause = failed.failure();
      boolean isFinal = attempts.isLast(attempt, cause);
      log(item, attempt, isFinal, failed);
      if (isFinal) {
        return attempts.isPermanent(cause)
            ? Optional.of(cause)
            : Optional.of(new PermanentFailureException("failed " + attempt + " times", cause));
      }
      backOff(pauses.next());
    }
  }

  /** Repeats one attempt for as long as the handler postpones it. */
  private WorkEnd countedAttempt(Delivery<T> item, int attempt, HungHandlers hung)
      throws InterruptedException {
    while (true) {
      WorkEnd end = attempt(item, attempt, hung);
      if (!(end instanceof WorkEnd.Postponed postponed)) {
        return end;
      }
      ((QueueHold) item).endSeparation(); // Items of other queues must not wait for the delay.
      backOff(Duration.ofNanos(TimeLimits.nanos(postponed.delay())));
    }
  }

  /** Time that the test kit lets pass counts, as for the back-offs of other consumers. */
  private void backOff(Duration pause) throws InterruptedException {
    Client client = context.client();
    Deadline end = Deadline.after(pause.plus(JobClock.ahead(client)), client);
    while (true) {
      CompletableFuture<Void> moved = new ParkingFuture<>();
      try (Registration _ = JobClock.onMoved(() -> moved.complete(null))) {
        Duration left = end.left().minus(JobClock.ahead(client));
        if (left.isNegative() || !Deadline.after(left, client).await(moved)) {
          return;
        }
      }
    }
  }

  private void log(Delivery<T> item, int attempt, boolean isFinal, WorkEnd.Failed end) {
    end.context()
        .run(() ->
            LOG.warn(
                "an item was not handled and {}: queue={}, item={}, attempts={}",
                isFinal ? "becomes a dead letter" : "is tried again",
                name,
                item.itemId(),
                attempt,
                end.failure()));
  }

  /** Throws if the attempt is cut off. */
  private WorkEnd attempt(Delivery<T> item, int attempt, HungHandlers hung)
      throws InterruptedException {
    Task task =
        context
            .runner()
            .task(WorkId.ofItem(name, item.itemId(), attempt), options.timeout(), attempts);
    task.recordShutdownWith(((QueueHold) item)::uncount);
    WorkEnd end;
    try (Registration _ = hung.follow(task, (QueueHold) item, late -> false)) {
      end = task.runHere(() -> handler.handle(item.payload()));
    }
    if (end instanceof WorkEnd.CutOff cutOff) {
      InterruptedException stopped =
          new InterruptedException(
              "the handler was cut off; its item returns to " + Printable.of(name));
      cutOff.thrown().ifPresent(stopped::initCause);
      throw stopped;
    }
    return end;
  }
}
