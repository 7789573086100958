package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.Arguments;
import io.cornerstone.recipes.internal.Backoff;
import io.cornerstone.recipes.internal.Blocking;
import io.cornerstone.recipes.internal.Meters;
import io.cornerstone.recipes.internal.RecipeKind;
import io.cornerstone.recipes.internal.SerialExecutor;
import io.cornerstone.recipes.internal.StoppedException;
import io.cornerstone.recipes.internal.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * acknowledgement of the item. If the handler throws or returns null, its executor rejects it, or
 * the transaction is refused, the item {@linkplain Delivery#fail fails}: it keeps the error, and is
 * delivered again after the {@linkplain QueueOptions#withBackoff back-off}. The handler is
 * interrupted if the item is lost.
 *
 * @param <T> the type of the payloads
 */
public final class Worker<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /** Pause after the cluster has refused to let the worker take an item. */
  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  private final WorkQueue<T> queue;
  private final Client client;
  private final Executor executor;
  private final Handler<T> handler;
  private final List<Lane> lanes;
  private final SerialExecutor steps;
  private volatile boolean isClosed; // Counts before the step of the close has run.

  /**
   * The states of a lane.
   *
   * <pre>
   * TAKING   an item                            BUSY
   *          a refusal                          PAUSING
   *          cancelled                          (next)
   * BUSY     the item is acknowledged or back   (next)
   * PAUSING  the pause is over, or close        (next)
   * </pre>
   *
   * <p>(next) is ENDED if the worker or the queue is closed, and otherwise TAKING.
   */
  private enum State {
    TAKING,
    BUSY,
    PAUSING,
    ENDED
  }

  /** Handles an item. */
  @FunctionalInterface
  public interface Handler<T> {
    /**
     * Handles an item. May block.
     *
     * @return operations to run in one transaction with the acknowledgement of the item; may be
     *     empty
     * @throws PermanentFailureException if the item should become a dead letter at once
     * @throws Exception if the item should be delivered again
     */
    List<Op> handle(Delivery<T> item) throws Exception;
  }

  private Worker(WorkQueue<T> queue, int concurrency, Executor executor, Handler<T> handler) {
    this.queue = requireNonNull(queue, "queue");
    this.client = queue.client();
    this.executor = requireNonNull(executor, "executor");
    this.handler = requireNonNull(handler, "handler");
    this.steps = new SerialExecutor(Environment.of(client));
    this.lanes = Stream.generate(Lane::new).limit(concurrency).toList();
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
   * @param concurrency the maximum number of items that are handled at the same time; positive
   * @param executor runs the handler
   */
  public static <T> Worker<T> start(
      WorkQueue<T> queue, int concurrency, Executor executor, Handler<T> handler) {
    Arguments.requirePositive(concurrency, "concurrency");
    Worker<T> worker = new Worker<>(queue, concurrency, executor, handler);
    worker.steps.execute(worker::begin);
    return worker;
  }

  private void begin() {
    lanes.forEach(Lane::next);
    Registration keeperEnd = queue.sessions().onEnded(this::closeAsync);
    steps.whenDone(allEnded(), () -> keeperEnd.close());
  }

  /**
   * Takes no further items. Completes when all handlers have returned and their items are
   * acknowledged.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    isClosed = true;
    steps.execute(() -> lanes.forEach(Lane::stopWaiting));
    return allEnded().thenCompose(ended -> queue.settled());
  }

  private CompletableFuture<Void> allEnded() {
    return CompletableFuture.allOf(
        lanes.stream().map(lane -> lane.ended).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. Logs a
   * warning if items are still in progress then; their handlers continue. A call from a handler of
   * this worker returns at once.
   */
  @Override
  public void close() {
    CompletableFuture<Void> closed = closeAsync();
    if (lanes.stream().anyMatch(lane -> Thread.currentThread().equals(lane.thread))) {
      return;
    }
    Blocking.awaitEnd(client, closed);
    long busy = lanes.stream().filter(lane -> !lane.ended.isDone()).count();
    if (busy > 0) {
      LOG.warn("the worker is closed, but {} of its items are still in progress", busy);
    }
  }

  /** Handles one item at a time. */
  private final class Lane {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private State state = State.TAKING;
    private Registration wait = () -> {}; // For an item, or for the end of a pause.

    private @Nullable Delivery<T> current; // While BUSY.
    private volatile @Nullable Thread thread; // While it runs the handler.

    void stopWaiting() {
      wait.close();
      Thread handling = thread;
      if (state == State.PAUSING) {
        next();
      } else if (handling != null && Threads.isGone(handling)) { // It has called System.exit.
        thread = null;
        steps.whenDone(requireNonNull(current).release(), this::next);
      }
    }

    void next() {
      current = null;
      if (isClosed) {
        end();
        return;
      }
      CompletableFuture<Delivery<T>> taking;
      try {
        taking = queue.take();
      } catch (IllegalStateException e) {
        end(); // The queue is closed.
        return;
      }
      state = State.TAKING;
      wait = () -> taking.cancel(false);
      steps.whenDone(taking, this::taken, this::notTaken);
    }

    private void end() {
      state = State.ENDED;
      steps.deliver(() -> ended.complete(null));
    }

    private void notTaken(Throwable failure) {
      if (failure instanceof CancellationException || isClosed) {
        next();
      } else {
        LOG.warn("no item can be taken; trying again", failure);
        state = State.PAUSING;
        wait = steps.schedule(Backoff.about(REFUSAL_PAUSE, client), this::next);
      }
    }

    private void taken(Delivery<T> item) {
      state = State.BUSY;
      if (isClosed) {
        undo(item);
        return;
      }
      current = item;
      steps.deliver(
          () -> {
            try {
              executor.execute(() -> handle(item));
            } catch (Throwable rejection) {
              giveBack(item, rejection);
            }
          });
    }

    /** Runs on the executor of the handler. */
    private void handle(Delivery<T> item) {
      List<Op> results;
      Meters.Run run = Meters.handler(client, RecipeKind.QUEUE.label(), queue.name());
      thread = Thread.currentThread();
      try {
        results =
            List.copyOf(
                requireNonNull(item.call(() -> handler.handle(item)), "the handler returned null"));
      } catch (StoppedException e) {
        thread = null;
        undo(item);
        return;
      } catch (Throwable e) {
        thread = null;
        run.ended(true);
        giveBack(item, e);
        return;
      }
      thread = null;
      run.ended(false);
      steps.whenDone(
          item.ack(results),
          done -> next(),
          failure -> steps.deliver(() -> giveBack(item, failure)));
    }

    /** The item has not failed: it keeps its place, and the delivery does not count. */
    private void undo(Delivery<T> item) {
      steps.whenDone(((TakenItem<T>) item).undo(), this::next);
    }

    private void giveBack(Delivery<T> item, Throwable failure) {
      TakenItem<T> taken = (TakenItem<T>) item;
      if (failure instanceof HoldLostException && taken.isLost() && !taken.isFinal(failure)) {
        LOG.info(
            "an item was lost while it was handled: queue={}, item={}",
            queue.name(),
            item.itemId());
      } else {
        LOG.warn(
            "an item was not handled and {}: queue={}, item={}, deliveries={}",
            taken.isFinal(failure) ? "becomes a dead letter" : "will be delivered again",
            queue.name(),
            item.itemId(),
            item.deliveries(),
            failure);
      }
      steps.whenDone(item.fail(failure), done -> next(), refusal -> next());
    }
  }
}
