package io.cornerstone.recipes.lock.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.hold.LossAtRelease;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.TimeLimit;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work under a lock or permits, which has a caller. This class enforces the hold
 * timeout, and says what that caller gets. The work keeps the lock until it ends.
 */
public final class LockedRun implements Registration {
  private static final Log LOG = Log.of(LockedRun.class);

  private final Context context;
  private final String title;
  private final @Nullable Duration limit;
  private final TimeLimit timer;
  private final Slot warning = new Slot();
  private volatile @Nullable Execution execution;

  /** The work's hold. It is null if the work has not begun, or has released the hold itself. */
  private volatile @Nullable Hold held;

  private volatile @Nullable HoldLostException lossAtRelease;

  /**
   * @param limit is the hold timeout, if there is one
   */
  public LockedRun(Context context, String title, @Nullable Duration limit) {
    this.context = context;
    this.title = title;
    this.limit = limit;
    this.timer = new TimeLimit(Environment.of(context.client()));
  }

  /** Reports that the work begins. */
  public void begin(Execution run, Hold hold) {
    execution = run;
    held = hold;
    if (limit != null) {
      timer.start(
          limit,
          run,
          stack -> {
            if (hold.isHeld()) { // Otherwise the work has released the lock, or has lost it.
              run.stop(Reason.TIMEOUT);
              warn(run, stack.orElse(null));
            }
          });
    }
  }

  private void warn(Execution run, @Nullable Throwable stack) {
    String effect =
        stack == null
            ? "a coroutine is cancelled, but nothing stops a future or a Mono"
            : "its thread is interrupted";
    LOG.warn("{}, and keeps others waiting until it ends; {}", describe(), effect, stack);
    Duration patience = context.lifecycle().closeTimeout();
    warning.put(run.reportIfStuck(patience, () -> warnOfStuck(run, patience)));
  }

  private void warnOfStuck(Execution run, Duration patience) {
    LOG.warn(
        "the work under {} is stuck: it still runs {} after its timeout, and keeps"
            + " others waiting; CurrentWork.onStop can close what it waits for",
        title,
        Durations.text(patience),
        run.stack().orElse(null));
  }

  private String describe() {
    return "the work under %s has exceeded its hold timeout of %s"
        .formatted(title, Durations.text(requireNonNull(limit)));
  }

  /** Reports that the work has ended. */
  @Override
  public void close() {
    timer.close();
    warning.close();
    Hold hold = held;
    if (hold != null && !hold.isHeld()) { // If it is lost instead, its watchdog reports that.
      held = null;
    }
  }

  /** Whether the work has run, and still had its hold when it ended. */
  boolean hasEndedUnderHold() {
    return held != null;
  }

  /** Whether the watchdog of the hold has stopped the work. */
  boolean isLost() {
    Execution run = execution;
    return run != null && run.has(Reason.HOLD_LOST);
  }

  /** Reports that the release after the work has found the hold gone. */
  public void noteLossAtRelease() {
    Hold hold = held;
    if (hold != null && !LossAtRelease.hasSessionEnded(hold)) {
      lossAtRelease = LossAtRelease.failure(hold);
    }
  }

  /**
   * Returns what the caller gets in place of the outcome of the work, if anything. A loss comes
   * first, because the other two exceptions say that no other holder has run meanwhile.
   *
   * @param thrown is the exception of the watchdog of the hold, or else that of the work
   */
  public Optional<Throwable> objection(@Nullable Throwable thrown) {
    Execution run = execution;
    HoldLostException lost = lossAtRelease;
    if (thrown instanceof HoldLostException) {
      return Optional.of(thrown);
    } else if (run == null || !run.isStopped()) {
      return thrown == null ? Optional.ofNullable(lost) : Optional.empty();
    } else if (lost != null) {
      return Optional.of(thrown == null ? lost : lost.initCause(thrown));
    } else if (run.has(Reason.TIMEOUT)) {
      Throwable late = new HoldTimeoutException(describe());
      return Optional.of(thrown == null ? late : late.initCause(thrown));
    }
    return Optional.of(new InterruptedException("the coordinator has stopped the work"));
  }
}
