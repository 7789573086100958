package io.cornerstone.recipes.timer.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.Fields;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.layout.schedule.DueTimes;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * The stored state of one timer, and its changes. The value is versioned {@link Fields}, followed
 * by the bytes of the payload. Pure.
 *
 * <p>A timer has at most one item in the queue, so it has one run at a time. While that item is
 * delayed, any instance can replace it. Once the item is ready, its handler may be running, so only
 * the worker that has claimed the item replaces it. Other instances then change only this state.
 *
 * <p>A paused timer needs an item only for a {@code replay}. An item that was ready at the pause
 * stays until a worker has claimed it, and is not outdated: the end of its run still counts.
 *
 * @param schedule the text of the schedule; empty if the timer is cancelled and only its item is
 *     left
 * @param due the next due time that has not been handled
 * @param deadLetter the due time of the last run that has failed for good
 * @param replay the due time of an additional run, which comes before {@code due}: that of a dead
 *     letter that is to run again, or the time of a {@code runNow}
 * @param failure the error of the dead letter. If there is no dead letter, it is the error of the
 *     last attempt, and a successful attempt removes it
 * @param rewoundFrom the latest due time that an instance has taken back as too far ahead. It stays
 *     until the next due time has run, since the clock of that instance may be the wrong one. If it
 *     stayed longer, a run that is merely late could be skipped
 * @param isPaused whether {@code due} is held back. A timer that is gone is not paused
 */
