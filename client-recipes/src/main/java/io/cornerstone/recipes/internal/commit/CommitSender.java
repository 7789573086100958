package io.cornerstone.recipes.internal.commit;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/**
 * Sends the {@linkplain DeferredWrite deferred writes} of one coordinator. Their callers still have
 * database connections, so none waits in a {@link KnownOutage}: its write fails at once, or goes on
 * in the {@link PutBuffer}. It is an attachment of the sessions. Thread-safe.
 */
public final class CommitSender {
  /** How long a caller waits for a put that can go on without it. */
  private static final Duration BUFFERED_WAIT = Duration.ofSeconds(1);

  private final Client client;
  private final KnownOutage outage;
  private final PutBuffer buffer = new PutBuffer();
  private volatile boolean isClosed;

  public CommitSender(Client client) {
    this.client = client;
    this.outage = new KnownOutage(client, () -> isClosed);
  }

  /** Sets how many items can wait for the cluster; none by default. */
  public void setBufferSize(int items) {
    buffer.setItemsMax(items);
  }

  /** Completes when the buffer is empty. */
  public CompletableFuture<Void> drained() {
    return buffer.drained();
  }

  /** Gives up the items that are left, and completes at once. */
  public CompletableFuture<Void> close() {
    isClosed = true;
    buffer.close();
    return ParkingFuture.completedFuture(null);
  }

  /** Waits for a write, unless an outage is known, and returns its failure. */
  Optional<Throwable> send(DeferredWrite write) {
    if (outage.isKnown()) {
      return Optional.of(
          new TimeoutException(
              "not sent, because the cluster is unavailable: an earlier write has timed out, and"
                  + " none has succeeded since"));
    }
    Deadline timeout = Deadline.ofCall(client);
    try {
      CompletableFuture<?> sent = write.request().get();
      outage.watch(sent, timeout);
      return failureOf(sent);
    } catch (RuntimeException e) {
      return Optional.of(e);
    }
  }

  /** As {@link #send}, but an item that the cluster does not take goes on in the buffer. */
  Optional<Throwable> sendOrBuffer(DeferredWrite write) {
    Deadline timeout = Deadline.ofCall(client);
    return startBuffered(write)
        .map(put -> attend(write, put, timeout))
        .orElseGet(() -> send(write));
  }

  /** Whether the buffer has taken a write for which nobody will wait. */
  boolean buffers(DeferredWrite write) {
    return startBuffered(write).filter(put -> buffer.keep(write.target(), put)).isPresent();
  }

  private Optional<CompletableFuture<?>> startBuffered(DeferredWrite write) {
    return Optional.ofNullable(write.item()).flatMap(buffer::start);
  }

  /**
   * Waits a moment, so that a healthy cluster has the item when the caller returns. A full queue
   * must still push back, so a put that may find one gets the whole timeout, and then goes on only
   * if the cluster is silent.
   */
  private Optional<Throwable> attend(
      DeferredWrite write, CompletableFuture<?> put, Deadline timeout) {
    if (requireNonNull(write.item()).hasBoundedQueue() && !outage.isKnown()) {
      outage.watch(put, timeout);
      Blocking.awaitCluster(put, timeout.withAttempt());
      if (!outage.isSuspected() && put.cancel(false)) {
        return Optional.of(
            new IndeterminateException(
                StatusCode.DEADLINE_EXCEEDED,
                null,
                "the queue is full; the item is not added, unless it has found room at the last moment"));
      }
    } else if (!outage.isSuspected()) {
      outage.watch(put, timeout);
      Blocking.awaitCluster(put, Deadline.after(BUFFERED_WAIT, client));
    }
    if (put.isDone()) {
      return failureOf(put);
    }
    return buffer.keep(write.target(), put)
        ? Optional.empty()
        : Optional.of(new IllegalStateException("the coordinator is closed"));
  }

  private Optional<Throwable> failureOf(CompletableFuture<?> write) {
    try {
      Blocking.awaitCluster(write, Deadline.never(client));
      Waiting.join(write);
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(Failures.unwrap(e));
    }
  }
}
