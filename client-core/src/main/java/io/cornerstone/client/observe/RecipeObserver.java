package io.cornerstone.client.observe;

import java.time.Duration;
import java.util.Optional;

/**
 * Also observes the recipes that run on a client; see {@link io.cornerstone.client.Client#observe}.
 * The methods run on the callback executor, one at a time, and their exceptions are logged.
 *
 * <p>A kind is {@code lock}, {@code read-write-lock}, {@code semaphore}, {@code election}, {@code
 * queue}, {@code job}, {@code partitions}, {@code rate-limiter} or {@code once}. Later versions can
 * add kinds, outcomes and causes. A name is that of the recipe, and an application can have any
 * number of them.
 */
public interface RecipeObserver extends ClientObserver {
  /**
   * Called when a request for a lock, a permit or a leadership has ended.
   *
   * @param outcome {@code acquired}; {@code busy} for an attempt that does not wait; {@code
   *     abandoned} after a timeout or a cancellation; or {@code failed}
   */
  default void waitEnded(String kind, String name, Duration waited, String outcome) {}

  /** Called when a candidate on this client starts to campaign, also again after each term. */
  default void campaignStarted(String election) {}

  /**
   * Called when a candidate on this client has entered an election. It counts as one also while the
   * cluster cannot be reached. One call of {@link #candidateLeft} follows.
   */
  default void candidateEntered(String election) {}

  /** Called when a candidate has been closed, or a single campaign has its result. */
  default void candidateLeft(String election) {}

  /** Called when a hold has begun. One call of {@link #holdEnded} follows. */
  default void holdBegan(String kind, String name) {}

  /**
   * Called when a hold has ended.
   *
   * @param lossCause such as {@code SESSION_ENDED}; empty if the hold was released
   */
  default void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {}

  /** Called when a candidate on this client has become the leader: in one process per change. */
  default void leaderChanged(String election) {}

  /**
   * Called when a job, a handler or a task is complete or has failed. Work fails at the moment of
   * its timeout, even if it still runs. Each run causes one call of this method or of {@link
   * #handlerCutOff}, unless it has postponed its item or timer.
   */
  default void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {}

  /**
   * Called when a job, a handler or a task has ended because it had to stop through no fault of its
   * own: in a shutdown, in a hand-over, on request, or because its hold was no longer certain.
   */
  default void handlerCutOff(String kind, String name, Duration took) {}

  /**
   * Called every ten seconds for each queue that an open object has put to or taken from, for at
   * most 100 names at a time. Each measurement costs a few reads.
   */
  default void queueMeasured(String name, QueueDepth depth) {}

  /**
   * Called after each {@link #queueMeasured}, with an age that leaves out the taken items.
   *
   * @param longestWait the time since the oldest waiting item became due; zero without such an item
   */
  default void backlogMeasured(String name, Duration longestWait) {}

  /**
   * Called every ten seconds for each job that a coordinator on this client has scheduled. It costs
   * no request.
   *
   * @param sinceSuccess the age of the last success on any instance; without one, the age of the
   *     job
   */
  default void jobMeasured(String name, Duration sinceSuccess) {}

  /**
   * Called after each {@link #jobMeasured}.
   *
   * @param overdue the time since the first due time that no success has followed; zero if there is
   *     none
   */
  default void jobDelayMeasured(String name, Duration overdue) {}
}
