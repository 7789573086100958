package io.cornerstone.recipes.internal.work;

import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.Optional;

/** Says how a {@link Task} has ended. The recipe that has started it says what follows. */
public sealed interface WorkEnd {
  /** The work is complete. */
  record Returned() implements WorkEnd {}

  /** The handler of an item or a timer has asked for another attempt after a delay. */
  record Postponed(Duration delay) implements WorkEnd {}

  /**
   * The work has thrown on a healthy instance, has exceeded a timeout, or has got no thread.
   *
   * @param context is the MDC for the log line about the failure, which so gets the trace of the
   *     work
   * @param isTimeout is true if a timeout has stopped the work. The failure then describes that
   *     timeout
   */
  record Failed(Throwable failure, LogContext context, boolean isTimeout) implements WorkEnd {
    public Failed(Throwable failure, LogContext context) {
      this(failure, context, false);
    }
  }

  /**
   * The work may be incomplete, and that is not its fault.
   *
   * @param thrown is the exception of the work
   * @param holdLoss is the exception of the hold, if that was not certain. Its cause is {@code
   *     thrown}
   */
  record CutOff(Cause cause, Optional<Throwable> thrown, Optional<Throwable> holdLoss)
      implements WorkEnd {
    public static final CutOff NOT_BEGUN =
        new CutOff(Cause.NOT_BEGUN, Optional.empty(), Optional.empty());

    /** Stands for work that was told to stop, when nothing else is known about its end. */
    static final CutOff STOPPED = new CutOff(Cause.INTERRUPTED, Optional.empty(), Optional.empty());

    public boolean hasBegun() {
      return cause != Cause.NOT_BEGUN;
    }

    /** Whether the work was stopped while its hold was still certain, as closing does. */
    public boolean isShutdown() {
      return holdLoss.isEmpty();
    }

    /** Returns what the work has thrown, unless it has only passed on its interrupt or the loss. */
    public Optional<Throwable> fault() {
      return thrown.filter(failure ->
          Failures.causes(failure)
              .noneMatch(
                  one -> one instanceof InterruptedException || one instanceof HoldLostException));
    }
  }

  /** Says why work was cut off. If several causes apply, the first counts. */
  enum Cause {
    /** The work was not called, because it was stopped or had no certain hold before its start. */
    NOT_BEGUN,
    /** The hold was not certain until the end, or was handed over. */
    HOLD_LOST,
    /** The work was interrupted, so it may have returned before it was complete. */
    INTERRUPTED,
    /**
     * The work has thrown during a shutdown. It has probably lost something that it needs, such as
     * a pool of connections.
     */
    THREW_AT_SHUTDOWN
  }
}
