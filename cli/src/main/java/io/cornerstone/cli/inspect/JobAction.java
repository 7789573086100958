package io.cornerstone.cli.inspect;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.operator.JobControl;

/** What an operator can do with a job. */
public enum JobAction {
  RUN,
  PAUSE,
  RESUME,
  /** Interrupts one run, which is then neither repeated nor retried. */
  STOP,
  /** Takes the job from one run that is stuck. */
  GIVE_UP,
  /** Deletes the state and the history of a job that no instance has. */
  DELETE;

  /** Whether it is meant for one run, and so needs the token of that run. */
  public boolean isForRun() {
    return this == STOP || this == GIVE_UP;
  }

  /**
   * Returns false if there is no such job or run, if the run to give up is not stuck, or if an
   * instance has the job to delete. Blocks.
   *
   * @param runToken of the run that the operator has seen; ignored unless {@link #isForRun}
   */
  public boolean apply(Client client, RecipeId job, long runToken) {
    JobControl store = new JobControl(client, job.jobKeys());
    return Reads.await(
        switch (this) {
          case RUN -> store.runNow();
          case PAUSE -> store.pause();
          case RESUME -> store.resume();
          case STOP -> store.stop(runToken);
          case GIVE_UP -> store.giveUp(runToken);
          case DELETE -> store.delete();
        });
  }
}
