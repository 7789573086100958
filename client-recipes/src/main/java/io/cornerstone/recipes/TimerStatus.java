package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonProperty;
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
  @JsonProperty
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
  @JsonProperty
  public Optional<Instant> nextRun() {
    return state.runAt();
  }

  /** Whether the timer is {@linkplain CoordinatedTimers#pause paused}. */
  public boolean isPaused() {
    return state.isPaused();
  }

  /** The due time of the latest run that has failed for good, until it is replayed or dismissed. */
  @JsonProperty
  public Optional<Instant> deadLetter() {
    return state.deadLetter();
  }

  /** Why the dead letter has failed; without one, the last failure of a run that is retried. */
  @JsonProperty
  public Optional<ItemFailure> lastFailure() {
    return state
        .failure()
        .map(last -> new ItemFailure(last.error(), last.time(), last.worker(), last.delivery()));
  }

  /** For Jackson, like the following methods. One bad payload must break no list. */
  @JsonProperty
  private @Nullable T getPayload() {
    try {
      return payload();
    } catch (Exception _) { // A codec in Kotlin can throw any.
      return null;
    }
  }

  @JsonProperty
  private @Nullable String getPayloadError() {
    try {
      var _ = payload();
      return null;
    } catch (Exception e) {
      return e.toString();
    }
  }

  /** The text is not parsed, since this JVM may not know its zone. */
  @JsonProperty
  private String getSchedule() {
    return state.schedule();
  }

  @Override
  public String toString() {
    return "TimerStatus[" + key + ", " + state.schedule() + (isPaused() ? ", paused]" : "]");
  }
}
