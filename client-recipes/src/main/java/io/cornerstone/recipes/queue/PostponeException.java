package io.cornerstone.recipes.queue;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;

/**
 * Thrown by the handler of a queue or of timers to put its item off without using up an attempt,
 * for example at a rate limit. The item comes again after the delay, with the same number of
 * deliveries. No error is stored or logged. Nothing limits how often an item is postponed.
 *
 * <p>That also holds if this exception is a cause of the one that the handler throws, unless a
 * {@link PermanentFailureException} wraps it. It has no effect after the handler was interrupted
 * for its timeout, a lost item or a shutdown. For other work, such as a job, it is an ordinary
 * failure.
 *
 * @see Delivery#postpone
 */
public class PostponeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Duration delay;

  /**
   * Creates an exception that postpones the item.
   *
   * @param delay a negative one counts as zero
   */
  public PostponeException(Duration delay) {
    super("postponed by " + Durations.text(Arguments.atLeastZero(delay)));
    this.delay = Arguments.atLeastZero(delay);
  }

  /** The time after which the item comes again; not negative. */
  public final Duration delay() {
    return delay;
  }
}
