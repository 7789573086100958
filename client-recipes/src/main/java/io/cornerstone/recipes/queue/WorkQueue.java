package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.commit.CallerTransactions;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.internal.work.PutTracer;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.count.ItemCounts;
import io.cornerstone.recipes.queue.internal.delivery.AckBatches;
import io.cornerstone.recipes.queue.internal.put.Cancellation;
import io.cornerstone.recipes.queue.internal.put.PendingPut;
import io.cornerstone.recipes.queue.internal.put.Producer;
import io.cornerstone.recipes.queue.internal.take.Takers;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A work queue for any number of processes. Each item is delivered at least once: it stays in the
 * queue until a worker has acknowledged it, and is delivered again if the worker dies.
 *
 * <pre>{@code
 * WorkQueue<String> queue = new WorkQueue<>(sessions, "jobs", Codec.UTF8);
 * queue.put("photo 7").join();
 *
 * Delivery<String> job = queue.take().join();
 * job.ack(Op.put("thumbnails/7", shrink(job.payload()))).join(); // One transaction.
 * }</pre>
 *
 * <p>If the result is written in the same transaction as the acknowledgement, it is written exactly
 * once. A {@link Worker} runs a handler for each item and does this.
 *
 * <p><b>Order.</b> Items are taken by priority, then in the order of their puts. The order of
 * concurrent puts of different processes is undefined. An item that was given back, replayed or
 * delayed keeps its position, so it is taken before newer items. If more than 40 delayed items are
 * due together, priority and put order hold only among the 40 that were due first. Several
 * consumers take the items in this order, but may finish them in another. Waiting consumers are not
 * served in a defined order.
 *
 * <p><b>Failures.</b> Requests are retried until the cluster responds; no item is put or taken
 * twice by a retry. After the loss of a session, puts and takes continue with the next one. A put
 * fails with {@link io.cornerstone.client.IndeterminateException} only if the session was lost
 * before the cluster answered, or the store is full. Puts and takes fail with {@link
 * io.cornerstone.client.EtcdException} if the cluster refuses them.
 *
 * <p><b>Keys.</b> Under the name of the queue, an item has the key {@code body/<id>} with its
 * payload, and one of {@code ready/<id>}, {@code later/<time>/<id>} and {@code dead/<id>} with the
 * number of its deliveries. To take the first free item, a transaction increases the number in
 * {@code ready} and creates the key {@code taken/<lease>-<number>}, attached to the lease of the
 * session. It has no effect if {@code ready} has changed in the meantime. If the worker dies, the
 * cluster deletes {@code taken} with the lease, and the item is free again. An acknowledgement
 * deletes all three keys if {@code taken} exists. Every transaction checks the revision of a key
 * that it changes, so a repeated or delayed request has no effect. For a claim, that is also the
 * key of the consumer under {@code consumers/}. Waiting processes form a line, and the first one
 * reacts to a new item at once. If it is dead, the next follows after 250 ms.
 *
 * <p>An item costs more requests when over sixteen consumers wait. The queue is not suitable for
 * event streams. Delays are measured by the clocks of the processes, which should be synchronized.
 *
 * <p>An object deletes its own keys when it has been idle for a while, and writes them again at its
 * next use.
 *
 * <p>Thread-safe. Close the queue before the {@link SessionKeeper}.
 *
 * @param <T> the type of the payloads
 */
public final class WorkQueue<T> implements AutoCloseable {
  static {
    QueueAccess.register(
        new QueueAccess() {
          @Override
          public <V> CompletableFuture<Delivery<V>> take(WorkQueue<V> queue, WorkerTakes takes) {
            return queue.takeFor(takes);
          }

          @Override
          public <R> CompletableFuture<R> whileOpen(
              WorkQueue<?> queue, Supplier<CompletableFuture<R>> take) {
            queue.requireOpen();
            CompletableFuture<R> taken = take.get();
            Registration listener = queue.closing.add(closed -> taken.cancel(false));
            var _ = taken.whenComplete((value, failure) -> listener.close());
            return taken;
          }
        });
  }

