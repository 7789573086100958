package io.cornerstone.recipes.internal.thread;

import io.cornerstone.recipes.internal.FairGate;
import io.cornerstone.recipes.internal.Slot;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The threads of this process that hold one lock of the cluster, exclusively or shared.
 *
 * @param <A> one acquisition
 */
public class LockOwners<A> {
  /** Admits the one thread that holds the lock exclusively, or contends for that. */
  final FairGate gate = new FairGate(1);

  final Map<Thread, Owner<A>> byThread = new ConcurrentHashMap<>();

  /** The acquisitions of one thread. Only that thread changes it. */
  static final class Owner<A> {
    final Thread thread = Thread.currentThread();
    final A acquisition;
    final boolean isExclusive;
    int exclusiveCount;
    int sharedCount;

    /** The timer that looks whether the thread has died; null until it uses the view. */
    @Nullable Slot lifeCheck;

    Owner(A acquisition, boolean isExclusive) {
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
