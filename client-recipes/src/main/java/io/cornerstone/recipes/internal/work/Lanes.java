package io.cornerstone.recipes.internal.work;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the loops of a worker, which are called <i>lanes</i>. There is one lane for each item that
 * the worker may handle at the same time. A lane takes an item from a queue, has it handled, and
 * then takes the next one. The lanes end when the worker, the queue or the session keeper is
 * closed. Thread-safe.
 *
 * <p>After a success, a lane asks for its next item while the acknowledgement is on its way, which
 * saves a round trip. The next handler still starts only after that acknowledgement.
 *
 * @param <I> a taken item
 */
public final class Lanes<I> {
  /** A lane pauses for this time after the cluster has refused its request for an item. */
  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  /** Each lane takes memory from the start, so a larger number could exhaust the heap. */
  private static final int CONCURRENCY_MAX = 1_000_000;

  private final SessionKeeper sessions;
  private final Supplier<CompletableFuture<I>> take;
  private final Function<I, Handling> handlings;
  private final HungHandlers hung;
  private final Logger log;
  private final List<Lane> lanes;
  private final SerialExecutor steps;
  private final WorkerSeries series;
  private final CompletableFuture<Void> allEnded;

  /** {@link #close} sets this at once, so that no handler starts before its step has run. */
  private volatile boolean isClosed;

  /**
   * The states of a lane.
   *
   * <pre>
   * WAITING  a permit of the series, or close   (next)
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
    WAITING,
    TAKING,
    BUSY,
    PAUSING,
    ENDED
  }

  /** Runs the handler for one item, and then acknowledges the item or gives it back. */
  public interface Handling {
    QueueHold item();

    Task task();

    /**
     * Starts the handler. The result completes when the delivery has ended.
     *
     * @param takeNext may be run before that, if the end cannot change which item comes next
     */
    CompletableFuture<?> start(Runnable takeNext);

    /** Whether the item recurs, and its next run is late by at least this time. */
    default boolean delaysNextRun(Duration late) {
      return false;
    }
  }

  /**
   * @param take throws {@link IllegalStateException} if the queue is closed
   */
  public Lanes(
      SessionKeeper sessions,
      int count,
      WorkerSeries series,
      Supplier<CompletableFuture<I>> take,
      Function<I, Handling> handlings,
      HungHandlers hung,
      Logger log) {
    this.hung = hung;
    this.sessions = sessions;
    this.take = take;
    this.handlings = handlings;
    this.log = log;
    this.steps = new SerialExecutor(Environment.of(sessions.client()));
    this.series = series;
    this.lanes = Stream.generate(Lane::new).limit(count).toList();
    this.allEnded =
        ParkingFuture.allOf(
            lanes.stream().map(lane -> lane.ended).toArray(CompletableFuture<?>[]::new));
  }

  /** Returns a concurrency that a worker accepts, or throws {@link IllegalArgumentException}. */
  @CanIgnoreReturnValue
  public static int requireConcurrency(int concurrency) {
    Arguments.requirePositive(concurrency, "concurrency");
    return Arguments.requireInRange(concurrency, 1, CONCURRENCY_MAX, "concurrency");
  }

  public void start() {
    series.add(this);
    steps.execute(
        () -> {
          lanes.forEach(Lane::begin);
          Registration keeperEnd = sessions.onEnded(this::close);
          steps.whenDone(
              allEnded,
              () -> {
                series.remove(this);
                keeperEnd.close();
                hung.close();
              });
        });
  }

  /** Takes no further items. Completes when the deliveries in progress have ended. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> close() {
    isClosed = true;
    steps.execute(() -> lanes.forEach(Lane::stopWaiting));
    return allEnded;
  }

  public long notEnded() {
    return lanes.stream().filter(lane -> !lane.ended.isDone()).count();
  }

  /** Handles one item at a time. */
  private final class Lane {
    private final CompletableFuture<Void> ended = new ParkingFuture<>();

    private State state = State.WAITING;
    private boolean hasPermit;

    /** Closing this ends the wait for a permit, for an item, or for the end of a pause. */
    private Registration wait = () -> {};

    private @Nullable Handling current; // It is null unless the lane is BUSY.
    private @Nullable CompletableFuture<I> requested; // The next item, while the lane is BUSY.
    private final Slot following = new Slot();
    private final Slot running = new Slot();

    void begin() {
      CompletableFuture<Void> permit = series.acquire();
      if (permit.isDone()) {
        permitted();
      } else {
        wait = () -> permit.cancel(false);
        steps.whenDone(permit, granted -> permitted(), cancelled -> next());
      }
    }

    private void permitted() {
      hasPermit = true;
      next();
    }

    void stopWaiting() {
      wait.close();
      Handling busy = current;
      if (state == State.PAUSING) {
        next();
      } else if (busy != null && busy.task().isThreadGone()) {
        // The handler has called System.exit, so it will never return.
        current = null;
        steps.whenDone(busy.item().release(), this::next);
      }
    }

    void next() {
      current = null;
      following.put(() -> {});
      running.put(() -> {});
      request();
      CompletableFuture<I> taking = requested;
      requested = null;
      if (taking == null) {
        end();
      } else {
        state = State.TAKING;
        steps.whenDone(taking, this::taken, this::notTaken);
      }
    }

    private void request() {
      if (requested != null || isClosed) {
        return;
      }
      try {
        CompletableFuture<I> taking = take.get();
        requested = taking;
        wait = () -> taking.cancel(false);
      } catch (IllegalStateException e) {
        // The queue is closed, so the lane ends.
      }
    }

    private void end() {
      state = State.ENDED;
      if (hasPermit) {
        steps.deliver(series::release);
      }
      steps.deliver(() -> ended.complete(null));
    }

    private void notTaken(Throwable failure) {
      if (failure instanceof CancellationException || isClosed) {
        next();
      } else {
        log.warn("no item can be taken; trying again", failure);
        state = State.PAUSING;
        wait = steps.schedule(Backoff.about(REFUSAL_PAUSE, sessions.client()), this::next);
      }
    }

    private void taken(I item) {
      state = State.BUSY;
      Handling handling = handlings.apply(item);
      if (isClosed) {
        steps.whenDone(handling.item().undo(), this::next);
      } else {
        current = handling;
        following.put(hung.follow(handling.task(), handling.item(), handling::delaysNextRun));
        running.put(handling.item().beginRun());
        // Until an item that has returned from a death is acknowledged, a take skips the suspects.
        boolean hasSeat = handling.item().countBefore().unreported() > 0;
        Runnable takeNext = hasSeat ? () -> {} : () -> steps.execute(this::request);
        steps.deliver(() -> steps.whenDone(handling.start(takeNext), this::next));
      }
    }
  }
}
