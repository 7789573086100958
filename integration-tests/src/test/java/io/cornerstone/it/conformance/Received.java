package io.cornerstone.it.conformance;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Collects the messages of a stream for the test thread. */
final class Received<T> implements StreamObserver<T> {
  private static final long PATIENCE_SECONDS = 15;

  private final BlockingQueue<T> messages = new LinkedBlockingQueue<>();
  private final CompletableFuture<String> end = new CompletableFuture<>();

  @Override
  public void onNext(T message) {
    messages.add(message);
  }

  @Override
  public void onError(Throwable failure) {
    end.complete(Show.error(failure).get(0));
  }

  @Override
  public void onCompleted() {
    end.complete("end OK");
  }

  /** Returns the next message; fails if none arrives in time. */
  T next() {
    T message = poll(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
    if (message == null) {
      throw new AssertionError("no message arrived; state of the stream: " + end.getNow("open"));
    }
    return message;
  }

  /** Returns the next message, or null if none arrives within {@code millis}. */
  @Nullable T poll(long millis) {
    try {
      return messages.poll(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Waits for the end of the stream and returns its status. */
  String end() {
    try {
      return end.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new AssertionError("the stream did not end", e);
    }
  }
}
