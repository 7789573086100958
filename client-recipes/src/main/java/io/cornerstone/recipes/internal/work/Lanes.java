package io.cornerstone.recipes.internal.work;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.LaneRule.Load;
import io.cornerstone.recipes.internal.work.LaneRule.Step;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the loops of a worker, which are called <i>lanes</i>. There is one lane for each handler,
 * and one for each item of the prefetch. A lane takes an item from a queue, has it handled, and
 * then takes the next one. {@link LaneRule} decides which lanes take items, and which get a
 * handler. The lanes end when the worker, the queue or the session keeper is closed. Thread-safe.
 *
 * <p>After a success, a lane asks for its next item while the acknowledgement is on its way, which
 * saves a round trip. The next handler of that lane still starts only after the acknowledgement.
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
  private final Log log;
  private final List<Lane> lanes;
  private final SerialExecutor steps;
  private final WorkerSeries series;
  private final CompletableFuture<Void> allEnded;
  private final Environment environment;
  private final int prefetch;
  private final HandlerOffers offers;

  // Only steps use these. The numbers are those of LaneRule.Load.
  private final Queue<Lane> waiting = new ArrayDeque<>();
  private final Queue<Lane> resting = new ArrayDeque<>();
  private int handlers; // Each has a permit of the series.
  private int running;
  private int active;
  private int window;
  private boolean isQueueClosed;

  /** {@link #close} sets this at once, so that no handler starts before its step has run. */
  private volatile boolean isClosed;

  /**
   * The states of a lane.
   *
   * <pre>
   * NEW      a permit of the series              (next)
   *          it is a lane of the prefetch        RESTING
   *          close                               ENDED
   * TAKING   an item                             BUSY, or WAITING if no handler is free
   *          a refusal                           PAUSING
   *          cancelled                           (next)
   * WAITING  a free handler, its time, or close  BUSY
   * BUSY     the item is acknowledged or back    (next)
   * PAUSING  the pause is over, or close         (next)
   * RESTING  the window grows                    (next)
   *          the worker or the queue is closed   ENDED
   * </pre>
   *
   * <p>(next) is ENDED if the worker or the queue is closed, RESTING if too many lanes are active,
   * and otherwise TAKING.
   */
  private enum State {
    NEW,
    TAKING,
    WAITING,
    BUSY,
    PAUSING,
    RESTING,
    ENDED
  }

  /** An item, and when it was taken. */
  private record Taken<I>(I item, long nanos) {}

  /** Runs the handler for one item, and then acknowledges the item or gives it back. */
  public interface Handling {
    QueueHold item();

    Task task();

    /**
     * Starts the handler. The result completes when the delivery has ended.
     *
     * @param takeNext may be run before that, if the handler has returned and the end cannot change
     *     which item comes next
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
      int prefetch,
      WorkerSeries series,
      Supplier<CompletableFuture<I>> take,
      Function<I, Handling> handlings,
      HungHandlers hung,
      Log log) {
    this.hung = hung;
    this.sessions = sessions;
    this.take = take;
    this.handlings = handlings;
    this.log = log;
    this.environment = Environment.of(sessions.client());
    this.prefetch = prefetch;
    this.steps = new SerialExecutor(environment);
    this.series = series;
    this.offers = new HandlerOffers(environment, () -> prefetch > 0 && !isClosed);
    this.lanes = Stream.generate(Lane::new).limit((long) count + prefetch).toList();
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
    steps.execute(() -> {
      lanes.subList(0, prefetch).forEach(Lane::rest);
      lanes.subList(prefetch, lanes.size()).forEach(Lane::begin);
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
    steps.execute(() -> {
      endResting();
      lanes.forEach(Lane::stopWaiting);
    });
    return allEnded;
  }

  /** As {@link Tasks#start}, for the handler of an item. It runs in the context of the series. */
  public CompletableFuture<WorkEnd> startHandler(Tasks tasks, Handling handling, Task.Code code) {
    handling.task().recordShutdownWith(handling.item()::uncount);
    Supplier<WorkEnd> run =
        () -> {
          try (Registration _ = WorkContext.current().with(series).enter()) {
            return handling.task().runUnder(handling.item(), code);
          }
        };
    return tasks.startHandler(handling.task(), run, offers);
  }

  public long notEnded() {
    return lanes.stream().filter(lane -> !lane.ended.isDone()).count();
  }

  HungHandlers hung() {
    return hung;
  }

  private Load load() {
    return new Load(handlers, running, waiting.size(), active, window, prefetch);
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(environment.nanos() - nanos);
  }

  private void startWaiting() {
    while (running < handlers && !waiting.isEmpty()) {
      waiting.element().endWait();
    }
  }

  private void setWindow(int size) {
    boolean shrinks = size < window;
    window = size;
    if (shrinks) {
      lanes.stream()
          .filter(lane -> lane.state == State.TAKING)
          .limit(Math.max(0, load().surplus()))
          .forEach(lane -> lane.wait.close());
    }
    while (load().surplus() < 0 && !resting.isEmpty()) {
      resting.remove().activate();
    }
  }

  private void endResting() {
    while (!resting.isEmpty()) {
      resting.remove().end();
    }
  }

  /** Handles one item at a time. */
  private final class Lane {
    private final CompletableFuture<Void> ended = new ParkingFuture<>();

    private State state = State.NEW;

    /** Closing this ends the wait for a permit, an item or a handler, or the pause. */
    private Registration wait = () -> {};

    private @Nullable Taken<I> held; // It is null unless the lane is WAITING.
    private @Nullable Handling current; // It is null unless the lane is BUSY.
    private @Nullable CompletableFuture<Taken<I>> requested; // The next item, while it is BUSY.
    private OptionalLong handlerSince = OptionalLong.empty(); // Empty unless it has a handler.
    private final Slot following = new Slot();
    private final Slot run = new Slot();

    void begin() {
      CompletableFuture<Void> permit = series.acquire();
      if (permit.isDone()) {
        permitted();
      } else {
        wait = () -> permit.cancel(false);
        steps.whenDone(permit, granted -> permitted(), cancelled -> end());
      }
    }

    private void permitted() {
      handlers++;
      activate();
      startWaiting();
    }

    void activate() {
      active++;
      next();
    }

    void rest() {
      state = State.RESTING;
      resting.add(this);
      if (isClosed || isQueueClosed) {
        endResting();
      }
    }

    void stopWaiting() {
      wait.close();
      Handling busy = current;
      if (state == State.PAUSING) {
        next();
      } else if (state == State.WAITING) {
        endWait();
      } else if (busy != null && busy.task().isThreadGone()) {
        // The handler has called System.exit, so it will never return.
        current = null;
        steps.whenDone(busy.item().release(), this::next);
      }
    }

    void next() {
      current = null;
      following.put(() -> {});
      run.put(() -> {});
      takeNext();
      CompletableFuture<Taken<I>> taking = requested;
      requested = null;
      if (taking != null) {
        state = State.TAKING;
        steps.whenDone(taking, this::taken, this::notTaken);
      } else {
        deactivate();
      }
    }

    private void takeNext() {
      leaveHandler();
      if (requested != null || isClosed || !LaneRule.takes(load())) {
        return;
      }
      try {
        CompletableFuture<I> taking = take.get();
        requested = taking.thenApply(item -> new Taken<>(item, environment.nanos()));
        wait = () -> taking.cancel(false);
      } catch (IllegalStateException e) {
        isQueueClosed = true;
      }
    }

    private void leaveHandler() {
      if (handlerSince.isPresent()) {
        int size = LaneRule.windowAfter(load(), since(handlerSince.getAsLong()));
        handlerSince = OptionalLong.empty();
        running--;
        setWindow(size);
        startWaiting();
      }
    }

    private void deactivate() {
      active--;
      if (handlers > active) { // Only at the end, when no lane takes the place of this one.
        handlers--;
        steps.deliver(series::release);
      }
      rest();
    }

    void end() {
      state = State.ENDED;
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

    private void taken(Taken<I> taken) {
      state = State.BUSY;
      Duration waited = since(taken.nanos());
      switch (isClosed ? Step.RETURN : LaneRule.withItem(load(), waited)) {
        case START -> start(handlings.apply(taken.item()));
        case WAIT -> {
          state = State.WAITING;
          held = taken;
          waiting.add(this);
          wait = steps.schedule(LaneRule.WAIT_MAX.minus(waited), this::endWait);
        }
        case RETURN -> {
          setWindow(0);
          steps.whenDone(handlings.apply(taken.item()).item().undo(), this::next);
        }
      }
    }

    void endWait() {
      Taken<I> taken = requireNonNull(held);
      held = null;
      wait.close();
      waiting.remove(this);
      taken(taken);
    }

    private void start(Handling handling) {
      current = handling;
      running++;
      handlerSince = OptionalLong.of(environment.nanos());
      following.put(hung.follow(handling.task(), handling.item(), handling::delaysNextRun));
      run.put(handling.item().beginRun());
      // Until an item that has returned from a death is acknowledged, a take skips the suspects.
      boolean hasSeat = handling.item().countBefore().unreported() > 0;
      Runnable takeNext = hasSeat ? () -> {} : () -> steps.execute(this::takeNext);
      steps.deliver(() -> steps.whenDone(handling.start(takeNext), this::next));
    }
  }
}
