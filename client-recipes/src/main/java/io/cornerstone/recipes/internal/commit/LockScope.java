package io.cornerstone.recipes.internal.commit;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The open transaction of the calling thread, as far as it keeps the locks of its work. */
public interface LockScope {
  /** A lock that lasts until the transaction has ended. */
  interface Kept {
    /** Throws if the transaction must not commit, because the lock was lost. */
    void requireHeld();

    /** Called once, on the thread that ends the transaction. Does not throw. */
    void release();
  }

  /** Limits a wait that has no limit, since locks that are kept can deadlock. */
  Duration waitLimit();

  /** What a caller gets when the {@link #waitLimit} has passed. */
  RuntimeException late(TimeoutException timeout);

  /** Calls {@code keep} unless the transaction already keeps a lock with an equal identity. */
  void keep(Object identity, Supplier<Kept> keep);
}
