package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.commit.CallerTransactions.Recipe;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NoSession;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.partition.internal.InOrderConsumer;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * A {@link WorkQueue} of a {@link Coordinator}. Each item is delivered until a handler succeeds.
 *
 * <pre>{@code
 * CoordinatedQueue<String> photos = coordinator.queue("queues/photos", Codec.UTF8);
 * photos.onItem(4, photo -> shrink(photo)); // In each worker.
 * photos.put("photo 7"); // In any instance.
 * }</pre>
 *
 * @param <T> the type of the payloads
 */
public final class CoordinatedQueue<T> {

  private final Context context;
  private final String name;
  private final Codec<T> codec;
  private final QueueOptions options;
  private final WorkQueue<T> queue;

  /** All objects of one name put through one queue object, so their puts share requests. */
  private final SharedStates.Handle<WorkQueue<Bytes>> producer;

  /** Equal lookups take their items together, or they would all race for each item. */
  private final SharedStates.Handle<WorkQueue<T>> consumer;

  /** Handles the payload of an item. */
  @FunctionalInterface
  public interface Handler<T> {
    /**
     * Handles a payload. If it throws, the item is delivered again after a {@linkplain
     * QueueOptions#withBackoff back-off}; a {@link
     * io.cornerstone.recipes.queue.PermanentFailureException} makes it a dead letter at once. A
     * {@link io.cornerstone.recipes.queue.PostponeException} delays it without using up a delivery.
     */
    void handle(T payload) throws Exception;
  }

  CoordinatedQueue(Context context, String name, Codec<T> codec, QueueOptions options) {
    this.context = context;
    this.name = name;
    this.codec = codec;
    this.options = options;
    this.queue = new WorkQueue<>(context.sessions(), name, codec, options);
    this.producer =
        context
            .states()
            .handle(
                List.of(WorkQueue.class, name, options.capacity()),
                () -> new WorkQueue<>(context.sessions(), name, Codec.BYTES, options),
                WorkQueue::closeAsync);
    this.consumer =
        context
            .states()
            .handle(
                List.of(Delivery.class, name, codec, options),
                () -> new WorkQueue<>(context.sessions(), name, codec, options));
  }

  /** As {@link #put(Object, ItemOptions)}, with the default options. */
  @CanIgnoreReturnValue
  public String put(T payload) throws InterruptedException {
    return put(payload, ItemOptions.DEFAULT);
  }

  /**
   * Adds an item. Waits while the queue is full or the cluster is unreachable. After an interrupt
   * the item may be in the queue. It ignores database transactions; see {@link #putAfterCommit}.
   *
   * @return the id of the item, or of the earlier one with its {@linkplain
   *     ItemOptions#withDeduplicationKey deduplication key}
   */
  @CanIgnoreReturnValue
  public String put(T payload, ItemOptions options) throws InterruptedException {
    Bytes encoded = encode(payload);
    return context.get(producer.during(shared -> shared.submit(encoded, options)));
  }

  /** As {@link #put(Object, ItemOptions, Duration)}, with the default options. */
  @CanIgnoreReturnValue
  public String put(T payload, Duration timeout) throws InterruptedException, TimeoutException {
    return put(payload, ItemOptions.DEFAULT, timeout);
  }

  /**
   * As {@link #put(Object, ItemOptions)}, but waits for a limited time; see {@link
   * WorkQueue#submit(Object, ItemOptions, Duration)}.
   *
   * @throws TimeoutException if the queue stays full or the cluster unreachable; the item was not
   *     added
   * @throws io.cornerstone.client.IndeterminateException if the item was sent and there is no
   *     answer; it may still be added
   */
  @CanIgnoreReturnValue
  public String put(T payload, ItemOptions options, Duration timeout)
      throws InterruptedException, TimeoutException {
    Bytes encoded = encode(payload);
    try {
      return context
          .waits()
          .getTimed(producer.during(shared -> shared.submit(encoded, options, timeout)));
    } catch (TimeoutException e) {
      throw NoSession.timeout(context.sessions(), String.valueOf(e.getMessage()));
    }
  }

