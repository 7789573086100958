package io.cornerstone.recipes.pubsub;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds the position "now" for a new subscription: that of a linearizable read, or that of an own
 * message that has overtaken the read.
 */
final class StartingPoint {
  private static final Duration WAIT = Duration.ofSeconds(2);

  private final Client client;
  private final Bytes key;
  private final SerialExecutor serial;
  private final CompletableFuture<Position> found = new ParkingFuture<>();
  private @Nullable GetResult read;
  private int publishing; // Messages that were sent before the read was answered.
  private long firstPublished = Long.MAX_VALUE;

  StartingPoint(Client client, Bytes key) {
    this.client = client;
    this.key = key;
    this.serial = new SerialExecutor(Environment.of(client));
  }

  /** The result. Cancelling it ends the search. */
  CompletableFuture<Position> found() {
    return found;
  }

  /** Sends the read, and waits a short time for its response if this thread may. */
  void find() {
    CompletableFuture<GetResult> reading =
        Retry.untilAnswered(client, () -> client.kv().get(key), failure -> found.isDone());
    serial.whenDone(
        reading,
        result -> {
          read = result;
          finishIfComplete();
        },
        failure -> serial.deliver(() -> found.completeExceptionally(failure)));
    if (!Environment.of(client).mayBlock()) {
      return;
    }
    try {
      // The subscriber is told of a failure, and a slow read continues.
      boolean _ = Environment.of(client).await(reading, WAIT.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Includes a message. Call it before the message is sent.
   *
   * @param published completes with its revision, or the largest number if it has failed
   */
  void include(CompletableFuture<Long> published) {
    serial.execute(() -> {
      if (read == null) {
        publishing++;
        serial.whenDone(published, this::published, failure -> published(Long.MAX_VALUE));
      }
    });
  }

  private void published(long revision) {
    publishing--;
    firstPublished = Math.min(firstPublished, revision);
    finishIfComplete();
  }

  private void finishIfComplete() {
    if (read != null && publishing == 0) {
      Position position =
          firstPublished <= read.revision()
              ? Position.before(firstPublished)
              : Position.after(read);
      serial.deliver(() -> found.complete(position));
    }
  }
}