  private final SessionKeeper sessions;
  private final QueueSpec<T> spec;
  private final SharedStates states;
  private final PutTracer tracer;
  private final SharedStates.Handle<Producer> producer;
  private final SharedStates.Handle<Takers<T>> takers;
  private final SharedStates.Handle<ItemCounts> counts;
  private final SharedStates.Handle<DepthSampler> sampler;
  private final Listeners<Boolean> closing = new Listeners<>(Runnable::run);
  private volatile boolean isClosed;

  /** Creates a queue object with {@link QueueOptions#DEFAULT}. Sends no request. */
  public WorkQueue(SessionKeeper sessions, String name, Codec<T> codec) {
    this(sessions, name, codec, QueueOptions.DEFAULT);
  }

  /**
   * Creates a queue object. Sends no request.
   *
   * @param sessions own the taken items: after their TTL, the items of a dead worker are delivered
   *     again
   * @param name what the processes agree on; not empty
   */
  public WorkQueue(SessionKeeper sessions, String name, Codec<T> codec, QueueOptions options) {
    this.sessions = requireNonNull(sessions, "sessions");
    this.spec =
        new QueueSpec<>(
            new QueueKeys(name),
            requireNonNull(codec, "codec"),
            requireNonNull(options, "options"),
            JobClock.of(sessions.client()),
            SessionAccess.get()
                .attachment(sessions, CallerTransactions.class, CallerTransactions::new));
    this.states = SharedStates.of(sessions);
    this.tracer = PutTracer.of(sessions);
    this.producer =
        states.handle(new Object(), () -> new Producer(sessions, spec), Producer::close);
    this.takers =
        states.handle(
            new Object(), () -> new Takers<>(sessions, spec, this::keepInUse), Takers::close);
    this.counts =
        states.handle(
            new Object(),
            () -> new ItemCounts(sessions.client(), spec.layout()),
            idle -> ParkingFuture.runAsync(idle::close, Runnable::run));
    this.sampler = DepthSampler.shared(sessions.client(), states);
  }

  /** As {@link #put(Object, ItemOptions)}, with {@link ItemOptions#DEFAULT}. */
  public CompletableFuture<Void> put(T payload) {
    return put(payload, ItemOptions.DEFAULT);
  }

  /**
   * Adds an item. Completes when the cluster has stored it. Waits while the queue is full.
   *
   * <p>If the future is cancelled or times out, the item is discarded if it was not sent yet.
   * Otherwise it may be in the queue.
   *
   * @throws IllegalStateException if the queue object is closed
   */
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  public CompletableFuture<Void> put(T payload, ItemOptions options) {
    return put(payload, options, true, null, id -> null);
  }

  /**
   * Adds an item with {@link ItemOptions#DEFAULT}, and waits for a limited time, as {@link
   * #submit(Object, ItemOptions, Duration)} does.
   */
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  public CompletableFuture<Void> put(T payload, Duration timeout) {
    return put(payload, ItemOptions.DEFAULT, true, Arguments.requireWait(timeout), id -> null);
  }