  /** As {@link #putAfterCommit(Object, ItemOptions)}, with the default options. */
  public void putAfterCommit(T payload) {
    putAfterCommit(payload, ItemOptions.DEFAULT);
  }

  /**
   * Adds an item when the Spring transaction of this thread has committed, and never after its
   * rollback. Without a transaction, or after its end, the item is added at once. The payload is
   * encoded now; a delay counts from the commit.
   *
   * <p>The committing thread waits for the put for one call timeout of the client, and not at all
   * in an outage that has already caused a timeout. If the put fails, the commit throws {@link
   * AfterCommitException}. With the starter's {@code cornerstone.after-commit-buffer}, the item
   * waits in memory for the cluster instead. It is lost if the process dies before the put.
   *
   * @throws IllegalArgumentException if the encoded payload has more than 1 MiB
   * @throws IllegalStateException if the coordinator is not a bean of an application with the
   *     Spring Boot starter, if the thread has no transaction and the application has reactive
   *     ones, or if the manager of the transaction uses no synchronization
   */
  public void putAfterCommit(T payload, ItemOptions options) {
    requireNonNull(options, "options");
    Bytes encoded = DeferredWrite.requireSendable(encode(payload));
    Duration timeout = context.client().config().callTimeout();
    context.afterCommit(
        Recipe.QUEUE.title(name),
        () -> producer.during(shared -> shared.submit(encoded, options, timeout)),
        new DeferredWrite.Item(
            encoded.size(),
            this.options.capacity() > 0,
            () -> producer.during(shared -> shared.submit(encoded, options.withResending()))));
  }

  private Bytes encode(T payload) {
    return requireNonNull(codec.encode(payload), "the codec returned null");
  }

  /**
   * Takes the next item, and waits until there is one, also while the cluster is unreachable. The
   * item stays in the queue until you {@linkplain Delivery#ack acknowledge} it:
   *
   * <pre>{@code
   * try (Delivery<String> photo = photos.take()) {
   *   shrink(photo.payload());
   *   photo.ack().join(); // Without this, closing returns the item to the queue.
   * }
   * }</pre>
   *
   * <p>An interrupt withdraws the request. An item that was being claimed for it returns to its
   * place, and that delivery does not count. If the item arrives together with the interrupt, the
   * call returns it, and the thread stays interrupted.
   *
   * @throws IllegalStateException if the coordinator is closed before or during the wait
   */
  public Delivery<T> take() throws InterruptedException {
    context.lifecycle().requireAdmitted();
    return context.waits().await(takeTogether(WorkQueue::take));
  }

  /**
   * As {@link #take}, but withdraws the request after a limited time.
   *
   * @param timeout zero or more; below a second, it is extended until the cluster has answered
   *     once, up to a second
   * @return empty if no item was taken in time, also because the cluster was unreachable
   */
  public Optional<Delivery<T>> poll(Duration timeout) throws InterruptedException {
    context.lifecycle().requireAdmitted();
    try {
      return Optional.of(
          context
              .waits()
              .await(
                  takeTogether(shared -> shared.take(timeout)), Deadline.never(context.client())));
    } catch (TimeoutException e) {
      return Optional.empty();
    }
  }

  /** Takes through the shared consumer. Closing the {@link #async} object ends the wait. */
  private CompletableFuture<Delivery<T>> takeTogether(
      Function<WorkQueue<T>, CompletableFuture<Delivery<T>>> take) {
    return QueueAccess.get().whileOpen(queue, () -> consumer.during(take));
  }

  /**
   * Removes an item that waits or is delayed, and returns whether it did; see {@link
   * WorkQueue#cancel}. After an interrupt the item may be gone.
   */
  public boolean cancel(String itemId) throws InterruptedException {
    return context.waits().await(queue.cancel(itemId));
  }

  /** Counts the items in each state; see {@link WorkQueue#counts}. */
  public QueueCounts counts() throws InterruptedException {
    return context.get(queue.counts());
  }

