package io.cornerstone.recipes;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.commit.CallerTransactions.Recipe;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.CallerLines.Place;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.timer.internal.LastCreation;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.recipes.timer.internal.TimerWorker;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Timers that are stored in the cluster, each under a key. Any instance can set, read and cancel
 * them, and those that call {@link #onDue} share their runs. Thread-safe.
 *
 * <pre>{@code
 * CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
 * reminders.set("order-7", Schedule.at(friday), "call back");
 * reminders.onDue(4, timer -> remind(timer.key(), timer.payload()));
 * }</pre>
 *
 * <p>Each due time is handled at least once, and not early by the clock of the handler. While the
 * handler keeps its session, a key has one run at a time. A first attempt counts for all due times
 * that had passed at its start; a retry counts only for its own. A timer is removed after its last
 * run, unless it has a dead letter.
 *
 * <p>The last {@link #set} or {@link #cancel} of a key wins, also during its run and from within
 * its handler. All calls that change a timer retry for one call timeout of the client, and then
 * throw {@link io.cornerstone.client.EtcdException}. After that or an interrupt, the call may still
 * take effect, and can be repeated; only {@link #runNow} may then add a second run, or throw.
 *
 * <p>A key has 1 to 256 bytes in UTF-8, and a payload at most 16 KiB. Beyond these limits, calls
 * throw {@link IllegalArgumentException}.
 *
 * @param <T> the type of the payloads
 */
public final class CoordinatedTimers<T> {
  private static final int CHANGES_MAX = 4;

  private final Context context;
  private final TimerStore store;
  private final SharedStates.Handle<LastCreation> last;
  private final Codec<T> codec;
  private final QueueOptions options;

  /**
   * Handles a timer that is due.
   *
   * @param <T> the type of the payloads
   */
  @FunctionalInterface
  public interface Handler<T> {
    /**
     * Handles a run. If it throws, the run is repeated after a {@linkplain QueueOptions#withBackoff
     * back-off}; a {@link io.cornerstone.recipes.queue.PermanentFailureException} makes it a dead
     * letter at once. A {@link io.cornerstone.recipes.queue.PostponeException} delays it without
     * using up an attempt. It must end soon after an interrupt.
     */
    void handle(TimerRun<T> timer) throws Exception;
  }

  CoordinatedTimers(Context context, String name, Codec<T> codec, QueueOptions options) {
    checkArgument(
        requireNonNull(options, "options").capacity() == 0 && options.visibilityTimeout().isZero(),
        "timers have no capacity and no visibility timeout; use withTimeout to limit a run");
    this.context = context;
    this.store = new TimerStore(context.client(), new TimerKeys(name));
    this.last = context.states().handle(List.of(LastCreation.class, name), LastCreation::new);
    this.codec = requireNonNull(codec, "codec");
    this.options = options;
  }

  /**
   * Creates a timer, or changes it. A time in the past is due at once.
   *
   * <p>With the schedule and payload that the timer has, the call changes nothing, so it can be
   * repeated at each start. A recurring timer also keeps its next due time if only the payload
   * changes, or if the new schedule has that time too. Any other change starts the timer anew,
   * without its retries, its dead letter and an {@linkplain #runNow additional run}. A paused timer
   * stays paused. A recurring schedule whose times have all passed cancels the timer.
   *
   * @throws IllegalArgumentException if the schedule is never due, as a cron expression for April
   *     31 or {@link Schedule#onDemand}; the timer stays as it is
   */
  public void set(String key, Schedule schedule, T payload) throws InterruptedException {
    requireTimes(schedule);
    Bytes encoded = encode(payload);
    context.transactions().onImmediateWrite(Recipe.TIMERS, store.keys().name());
    change(key, () -> store.set(key, schedule, encoded, last.get()));
  }

  /**
   * As {@link #set}, when the Spring transaction of this thread has committed, by the rules of
   * {@link CoordinatedQueue#putAfterCommit(Object, io.cornerstone.recipes.queue.ItemOptions)}.
   */
  public void setAfterCommit(String key, Schedule schedule, T payload) {
    requireTimes(schedule);
    Bytes encoded = encode(payload);
    TimerStore.requireStorable(key, encoded);
    context.afterCommit(title(), () -> store.set(key, schedule, encoded, last.get()));
  }

  private static void requireTimes(Schedule schedule) {
    if (requireNonNull(schedule, "schedule").equals(Schedule.onDemand())) {
      throw new IllegalArgumentException("only a job can run on demand; a timer needs a time");
    }
    schedule.requireAnyTime("call cancel to remove the timer");
  }

  private Bytes encode(T payload) {
    return requireNonNull(codec.encode(payload), "the codec returned null");
  }

  /**
   * Makes a change when few others of the same timer are under way. Each change that wins makes all
   * of those start again. In an outage, the callers that wait fail with the next one that has
   * tried.
   */
  @CanIgnoreReturnValue
  private <R> R change(String key, Supplier<CompletableFuture<R>> request)
      throws InterruptedException {
    Object timer = List.of(TimerStore.class, store.keys().name(), TimerKeys.requireKey(key));
    try (Place<EtcdException> place = context.lines().join(timer, CHANGES_MAX)) {
      Optional<EtcdException> outage = context.get(place.outcome());
      if (outage.isPresent()) {
        throw outage.get();
      }
      try {
        return context.get(request.get());
      } catch (EtcdException e) {
        if (e.isTransient()) {
          place.share(e);
        }
        throw e;
      }
    }
  }

  private String title() {
    return Recipe.TIMERS.title(store.keys().name());
  }

  /**
   * Removes a timer with its dead letter. No run of it is claimed after the call has returned. One
   * that was claimed before may still start, and is not interrupted.
   *
   * @return whether the timer existed
   */
  @CanIgnoreReturnValue
  public boolean cancel(String key) throws InterruptedException {
    context.transactions().onImmediateWrite(Recipe.TIMERS, store.keys().name());
    return change(key, () -> store.cancel(key)).isSet();
  }

  /** As {@link #cancel}, after the commit; see {@link #setAfterCommit}. */
  public void cancelAfterCommit(String key) {
    TimerKeys.requireKey(key);
    context.afterCommit(title(), () -> store.cancel(key));
  }

  /**
   * Holds back the due times of a timer until {@link #resume}. It keeps its schedule, payload and
   * dead letter. After the call has returned, a run is claimed only for {@link #runNow} or {@link
   * #replay}. One that was claimed before may still start, and is not interrupted; if it fails, its
   * retry waits for the end of the pause. The pause also ends when the timer is removed, by {@link
   * #cancel} or after its last run.
   *
   * @return whether the timer exists
   */
  @CanIgnoreReturnValue
  public boolean pause(String key) throws InterruptedException {
    return change(key, () -> store.pause(key));
  }

  /**
   * Ends the pause of a timer, if it has one. If due times have passed, one run covers them. A run
   * that was being retried starts at once, with attempt 1.
   *
   * @return whether the timer exists
   */
  @CanIgnoreReturnValue
  public boolean resume(String key) throws InterruptedException {
    return change(key, () -> store.resume(key));
  }

  /**
   * Adds one run to a timer, also to a paused one, and returns without waiting for it. The timer
   * keeps its due time and its dead letter. The run is due at once, whatever the clocks say, and
   * follows a run that is under way. It is retried like any other, and can become the dead letter.
   *
   * @return whether the timer exists
   * @throws IllegalStateException if the run of an earlier {@code runNow} or {@link #replay} has
   *     not ended
   */
  @CanIgnoreReturnValue
  public boolean runNow(String key) throws InterruptedException {
    return change(key, () -> store.runNow(key));
  }

  /** Counts the timers in each state, with one request that reads none of them. */
  public TimerCounts counts() throws InterruptedException {
    return context.get(store.counts());
  }

  /** Reads a timer. Empty if it was never set, is cancelled, or has had its last run. */
  public Optional<TimerStatus<T>> get(String key) throws InterruptedException {
    return context.get(store.get(key)).map(entry -> new TimerStatus<>(entry, codec));
  }

  /**
   * Reads a page of timers in the order of their keys. A page that is not full is the last one.
   *
   * @param prefix of the keys; empty for all
   * @param afterKey the last key of the previous page; empty for the first page
   * @param count the maximum number of timers, from 1 to 100
   */
  public List<TimerStatus<T>> list(String prefix, String afterKey, int count)
      throws InterruptedException {
    return page(
        store.list(requireNonNull(prefix, "prefix"), requireNonNull(afterKey, "afterKey"), count));
  }

  /**
   * As {@link #list}, for the timers that have a {@linkplain TimerStatus#deadLetter dead letter}.
   */
  public List<TimerStatus<T>> deadLetters(String prefix, String afterKey, int count)
      throws InterruptedException {
    return page(
        store.deadLetters(
            requireNonNull(prefix, "prefix"), requireNonNull(afterKey, "afterKey"), count));
  }

  private List<TimerStatus<T>> page(CompletableFuture<List<TimerStore.Entry>> read)
      throws InterruptedException {
    return context.get(read).stream().map(entry -> new TimerStatus<>(entry, codec)).toList();
  }

  /**
   * Runs the dead letter of a timer again, with its due time and the present payload. The later
   * times of the timer stay.
   *
   * @return false if the timer has no dead letter, or the run of an earlier replay or {@link
   *     #runNow} has not ended
   */
  @CanIgnoreReturnValue
  public boolean replay(String key) throws InterruptedException {
    return TimerStore.canReplay(change(key, () -> store.replay(key)));
  }

  /**
   * Removes the dead letter of a timer without running it. The later times of the timer stay, and a
   * timer without any is removed.
   *
   * @param scheduledAt the {@linkplain TimerStatus#deadLetter due time of the dead letter}, so that
   *     a later failure is not dismissed unseen
   * @return false if the timer has no dead letter with this time
   */
  @CanIgnoreReturnValue
  public boolean dismiss(String key, Instant scheduledAt) throws InterruptedException {
    return change(key, () -> store.dismiss(key, requireNonNull(scheduledAt, "scheduledAt")));
  }

  /**
   * Runs a handler for the timers that are due, on threads of its own. A run that the closing of
   * the coordinator cuts off is repeated by another instance, and that attempt does not count.
   *
   * @param concurrency the maximum number of runs at the same time in this instance; from 1 to a
   *     million
   * @return stops the handler before the coordinator closes, and waits for its runs, at most for
   *     the close timeout; called from one of them, it returns at once
   */
  @CanIgnoreReturnValue
  public Registration onDue(int concurrency, Handler<T> handler) {
    requireNonNull(handler, "handler");
    return TimerWorker.start(
        context,
        store.keys(),
        options,
        concurrency,
        attempt -> handler.handle(new RunningTimer(attempt)));
  }

  private final class RunningTimer implements TimerRun<T> {
    private final TimerWorker.Attempt attempt;

    RunningTimer(TimerWorker.Attempt attempt) {
      this.attempt = attempt;
    }

    @Override
    public String key() {
      return attempt.key();
    }

    @Override
    public T payload() {
      return attempt.decode(codec);
    }

    @Override
    public Instant scheduledAt() {
      return attempt.scheduledAt();
    }

    @Override
    public int attempt() {
      return attempt.number();
    }

    @Override
    public CoordinatedHold hold() {
      return new CoordinatedHold(context.client(), attempt.hold(), false);
    }

    @Override
    public String toString() {
      return "TimerRun[" + key() + ", " + scheduledAt() + ", attempt " + attempt() + "]";
    }
  }
}
