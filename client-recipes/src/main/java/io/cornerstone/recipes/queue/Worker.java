package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.internal.work.HungHandlers;
import io.cornerstone.recipes.internal.work.Lanes;
import io.cornerstone.recipes.internal.work.QueueHold;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.internal.delivery.DeliveryEnd.Acknowledged;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Takes items from a {@link WorkQueue} and runs a handler for each item, until it is closed. It
 * also ends with the queue, its session keeper or its client.
 *
 * <pre>{@code
 * try (Worker<String> worker =
 *     Worker.start(queue, 4, job -> List.of(Op.put("thumbnails/7", shrink(job.payload()))))) {
 *   shutdown.await();
 * }
 * }</pre>
 *
 * <p>The operations that the handler returns are written in one transaction with the
 * acknowledgement of the item. If the handler throws, returns null or exceeds the {@linkplain
 * QueueOptions#withTimeout timeout}, its executor rejects it, or the transaction is refused, the
 * item {@linkplain Delivery#fail fails}: it keeps the error, and is delivered again after the
 * {@linkplain QueueOptions#withBackoff back-off}. The handler is interrupted if the item is lost.
 *
 * @param <T> the type of the payloads
 */
public final class Worker<T> implements AutoCloseable {
  private static final Log LOG = Log.of(Worker.class);

  private final WorkQueue<T> queue;
  private final Client client;
  private final Tasks tasks;
  private final Handler<T> handler;
  private final Attempts attempts;
  private final Optional<Duration> timeout;
  private final Lanes<Delivery<T>> lanes;

  /** Handles an item. */
  @FunctionalInterface
  public interface Handler<T> {
    /**
     * Handles an item. May block.
     *
     * @return operations to run in one transaction with the acknowledgement of the item; may be
     *     empty. They are ignored if the handler has ended the delivery itself.
     * @throws PermanentFailureException if the item should become a dead letter at once
     * @throws PostponeException if the item should come again later, without using up a delivery
     * @throws Exception if the item should be delivered again
     */
    List<Op> handle(Delivery<T> item) throws Exception;
  }

  private Worker(WorkQueue<T> queue, int concurrency, Executor executor, Handler<T> handler) {
    this.queue = requireNonNull(queue, "queue");
    this.client = queue.client();
    this.tasks = Tasks.around(client, requireNonNull(executor, "executor"));
    this.handler = requireNonNull(handler, "handler");
    this.attempts = queue.spec().attempts();
    this.timeout = queue.spec().options().timeout();
    WorkerTakes takes = new WorkerTakes(attempts, false);
    WorkerSeries series =
        handler instanceof WorkerSeries.Member member
            ? member.series()
            : new WorkerSeries(concurrency);
    HungHandlers hung =
        new HungHandlers(
            queue.sessions(),
            queue.spec().layout(),
            series,
            timeout.isPresent(),
            () -> queue.counts().thenApply(QueueCounts::waiting));
    this.lanes =
        new Lanes<>(
            queue.sessions(),
            concurrency,
            queue.spec().options().prefetch(),
            series,
            () -> queue.takeFor(takes),
            item -> new Handling((TakenItem<T>) item),
            hung,
            LOG);
  }

  /**
   * Starts a worker whose handler runs on daemon threads of its own, for at most {@code
   * concurrency} items at a time.
   */
  public static <T> Worker<T> start(WorkQueue<T> queue, int concurrency, Handler<T> handler) {
    return start(
        queue, concurrency, Environment.of(queue.client()).threads("cornerstone-worker"), handler);
  }

  /**
   * Starts a worker.
   *
   * @param concurrency the maximum number of items that are handled at the same time; from 1 to a
   *     million
   * @param executor runs the handler. With a {@linkplain QueueOptions#withPrefetch prefetch}, an
   *     item that it rejects right after the end of another handler is offered again before it
   *     fails: for at most a second, and not beyond the timeout or the close of the worker
   */
  public static <T> Worker<T> start(
      WorkQueue<T> queue, int concurrency, Executor executor, Handler<T> handler) {
    Lanes.requireConcurrency(concurrency);
    Worker<T> worker = new Worker<>(queue, concurrency, executor, handler);
    worker.lanes.start();
    return worker;
  }

  /**
   * Takes no further items. Completes when all handlers have returned and their items are
   * acknowledged.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    return lanes.close().thenCompose(ended -> queue.settled());
  }

  /**
   * As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. Logs a
   * warning if items are still in progress then; their handlers continue. A call from a handler of
   * this worker returns at once.
   */
  @Override
  public void close() {
    CompletableFuture<Void> closed = closeAsync();
    if (tasks.includesCaller()) {
      return;
    }
    Blocking.awaitEnd(client, closed);
    long busy = lanes.notEnded();
    if (busy > 0) {
      LOG.warn("the worker is closed, but {} of its items are still in progress", busy);
    }
  }

  /** One run of the handler, and what follows for its item. */
  private final class Handling implements Lanes.Handling {
    private final TakenItem<T> item;
    private final Task task;

    // The thread of the task owns this.
    private List<Op> results = List.of();

    private volatile boolean hasHandlerEndedDelivery;

    Handling(TakenItem<T> item) {
      this.item = item;
      WorkId id = WorkId.ofItem(queue.name(), item.itemId(), item.deliveries());
      this.task = tasks.create(id, timeout, attempts);
    }

    @Override
    public QueueHold item() {
      return item;
    }

    @Override
    public Task task() {
      return task;
    }

    @Override
    public CompletableFuture<?> start(Runnable takeNext) {
      if (!queue.spec().options().visibilityTimeout().isZero()) {
        // The handler can outlast its delivery. Operators must still see this consumer then.
        Registration inUse = queue.keepInUse();
        // The time of the next item would already run while this one is acknowledged.
        return run(() -> {}).whenComplete((done, failure) -> inUse.close());
      }
      return run(takeNext);
    }

    private CompletableFuture<?> run(Runnable takeNext) {
      return lanes
          .startHandler(tasks, this, this::handle)
          .thenCompose(end -> settle(end, takeNext));
    }

    private void handle() throws Exception {
      results = List.copyOf(requireNonNull(handler.handle(item), "the handler returned null"));
      Optional<Duration> delay = item.postponement();
      if (delay.isPresent()) {
        throw new PostponeException(delay.get()); // Meters and spans then treat both ways alike.
      }
    }

    private CompletableFuture<?> settle(WorkEnd end, Runnable takeNext) {
      hasHandlerEndedDelivery = item.wasEndedWhileHeld();
      return switch (attempts.after(item.deliveries(), end)) {
        case DONE -> {
          CompletableFuture<Void> acknowledged = item.ackHandled(results);
          if (results.isEmpty()) { // Results can be refused, and the item then returns.
            takeNext.run();
          }
          yield acknowledged.exceptionallyCompose(refusal -> giveBack(Failures.unwrap(refusal)));
        }
        case POSTPONED -> item.postpone(((WorkEnd.Postponed) end).delay());
        case UNCOUNTED -> undo((WorkEnd.CutOff) end);
        case RETRY, GIVE_UP -> fail(end);
      };
    }

    private CompletableFuture<?> fail(WorkEnd end) {
      if (end instanceof WorkEnd.Failed failed) {
        return fail(failed.failure(), failed.context());
      }
      return giveBack(Attempts.failureOf(end));
    }

    /** The line waits for an acknowledgement that is under way, to state what has become of it. */
    private CompletableFuture<Void> fail(Throwable failure, LogContext context) {
      boolean isLast =
          item.wasGivenBackWhileHeld()
              ? item.wasBuriedWhileHeld()
              : attempts.isLast(item.deliveries(), failure);
      var _ =
          item.acknowledgement().thenAccept(ack -> context.run(() -> log(failure, ack, isLast)));
      return item.fail(failure);
    }

    /** Returns the item to its place, and does not count the delivery. */
    private CompletableFuture<?> undo(WorkEnd.CutOff end) {
      if (end.isShutdown()) {
        closeAsync(); // Or else this worker would take the item again at once.
      }
      end.fault().ifPresent(this::logDuringShutdown);
      return item.undo();
    }

    private void logDuringShutdown(Throwable thrown) {
      String otherwise = item.wasGivenBackWhileHeld() ? "was given back" : "returns uncounted";
      var _ =
          item.acknowledgement()
              .thenAccept(ack ->
                  LOG.info(
                      "a handler has thrown during the shutdown; its item {}: {}",
                      switch (ack) {
                        case YES -> "was acknowledged";
                        case UNKNOWN -> "may have been acknowledged";
                        case NO -> otherwise;
                      },
                      Failures.describe(thrown)));
    }

    private CompletableFuture<Void> giveBack(Throwable failure) {
      boolean isOwnEnd = hasHandlerEndedDelivery && failure instanceof HoldLostException;
      if (!isOwnEnd) {
        return fail(failure, LogContext.ofThisThread());
      } else if (item.wasBuriedWhileHeld()) {
        LogContext.ofThisThread().run(this::logOwnDeadLetter);
      }
      return item.fail(failure);
    }

    private void logOwnDeadLetter() {
      LOG.warn(
          "an item was given back by its handler and becomes a dead letter: queue={}, item={},"
              + " deliveries={}",
          queue.name(),
          item.itemId(),
          item.deliveries());
    }

    private void log(Throwable failure, Acknowledged ack, boolean isLast) {
      if (ack == Acknowledged.NO
          && failure instanceof HoldLostException
          && item.isLost()
          && !isLast) {
        LOG.info(
            "an item was lost while it was handled: queue={}, item={}",
            queue.name(),
            item.itemId());
      } else {
        LOG.warn(
            "{}: queue={}, item={}, deliveries={}",
            switch (ack) {
              case YES -> "a handler has failed, but its item was acknowledged and does not return";
              case UNKNOWN ->
                  "an item may have been acknowledged, since the cluster has not answered";
              case NO ->
                  "an item was not handled and "
                      + (isLast ? "becomes a dead letter" : "will be delivered again");
            },
            queue.name(),
            item.itemId(),
            item.deliveries(),
            failure);
      }
    }
  }
}
