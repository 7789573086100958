package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;
import java.util.Optional;

/** Options of a {@linkplain Coordinator#schedule job}. Immutable; start from {@link #DEFAULT}. */
public final class JobOptions {
  /** No timeout, no retry, five repeats after a cut-off, and one run for missed times. */
  public static final JobOptions DEFAULT =
      new JobOptions(Optional.empty(), Optional.empty(), 0, Duration.ZERO, 5, 1);

  private static final int CATCH_UP_MAX = 1_000;
  private static final Duration RETRY_DELAY_MAX = Duration.ofDays(365);

  private final Optional<Duration> timeout;
  private final Optional<Duration> giveUpAfter;
  private final int retries;
  private final Duration retryDelay;
  private final int repeats;
  private final int catchUp;

  private JobOptions(
      Optional<Duration> timeout,
      Optional<Duration> giveUpAfter,
      int retries,
      Duration retryDelay,
      int repeats,
      int catchUp) {
    this.timeout = timeout;
    this.giveUpAfter = giveUpAfter;
    this.retries = retries;
    this.retryDelay = retryDelay;
    this.repeats = repeats;
    this.catchUp = catchUp;
  }

  /**
   * Interrupts a run after this time, and counts it as failed. If the work ignores the interrupt,
   * the run is {@linkplain JobStatus#isStuck stuck}, and keeps the job until the work returns.
   * {@link CurrentWork#onStop} can end such work.
   */
  public JobOptions withTimeout(Duration timeout) {
    return new JobOptions(
        Optional.of(Arguments.requireTimeout(timeout)),
        giveUpAfter,
        retries,
        retryDelay,
        repeats,
        catchUp);
  }

  /**
   * {@linkplain CoordinatedJob#giveUp Gives up} a run that is still stuck this long after its
   * timeout or stop. The next run can then start beside it. By default, only an operator does that.
   * While two runs that were given up still hang on an instance, that instance starts no further
   * run of the job.
   *
   * <p>This also limits how long an instance waits for a run of its own that has outlasted its
   * session.
   */
  public JobOptions withGiveUpAfter(Duration time) {
    Optional<Duration> after = Optional.of(Arguments.requirePositive(time, "time"));
    return new JobOptions(timeout, after, retries, retryDelay, repeats, catchUp);
  }

  /**
   * Retries a run that throws or times out, at most this often for one due time. Later due times
   * wait for the retries.
   *
   * @param delay before each retry; from zero to 365 days
   */
  public JobOptions withRetries(int retries, Duration delay) {
    if (requireNonNull(delay, "delay").isNegative() || delay.compareTo(RETRY_DELAY_MAX) > 0) {
      throw new IllegalArgumentException(
          "delay must be from zero to 365 days: " + Durations.text(delay));
    }
    return new JobOptions(
        timeout,
        giveUpAfter,
        Arguments.requireNotNegative(retries, "retries"),
        delay,
        repeats,
        catchUp);
  }

  /**
   * Repeats a run that a crash or a lost session has cut off, at most this often for one due time.
   * Use 0 for work that must not start twice; not even a shutdown then leads to a repeat.
   *
   * <p>A run that a shutdown cuts off, or that throws during a shutdown, is repeated without using
   * up a repeat or a retry. That holds until the job's next time is due, or for a day from {@link
   * JobRun#scheduledAt} if it has none. Later shutdowns count as crashes do, and so does a run that
   * calls {@code System.exit} on its own thread.
   */
  public JobOptions withRepeats(int repeats) {
    return new JobOptions(
        timeout,
        giveUpAfter,
        retries,
        retryDelay,
        Arguments.requireNotNegative(repeats, "repeats"),
        catchUp);
  }

  /**
   * Sets how many missed times still run: the latest ones, oldest first. A time is missed if it
   * passes while all instances are down, the job is paused, or an earlier run has not ended.
   *
   * @param runs from 0 to 1,000
   */
  public JobOptions withCatchUp(int runs) {
    Arguments.requireInRange(runs, 0, CATCH_UP_MAX, "runs");
    return new JobOptions(timeout, giveUpAfter, retries, retryDelay, repeats, runs);
  }

  /** See {@link #withTimeout}. */
  public Optional<Duration> timeout() {
    return timeout;
  }

  /** See {@link #withGiveUpAfter}. */
  public Optional<Duration> giveUpAfter() {
    return giveUpAfter;
  }

  /** See {@link #withRetries}. */
  public int retries() {
    return retries;
  }

  /** See {@link #withRetries}. */
  public Duration retryDelay() {
    return retryDelay;
  }

  /** See {@link #withRepeats}. */
  public int repeats() {
    return repeats;
  }

  /** See {@link #withCatchUp}. */
  public int catchUp() {
    return catchUp;
  }
}
