package io.cornerstone.recipes.timer.internal;

import static com.google.common.base.Preconditions.checkArgument;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and changes the timers with one name. It needs no session, and keeps nothing. */
public record TimerStore(Client client, TimerKeys keys) {
  public static final int PAYLOAD_BYTES_MAX = 16 * 1024;
  public static final int PAGE_MAX = 100;

  private static final Log LOG = Log.of(TimerStore.class);

  /** A timer that is set. */
  public record Entry(String key, TimerState state) {}

  /** Throws if a key or a payload is beyond the limits. */
  public static void requireStorable(String key, Bytes payload) {
    TimerKeys.requireKey(key);
    checkArgument(
        payload.size() <= PAYLOAD_BYTES_MAX,
        "a timer's payload has at most %s bytes; store the data elsewhere, and pass its id: %s",
        PAYLOAD_BYTES_MAX,
        payload.size());
  }

  /** Creates or changes a timer. Completes with the state before the change. */
  public CompletableFuture<TimerState> set(String key, Schedule schedule, Bytes payload) {
    return set(key, schedule, payload, new LastCreation());
  }

  /** Sets one of many timers. */
  public CompletableFuture<TimerState> set(
      String key, Schedule schedule, Bytes payload, LastCreation last) {
    requireStorable(key, payload);
    if (!TimerState.ABSENT.set(schedule, payload, JobClock.now(client)).isSet()) {
      LOG.warn("a timer's schedule has no further time: timers={}, {}", keys.name(), schedule);
    }
    CompletableFuture<TimerState> result =
        new TimerUpdate(
                client,
                keys,
                key,
                state -> state.set(schedule, payload, JobClock.now(client)),
                last)
            .run();
    var _ = result.thenAccept(before -> warnOfSurprise(key, before, schedule));
    return result;
  }

  private void warnOfSurprise(String key, TimerState before, Schedule schedule) {
    Instant now = JobClock.now(client);
    Instant old = before.due().orElse(null);
    Instant next =
        old == null ? null : before.set(schedule, before.payload(), now).due().orElse(null);
    if (old == null || next == null) {
      return;
    }
    if (next.isBefore(old) && before.schedule().equals(schedule.toString())) {
      LOG.warn(
          "a timer was due at {}, which is far ahead of this instance's clock, and is now due at {}:"
              + " timers={}, key={}. One of the clocks is or was wrong",
          old,
          next,
          keys.name(),
          key);
    } else if (!next.equals(old)
        && ScheduleText.hasLaterStart(before.schedule(), schedule.toString())) {
      LOG.warn(
          "a new start has moved a timer from {} to {}: timers={}, key={}. If the application"
              + " computes the start from the present time, each deployment moves the timer, and it"
              + " may never run. Use a fixed start, or cancel the timer first to start it anew",
          old,
          next,
          keys.name(),
          key);
    }
  }

  /** Removes the dead letter of a timer, if it is the one for this due time. */
  public CompletableFuture<Boolean> dismiss(String key, Instant scheduledAt) {
    return update(key, state -> state.dismissed(scheduledAt))
        .thenApply(before -> before.deadLetter().equals(Optional.of(scheduledAt)));
  }

  /**
   * Corrects all timers whose times a fast clock has stored; see {@link TimerState#rewound}. The
   * result fails if {@code isStopped} becomes true before the last page.
   */
  CompletableFuture<?> rewindAll(Duration backoffMax, BooleanSupplier isStopped) {
    return rewindAfter("", state -> state.rewound(JobClock.now(client), backoffMax), isStopped);
  }

  private CompletableFuture<?> rewindAfter(
      String afterKey, UnaryOperator<TimerState> rewind, BooleanSupplier isStopped) {
    if (isStopped.getAsBoolean()) {
      return ParkingFuture.failedFuture(new CancellationException());
    }
    return list("", afterKey, PAGE_MAX)
        .thenCompose(page -> {
          CompletableFuture<Void> written =
              ParkingFuture.allOf(
                  page.stream()
                      .filter(timer -> !rewind.apply(timer.state()).equals(timer.state()))
                      .map(timer -> update(timer.key(), rewind))
                      .toArray(CompletableFuture<?>[]::new));
          return written.thenCompose(done ->
              page.size() < PAGE_MAX
                  ? written
                  : rewindAfter(page.get(PAGE_MAX - 1).key(), rewind, isStopped)
                      .thenAccept(rest -> {}));
        });
  }

  /** Removes a timer. Completes with the state before the change. */
  public CompletableFuture<TimerState> cancel(String key) {
    return update(key, TimerState::cancelled);
  }

  /** Makes the dead letter of a timer run again. Completes with the state before the change. */
  public CompletableFuture<TimerState> replay(String key) {
    return update(key, TimerState::replayed);
  }

  /** Whether {@link #replay} has an effect on a state. */
  public static boolean canReplay(TimerState state) {
    return !state.replayed().equals(state);
  }

  /** Pauses a timer. Completes with whether it exists. */
  public CompletableFuture<Boolean> pause(String key) {
    return report(update(key, state -> state.withPause(true)), TimerState::isSet);
  }

  /** Ends the pause of a timer. Completes with whether it exists. */
  public CompletableFuture<Boolean> resume(String key) {
    return report(update(key, state -> state.withPause(false)), TimerState::isSet);
  }

