package io.cornerstone.recipes.internal.work;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.work.WorkEnd.Cause;
import io.cornerstone.recipes.internal.work.WorkEnd.CutOff;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a piece of work has ended. Tasks, locks and annotated methods all report their facts
 * here, so they follow one rule. The first line that applies counts.
 *
 * <pre>
 * a timeout has stopped the work                 Failed, even if the work has returned
 * the hold was not certain until the end         CutOff
 * the work was interrupted                       CutOff, even if the work has returned
 * the work has thrown since a shutdown began     CutOff
 * the work has thrown                            Failed
 * the work has returned                          Returned
 * </pre>
 */
public final class Judge {
  private @Nullable Throwable timeout;
  private @Nullable Throwable holdLoss;
  private @Nullable Throwable thrown;
  private @Nullable LogContext context;
  private boolean wasInterrupted;
  private boolean isClosing;

  /** Notes the exception that stands for a timeout, or null if no timeout has stopped the work. */
  @CanIgnoreReturnValue
  public Judge timeout(@Nullable Throwable timeout) {
    this.timeout = timeout;
    return this;
  }

  /** Notes what the watchdog of the hold has thrown, or null if the hold was certain. */
  @CanIgnoreReturnValue
  public Judge holdLoss(@Nullable Throwable holdLoss) {
    this.holdLoss = holdLoss;
    return this;
  }

  @CanIgnoreReturnValue
  public Judge interrupted(boolean wasInterrupted) {
    this.wasInterrupted = wasInterrupted;
    return this;
  }

  @CanIgnoreReturnValue
  Judge closing(boolean isClosing) {
    this.isClosing = isClosing;
    return this;
  }

  /** Notes what the work has thrown, or null if it has returned, and the MDC that it had then. */
  @CanIgnoreReturnValue
  Judge thrown(@Nullable Throwable thrown, LogContext context) {
    this.thrown = thrown;
    this.context = context;
    return this;
  }

  WorkEnd decide() {
    if (timeout != null) {
      return new WorkEnd.Failed(timeout, logContext(), true);
    } else if (holdLoss != null) {
      return cutOff(Cause.HOLD_LOST);
    } else if (wasInterrupted) {
      return cutOff(Cause.INTERRUPTED);
    } else if (thrown == null) {
      return new WorkEnd.Returned();
    }
    return isClosing ? cutOff(Cause.THREW_AT_SHUTDOWN) : new WorkEnd.Failed(thrown, logContext());
  }

  private CutOff cutOff(Cause cause) {
    return new CutOff(cause, Optional.ofNullable(thrown), Optional.ofNullable(holdLoss));
  }

  private LogContext logContext() {
    return context != null ? context : LogContext.ofThisThread();
  }

  /**
   * Returns the exception that a caller who waits for the work gets in place of its result. It is
   * empty if the work is complete.
   */
  public Optional<Throwable> objection() {
    WorkEnd end = decide();
    if (end instanceof WorkEnd.Failed failed) {
      return Optional.of(failed.failure());
    } else if (end instanceof CutOff cutOff) {
      return cutOff
          .holdLoss()
          .or(() -> Optional.of(new InterruptedException("the coordinator has stopped the work")));
    }
    return Optional.empty();
  }

  /** Throws the {@link #objection}, if there is one. The timeout and the loss must be unchecked. */
  public void requireComplete() throws InterruptedException {
    Throwable objection = objection().orElse(null);
    if (objection != null) {
      Throwables.throwIfInstanceOf(objection, InterruptedException.class);
      throw (RuntimeException) objection;
    }
  }
}
