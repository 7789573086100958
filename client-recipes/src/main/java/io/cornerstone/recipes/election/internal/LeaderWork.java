package io.cornerstone.recipes.election.internal;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import java.util.concurrent.CompletableFuture;

/** What a leader does in each term of a {@link LeaderLoop}. */
public interface LeaderWork {
  /** Makes the execution for one term, which the instance may or may not win. */
  Execution prepare(Tasks tasks, String name, LeaderLoop.Term term);

  /** Code that needs the leadership. */
  interface Code {
    void run(LeaderLoop.Term term) throws Exception;
  }

  /**
   * The work of one term. Its methods do not block. All of them except {@link #start} may be called
   * more than once.
   */
  interface Execution {
    /** Completes when the work has ended and that is logged. */
    CompletableFuture<WorkEnd> start();

    /** Whether the work was told to stop, also by its hold. */
    boolean isToldToEnd();

    /** Asks the work to end at once. */
    void interrupt();

    /** Asks the work to end as it does when it is closed. */
    default void stop() {
      interrupt();
    }

    /** Stops work that has asked for its own resignation, which {@link #stop} lets run on. */
    default void stopCaller() {}

    /** Whether the work will never end, because it has called {@code System.exit}. */
    boolean isThreadGone();
  }

  /** The instance leads for as long as the task runs. */
  static LeaderWork ofTask(Context context, Code code) {
    Once warnings = new Once(1);
    return (tasks, name, term) ->
        new LeaderExecutions.OfTask(
            Environment.of(context.client()), tasks, name, term, code, warnings);
  }

  /** As {@link #ofTask}, but a stop lets the loop run on until it next sleeps. */
  static LeaderWork ofLoop(Code code) {
    return (tasks, name, term) -> new LeaderExecutions.OfLoop(tasks, name, term, code);
  }

  /** The instance leads from one callback to the other. */
  static LeaderWork ofCallbacks(Context context, Code onElected, Code onRevoked) {
    return (tasks, name, term) ->
        new LeaderExecutions.OfCallbacks(context, tasks, name, term, onElected, onRevoked);
  }
}