  /** The first page of dead letters, with at most {@code count}; see {@link DeadLetters#first}. */
  public List<DeadLetter<T>> deadLetters(int count) throws InterruptedException {
    return context.get(queue.deadLetters().first(count));
  }

  /** The page that follows the dead letter with this id; see {@link DeadLetters#after}. */
  public List<DeadLetter<T>> deadLettersAfter(String itemId, int count)
      throws InterruptedException {
    return context.get(queue.deadLetters().after(itemId, count));
  }

  /** The dead letter with this id, if there is one; see {@link DeadLetters#get}. */
  public Optional<DeadLetter<T>> deadLetter(String itemId) throws InterruptedException {
    return context.get(queue.deadLetters().get(itemId));
  }

  /** Deletes a dead letter permanently; see {@link DeadLetters#delete}. */
  public void delete(DeadLetter<T> letter) throws InterruptedException {
    context.get(queue.deadLetters().delete(letter));
  }

  /** Returns a dead letter to the queue; see {@link DeadLetters#replay}. */
  public void replay(DeadLetter<T> letter) throws InterruptedException {
    context.get(queue.deadLetters().replay(letter));
  }

  /**
   * Returns the present dead letters to the queue, as far as its capacity allows; see {@link
   * DeadLetters#replayFirst}.
   *
   * @return how many letters were replayed
   */
  @CanIgnoreReturnValue
  public long replayAll() throws InterruptedException {
    return context.get(queue.deadLetters().replayFirst(Long.MAX_VALUE));
  }

  /** As {@link #startWorker}, for a handler that needs only the payload. */
  @CanIgnoreReturnValue
  public Registration onItem(int concurrency, Handler<? super T> handler) {
    requireNonNull(handler, "handler");
    return startWorker(
        concurrency,
        item -> {
          handler.handle(item.payload());
          return List.of();
        });
  }

  /**
   * Starts a {@link Worker} on threads of its own. An item whose handler the closing of the
   * coordinator interrupts returns at once to its place, and that delivery does not count.
   *
   * @param concurrency the maximum number of items that are handled at the same time; from 1 to a
   *     million
   * @return stops the worker before the coordinator closes, and waits for its handlers, at most for
   *     the close timeout; called from one of them, it returns at once
   */
  @CanIgnoreReturnValue
  public Registration startWorker(int concurrency, Worker.Handler<T> handler) {
    requireNonNull(handler, "handler");
    context.lifecycle().requireOpen();
    WorkQueue<T> own = new WorkQueue<>(context.sessions(), name, codec, options);
    Tasks tasks = context.runner().tasks();
    Worker<T> worker = Worker.start(own, concurrency, tasks, handler);
    return context
        .lifecycle()
        .addWorker(
            options.prefetch() > 0 ? worker::closeAsync : () -> {},
            () -> worker.closeAsync().thenRun(own::closeAsync),
            tasks::includesCaller);
  }

  /**
   * Handles the items one by one on the calling thread, until it is interrupted. Call it in the
   * task of a {@linkplain Coordinator#partitions partition} or a leader, so that the queue has one
   * consumer. Items are then handled in order, also across failures and changes of the consumer.
   *
   * <p>An item whose handler throws is tried again after the {@linkplain QueueOptions#withBackoff
   * back-off}, and later items wait. They go on when it has become a dead letter. They also wait
   * for an item that its handler has {@linkplain io.cornerstone.recipes.queue.PostponeException
   * postponed}; the next consumer does not know that delay. An item whose handler is interrupted,
   * also by your own code, returns to its place, and the attempts of that call no longer count. The
   * call goes on after {@link Coordinator#prepareToClose}.
   *
   * @throws IllegalStateException if the calling thread does not work under a hold, or is in an
   *     open Spring transaction, or the queue has a visibility timeout
   * @throws HoldLostException if an item was lost, for example with the session
   */
  public void handleInOrder(Handler<? super T> handler) throws InterruptedException {
    requireNonNull(handler, "handler");
    new InOrderConsumer<T>(context, name, options, handler).run(codec);
  }

  /** The asynchronous recipe. The coordinator closes it. */
  public WorkQueue<T> async() {
    return queue;
  }
}
