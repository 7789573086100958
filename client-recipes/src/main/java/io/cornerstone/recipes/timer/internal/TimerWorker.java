package io.cornerstone.recipes.timer.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.layout.schedule.DueTimes;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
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
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.timer.internal.ClaimedTimer.Next;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the items of timers from their queue, and runs a handler for those that are due.
 *
 * <p>An item only says that a timer may be due, and the {@link TimerState} that the claim has read
 * decides. The handler does not run in these cases:
 *
 * <ul>
 *   <li>The timer was set again or cancelled, so the item is outdated.
 *   <li>The timer is paused, and the item is not for an additional run. The item is then removed.
 *   <li>The timer is not due by this clock, or this instance cannot read its schedule. The item is
 *       then delayed. An additional run is due by any clock.
 *   <li>A slow clock has taken the due time back. The worker restores it.
 *   <li>The last permitted attempt has not reported its end. The run becomes a dead letter.
 * </ul>
 *
 * <p>After a success or the last failed attempt, the timer moves to its next due time. After
 * another failure it is delayed for a back-off. {@link ClaimedTimer} stores these outcomes.
 */
public final class TimerWorker {
  private static final Log LOG = Log.of(TimerWorker.class);

  /** The queue itself must make no dead letters. This worker stores them in the timer's state. */
  private static final QueueOptions ENDLESS = QueueOptions.DEFAULT.withDeliveriesMax(0);

  private final Context context;
  private final TimerKeys keys;
  private final QueueOptions options;
  private final Attempts attempts;
  private final Handler handler;
  private final Tasks tasks;
  private final WorkQueue<Bytes> queue;
  private final ClockMarks clocks;
  private final Lanes<Delivery<Bytes>> lanes;

  /** One attempt at a run. */
  public record Attempt(
      String key, Bytes payload, Instant scheduledAt, int number, QueueHold hold) {
    public <T> T decode(Codec<T> codec) {
      return codec.decode(payload);
    }
  }

  /** The code of the user. */
  public interface Handler {
    void handle(Attempt attempt) throws Exception;
  }

  private TimerWorker(
      Context context, TimerKeys keys, QueueOptions options, int concurrency, Handler handler) {
    this.context = context;
    this.keys = keys;
    this.options = options;
    this.attempts = QueueAccess.attempts(options);
    this.handler = handler;
    this.tasks = context.runner().tasks();
    WorkerTakes takes = new WorkerTakes(attempts, false);
    this.queue =
        new WorkQueue<>(
            context.sessions(),
            keys.queueName(),
            Codec.BYTES,
            ENDLESS.withPrefetch(options.prefetch()));
    this.clocks = new ClockMarks(context.sessions(), keys, options.backoffMax());
    WorkerSeries series = new WorkerSeries(concurrency);
    HungHandlers hung =
        new HungHandlers(
            context.sessions(),
            keys.queue(),
            series,
            options.timeout().isPresent(),
            () -> queue.counts().thenApply(QueueCounts::waiting));
    this.lanes =
        new Lanes<>(
            context.sessions(),
            concurrency,
            options.prefetch(),
            series,
            () -> QueueAccess.get().take(queue, takes),
            Handling::new,
            hung,
            LOG);
  }

  /** Starts a worker. Closing the result stops the worker, and waits for its handlers. */
  public static Registration start(
      Context context, TimerKeys keys, QueueOptions options, int concurrency, Handler handler) {
    Lanes.requireConcurrency(concurrency);
    context.lifecycle().requireOpen();
    TimerWorker worker = new TimerWorker(context, keys, options, concurrency, handler);
    worker.clocks.start();
    worker.lanes.start();
    return context
        .lifecycle()
        .addWorker(
            options.prefetch() > 0 ? worker.lanes::close : () -> {},
            worker::close,
            worker.tasks::includesCaller);
  }

  private CompletableFuture<?> close() {
    clocks.close();
    return lanes.close().thenCompose(ended -> queue.closeAsync());
  }

  private Instant now() {
    return JobClock.now(context.client());
  }

