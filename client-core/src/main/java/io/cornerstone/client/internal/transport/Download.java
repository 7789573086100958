package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One request with a finite stream of responses. The receiver runs on the callback executor, one
 * message at a time. It requests the next message when it is ready, so a slow receiver slows the
 * server down. The call fails if the server sends nothing for too long. It is not retried, except
 * with a new token if its token was rejected before the first message.
 */
final class Download<Q, P, R> {
  /** With the default pauses, the logins take about as long as the default call timeout. */
  private static final int LOGINS_MAX = 10;

  private final Transport transport;
  private final EndpointPool pool;
  private final MethodDescriptor<Q, P> method;
  private final Transport.Receiver<P, R> receiver;
  private final long silenceMaxNanos;
  private final SerialTasks tasks;
  private final ClientFuture<R> future;
  private volatile @Nullable Stream current;
  private volatile boolean abandoned;

  // The fields below are accessed by tasks only.
  private boolean ended;
  private boolean hasMessages;
  private int logins;

  Download(
      Transport transport,
      EndpointPool pool,
      MethodDescriptor<Q, P> method,
      Transport.Receiver<P, R> receiver,
      long silenceMaxNanos) {
    this.transport = transport;
    this.pool = pool;
    this.method = method;
    this.receiver = receiver;
    this.silenceMaxNanos = silenceMaxNanos;
    this.tasks = new SerialTasks(transport.callbacks());
    this.future = new ClientFuture<>(transport.callbacks());
  }

  ClientFuture<R> start(Q request) {
    future.onAbandoned(this::abandon);
    begin(request);
    return future;
  }

  private void abandon() {
    abandoned = true;
    Stream stream = current;
    if (stream != null) {
      stream.call.cancel("cancelled by the caller", null);
    }
  }

  private void begin(Q request) {
    if (Prerequisites.areMet(transport, pool, true)) {
      open(request);
      return;
    }
    long nanosMax = Math.min(silenceMaxNanos, transport.config().callTimeout().toNanos());
    Prerequisites.await(
        transport,
        pool,
        true,
        nanosMax,
        failure -> {
          if (failure == null) {
            open(request);
          } else {
            tasks.execute(() -> end(failure.toException(false, 0, method.getFullMethodName())));
          }
        });
  }

  private void open(Q request) {
    Stream stream = new Stream(pool.pick(), request);
    stream.start();
    current = stream;
    if (abandoned) {
      stream.call.cancel("cancelled by the caller", null);
    }
  }

  private void handle(Stream stream, P message) {
    if (ended) {
      return;
    }
    hasMessages = true;
    try {
      receiver.onMessage(message, stream::requestNext);
    } catch (Throwable e) {
      end(e);
      stream.call.cancel("the receiver threw an exception", e);
    }
  }

  private void closed(Stream stream, Status status) {
    stream.silence.cancel();
    if (ended) {
      return;
    }
    if (status.isOk()) {
      complete();
      return;
    }
    if (!hasMessages && stream.mark.isSent() && (stream.silent || abandoned)) {
      transport.tokens().unanswered(stream.token, stream.endpoint);
    }
    Failure failure =
        stream.silent
            ? Failure.of(true, StatusCode.DEADLINE_EXCEEDED, "the server sent nothing for too long")
            : Statuses.failure(stream.endpoint.address(), stream.mark.isSent(), status);
    if (!hasMessages
        && logins < LOGINS_MAX
        && transport.tokens().isRejected(stream.token, failure.error())) {
      transport.tokens().discard(stream.token);
      long pause = logins == 0 ? 0 : transport.backoff().steadyPauseNanos(logins);
      logins++;
      transport
          .env()
          .loop()
          .execute(() -> transport.pauses().begin(pause, () -> begin(stream.request)));
      return;
    }
    pool.failed(stream.endpoint, failure);
    end(failure.toException(false, 0, method.getBareMethodName() + " at " + stream.endpoint));
  }

  private void complete() {
    R result;
    try {
      result = receiver.onEnd();
    } catch (Throwable e) {
      end(e);
      return;
    }
    ended = true;
    future.succeed(result);
  }

  private void end(Throwable failure) {
    if (!ended) {
      ended = true;
      future.fail(failure);
      receiver.onFailed();
    }
  }

  /** One attempt. */
  private final class Stream extends ClientCall.Listener<P> {
    private final Endpoint endpoint;
    private final Q request;
    private final SentMark mark = new SentMark();
    private final @Nullable String token = transport.tokens().current();
    private final ClientCall<Q, P> call;
    private volatile Loop.Timer silence = Loop.Timer.NONE;
    private volatile boolean silent;

    Stream(Endpoint endpoint, Q request) {
      this.endpoint = endpoint;
      this.request = request;
      this.call = endpoint.newCall(method, mark);
    }

    void start() {
      call.start(this, Tokens.headers(token));
      try {
        call.sendMessage(request);
        call.halfClose();
      } catch (RuntimeException e) {
        call.cancel("the request could not be sent", e);
      }
      requestNext();
    }

    void requestNext() {
      silence = transport.env().loop().schedule(silenceMaxNanos, this::cancelForSilence);
      call.request(1);
    }

    private void cancelForSilence() {
      silent = true;
      call.cancel("the server sent nothing for too long", null);
    }

    @Override
    public void onMessage(P message) {
      silence.cancel();
      endpoint.succeeded();
      tasks.execute(() -> handle(this, message));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      tasks.execute(() -> closed(this, status));
    }
  }
}
