package io.cornerstone.recipes;

import java.time.Instant;

/**
 * One run of a {@linkplain CoordinatedTimers timer}. Thread-safe.
 *
 * @param <T> the type of the payload
 */
public interface TimerRun<T> {
  /** The key with which the timer was set. */
  String key();

  /** The payload. Decoded in each call, which throws the exception of the codec if it fails. */
  T payload();

  /**
   * The due time; after an outage or a pause, the first one that was missed. For {@link
   * CoordinatedTimers#runNow}, it is the time of that call. Retries and replays have the same, so
   * together with the key it can identify the work.
   */
  Instant scheduledAt();

  /** 1 for the first run of a due time, and one more for each retry. */
  int attempt();

  /**
   * What excludes other runs of this key until the handler returns. A transaction that it guards
   * has no effect once another run may have started. Only the coordinator can release it.
   */
  CoordinatedHold hold();
}