  private final class Handling implements Lanes.Handling {
    private final ClaimedTimer timer;
    private final int attempt;
    private final Task task;
    private final Instant claimedAt = now();

    Handling(Delivery<Bytes> delivery) {
      this.timer = new ClaimedTimer(context.client(), keys, delivery);
      this.attempt = timer.deliveries();
      this.task =
          tasks.create(
              new WorkId(WorkId.Kind.TIMER, keys.name(), attempt), options.timeout(), attempts);
    }

    @Override
    public QueueHold item() {
      return timer.hold();
    }

    @Override
    public Task task() {
      return task;
    }

    @Override
    public CompletableFuture<?> start(Runnable takeNext) {
      TimerState claimed = timer.current().orElse(null);
      if (claimed == null) {
        return timer.settle(Next::withNewItem);
      }
      Instant scheduledAt = claimed.runAt().orElseThrow();
      if (claimed.replay().isEmpty() && scheduledAt.isAfter(claimedAt)) {
        // An instance whose clock is ahead has made it ready.
        return timer.settle(state -> again(claimed, state, item().countBefore()));
      }
      try {
        var _ = ScheduleText.parse(claimed.schedule());
      } catch (IllegalArgumentException unknown) {
        return timer.settle(state -> {
          throw unknown;
        });
      }
      if (ScheduleText.onlyTime(claimed.schedule()).isEmpty()) {
        clocks.note(claimedAt);
      }
      if (attempt == 1 && !claimed.restored(claimedAt).equals(claimed)) {
        return timer.settle(state -> Next.withNewItem(state.restored(claimedAt)));
      }
      if (attempts.isLast(attempt - 1)) {
        return bury(claimed);
      }
      Attempt run = new Attempt(timer.key(), claimed.payload(), scheduledAt, attempt, item());
      return lanes
          .startHandler(tasks, this, () -> handler.handle(run))
          .thenCompose(end -> ended(claimed, end, takeNext));
    }

    @Override
    public boolean delaysNextRun(Duration late) {
      Instant limit = now().minus(late);
      try {
        return timer
            .current()
            .filter(claimed -> !claimed.isPaused())
            .flatMap(claimed -> ScheduleText.parse(claimed.schedule()).next(claimedAt))
            .filter(next -> !next.isAfter(limit))
            .isPresent();
      } catch (IllegalArgumentException unknown) {
        return false; // No handler runs for a schedule that this instance cannot read.
      }
    }

    private CompletableFuture<?> ended(TimerState claimed, WorkEnd end, Runnable takeNext) {
      Attempts.Sequel sequel = attempts.after(attempt, end);
      switch (end) {
        case WorkEnd.Failed(var failure, var context, _) ->
            context.run(() -> log(claimed, failure));
        case WorkEnd.CutOff _ when sequel != Attempts.Sequel.UNCOUNTED ->
            LOG.info("a timer was lost while it ran: timers={}, key={}", keys.name(), timer.key());
        case WorkEnd.Returned(), WorkEnd.Postponed _, WorkEnd.CutOff _ -> {}
      }
      if (sequel == Attempts.Sequel.RETRY || sequel == Attempts.Sequel.GIVE_UP) {
        item().reportFailure();
      }
      return switch (sequel) {
        case DONE -> {
          CompletableFuture<?> finished = finish(claimed, Optional.empty());
          takeNext.run();
          yield finished;
        }
        case POSTPONED -> postpone(claimed, ((WorkEnd.Postponed) end).delay());
        case UNCOUNTED -> undo((WorkEnd.CutOff) end);
        case RETRY -> retry(claimed, Attempts.failureOf(end));
        case GIVE_UP ->
            finish(claimed, Optional.of(failure(Failures.describe(Attempts.failureOf(end)))));
      };
    }

    private CompletableFuture<?> undo(WorkEnd.CutOff end) {
      if (end.isShutdown()) {
        lanes.close(); // Otherwise this worker would take the item again at once.
      }
      end.fault()
          .map(Failures::describe)
          .ifPresent(thrown ->
              LOG.info("a timer has thrown during the shutdown, and is repeated: {}", thrown));
      return item().undo();
    }

