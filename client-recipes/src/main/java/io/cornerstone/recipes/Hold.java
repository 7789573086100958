package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.recipes.internal.hold.HeldWork;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A lock, a permit or a leadership that this process has acquired. It ends when it is released, or
 * when it is lost because its session has ended or its key was deleted.
 *
 * <p>A suspended process can lose the hold and continue its work without noticing. Two mechanisms
 * protect the data in this case:
 *
 * <ul>
 *   <li>For data in this cluster: a transaction that is guarded by the hold has no effect once the
 *       cluster has ended the hold, so never beside a successor: {@code
 *       client.txn().guardedBy(hold)}. This process may report the loss earlier.
 *   <li>For other resources: they can refuse a former holder by its {@linkplain #fencingToken
 *       fencing token}.
 * </ul>
 *
 * <p>Thread-safe. The client watches the key once the hold has lasted for 100 ms, or 10 ms after
 * the first call of {@link #isHeld}, {@link #remaining}, {@link #lost} or {@link #onLost}.
 */
public interface Hold extends Guard, AutoCloseable {
  /** The key that represents the hold. */
  Bytes key();

  /**
   * A number that is greater for each later holder of a lock, a write lock or a leadership. A
   * resource outside the cluster that remembers the greatest token it has seen can refuse a former
   * holder.
   *
   * <p>The resource must store the token before the holder reads from it. In a database, the first
   * statement of each transaction stores the token, and fails if a greater one is there. A check
   * only at the write can lose an update, because two holders can read the same value.
   *
   * <p>For a permit or a read lock, the number is only the position in the queue. Valid holders
   * with different numbers work at the same time, so a resource must not refuse the smaller ones.
   *
   * <p>Tokens are revisions. They repeat after a restore from a backup that does not raise the
   * revision, and after the cluster has lost its data.
   */
  long fencingToken();

  /**
   * Whether the hold is guaranteed at this moment. False if the session may have expired, even if
   * the loss is not confirmed.
   *
   * <p>While its renewals succeed, a holder learns of a forced release or a deletion from its
   * watch. If that watch lags by more than the TTL, or the holder may not read the key {@code
   * <name>!force/<suffix>}, the answer can be true until the watch reports the deletion.
   */
  boolean isHeld();

  /**
   * The guaranteed remaining time, even if the connection to the cluster is lost now. It starts
   * again with each renewal of the session. Zero after a release or a loss.
   */
  Duration remaining();

  /**
   * Completes on the client's callback executor when the hold is lost; never after a release. Use
   * {@link #onLost} for a listener that can be removed.
   */
  CompletableFuture<LossCause> lost();

  /**
   * What is known about a loss beyond its {@link LossCause}, as a text for people. Present if the
   * cluster has another history, as after a restore from a backup.
   */
  default Optional<String> lossDetail() {
    return Optional.empty();
  }

  /** Creates a {@link HoldLostException}. */
  @Override
  default RuntimeException newRefusal() {
    return new HoldLostException("nothing was written, because the hold has ended: " + key());
  }

  /**
   * Calls a listener once, on the client's callback executor, when the hold is lost, or immediately
   * if it is already lost. Never called after a release.
   *
   * <p>A release also drops a call that still waits for its thread. {@link CoordinatedAccess#run}
   * releases as soon as the stopped work has ended, so its work can end without this call. Use the
   * listener to stop work, and handle the loss where you catch {@link HoldLostException}.
   *
   * @return removes the listener
   */
  Registration onLost(Consumer<? super LossCause> listener);

  /**
   * Calls a listener on the client's callback executor when other code asks for the release of the
   * hold, as with {@link io.cornerstone.recipes.lock.Mutex#requestRelease}. Without a listener, the
   * process does not notice such requests, and loses the hold when the grace period ends.
   *
   * @return removes the listener
   */
  Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener);

  /**
   * Releases the hold. Completes when the cluster has deleted the key, or when the session has
   * ended. Transient failures are retried as long as the session lives.
   *
   * <p>First interrupts the work in {@link #call} and cancels the future of {@link #callAsync}, and
   * waits until that work has ended and that future is complete. If that takes longer than the
   * client's call timeout, a warning is logged, and only the loss of the hold or a forced release
   * ends the wait. Work that releases the hold on its own thread is neither interrupted nor
   * awaited, and returns its result. Work must not wait for a release that another thread has
   * called, because each would wait for the other.
   *
   * <p>Fails with {@link io.cornerstone.client.EtcdException} if the cluster refuses to delete the
   * key, for example for lack of permission: the release is then repeated every two seconds, and by
   * each further call. Otherwise, repeated calls have no further effect.
   */
  @CanIgnoreReturnValue
  CompletableFuture<ReleaseOutcome> release();

  /**
   * Releases the hold as {@link #release} does, and waits for it, at most as long as the client's
   * call timeout; the release continues in the background after that. Use {@link #release} where
   * you must not block, as on a callback executor of your own.
   *
   * @throws java.util.concurrent.CompletionException if the cluster refuses the release
   */
  @Override
  void close();

  /**
   * Runs work that needs the hold, on the calling thread. Interrupts the thread when the hold is
   * lost, or released by another thread. If the cluster does not respond, it interrupts the thread
   * earlier, when the {@linkplain #remaining guaranteed time} falls below a {@linkplain
   * HeldWork#marginFor safety margin} of at most one second, or the {@linkplain
   * CoordinatorOptions#withStopMargin stop margin} of its coordinator.
   *
   * <pre>{@code
   * try (Hold hold = mutex.acquire().join()) {
   *   hold.call(() -> writeReport());
   * }
   * }</pre>
   *
   * <p>Work that ignores the interrupt continues, so its writes should be guarded as well.
   *
   * @return what the work returned
   * @throws HoldLostException if the hold was not guaranteed until the end of the work; the cause
   *     is the exception of the work, if there is one
   * @throws Exception what the work threw
   */
  default <T> T call(Callable<? extends T> work) throws Exception {
    return HeldWork.call(this, work);
  }

  /**
   * Starts asynchronous work that needs the hold. Where {@link #call} interrupts the thread, this
   * method cancels the future of the work, and the returned future fails with {@link
   * HoldLostException}. Cancelling the returned future cancels the work.
   *
   * <p>A release waits for the future of the work. A cancelled {@link CompletableFuture} is
   * complete at once, although its work may go on. {@link
   * io.cornerstone.recipes.lock.Mutex#callAsync} never cancels the work, and so waits for its real
   * end.
   */
  <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> work);
}
