package io.cornerstone.recipes.internal.thread;

import io.cornerstone.recipes.Hold;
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

  /** The acquisitions of one thread. Only that thread changes it. */
  static final class Owner<A> {
    final Thread thread = Thread.currentThread();
    final A acquisition;

    /** The locks that the thread has taken with this acquisition. They must stay reachable. */
    final List<ThreadLock<A>> locks;

    volatile boolean isExclusive;
    boolean hasPassedGate;
    int exclusiveCount;
    int sharedCount;

    /** The timer that looks whether the thread has died; null until it uses the view. */
    @Nullable Slot lifeCheck;

    Owner(A acquisition, boolean isExclusive, boolean hasPassedGate, List<ThreadLock<A>> locks) {
      this.hasPassedGate = hasPassedGate;
      this.locks = locks;
      this.acquisition = acquisition;
      this.isExclusive = isExclusive;
    }

    void count(boolean isShared, int change) {
      if (isShared) {
        sharedCount += change;
      } else {
        exclusiveCount += change;
      }
    }
  }

  LockOwners() {}
}
