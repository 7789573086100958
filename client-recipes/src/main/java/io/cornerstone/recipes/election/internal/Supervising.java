package io.cornerstone.recipes.election.internal;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.internal.work.Runner;

/**
 * A leader task of ours that only starts and stops work on other threads; see {@link
 * Runner#supervisingTasks}.
 */
public interface Supervising extends CoordinatedHold.Work<Exception> {
  /** Gives a lambda this type. */
  static Supervising of(Supervising task) {
    return task;
  }
}
