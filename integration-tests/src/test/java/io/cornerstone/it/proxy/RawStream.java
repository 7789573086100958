package io.cornerstone.it.proxy;

import static java.util.Objects.requireNonNull;

import io.cornerstone.it.view.LiveTarget;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A bidirectional stream that reads a response only when the test takes it. */
final class RawStream<Q, R> {
  private final ClientCall<Q, R> call;
  private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();
  private final CompletableFuture<Status> end = new CompletableFuture<>();

  RawStream(ClientCall<Q, R> call) {
    this.call = call;
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(R response) {
            responses.add(Optional.of(response));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status);
            responses.add(Optional.empty());
          }
        },
        new Metadata());
  }

  RawStream<Q, R> send(Q request) {
    call.sendMessage(request);
    return this;
  }

  R take() {
    call.request(1);
    try {
      return requireNonNull(
              responses.poll(Proxies.PATIENCE.toSeconds(), TimeUnit.SECONDS), "no response")
          .orElseThrow(() -> new AssertionError("the stream has ended: " + end.join()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  Status awaitEnd() {
    call.request(Integer.MAX_VALUE);
    return LiveTarget.await(end);
  }

  boolean hasEnded() {
    return end.isDone();
  }

  void cancel() {
    call.cancel("cancelled by the test", null);
  }
}
