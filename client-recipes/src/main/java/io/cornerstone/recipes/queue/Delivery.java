package io.cornerstone.recipes.queue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An item that belongs to this process until it is acknowledged, given back or lost.
 *
 * <p>Write the result in the same transaction as the acknowledgement. It is then written exactly
 * once, even if the item is delivered several times:
 *
 * <pre>{@code
 * Delivery<String> job = queue.take().join();
 * job.ack(Op.put("thumbnails/7", shrink(job.payload()))).join();
 * }</pre>
 *
 * <p>The item returns to the queue when the session of this process ends, when the visibility
 * timeout has passed, or when the delivery is closed or {@linkplain #release released} without an
 * acknowledgement. {@link #call} interrupts work whose item is lost. As a {@link
 * io.cornerstone.client.txn.Guard}, the delivery protects any other transaction: {@code
 * client.txn().guardedBy(job)}. The {@linkplain #fencingToken fencing token} increases with each
 * delivery of the item.
 *
 * <p>Only this process enforces the visibility timeout. If it is frozen or cut off, the item
 * returns when its session ends.
 *
 * <p>The first call of {@code ack}, {@code nack}, {@code postpone}, {@code fail}, {@code release}
 * or {@code close} that succeeds determines the result; later ones have no effect. All but {@code
 * ack} first stop the work in {@link #call}, as the release of a lock does. Thread-safe.
 *
 * @param <T> the type of the payload
 */
public interface Delivery<T> extends Hold {
  /**
   * The payload. Decoded in each call, which throws the exception of the codec if it fails.
   *
   * @throws IllegalStateException if another client has deleted the payload
   */
  T payload();

  /** Identifies the item; the same for each of its deliveries. */
  String itemId();

  /**
   * How often the item has been delivered, this time included. Postponed deliveries do not count.
   */
  int deliveries();

  /** Removes the item from the queue after it was handled. See {@link #ack(List)}. */
  @CanIgnoreReturnValue
  default CompletableFuture<Void> ack() {
    return ack(List.of());
  }

  /** As {@link #ack(List)}. */
  @CanIgnoreReturnValue
  default CompletableFuture<Void> ack(Op... results) {
    return ack(List.of(results));
  }

  /**
   * Removes the item from the queue and runs other operations in the same transaction, if the item
   * still belongs to this process. Transient failures are retried; the operations run at most once.
   *
   * <p>Fails with {@link io.cornerstone.recipes.HoldLostException} if the item was lost or given
   * back before: nothing was written, and the item is delivered again. Fails with {@link
   * io.cornerstone.client.IndeterminateException} if the session ended before the cluster answered,
   * and with another {@link io.cornerstone.client.EtcdException} if the cluster refuses the
   * transaction; the item can then be acknowledged or given back by another call.
   *
   * @throws IllegalStateException if the thread is in an open Spring transaction, since a failed
   *     commit would lose the item. The delivery goes on, so acknowledge it after the commit
   */
  @CanIgnoreReturnValue
  CompletableFuture<Void> ack(List<Op> results);

  /**
   * The operations that remove the item, for a transaction of your own that has further conditions:
   *
   * <pre>{@code
   * client.txn().guardedBy(job).when(...).then(...).then(job.ackOps()).commit();
   * }</pre>
   *
   * <p>Close the delivery afterwards. Without the guard, the transaction could remove an item that
   * belongs to another worker.
   */
  List<Op> ackOps();

  /** Returns the item to the queue immediately. See {@link #nack(Duration)}. */
  @CanIgnoreReturnValue
  default CompletableFuture<Void> nack() {
    return nack(Duration.ZERO);
  }

  /**
   * Returns the item to the queue, where it can be taken again after a delay. After the last
   * permitted delivery, it becomes a dead letter instead. Has no effect if the item was lost.
   *
   * @param delay a negative one counts as zero
   */
  @CanIgnoreReturnValue
  CompletableFuture<Void> nack(Duration delay);

  /**
   * Returns the item to the queue for a delay, and does not count this delivery. So the item never
   * becomes a dead letter by this call. It keeps its id, its position and its deduplication key,
   * and no error is stored. Has no effect if the item was lost. A full store refuses the delay; the
   * item then returns at once, and the delivery counts.
   *
   * <p>The default is for stand-ins of this interface, and only calls {@link #nack(Duration)}.
   *
   * @param delay a negative one counts as zero
   * @see PostponeException
   */
  @CanIgnoreReturnValue
  default CompletableFuture<Void> postpone(Duration delay) {
    return nack(delay);
  }

  /**
   * Gives the item back as a {@link Worker} does when its handler throws. The cause is {@linkplain
   * DeadLetter#lastFailure kept with the item}, which is delivered again after the {@linkplain
   * QueueOptions#withBackoff back-off}. It becomes a dead letter instead after the last permitted
   * delivery, or for a {@link PermanentFailureException}. A {@link PostponeException} {@linkplain
   * #postpone postpones} it. Has no effect if the item was lost.
   *
   * <p>The default is for stand-ins of this interface, and only calls {@link #nack()}.
   */
  @CanIgnoreReturnValue
  default CompletableFuture<Void> fail(Throwable cause) {
    return nack();
  }

  /**
   * Sets the time from now after which the item returns to the queue. Has no effect after the item
   * was acknowledged, given back or lost.
   *
   * <p>A handler, or the work in {@link #call}, can be interrupted a second before the end, or a
   * quarter of this time if that is less. So extend again before three quarters have passed. If the
   * new end is earlier than the old one, the interrupt can come as late as that end.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  void extend(Duration visibilityTimeout);
}
