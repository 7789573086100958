package io.cornerstone.server.rpc.call;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Responds to unary calls with the result of a future. */
public final class UnaryCall {
  private static final Runnable NOTHING = () -> {};

  /** Handles one call. May refuse it by throwing an exception or by failing the future. */
  public interface Handler<T> {
    CompletableFuture<T> handle();
  }

  /** Chooses the thread for {@link UnaryCall#send}. */
  public interface Sender<R> {
    void send(StreamObserver<R> observer, R response);
  }

  private UnaryCall() {}

  /**
   * Runs the handler on the current thread, and responds on the thread that completes its future.
   */
  public static <T> void answer(StreamObserver<T> observer, Handler<T> handler) {
    answer(observer, Statuses::of, handler);
  }

  /** Like {@link #answer(StreamObserver, Handler)}, with a different conversion of failures. */
  public static <T> void answer(
      StreamObserver<T> observer, Function<Throwable, Status> statuses, Handler<T> handler) {
    answer(observer, statuses, handler, response -> response, UnaryCall::send);
  }

  /**
   * Like {@link #answer(StreamObserver, Handler)}, for a handler whose result must be converted to
   * the response. Avoids allocating a dependent future on hot paths.
   *
   * @param toResponse may refuse the call by throwing an exception
   */
  public static <T, R> void answerWith(
      StreamObserver<R> observer, Handler<T> handler, Function<T, R> toResponse, Sender<R> sender) {
    answer(observer, Statuses::of, handler, toResponse, sender);
  }

  private static <T, R> void answer(
      StreamObserver<R> observer,
      Function<Throwable, Status> statuses,
      Handler<T> handler,
      Function<T, R> toResponse,
      Sender<R> sender) {
    if (observer instanceof ServerCallStreamObserver<R> call) {
      // With a cancel handler, responses to cancelled calls are discarded instead of throwing.
      call.setOnCancelHandler(NOTHING);
    }
    CompletableFuture<T> future;
    try {
      future = handler.handle();
    } catch (RuntimeException e) {
      fail(observer, statuses.apply(e));
      return;
    }
    var _ =
        future.whenComplete((result, failure) -> {
          R response = responseOrFail(observer, statuses, toResponse, result, failure);
          if (response != null) {
            sender.send(observer, response);
          }
        });
  }

  /** Returns null if it has ended the call with an error. */
  private static <T, R> @Nullable R responseOrFail(
      StreamObserver<R> observer,
      Function<Throwable, Status> statuses,
      Function<T, R> toResponse,
      @Nullable T result,
      @Nullable Throwable failure) {
    if (result == null) {
      Throwable reason = failure == null ? new NullPointerException("no response") : failure;
      fail(observer, statuses.apply(reason));
      return null;
    }
    try {
      return toResponse.apply(result);
    } catch (RuntimeException | Error e) {
      fail(observer, statuses.apply(e));
      return null;
    }
  }

  /** Sends the response and ends the call, on the current thread. */
  public static <R> void send(StreamObserver<R> observer, R response) {
    observer.onNext(response);
    observer.onCompleted();
  }

  private static void fail(StreamObserver<?> observer, Status status) {
    observer.onError(status.asRuntimeException());
  }
}
