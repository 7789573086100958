package io.cornerstone.recipes.lock.internal.thread;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.hold.OwnedKey;

/** The work of this process that keeps a caller from a lock, for the message of a timeout. */
public sealed interface LocalObstacle {
  /**
   * Describes the obstacle as a part of a sentence.
   *
   * @param lock is the subject of the sentence, such as "it"
   */
  String describe(String lock, String instanceName);

  static LocalObstacle heldBy(Thread thread) {
    return new Holder(thread);
  }

  /** A thread that holds the lock exclusively. */
  record Holder(Thread thread) implements LocalObstacle {
    @Override
    public String describe(String lock, String instanceName) {
      return "%s is held by %s, in the thread %s".formatted(lock, instanceName, thread.getName());
    }
  }

  /**
   * Work that still occupies the gate of the lock, although its hold is no longer valid.
   *
   * @param work names the work, such as "the thread main"
   */
  record FormerHolder(String work, Hold hold) implements LocalObstacle {
    @Override
    public String describe(String lock, String instanceName) {
      boolean isLost = hold instanceof OwnedKey key && key.loss().isPresent();
      return ("%s is %s, but %s of this process, which held it, has not returned yet;"
              + " this call waits for that, so that the two do not overlap")
          .formatted(lock, isLost ? "lost" : "released or no longer guaranteed", work);
    }
  }
}
