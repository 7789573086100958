package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.context.Execution;

/** The job, handler, task or work under a {@linkplain Hold#call hold} on the calling thread. */
public final class CurrentWork {
  private CurrentWork() {}

  /**
   * Closes a resource when this work is told to stop. That ends a call which ignores the interrupt,
   * such as a read from a socket or a JDBC query.
   *
   * <pre>{@code
   * CurrentWork.onStop(statement::cancel);
   * statement.execute();
   * }</pre>
   *
   * <p>The resource is closed at most once, on another thread, and at once if the work was stopped
   * before. Its exception is logged. Outside any work, as in a unit test, this call does nothing.
   *
   * <p>On a virtual thread, the interrupt waits until the resource is closed, for at most 250 ms.
   * It would otherwise close the socket first, and a driver would then skip the cancel.
   *
   * @return forgets the resource, as the end of the work does. Close it in a long loop
   */
  @CanIgnoreReturnValue
  public static Registration onStop(AutoCloseable resource) {
    return Execution.closeOnStop(requireNonNull(resource, "resource"));
  }
}