public record TimerState(
    String schedule,
    Bytes payload,
    Optional<Instant> due,
    Optional<Instant> deadLetter,
    Optional<Instant> replay,
    Optional<StoredFailure> failure,
    Optional<Item> item,
    Optional<Instant> rewoundFrom,
    boolean isPaused) {
  /** The state of a timer that has no key in the store. */
  public static final TimerState ABSENT = fresh("", Bytes.EMPTY, Optional.empty());

  /**
   * The item of a timer.
   *
   * @param runMillis the due time of the run, which is part of the id of the item
   * @param wakeMillis the time until which the item is delayed. During a back-off it is later than
   *     {@code runMillis}
   * @param isOutdated whether the timer was set or cancelled after the item had become ready, or
   *     the item was not found; see {@code TimerWrites.change}
   */
  public record Item(long runMillis, long wakeMillis, boolean isOutdated) {
    public String id(String key) {
      return TimerKeys.itemId(key, runMillis);
    }

    public Item outdated() {
      return new Item(runMillis, wakeMillis, true);
    }
  }

  public TimerState {
    if (due.isEmpty() || rewoundFrom.filter(due.get()::isBefore).isEmpty()) {
      rewoundFrom = Optional.empty();
    }
    isPaused &= due.isPresent() || replay.isPresent() || deadLetter.isPresent();
  }

  static TimerState fresh(String schedule, Bytes payload, Optional<Instant> due) {
    return new TimerState(
        schedule,
        payload,
        due,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Whether the timer exists for its users: it has a run to come, or a dead letter. */
  public boolean isSet() {
    return runAt().isPresent() || deadLetter.isPresent();
  }

  /** The due time of the run that is under way or comes next, if need be after the pause. */
  public Optional<Instant> runAt() {
    return replay.or(() -> due);
  }

  /** As {@link #runAt}, but empty if a pause holds that run back. */
  private Optional<Instant> runnableAt() {
    return isPaused ? replay : runAt();
  }

  /** Returns the end of the back-off, if an attempt at the run of {@link #runAt} has failed. */
  public Optional<Instant> retryAt() {
    return item.filter(own -> hasCurrentItem() && own.wakeMillis() != own.runMillis())
        .map(own -> Instant.ofEpochMilli(own.wakeMillis()));
  }

  /** Whether the timer has an item for {@link #runnableAt}, and that item is not outdated. */
  public boolean hasCurrentItem() {
    return item.filter(own -> !own.isOutdated())
        .map(Item::runMillis)
        .filter(time -> runnableAt().map(TimerState::millis).equals(Optional.of(time)))
        .isPresent();
  }

  public TimerState withItem(Optional<Item> next) {
    return new TimerState(
        schedule, payload, due, deadLetter, replay, failure, next, rewoundFrom, isPaused);
  }

  /** Returns this state with a new item for the next run, or with no item if no run may start. */
  public TimerState withNewItem() {
    return withItem(runnableAt().map(TimerState::millis).map(time -> new Item(time, time, false)));
  }

  /** Returns this state with its item delayed until a time. */
  public TimerState wakingAt(long wakeMillis) {
    return withItem(item.map(own -> new Item(own.runMillis(), wakeMillis, own.isOutdated())));
  }

  /** Replaces a time before 1970 by 0, because the keys of a queue cannot hold a negative time. */
  private static long millis(Instant time) {
    return Math.max(0, time.toEpochMilli());
  }

  /** Returns the state after a {@code set}. If the timer starts anew, its item becomes outdated. */
  public TimerState set(Schedule next, Bytes nextPayload, Instant now) {
    String text = next.toString();
    Optional<Instant> onlyTime = ScheduleText.onlyTime(text);
    boolean isSame = text.equals(schedule) && (onlyTime.isEmpty() || nextPayload.equals(payload));
    if (isSame || (onlyTime.isEmpty() && sharesDueTimeWith(next, now))) {
      // Another instance may have other rules for the zone. So the stored time may be later by a
      // day and one further due time, although no clock is wrong.
      Optional<Instant> latest =
          ScheduleText.zone(text).getRules().isFixedOffset()
              ? latestPlausible(next, now)
              : next.next(now.plus(DueTimes.ZONE_SHIFT_MAX)).flatMap(next::next);
      return new TimerState(
              text, nextPayload, due, deadLetter, replay, failure, item, rewoundFrom, isPaused)
          .dueAtMost(latest, next, now);
    }
    Optional<Instant> first = DueTimes.first(next, now);
    return first.isEmpty()
        ? cancelled()
        : fresh(text, nextPayload, first).withItem(item.map(Item::outdated)).withPause(isPaused);
  }

  /**
   * Whether a new schedule includes the pending due time, and has no earlier time to come. The
   * timer then keeps that due time, so that a run which is already due is not lost.
   */
  private boolean sharesDueTimeWith(Schedule next, Instant now) {
    return due.isPresent()
        && next.next(due.get().minusMillis(1)).equals(due)
        && next.next(now).filter(first -> first.isBefore(due.get())).isEmpty();
  }

  /**
   * Returns the latest stored time that this clock leaves alone. That includes the time after the
   * next one, since taking it back would only repeat a run. So a time that a slow clock brings back
   * is far in the past for the other clocks.
   */
  private static Optional<Instant> latestPlausible(Schedule times, Instant now) {
    return times.next(now).flatMap(first -> times.next(first.plus(DueTimes.SKEW_MAX)));
  }

  /**
   * Replaces a due time after {@code latest} by the next one from now. One of two clocks is wrong
   * then.
   */
  private TimerState dueAtMost(Optional<Instant> latest, Schedule times, Instant now) {
    return due.flatMap(stored -> latest.filter(stored::isAfter)).isPresent()
        ? withDue(times.next(now))
        : this;
  }

  private TimerState withDue(Optional<Instant> next) {
    return new TimerState(
        schedule,
        payload,
        next,
        deadLetter,
        replay,
        failure,
        item,
        rewoundFrom.or(() -> due),
        isPaused);
  }

  /**
   * Undoes the correction of a slow clock: the due time is long past by this clock, which agrees
   * with the time that was taken back. The times in between have run, or were before the timer was
   * set.
   */
  public TimerState restored(Instant now) {
    if (rewoundFrom.isEmpty() || !DueTimes.isFarAhead(now, due.orElseThrow())) {
      return this;
    }
    Optional<Instant> latest = ScheduleText.parse(schedule).next(now.plus(DueTimes.SKEW_MAX));
    return latest.filter(rewoundFrom.get()::isAfter).isPresent() ? this : withDue(rewoundFrom);
  }

  /** Corrects a due time or a back-off that was computed by a clock far ahead of this one. */
  public TimerState rewound(Instant now, Duration backoffMax) {
    Schedule times;
    try {
      times = ScheduleText.parse(schedule);
    } catch (IllegalArgumentException unknown) {
      return this;
    }

    boolean waitsTooLong =
        retryAt().filter(at -> DueTimes.isFarAhead(at.minus(backoffMax), now)).isPresent();
    return dueAtMost(latestPlausible(times, now), times, now)
        .withItem(waitsTooLong ? item.map(Item::outdated) : item);
  }

  /** Removes the dead letter if it has this due time. A dead letter with another time stays. */
  public TimerState dismissed(Instant scheduledAt) {
    return deadLetter.equals(Optional.of(scheduledAt))
        ? new TimerState(
            schedule,
            payload,
            due,
            Optional.empty(),
            replay,
            Optional.empty(),
            item,
            rewoundFrom,
            isPaused)
        : this;
  }

  public TimerState cancelled() {
    return ABSENT.withItem(item.map(Item::outdated));
  }

  public TimerState replayed() {
    return deadLetter.isEmpty() || replay.isPresent()
        ? this
        : new TimerState(
            schedule,
            payload,
            due,
            Optional.empty(),
            deadLetter,
            Optional.empty(),
            item,
            rewoundFrom,
            isPaused);
  }

  public TimerState withPause(boolean next) {
    return new TimerState(
        schedule, payload, due, deadLetter, replay, failure, item, rewoundFrom, next);
  }

  /** Adds a run with this due time, unless the timer is missing or has an additional run. */
  public TimerState withRunAt(Instant time) {
    return !isSet() || replay.isPresent()
        ? this
        : new TimerState(
            schedule,
            payload,
            due,
            deadLetter,
            Optional.of(time),
            failure,
            item,
            rewoundFrom,
            isPaused);
  }

  public TimerState failed(StoredFailure last) {
    return deadLetter.isPresent()
        ? this
        : new TimerState(
            schedule,
            payload,
            due,
            deadLetter,
            replay,
            Optional.of(last),
            item,
            rewoundFrom,
            isPaused);
  }

  /**
   * Returns the state after the last attempt at a run.
   *
   * @param claimed the state at the start of that attempt
   * @param covered the run counts for all due times up to this one
   * @param lastFailure empty after a success
   */
  public TimerState ran(TimerState claimed, Instant covered, Optional<StoredFailure> lastFailure) {
    boolean wasReplay = claimed.replay.isPresent();
    Optional<Instant> dead = lastFailure.isPresent() ? claimed.runAt() : deadLetter;
    return new TimerState(
        schedule,
        payload,
        wasReplay ? due : nextAfter(claimed.runAt().orElseThrow(), covered),
        dead,
        wasReplay ? Optional.empty() : replay,
        lastFailure.or(() -> failure.filter(kept -> dead.isPresent())),
        item,
        wasReplay ? rewoundFrom : Optional.empty(),
        isPaused);
  }

  private Optional<Instant> nextAfter(Instant scheduledAt, Instant covered) {
    Schedule times = ScheduleText.parse(schedule);
    Instant sameRun = DueTimes.lastCovered(times, scheduledAt);
    return times.next(sameRun.isAfter(scheduledAt) && sameRun.isAfter(covered) ? sameRun : covered);
  }

  public Bytes encode() {
    return new Fields()
        .with("schedule", schedule)
        .withAny("due", due)
        .withAny("dead-letter", deadLetter)
        .withAny("replay", replay)
        .withAny("item", item.map(Item::runMillis))
        .withAny("wake", item.map(Item::wakeMillis))
        .withAny("outdated", item.filter(Item::isOutdated).map(Item::isOutdated))
        .withAny("failure", failure.map(last -> FailureFormat.encode(last).utf8()))
        .withAny("rewound-from", rewoundFrom)
        .with("paused", isPaused ? "true" : "")
        .encodeVersioned(isPaused ? TimerKeys.PAUSED_VERSION : 1)
        .concat(payload);
  }

  /** Returns empty for foreign data, and for the format of a later release. */
  public static Optional<TimerState> decode(Bytes value) {
    for (int end = 2; end <= value.size(); end++) {
      if (value.unsignedAt(end - 2) == '\n' && value.unsignedAt(end - 1) == '\n') {
        Bytes payload = value.substring(end);
        Bytes head = Bytes.of(Arrays.copyOf(value.toByteArray(), end));
        Function<Fields, TimerState> reader = fields -> read(fields, payload);
        return Fields.decodeVersioned(head, reader)
            .or(() ->
                Fields.decodeVersioned(head, TimerKeys.PAUSED_VERSION, reader)
                    .filter(TimerState::isPaused));
      }
    }
    return Optional.empty();
  }

  private static TimerState read(Fields fields, Bytes payload) {
    return new TimerState(
        fields.text("schedule"),
        payload,
        fields.anyTime("due"),
        fields.anyTime("dead-letter"),
        fields.anyTime("replay"),
        fields.has("failure")
            ? FailureFormat.decode(Bytes.of(fields.text("failure")))
            : Optional.empty(),
        fields.has("item")
            ? Optional.of(
                new Item(fields.number("item"), fields.number("wake"), fields.flag("outdated")))
            : Optional.empty(),
        fields.anyTime("rewound-from"),
        fields.flag("paused"));
  }
}
