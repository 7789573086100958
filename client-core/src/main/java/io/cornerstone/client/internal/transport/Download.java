package io.cornerstone.client.internal.transport;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request with a finite stream of responses. The receiver runs on the callback executor, one
 * message at a time. It requests the next message when it is ready, so a slow receiver slows the
 * server down. The call fails if the server sends nothing for too long. It is not retried, except
 * with a new token if its token was rejected before the first message.
 *
 * <p>An {@linkplain #endless endless} stream may be silent for years. A {@link ConnectionCheck}
 * judges its member instead, and a lost stream is opened again.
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
  private volatile boolean mayAwaitRedial = true;

  /** See {@link Transport#follow}. Null for a finite stream; not changed after the start. */
  private @Nullable Supplier<CompletableFuture<?>> accessCheck;

  // The fields below are accessed by tasks only.
  private boolean ended;
  private boolean hasMessages;
  private int logins;
  private int losses; // Since the last message.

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

  static <Q, P> Download<Q, P, Void> endless(
      Transport transport,
      MethodDescriptor<Q, P> method,
      Supplier<CompletableFuture<?>> accessCheck,
      Consumer<P> listener) {
    Transport.Receiver<P, Void> receiver =
        new Transport.Receiver<>() {
          @Override
          public void onMessage(P message) {
            listener.accept(message);
          }

          @Override
          public Void onEnd() {
            throw new IllegalStateException("an endless stream has no result");
          }

          @Override
          public void onFailed() {}
        };
    Download<Q, P, Void> download =
        new Download<>(transport, transport.pool(), method, receiver, Long.MAX_VALUE);
    download.accessCheck = accessCheck;
    return download;
  }

  private boolean isEndless() {
    return accessCheck != null;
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
    // An endless stream begins on the client loop, which owns the check of its connection.
    if (!isEndless() && Prerequisites.areMet(transport, pool, true)) {
      open(request);
      return;
    }
    Prerequisites.await(
        transport,
        pool,
        true,
        waitNanosMax(),
        failure -> {
          if (failure == null) {
            open(request);
          } else {
            tasks.execute(() -> lost(request, failure, method.getFullMethodName()));
          }
        });
  }

  private long waitNanosMax() {
    return Math.min(silenceMaxNanos, transport.config().callTimeout().toNanos());
  }

  private void open(Q request) {
    Endpoint endpoint = pool.pick();
    if (mayAwaitRedial) {
      mayAwaitRedial = isEndless(); // A finite stream has a time limit, and redials may never end.
      if (Redial.defers(endpoint, waitNanosMax(), () -> begin(request))) {
        return;
      }
    }
    Stream stream = new Stream(endpoint, request);
    stream.start();
    current = stream;
    if (abandoned) {
      stream.call.cancel("cancelled by the caller", null);
    }
  }

  private void handle(Stream stream, P message) {
    if (ended || (abandoned && isEndless())) {
      return;
    }
    hasMessages = true;
    losses = 0;
    logins = 0;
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
    if (status.isOk() && !isEndless()) {
      complete();
      return;
    }
    if (!hasMessages && stream.mark.isSent() && (stream.silent || abandoned)) {
      transport.tokens().unanswered(stream.token, stream.endpoint);
    }
    Failure failure = stream.failure(status);
    if ((!hasMessages || isEndless())
        && logins < LOGINS_MAX
        && transport.tokens().isRejected(stream.token, failure.error())) {
      transport.tokens().discard(stream.token);
      long pause = logins == 0 ? 0 : transport.backoff().steadyPauseNanos(logins);
      logins++;
      hasMessages = false;
      transport
          .seams()
          .loop()
          .execute(() -> transport.pauses().begin(pause, () -> begin(stream.request)));
      return;
    }
    String where = method.getBareMethodName() + " at " + stream.endpoint;
    if (status.isOk() && !hasMessages) {
      endIfRefused(() -> lost(stream.request, failure, where));
      return;
    }
    if (!abandoned) {
      pool.failed(stream.connection, failure, stream.startedAt);
    }
    lost(stream.request, failure, where);
  }

  private void endIfRefused(Runnable otherwise) {
    var _ =
        Objects.requireNonNull(accessCheck)
            .get()
            .whenComplete((result, thrown) -> {
              boolean isRefused =
                  thrown instanceof EtcdException e
                      && !e.isTransient()
                      && !e.error().equals(Optional.of(EtcdError.ELECTION_NO_LEADER));
              tasks.execute(isRefused ? () -> end(thrown) : otherwise);
            });
  }

  private void lost(Q request, Failure failure, String where) {
    boolean mayPass = failure.mayRetry(false) || failure.isOverload();
    if (isEndless() && mayPass && !abandoned && !transport.isClosed()) {
      hasMessages = false;
      logins = 0;
      transport.afterPause(++losses, transport.config().backoffMax(), () -> begin(request));
    } else {
      end(failure.toException(false, 0, where));
    }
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
  private final class Stream extends ClientCall.Listener<P> implements ConnectionCheck.Waiter {
    private final Endpoint endpoint;
    private final Connection connection;
    private final long startedAt = transport.seams().clock().nanos();
    private final Q request;
    private final SentMark mark = new SentMark();
    private final @Nullable String token = transport.tokens().current();
    private final ClientCall<Q, P> call;
    private volatile Loop.Timer silence = Loop.Timer.NONE;
    private volatile boolean silent;

    Stream(Endpoint endpoint, Q request) {
      this.endpoint = endpoint;
      this.request = request;
      this.connection = endpoint.connection();
      this.call = connection.newCall(method, mark);
    }

    void start() {
      if (isEndless()) {
        connection.add(transport, this);
      }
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
      if (!isEndless()) {
        silence = transport.seams().loop().schedule(silenceMaxNanos, this::cancelForSilence);
      }
      call.request(1);
    }

    Failure failure(Status status) {
      if (silent) {
        return Failure.of(
            true, StatusCode.DEADLINE_EXCEEDED, "the server sent nothing for too long");
      }
      return Statuses.streamLoss(endpoint, mark.isSent(), status);
    }

    @Override
    public void onMemberFailed(Failure failure) {
      cancelForSilence();
    }

    private void cancelForSilence() {
      silent = true;
      call.cancel("the server sent nothing for too long", null);
    }

    @Override
    public void onMessage(P message) {
      silence.cancel();
      connection.succeeded();
      tasks.execute(() -> handle(this, message));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (isEndless()) {
        transport.seams().loop().execute(() -> connection.remove(this));
      }
      tasks.execute(() -> closed(this, status));
    }
  }
}
