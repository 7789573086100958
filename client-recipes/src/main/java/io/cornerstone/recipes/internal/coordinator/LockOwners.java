package io.cornerstone.recipes.internal.coordinator;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The threads of this process that hold one lock of the cluster, exclusively or shared. */
public class LockOwners {
  /** Held by the one thread that holds the lock exclusively, or contends for that. */
  final ReentrantLock local = new ReentrantLock(true);

  private final Map<Thread, Owner> owners = new ConcurrentHashMap<>();
  private final Set<Owner> held;

  /** The acquisitions of one thread. Only that thread uses it. */
  public final class Owner {
    final Tenure tenure;
    final boolean isExclusive;
    private int exclusiveCount;
    private int sharedCount;

    private Owner(Tenure tenure, boolean isExclusive) {
      this.tenure = tenure;
      this.isExclusive = isExclusive;
    }

    boolean holds(boolean isShared) {
      return (isShared ? sharedCount : exclusiveCount) > 0;
    }

    void count(boolean isShared, int change) {
      if (isShared) {
        sharedCount += change;
      } else {
        exclusiveCount += change;
      }
    }

    /** Undoes one acquisition. After the last one, releases the lock and returns true. */
    boolean leave(boolean isShared) {
      count(isShared, -1);
      if (sharedCount + exclusiveCount > 0) {
        return false;
      }
      owners.remove(Thread.currentThread());
      held.remove(this);
      try {
        tenure.close();
      } finally {
        if (isExclusive) {
          local.unlock();
        }
      }
      return true;
    }
  }

  /**
   * @param held keeps the owners of all locks reachable, and through them the locks
   */
  LockOwners(Set<Owner> held) {
    this.held = held;
  }

  /** The calling thread, if it holds the lock. */
  @Nullable Owner current() {
    return owners.get(Thread.currentThread());
  }

  /** Makes the calling thread an owner. An exclusive one must hold the local lock. */
  Owner add(Tenure tenure, boolean isExclusive) {
    Owner owner = new Owner(tenure, isExclusive);
    owners.put(Thread.currentThread(), owner);
    held.add(owner);
    return owner;
  }
}
