package io.cornerstone.spring;

import io.cornerstone.client.CornerstoneException;
import java.util.concurrent.TimeoutException;

/**
 * A method with {@link UnderLock} did not run, because its lock was not acquired in time. Inside a
 * transaction, {@link io.cornerstone.recipes.CoordinatedAccess} also throws it for a {@code run}
 * that has no timeout.
 */
public final class LockTimeoutException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  /** Takes the message of the cause, which names the lock and its holder. */
  public LockTimeoutException(TimeoutException cause) {
    super(String.valueOf(cause.getMessage()), cause);
  }
}