    private CompletableFuture<?> postpone(TimerState claimed, Duration delay) {
      clocks.note(now());
      long wake = now().plusNanos(TimeLimits.nanos(delay)).plusNanos(999_999).toEpochMilli();
      return timer.settle(state -> again(claimed, state.wakingAt(wake), item().countBefore()));
    }

    private CompletableFuture<?> retry(TimerState claimed, Throwable cause) {
      clocks.note(now());
      StoredFailure failure = failure(Failures.summarize(cause));
      BackoffPolicy backoff =
          new BackoffPolicy(
              options.backoffFirst(),
              options.backoffMax(),
              Environment.of(context.client()).random());
      // The back-off has long reached its maximum after 64 doublings.
      long wake = now().plusNanos(backoff.pauseNanos(Math.min(attempt, Long.SIZE))).toEpochMilli();
      DeliveryCount count = DeliveryCount.reported(attempt);
      return timer.settle(state -> again(claimed, state.failed(failure).wakingAt(wake), count));
    }

    /**
     * Keeps the item for another attempt at the same run. If a run was added meanwhile, that run
     * comes first and gets a new item. If the timer was paused, the item is removed.
     */
    private Next again(TimerState claimed, TimerState state, DeliveryCount count) {
      return state.runAt().equals(claimed.runAt()) && state.hasCurrentItem()
          ? new Next(state, count)
          : Next.withNewItem(state);
    }

    /**
     * Gives up a run whose last permitted attempt has not reported its end. The next run of a
     * recurring timer will probably kill its process too, so it starts as a suspect.
     */
    private CompletableFuture<?> bury(TimerState claimed) {
      StoredFailure death =
          new StoredFailure(DeliveryCount.DEATH, now(), DeliveryCount.UNKNOWN_WORKER, attempt - 1);
      // A single death is mostly not the fault of the timer, so an earlier error of the run says
      // more.
      boolean keepsError = item().countBefore().unreported() < 2 && claimed.deadLetter().isEmpty();
      StoredFailure failure = claimed.failure().filter(any -> keepsError).orElse(death);
      return finish(claimed, Optional.of(failure), DeliveryCount.ofNewSuspect());
    }

    private CompletableFuture<?> finish(TimerState claimed, Optional<StoredFailure> failure) {
      return finish(claimed, failure, DeliveryCount.reported(0));
    }

    /**
     * Ends a run, and moves the timer to its next due time. A first attempt counts for all times
     * that were due at its start, so one run catches up after an outage. A retry counts only for
     * its own time. Suppose that an hourly timer fails at 09:00, and its retry succeeds at 12:10.
     * One more run then follows at once, for the hours that were missed.
     */
    private CompletableFuture<?> finish(
        TimerState claimed, Optional<StoredFailure> failure, DeliveryCount ofNextRun) {
      Instant reached = attempt == 1 ? claimedAt : claimed.runAt().orElseThrow();
      Instant now = now(); // The clock may have been corrected during the run.
      Instant covered = DueTimes.isFarAhead(reached, now) ? now : reached;
      return timer.settle(
          state -> new Next(state.ran(claimed, covered, failure).withNewItem(), ofNextRun),
          () -> failure.ifPresent(last -> logDeadLetter(claimed, last)));
    }

    private void logDeadLetter(TimerState claimed, StoredFailure last) {
      LOG.warn(
          "a run of a timer has become a dead letter: timers={}, key={}, scheduledAt={}: {}",
          keys.name(),
          timer.key(),
          claimed.runAt().orElseThrow(),
          last.error().lines().findFirst().orElse(""));
    }

    private StoredFailure failure(String error) {
      return new StoredFailure(error, now(), context.instanceName(), attempt);
    }

    /**
     * Logs a failed attempt. The message promises no retry, because the timer may have been
     * cancelled or set again during the run.
     */
    private void log(TimerState claimed, Throwable cause) {
      LOG.warn(
          "a timer has failed: timers={}, key={}, scheduledAt={}, attempt={}",
          keys.name(),
          timer.key(),
          claimed.runAt().orElseThrow(),
          attempt,
          cause);
    }
  }
}
