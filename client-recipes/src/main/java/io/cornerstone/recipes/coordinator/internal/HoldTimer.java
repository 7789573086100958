package io.cornerstone.recipes.coordinator.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.internal.work.TimeLimit;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops one piece of work that has held a lock for too long. The work keeps the lock until it ends.
 */
public final class HoldTimer implements Registration {
  private static final Logger LOG = LoggerFactory.getLogger(HoldTimer.class);

  private final Context context;
  private final String title;
  private final Duration limit;
  private final TimeLimit timer;
  private final Slot warning = new Slot();
  private volatile boolean hasStopped;

  public HoldTimer(Context context, String title, Duration limit) {
    this.context = context;
    this.title = title;
    this.limit = limit;
    this.timer = new TimeLimit(Environment.of(context.client()));
  }

  /**
   * Starts to measure.
   *
   * @param thread runs the work; null if it has no thread of its own
   * @param stop stops the work without blocking, and returns false if it was stopped before
   */
  public void start(@Nullable Thread thread, BooleanSupplier stop) {
    timer.start(
        limit,
        thread,
        stack -> {
          hasStopped = stop.getAsBoolean();
          if (hasStopped) {
            warn(thread, stack.orElse(null));
          }
        });
  }

  private void warn(@Nullable Thread thread, @Nullable Throwable stack) {
    LOG.warn("{}, and is interrupted", describe(), stack);
    Duration patience = context.lifecycle().closeTimeout();
    warning.put(
        Environment.of(context.client())
            .after(
                patience,
                () ->
                    LOG.warn(
                        "the work under {} is stuck: it still runs {} after its interrupt, and keeps"
                            + " others waiting; CurrentWork.onStop can close what it waits for",
                        title,
                        Durations.text(patience),
                        stackOf(thread))));
  }

  private static @Nullable Throwable stackOf(@Nullable Thread thread) {
    return thread == null ? null : Threads.stackOf(thread);
  }

  private String describe() {
    return "the work under %s has exceeded its hold timeout of %s"
        .formatted(title, Durations.text(limit));
  }

  /** Reports that the work has ended. */
  @Override
  public void close() {
    timer.close();
    warning.close();
  }

  /**
   * Returns the exception for the caller if this timer has stopped the work, or else null. Call it
   * after {@link #close}, on the same thread or after it.
   */
  public @Nullable HoldTimeoutException failure(@Nullable Throwable ofWork) {
    if (!hasStopped) {
      return null;
    }
    HoldTimeoutException failure = new HoldTimeoutException(describe());
    if (ofWork != null) {
      failure.initCause(ofWork);
    }
    return failure;
  }
}
