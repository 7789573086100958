package io.cornerstone.recipes;

import io.cornerstone.recipes.election.internal.LeaderLoop;
import io.cornerstone.recipes.election.internal.LeaderWork;
import io.cornerstone.recipes.election.internal.Supervising;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.work.Runner;
import io.cornerstone.recipes.internal.work.Tasks;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * A listener, a task or a periodic job of a {@link Coordinator}, which works on one instance at a
 * time. Thread-safe.
 *
 * <pre>{@code
 * LeaderTask task = coordinator.lead("leaders/consumer", new LeaderTask.Listener() {
 *   public void onElected(CoordinatedHold hold) { consumer.start(); }
 *   public void onRevoked(CoordinatedHold hold) { consumer.stop(); }
 * });
 * }</pre>
 */
public final class LeaderTask implements AutoCloseable {
  private final LeaderLoop loop;

  /**
   * Starts something when this instance becomes the leader, and stops it afterwards. The two calls
   * alternate and never overlap. They run on threads of the coordinator, and may block.
   */
  public interface Listener {
    /**
     * This instance leads from now on, until {@link #onRevoked} is called. The call is interrupted
     * if the leadership must end before it has returned. {@link #onRevoked} follows however this
     * call ends, even if it throws. That differs from {@link Partitions.Listener#onAssigned}.
     *
     * @param hold the leadership; releasing it is the same as {@link LeaderTask#resign}
     * @throws Exception is logged, and the instance resigns after {@link #onRevoked}. If that
     *     repeats, its pause before the next campaign doubles from one second to eight.
     */
    void onElected(CoordinatedHold hold) throws Exception;

    /**
     * Stops what {@link #onElected} has started, which may be only a part, or nothing, if that call
     * has thrown. The instance resigns when this call has returned. Closing the coordinator does
     * not interrupt it, and waits for it up to the close timeout. In an outage, the call comes the
     * {@linkplain CoordinatorOptions#withStopMargin stop margin} before the session can expire, and
     * the next leader does not wait for it.
     *
     * @throws Exception is logged, and the instance resigns all the same
     */
    void onRevoked(CoordinatedHold hold) throws Exception;
  }

  LeaderTask(LeaderLoop loop) {
    this.loop = loop;
  }

  static LeaderTask start(Context context, String name, CoordinatedHold.Work<Exception> task) {
    LeaderWork work =
        LeaderWork.ofTask(
            context, term -> task.run(new CoordinatedHold(context.client(), term.hold())));
    Runner runner = context.runner();
    Tasks tasks = task instanceof Supervising ? runner.supervisingTasks() : runner.tasks();
    return new LeaderTask(LeaderLoop.start(context, name, NameUse.ELECTION, work, tasks));
  }

  static LeaderTask start(Context context, String name, Listener listener) {
    LeaderWork work =
        LeaderWork.ofCallbacks(
            context,
            term -> listener.onElected(holdOf(context, term)),
            term -> listener.onRevoked(holdOf(context, term)));
    Tasks tasks = context.runner().supervisingTasks();
    return new LeaderTask(LeaderLoop.start(context, name, NameUse.ELECTION, work, tasks));
  }

  /**
   * A release of the key itself would let the next leader start before the listener has stopped.
   */
  private static CoordinatedHold holdOf(Context context, LeaderLoop.Term term) {
    return new CoordinatedHold(
        context,
        term.hold(),
        new CoordinatedHold.Ending(term::resignAsync, term::awaitResignation));
  }

  /**
   * Whether this instance is guaranteed to lead at this moment, and its term has not begun to end.
   * It turns true before {@link Listener#onElected}, and false before {@link Listener#onRevoked} or
   * the interrupt of a task.
   */
  public boolean isLeader() {
    return loop.isLeader();
  }

  /**
   * Waits until this instance leads. For a listener, it also waits until {@link Listener#onElected}
   * has returned. The leadership can end again at any time, so do the leader's work in the listener
   * or the task, and not after this call.
   *
   * @param timeout zero or more
   * @throws TimeoutException if the time is over; the message names the leader. The instance goes
   *     on campaigning.
   * @throws IllegalStateException if this object or the coordinator is closed, also during the wait
   */
  public void awaitLeadership(Duration timeout) throws InterruptedException, TimeoutException {
    loop.awaitLeadership(timeout);
  }

  /**
   * Lets the next candidate lead, and campaigns again after a second. Does nothing if this instance
   * does not lead. It stops the work as {@link #close} does, and waits as long, or until it is
   * interrupted.
   */
  public void resign() {
    loop.resign();
  }

  /**
   * Stops the work, and then resigns for good. A listener gets {@link Listener#onRevoked}, a task
   * is interrupted, and the current run of a job may finish. Waits for that at most for the close
   * timeout of the coordinator. A call from the work itself does not wait, and a task must then
   * return by itself.
   */
  @Override
  public void close() {
    loop.close();
  }
}