  /**
   * Adds an item as {@link #put(Object, ItemOptions)} does.
   *
   * @return the {@linkplain Delivery#itemId id} of the item, for {@link #cancel}; for a duplicate,
   *     the id of the item that has the deduplication key
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<String> submit(T payload, ItemOptions options) {
    return put(payload, options, true, null, Optional::orElseThrow);
  }

  /**
   * Adds an item as {@link #submit(Object, ItemOptions)} does, but waits for a limited time. Fails
   * with {@link TimeoutException} if the item was not added. If it is on its way at that time, the
   * call waits for up to another second, and then fails with {@link
   * io.cornerstone.client.IndeterminateException}.
   *
   * @param timeout may be zero; below a second, it is extended until the cluster has answered once
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<String> submit(T payload, ItemOptions options, Duration timeout) {
    return put(payload, options, true, Arguments.requireWait(timeout), Optional::orElseThrow);
  }

  /**
   * Adds an item as {@link #put(Object, ItemOptions)} does, but does not wait if the queue is full.
   *
   * @return whether the item was added or is a duplicate; false if the queue is full, or if a put
   *     of this object is still waiting for room
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<Boolean> offer(T payload, ItemOptions options) {
    return put(payload, options, false, null, Optional::isPresent);
  }

  /**
   * @param canWait false for an offer, which a full queue refuses
   * @param timeout null for no limit
   */
  private <R> CompletableFuture<R> put(
      T payload,
      ItemOptions options,
      boolean canWait,
      @Nullable Duration timeout,
      Function<Optional<String>, R> toResult) {
    beginUse();
    CompletableFuture<Optional<String>> stored = new ParkingFuture<>();
    CompletableFuture<R> result = new ParkingFuture<>();
    var _ = result.whenComplete((done, failure) -> stored.cancel(false));
    var _ =
        stored.whenComplete((id, failure) -> {
          if (failure == null) {
            result.complete(toResult.apply(id));
          } else {
            result.completeExceptionally(failure);
          }
        });
    PendingPut put =
        new PendingPut(
            requireNonNull(spec.codec().encode(payload), "the codec returned null"),
            options.priority(),
            spec.clock().millis(),
            spec.dueMillis(options.delay()),
            options.deduplicationKey().map(ItemIds::hash).orElse(null),
            tracer.onPut(name(), stored),
            canWait,
            canWait && timeout == null && options.resends(),
            stored);
    spec.transactions().onImmediateWrite(CallerTransactions.Recipe.QUEUE, name());
    var _ = producer.during(open -> open.put(put, timeout));
    return result;
  }

  /**
   * Removes an item that waits or is delayed. Requests are retried until the cluster responds;
   * cancelling the future does not stop them. Fails with {@link
   * io.cornerstone.client.IndeterminateException} if a response was lost and the item is gone: it
   * was then either cancelled or acknowledged.
   *
   * @param itemId from {@link #submit} or {@link Delivery#itemId}
   * @return whether this call removed the item; false if it is taken, a dead letter, or gone
   * @throws IllegalArgumentException if no item can have this id
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<Boolean> cancel(String itemId) {
    beginUse();
    ItemIds.requireId(requireNonNull(itemId, "itemId"));
    return new Cancellation(sessions.client(), spec.layout(), itemId).run();
  }

  private void requireOpen() {
    if (isClosed()) {
      throw new IllegalStateException("the queue is closed");
    }
  }

  private void beginUse() {
    requireOpen();
    if (client().recipeObserver().isPresent()) {
      sampler.get().used(this);
    }
  }

  /**
   * Takes the next item, and waits until there is one.
   *
   * <p>To stop waiting, cancel the future. Otherwise it takes an item later, which is blocked until
   * the visibility timeout or the session ends. If {@code cancel} returns false, the item was
   * already delivered and must be given back. An interrupt of {@code get} does not cancel a future,
   * so a thread that blocks should call {@code CoordinatedQueue.take} instead.
   *
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<Delivery<T>> take() {
    beginUse();
    return takers.during(open -> open.take(new ParkingFuture<>()));
  }

  CompletableFuture<Delivery<T>> takeFor(WorkerTakes worker) {
    beginUse();
    return takers.during(open -> open.takeFor(worker));
  }

  /** Keeps the key of the consumer and the gauges until the result is closed. */
  Registration keepInUse() {
    return takers.use().end();
  }

  QueueSpec<T> spec() {
    return spec;
  }

