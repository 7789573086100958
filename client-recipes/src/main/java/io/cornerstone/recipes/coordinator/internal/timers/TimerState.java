package io.cornerstone.recipes.coordinator.internal.timers;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.coordinator.internal.schedule.DueTimes;
import io.cornerstone.recipes.coordinator.internal.schedule.ScheduleText;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.Fields;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.ItemFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * The stored state of one timer, and its changes. The value is versioned {@link Fields}, followed
 * by the bytes of the payload. Pure.
 *
 * <p>A timer has at most one item in the queue, so it has one run at a time. While that item is
 * delayed, anyone can replace it. Once it is ready, it may be running, and only the worker that has
 * claimed it replaces it. Others then change the state alone.
 *
 * @param schedule its text; empty if the timer is cancelled, and only its item is left
 * @param due the next due time that has not been handled
 * @param deadLetter the due time of the last run that has failed for good
 * @param replay the due time of a dead letter that is to run again, before {@code due}
 * @param failure of the dead letter; without one, of the last attempt, until a success
 */
public record TimerState(
    String schedule,
    Bytes payload,
    Optional<Instant> due,
    Optional<Instant> deadLetter,
    Optional<Instant> replay,
    Optional<ItemFailure> failure,
    Optional<Item> item) {
  /** The state of a timer that has no key in the store. */
  public static final TimerState ABSENT = fresh("", Bytes.EMPTY, Optional.empty());

  /**
   * The item of a timer.
   *
   * @param runMillis the time in its id
   * @param wakeMillis the time in its key while it is delayed; later than the other in a back-off
   * @param isOutdated whether the timer was set or cancelled after the item had become ready
   */
  public record Item(long runMillis, long wakeMillis, boolean isOutdated) {
    String id(String key) {
      return TimerKeys.itemId(key, runMillis);
    }

    Item outdated() {
      return new Item(runMillis, wakeMillis, true);
    }
  }

  static TimerState fresh(String schedule, Bytes payload, Optional<Instant> due) {
    return new TimerState(
        schedule,
        payload,
        due,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether users see the timer. */
  public boolean isSet() {
    return runAt().isPresent() || deadLetter.isPresent();
  }

  /** The due time of the run that is under way or comes next. */
  public Optional<Instant> runAt() {
    return replay.or(() -> due);
  }

  /** The end of the back-off after a failed attempt at that run. */
  public Optional<Instant> retryAt() {
    return item.filter(own -> hasCurrentItem() && own.wakeMillis() != own.runMillis())
        .map(own -> Instant.ofEpochMilli(own.wakeMillis()));
  }

  /** Whether the item is the one for {@link #runAt}. */
  boolean hasCurrentItem() {
    return item.filter(own -> !own.isOutdated())
        .map(Item::runMillis)
        .filter(time -> runAt().map(TimerState::millis).equals(Optional.of(time)))
        .isPresent();
  }

  TimerState withItem(Optional<Item> next) {
    return new TimerState(schedule, payload, due, deadLetter, replay, failure, next);
  }

  /** With a new item for the next run, or with none if there is no run to come. */
  TimerState withNewItem() {
    return withItem(runAt().map(TimerState::millis).map(time -> new Item(time, time, false)));
  }

  /** With its item delayed until a time. */
  TimerState wakingAt(long wakeMillis) {
    return withItem(item.map(own -> new Item(own.runMillis(), wakeMillis, own.isOutdated())));
  }

  /** The keys of a queue have no times before 1970. */
  private static long millis(Instant time) {
    return Math.max(0, time.toEpochMilli());
  }

  /** After a {@code set}. If the timer starts anew, the item that it has is outdated. */
  TimerState set(Schedule next, Bytes nextPayload, Instant now) {
    String text = next.toString();
    Optional<Instant> onlyTime = ScheduleText.onlyTime(text);
    boolean isSame = text.equals(schedule) && (onlyTime.isEmpty() || nextPayload.equals(payload));
    if (isSame || (onlyTime.isEmpty() && sharesDueTimeWith(next, now))) {
      // Other rules of the zone may explain a time that is up to a day or one due time later.
      Optional<Instant> latest =
          ScheduleText.zone(text).getRules().isFixedOffset()
              ? next.next(now.plus(DueTimes.SKEW_MAX))
              : next.next(now.plus(DueTimes.ZONE_SHIFT_MAX)).flatMap(next::next);
      return new TimerState(
          text, nextPayload, dueAtMost(latest, next, now), deadLetter, replay, failure, item);
    }
    Optional<Instant> first = DueTimes.first(next, now);
    return first.isEmpty()
        ? cancelled()
        : fresh(text, nextPayload, first).withItem(item.map(Item::outdated));
  }

  /** A due time that has passed and is not handled yet must not be lost to such a change. */
  private boolean sharesDueTimeWith(Schedule next, Instant now) {
    return due.isPresent()
        && next.next(due.get().minusMillis(1)).equals(due)
        && next.next(now).filter(first -> first.isBefore(due.get())).isEmpty();
  }

  /** Replaces a due time that only a wrong clock can have written by the next one from now. */
  private Optional<Instant> dueAtMost(Optional<Instant> latest, Schedule times, Instant now) {
    return due.flatMap(stored -> latest.filter(stored::isAfter)).isPresent()
        ? times.next(now)
        : due;
  }

  /** Without a due time or a back-off that a clock far ahead of this one has written. */
  TimerState rewound(Instant now, Duration backoffMax) {
    Schedule times;
    try {
      times = ScheduleText.parse(schedule);
    } catch (IllegalArgumentException unknown) {
      return this;
    }
    Optional<Instant> next = dueAtMost(times.next(now.plus(DueTimes.SKEW_MAX)), times, now);
    boolean waitsTooLong =
        retryAt().filter(at -> DueTimes.isFarAhead(at.minus(backoffMax), now)).isPresent();
    return new TimerState(
        schedule,
        payload,
        next,
        deadLetter,
        replay,
        failure,
        waitsTooLong ? item.map(Item::outdated) : item);
  }

  /** Without the dead letter of a due time. A later one stays. */
  TimerState dismissed(Instant scheduledAt) {
    return deadLetter.equals(Optional.of(scheduledAt))
        ? new TimerState(schedule, payload, due, Optional.empty(), replay, Optional.empty(), item)
        : this;
  }

  TimerState cancelled() {
    return ABSENT.withItem(item.map(Item::outdated));
  }

  TimerState replayed() {
    return deadLetter.isEmpty() || replay.isPresent()
        ? this
        : new TimerState(
            schedule, payload, due, Optional.empty(), deadLetter, Optional.empty(), item);
  }

  TimerState failed(ItemFailure last) {
    return deadLetter.isPresent()
        ? this
        : new TimerState(schedule, payload, due, deadLetter, replay, Optional.of(last), item);
  }

  /**
   * After the last attempt at a run.
   *
   * @param claimed the state at the start of that attempt
   * @param covered the run counts for all due times up to this one
   * @param lastFailure empty after a success
   */
  TimerState ran(TimerState claimed, Instant covered, Optional<ItemFailure> lastFailure) {
    boolean wasReplay = claimed.replay.isPresent();
    Optional<Instant> dead = lastFailure.isPresent() ? claimed.runAt() : deadLetter;
    return new TimerState(
        schedule,
        payload,
        wasReplay ? due : nextAfter(claimed.runAt().orElseThrow(), covered),
        dead,
        wasReplay ? Optional.empty() : replay,
        lastFailure.or(() -> failure.filter(kept -> dead.isPresent())),
        item);
  }

  private Optional<Instant> nextAfter(Instant scheduledAt, Instant covered) {
    Schedule times = ScheduleText.parse(schedule);
    Instant sameRun = DueTimes.lastCovered(times, scheduledAt);
    return times.next(sameRun.isAfter(scheduledAt) && sameRun.isAfter(covered) ? sameRun : covered);
  }

  Bytes encode() {
    return new Fields()
        .with("schedule", schedule)
        .withAny("due", due)
        .withAny("dead-letter", deadLetter)
        .withAny("replay", replay)
        .withAny("item", item.map(Item::runMillis))
        .withAny("wake", item.map(Item::wakeMillis))
        .withAny("outdated", item.filter(Item::isOutdated).map(Item::isOutdated))
        .withAny("failure", failure.map(last -> FailureFormat.encode(last).utf8()))
        .encodeVersioned()
        .concat(payload);
  }

  /** Empty for foreign data, and for the format of a later release. */
  public static Optional<TimerState> decode(Bytes value) {
    for (int end = 2; end <= value.size(); end++) {
      if (value.unsignedAt(end - 2) == '\n' && value.unsignedAt(end - 1) == '\n') {
        Bytes payload = value.substring(end);
        Bytes head = Bytes.of(Arrays.copyOf(value.toByteArray(), end));
        return Fields.decodeVersioned(head, fields -> read(fields, payload));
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
        FailureFormat.decode(Bytes.of(fields.text("failure"))),
        fields.has("item")
            ? Optional.of(
                new Item(fields.number("item"), fields.number("wake"), fields.flag("outdated")))
            : Optional.empty());
  }
}
