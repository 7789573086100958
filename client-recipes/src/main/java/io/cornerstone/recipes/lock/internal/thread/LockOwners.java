package io.cornerstone.recipes.lock.internal.thread;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The threads of this process that hold one lock of the cluster, exclusively or shared.
 *
 * @param <A> one acquisition
 */
public class LockOwners<A> {
  /** Admits one thread that holds this lock alone and exclusively, or contends for that. */
  final FairGate gate = new FairGate(1);

  /** The hold of the work that occupies the gate; null while there is none. Only for messages. */
  volatile @Nullable Hold holdAtGate;

  final Map<Thread, Owner<A>> byThread = new ConcurrentHashMap<>();

  /** What the end of one entry means for the lock in the cluster. */
  enum Exit {
    STAY,
    DOWNGRADE,
    RELEASE
  }

  /**
   * The acquisitions of one thread. Only that thread enters, but another one can undo a {@linkplain
   * KeepableLock#keep kept} entry.
   */
  static final class Owner<A> {
    final Thread thread = Thread.currentThread();
    final A acquisition;

    /** The locks that the thread has taken with this acquisition. They must stay reachable. */
    final List<ThreadLock<A>> locks;

    volatile boolean isExclusive;
    volatile boolean hasPassedGate;

    /** Set when the last entry is undone. The thread must then acquire the lock anew. */
    volatile boolean isOver;

    private int exclusiveCount;
    private int sharedCount;

    /** The timer that looks whether the thread has died; null until it uses the view. */
    @Nullable Slot lifeCheck;

    Owner(A acquisition, boolean isExclusive, boolean hasPassedGate, List<ThreadLock<A>> locks) {
      this.hasPassedGate = hasPassedGate;
      this.locks = locks;
      this.acquisition = acquisition;
      this.isExclusive = isExclusive;
    }

    synchronized void enter(boolean isShared) {
      if (isOver) {
        throw new HoldLostException(
            locks.get(0) + " was released, since its transaction has ended on another thread",
            false);
      }
      count(isShared, 1);
    }

    synchronized boolean hasEntered(boolean isShared) {
      return (isShared ? sharedCount : exclusiveCount) > 0;
    }

    synchronized Exit leave(boolean isShared) {
      count(isShared, -1);
      if (isOver || exclusiveCount > 0 || (sharedCount > 0 && !isExclusive)) {
        return Exit.STAY;
      } else if (sharedCount > 0) {
        isExclusive = false;
        return Exit.DOWNGRADE;
      }
      isOver = true;
      return Exit.RELEASE;
    }

    /** True for only one caller, which must then leave the gate. */
    synchronized boolean giveUpGate() {
      boolean hadPassed = hasPassedGate;
      hasPassedGate = false;
      return hadPassed;
    }

    private void count(boolean isShared, int change) {
      if (isShared) {
        sharedCount += change;
      } else {
        exclusiveCount += change;
      }
    }
  }

  LockOwners() {}
}