  /**
   * Takes the next item; waits for a limited time and then fails with {@link TimeoutException}. A
   * timeout below a second is extended, up to a second, until the cluster has answered once.
   *
   * @throws IllegalArgumentException if the timeout is negative
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<Delivery<T>> take(Duration timeout) {
    Arguments.requireWait(timeout);
    beginUse();
    CompletableFuture<Void> foundNone = new ParkingFuture<>();
    CompletableFuture<Delivery<T>> taken = takers.during(open -> open.take(foundNone));
    Timeouts.limitWait(client(), taken, timeout, foundNone, () -> giveUp(taken, timeout));
    return taken;
  }

  /**
   * Takes the next items with one claim, and waits until there is at least one. Each is a delivery
   * of its own. To stop waiting, cancel the future, as for {@link #take()}.
   *
   * @param countMax the most items to take; a call returns no more than 32
   * @throws IllegalArgumentException if the count is not positive
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<List<Delivery<T>>> takeBatch(int countMax) {
    Arguments.requirePositive(countMax, "countMax");
    beginUse();
    return takers.during(open -> open.takeBatch(countMax));
  }

  /**
   * Acknowledges deliveries, up to 32 with one request. Each succeeds or fails alone, as with
   * {@link Delivery#ack()}. The future completes after all of them, and fails if one has failed;
   * {@code ack()} of a delivery then tells its outcome.
   *
   * @throws IllegalStateException in an open Spring transaction; nothing is acknowledged
   */
  public CompletableFuture<Void> ackAll(Collection<? extends Delivery<T>> deliveries) {
    spec.requireNoTransaction();
    return AckBatches.ackAll(List.copyOf(deliveries));
  }

  private static void giveUp(CompletableFuture<?> take, Duration timeout) {
    take.completeExceptionally(new TimeoutException("no item in " + Durations.text(timeout)));
  }

  /**
   * Takes the next item if there is one now. Fails with {@link TimeoutException} if the cluster
   * does not answer within the client's call timeout.
   *
   * @throws IllegalStateException if the queue object is closed
   */
  public CompletableFuture<Optional<Delivery<T>>> tryTake() {
    beginUse();
    Duration timeout = client().config().callTimeout();
    CompletableFuture<Optional<Delivery<T>>> taken = takers.during(Takers::tryTake);
    Timeouts.limit(client(), taken, Deadline.ofRequest(client()), () -> giveUp(taken, timeout));
    return taken;
  }

  String name() {
    return spec.layout().subject().name();
  }

  boolean isClosed() {
    return isClosed || states.isClosed();
  }

  /** Whether a put or a take is under way, or was a short time ago. */
  boolean isInUse() {
    return producer.ifOpen().isPresent() || takers.ifOpen().isPresent();
  }

  /** Completes when the items that were taken for callers who had left are back. */
  CompletableFuture<Void> settled() {
    return takers
        .ifOpen()
        .map(Takers::settled)
        .orElseGet(() -> ParkingFuture.completedFuture(null));
  }

  SessionKeeper sessions() {
    return sessions;
  }

  Client client() {
    return sessions.client();
  }

  /** The items that were not acknowledged within the permitted number of deliveries. */
  public DeadLetters<T> deadLetters() {
    return new DeadLetters<>(sessions.client(), spec);
  }

  /**
   * Counts the items. It reads the keys of the taken items, and lets the cluster count the others.
   */
  public CompletableFuture<QueueCounts> counts() {
    return counts.during(ItemCounts::counts);
  }

  /** Counts the items, and finds the age of the oldest. */
  CompletableFuture<ItemCounts.Measured> measure() {
    return counts.during(ItemCounts::measure);
  }

  /** Cancels all waiting puts and takes. Delivered items can still be acknowledged. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    isClosed = true;
    closing.notifyListeners(true);
    return ParkingFuture.allOf(producer.close(), takers.close(), counts.close());
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    Blocking.awaitEnd(sessions.client(), closeAsync());
  }
}
