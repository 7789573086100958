package io.cornerstone.server.boot.report;

import com.google.protobuf.BytesValue;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The server side of a {@link ReportStream}. Thread-safe. */
final class ServedReports implements StreamObserver<BytesValue> {
  private final ServerCallStreamObserver<BytesValue> out;
  private final BiFunction<BytesValue, Runnable, CompletableFuture<BytesValue>> handler;
  private boolean hasEnded;

  /**
   * @param handler answers a report, and may send pulses with its second argument until then
   */
  ServedReports(
      StreamObserver<BytesValue> out,
      BiFunction<BytesValue, Runnable, CompletableFuture<BytesValue>> handler) {
    this.out = (ServerCallStreamObserver<BytesValue>) out;
    this.handler = handler;
    this.out.setOnCancelHandler(() -> {}); // Otherwise a message to a lost caller would throw.
  }

  @Override
  public void onNext(BytesValue report) {
    var _ =
        handler
            .apply(report, () -> send(BytesValue.getDefaultInstance()))
            .whenComplete(this::answer);
  }

  private void answer(BytesValue answer, @Nullable Throwable failure) {
    if (failure == null) {
      send(answer);
    } else {
      end(Status.FAILED_PRECONDITION.withDescription(failure.getMessage()));
    }
  }

  private synchronized void send(BytesValue message) {
    if (!hasEnded && out.isReady()) {
      out.onNext(message);
    } else {
      end(Status.RESOURCE_EXHAUSTED.withDescription("the caller does not read its answers"));
    }
  }

  private synchronized void end(Status status) {
    if (!hasEnded) {
      hasEnded = true;
      out.onError(status.asRuntimeException());
    }
  }

  @Override
  public synchronized void onError(Throwable failure) {
    hasEnded = true;
  }

  @Override
  public void onCompleted() {
    end(Status.OK);
  }
}