  /**
   * Adds a run to a timer. Completes with whether it exists, and fails with {@link
   * IllegalStateException} if it has an additional run already.
   *
   * <p>If a response is lost and the run has ended before the next request, the run is added again.
   * The clock is read only once, so that both have the same due time, as any repeated run has.
   */
  public CompletableFuture<Boolean> runNow(String key) {
    Instant now = JobClock.now(client).truncatedTo(ChronoUnit.MILLIS);
    return report(
        update(key, state -> state.withRunAt(now)),
        before -> {
          if (before.replay().isPresent()) {
            throw new IllegalStateException(
                "the timer %s of %s has an additional run for %s, from runNow or replay, that has not ended; try again after that run"
                    .formatted(
                        Printable.of(key), Printable.of(keys.name()), before.replay().get()));
          }
          return before.isSet();
        });
  }

  /** Derives the result of an update. Cancelling that result stops the update. */
  private static CompletableFuture<Boolean> report(
      CompletableFuture<TimerState> update, Function<TimerState, Boolean> ofStateBefore) {
    CompletableFuture<Boolean> result = update.thenApply(ofStateBefore);
    var _ = result.whenComplete((done, failure) -> update.cancel(false));
    return result;
  }

  /**
   * Counts the timers in one transaction. It covers the whole folders, because the narrower ranges
   * of a queue's count would miss a timer with a past time until its event has arrived.
   */
  public CompletableFuture<TimerCounts> counts() {
    QueueKeys queue = keys.queue();
    KeyRange later = queue.usualItems(ItemPart.LATER);
    Bytes notDue = queue.later(Math.max(0, JobClock.now(client).toEpochMilli()) + 1, "");
    Stream<KeyRange> ranges =
        Stream.of(
            queue.usualItems(ItemPart.READY),
            queue.allTaken(),
            KeyRange.between(later.key(), notDue),
            later,
            keys.allFailed(),
            keys.allPaused());
    return client
        .txn()
        .then(ranges.map(range -> Op.get(range, GetOptions.DEFAULT.withCountOnly())).toList())
        .commit()
        .thenApply(found -> {
          long ready = found.get(0).count(); // It includes the taken timers.
          long taken = found.get(1).count();
          long due = found.get(2).count();
          return new TimerCounts(
              Math.max(0, ready - taken) + due,
              taken,
              found.get(3).count() - due,
              found.get(4).count(),
              found.get(5).count());
        });
  }

  private CompletableFuture<TimerState> update(String key, UnaryOperator<TimerState> change) {
    return new TimerUpdate(client, keys, key, change, new LastCreation()).run();
  }

  public CompletableFuture<Optional<Entry>> get(String key) {
    return client
        .kv()
        .get(keys.state(TimerKeys.requireKey(key)))
        .thenApply(found ->
            found
                .first()
                .map(kv -> new Entry(key, decode(key, kv)))
                .filter(entry -> entry.state().isSet()));
  }

  static TimerState decode(String key, KeyValue stored) {
    return TimerState.decode(stored.value())
        .orElseThrow(() ->
            new IllegalStateException(
                Printable.of(
                    "the timer %s was written by a later release, or %s is foreign data"
                        .formatted(key, stored.key().utf8()))));
  }

  /** Reads a page of the timers whose keys have a prefix, in the order of their keys. */
  public CompletableFuture<List<Entry>> list(String prefix, String afterKey, int count) {
    return new Listing(keys.state(prefix), count, ParkingFuture::completedFuture)
        .after(keys.state(afterKey));
  }

  /** Reads a page as {@link #list} does, but only with the timers that have a dead letter. */
  public CompletableFuture<List<Entry>> deadLetters(String prefix, String afterKey, int count) {
    return new Listing(keys.failed(prefix), count, this::statesOfMarks)
        .after(keys.failed(afterKey));
  }

  private CompletableFuture<List<KeyValue>> statesOfMarks(List<KeyValue> marks) {
    int start = keys.failed("").size();
    return client
        .txn()
        .then(
            marks.stream().map(kv -> Op.get(keys.state(kv.key().substring(start).utf8()))).toList())
        .commit()
        .thenApply(read ->
            IntStream.range(0, marks.size())
                .mapToObj(i -> read.get(i).first())
                .flatMap(Optional::stream)
                .filter(
                    kv -> TimerState.decode(kv.value()).flatMap(TimerState::deadLetter).isPresent())
                .toList());
  }

  /**
   * Fills one page. It may need several reads, because it skips cancelled timers and foreign keys.
   */
  private final class Listing {
    private final KeyRange range;
    private final int count;
    private final Function<List<KeyValue>, CompletableFuture<List<KeyValue>>> toStates;
    private final List<Entry> page = new ArrayList<>();

    Listing(
        Bytes prefix,
        int count,
        Function<List<KeyValue>, CompletableFuture<List<KeyValue>>> toStates) {
      this.range = KeyRange.prefix(prefix);
      this.count = Arguments.requireInRange(count, 1, PAGE_MAX, "count");
      this.toStates = toStates;
    }

    CompletableFuture<List<Entry>> after(Bytes last) {
      Bytes from = Collections.max(List.of(range.key(), KeyOrder.successor(last)));
      if (page.size() == count || !range.contains(from)) {
        return ParkingFuture.completedFuture(List.copyOf(page));
      }
      return client
          .kv()
          .get(KeyRange.between(from, range.rangeEnd()), GetOptions.DEFAULT.withLimit(count))
          .thenCompose(found ->
              toStates
                  .apply(found.kvs())
                  .thenAccept(states -> states.forEach(this::add))
                  .thenCompose(added ->
                      after(found.more() ? found.kvs().getLast().key() : range.rangeEnd())));
    }

    private void add(KeyValue stored) {
      String key = stored.key().substring(keys.state("").size()).utf8();
      TimerState.decode(stored.value())
          .filter(state -> state.isSet() && page.size() < count)
          .ifPresent(state -> page.add(new Entry(key, state)));
    }
  }
}
