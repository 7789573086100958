package io.cornerstone.client.internal.callback;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.TimerThread;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls that a thread starts complete on another executor than the callback executor.
 *
 * <p>This is a state of the thread, not an argument, because it must pass through the public
 * interfaces of views and of the user's wrappers. It is no scoped value: the calls of a subtask
 * that a wrapper forks would then complete on the thread that waits for the subtask.
 */
public record Redirect(Executor callbacks, Executor target) {
  private static final ThreadLocal<@Nullable Redirect> CURRENT = new ThreadLocal<>();

  /** Applies to the calling thread until the result is closed. */
  public Registration enter() {
    Redirect before = CURRENT.get();
    CURRENT.set(this);
    return () -> CURRENT.set(before);
  }

  /** As {@link Environment#delayed}, for the next step of a call that this thread has started. */
  public static Executor delayed(Duration delay, Executor callbacks) {
    Environment environment = Environment.around(callbacks);
    Executor target = resolve(callbacks);
    return task ->
        environment.timer(delay, () -> TimerThread.runOutside(() -> target.execute(task)));
  }

  /** Returns the executor that takes the place of this one on the calling thread. */
  static Executor resolve(Executor executor) {
    Redirect current = CURRENT.get();
    return current != null && current.callbacks.equals(executor) ? current.target : executor;
  }
}
