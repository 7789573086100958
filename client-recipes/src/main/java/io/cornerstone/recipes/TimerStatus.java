package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonValue;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@linkplain CoordinatedTimers timer} as it was read. Immutable.
 *
 * <p>Jackson writes a property for each accessor, and the schedule as its text. If the codec fails,
 * {@code payload} is null, and {@code payloadError} has the exception.
 *
 * @param <T> the type of the payload
 */
public final class TimerStatus<T> {
  private final String key;
  private final TimerState state;
  private final Codec<T> codec;

  TimerStatus(TimerStore.Entry entry, Codec<T> codec) {
    this.key = entry.key();
    this.state = entry.state();
    this.codec = codec;
  }

  /** The key with which the timer was set. */
  public String key() {
    return key;
  }

  /** The payload. Decoded in each call, which throws the exception of the codec if it fails. */
  public T payload() {
    return codec.decode(state.payload());
  }

  /**
   * The schedule.
   *
   * @throws IllegalArgumentException if this JVM does not know its zone, or this release its form
   */
  public Schedule schedule() {
    return ScheduleText.parse(state.schedule());
  }

  /**
   * The due time of the run that is under way, is being retried, or comes next. Empty if only a
   * dead letter is left. A paused timer keeps its due time, which can therefore be in the past.
   */
  public Optional<Instant> nextRun() {
    return state.runAt();
  }

  /** Whether the timer is {@linkplain CoordinatedTimers#pause paused}. */
  public boolean isPaused() {
    return state.isPaused();
  }

  /** The due time of the latest run that has failed for good, until it is replayed or dismissed. */
  public Optional<Instant> deadLetter() {
    return state.deadLetter();
  }

  /** Why the dead letter has failed; without one, the last failure of a run that is retried. */
  public Optional<ItemFailure> lastFailure() {
    return state
        .failure()
        .map(last -> new ItemFailure(last.error(), last.time(), last.worker(), last.delivery()));
  }

  /** Generic, so that Jackson writes the type id of a payload whose type a caller declares. */
  private record Json<T>(
      String key,
      @Nullable T payload,
      @Nullable String payloadError,
      String schedule,
      Optional<Instant> nextRun,
      boolean isPaused,
      Optional<Instant> deadLetter,
      Optional<ItemFailure> lastFailure) {}

  /** Does not throw, so that one timer with a bad payload or an unknown zone breaks no list. */
  @JsonValue
  private Json<T> json() {
    T payload = null;
    String payloadError = null;
    try {
      payload = payload();
    } catch (Exception e) { // A codec in Kotlin can throw any.
      payloadError = e.toString();
    }
    return new Json<>(
        key,
        payload,
        payloadError,
        state.schedule(),
        nextRun(),
        isPaused(),
        deadLetter(),
        lastFailure());
  }

  @Override
  public String toString() {
    return "TimerStatus[" + key + ", " + state.schedule() + (isPaused() ? ", paused]" : "]");
  }
}
