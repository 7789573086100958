package io.cornerstone.recipes.lock.internal.thread;

import java.util.List;

/**
 * A reentrant lock, which its thread can keep beyond the call that has acquired it.
 *
 * @param <A> one acquisition
 */
public interface KeepableLock<A> extends BlockingLock<A> {
  /** An entry that outlasts the call which has made it. */
  interface KeptEntry {
    /** Undoes the entry, once and on any thread. Returns false if its hold was lost before. */
    boolean leave();
  }

  /** Enters the lock, which the calling thread holds, once more. Sends no request. */
  List<KeptEntry> keep();
}
