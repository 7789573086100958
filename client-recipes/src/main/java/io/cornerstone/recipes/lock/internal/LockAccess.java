package io.cornerstone.recipes.lock.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatedAccess;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link CoordinatedAccess} that its public API lacks. That class registers the
 * implementation when it is initialized.
 */
public abstract class LockAccess {
  private static volatile @Nullable LockAccess instance;

  /** Called once, by {@link CoordinatedAccess}. */
  public static void register(LockAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link CoordinatedAccess} has not been used yet. */
  public static LockAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(CoordinatedAccess.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("CoordinatedAccess is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /** The same lock or permits, for work that has no thread of its own. */
  public abstract AsyncLock withoutThread(CoordinatedAccess access);

  /** The same lock, which the transaction of a caller does not keep. */
  public abstract CoordinatedAccess ignoringTransactions(CoordinatedAccess access);

  /** Keeps a lock that the calling thread holds, until any thread closes the result, once. */
  public abstract Registration keep(CoordinatedAccess access);
}
