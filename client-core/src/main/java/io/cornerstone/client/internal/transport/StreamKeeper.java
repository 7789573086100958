package io.cornerstone.client.internal.transport;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A long-lived stream to any one member. When it is lost, it is opened again while it has users, at
 * a healthy endpoint if there is one.
 *
 * <p>Everything runs on the client loop, including the handler. Streams require a member with a
 * leader: a member that has lost its quorum ends the stream instead of keeping it without messages.
 *
 * <p>A stream carries the token that it was opened with. When the server rejects that token, the
 * stream is replaced by one with a new token, and the handler does not see the rejection.
 *
 * <p>Messages are requested from gRPC only while the backlog on the loop is small. So a busy loop
 * slows the connection down instead of filling a queue.
 */
public final class StreamKeeper<Q, P extends MessageLite> implements MessageStream<Q> {
  private static final Log LOG = Log.of(StreamKeeper.class);
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private static final String NEW_TOKEN = "replaced because of a new token";

  /** After a stream that lasted this long, pauses begin with the shortest again. */
  private static final long GOOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** When this many tokens in a row were rejected, the stream counts as lost and refused. */
  private static final int REJECTIONS_LOGGED = 5;

  /** No further message is requested while the messages queued for the loop exceed this size. */
  private static final long WAITING_BYTES_MAX = 1 << 20;

  /** Estimated memory of a waiting message, in addition to its encoded size. */
  private static final int OVERHEAD_BYTES = 512;

  /** Receives the events of the stream, on the client loop. */
  public interface Handler<P> {
    /** A new stream is open. No message of an earlier one follows. */
    void onOpened();

    /** A message was received. */
    void onMessage(P message);

    /** The stream was lost. */
    void onLost();

    /** A working stream was closed. A new one is opened next. */
    default void onReplaced() {
      onLost();
    }

    /** Whether the events overtake the other tasks of the loop. Called on any thread. */
    default boolean isUrgent() {
      return false;
    }

    /** The error with which a message refuses one request; empty for all other messages. */
    default Optional<EtcdError> refusalIn(P message) {
      return Optional.empty();
    }

    /**
     * The server has ended the stream with a refusal. {@link #onLost} follows.
     *
     * @return whether the handler keeps the cause away from the next stream, which is then opened
     *     without a pause
     */
    default boolean onRefused() {
      return false;
    }

    /**
     * The server has ended the stream because of the size of a message. {@link #onLost} follows.
     */
    default void onTooLarge(String reason) {}

    /** Whether silence is normal on the stream, so that it needs a {@link ConnectionCheck}. */
    default boolean mayBeSilent() {
      return false;
    }

    /** Whether the message shows that the member applies changes. */
    default boolean hasData(P message) {
      return false;
    }

    /**
     * Called every few seconds while the member of a stream that may be silent works.
     *
     * @param revision a recent revision of the cluster; {@code Long.MAX_VALUE} if it is unknown
     */
    default void onMemberWorks(ConnectionCheck check, long revision) {}

    /** The number of users that need the stream. */
    int users();
  }

  private final Transport transport;
  private final MethodDescriptor<Q, P> method;
  private final Handler<P> handler;

  private @Nullable Stream current;
  private Loop.Timer reopenTimer = Loop.Timer.NONE;
  private boolean reopening;
  private int failures;
  private int rejections; // Tokens that were rejected since the last message.
  private boolean isRefusalLogged;
  private long opened;
  private long sent;
  private long received;
  private @Nullable String lastLoss;
  private boolean closed;

  StreamKeeper(Transport transport, MethodDescriptor<Q, P> method, Handler<P> handler) {
    this.transport = transport;
    this.method = method;
    this.handler = handler;
  }

  @Override
  public void ensureOpen() {
    if (current == null && !reopening && !closed) {
      open();
    }
  }

  @Override
  public void send(Q request) {
    Stream stream = current;
    if (stream != null) {
      sent++;
      stream.send(request);
    }
  }

  @Override
  public void restart(String reason) {
    Stream stream = current;
    if (stream != null) {
      Failure failure = Failure.of(true, StatusCode.UNAVAILABLE, reason);
      transport.pool().silent(stream.connection, failure, now() - stream.lastMessageAt);
      stream.abort(failure);
    }
  }

  @Override
  public void replace(String reason) {
    Stream stream = current;
    if (stream != null) {
      stream.cancel(reason);
      over(stream, reason, handler::onReplaced);
    }
  }

  /**
   * Replaces the current stream if its token is older than the current one, before that expires.
   */
  void tokenRenewed() {
    Stream stream = current;
    if (stream != null && !Objects.equals(stream.token, transport.tokens().current())) {
      replace(NEW_TOKEN);
    }
  }

  @Override
  public Diagnosis.Stream diagnose() {
    Optional<String> at =
        Optional.ofNullable(current).map(stream -> stream.endpoint.address().toString());
    return new Diagnosis.Stream(
        at, handler.users(), opened, sent, received, Optional.ofNullable(lastLoss));
  }

  @Override
  public void close() {
    closed = true;
    reopenTimer.cancel();
    Stream stream = current;
    if (stream != null) {
      current = null;
      stream.connection.remove(stream);
      stream.cancel("closed by the client");
    }
  }

  private void open() {
    if (transport.pool().isEmpty()) {
      reopening = true;
      transport.discovery().await(this::reopen);
      return;
    }
    ClusterChoice choice = transport.openChoice();
    if (choice != null) {
      reopening = true;
      choice.await(this::asked);
      return;
    }
    if (transport.tokens().isNeeded()) {
      reopening = true;
      transport.tokens().login(refused -> prepared(refused == null));
      return;
    }
    Endpoint endpoint = transport.pool().pick();
    if (Redial.defers(endpoint, transport.config().connectTimeout().toNanos(), this::reopen)) {
      reopening = true;
      return;
    }
    Stream stream = new Stream(endpoint);
    current = stream;
    opened++;
    stream.start();
    String at = stream.endpoint.toString();
    int users = handler.users();
    transport.observers().report(o -> o.streamOpened(method.getFullMethodName(), at, users));
    handler.onOpened();
  }

  private void reopen() {
    reopening = false;
    if (handler.users() > 0) {
      ensureOpen();
    }
  }

  private void asked(@Nullable Failure failure) {
    if (failure != null) {
      lastLoss = failure.text();
    }
    prepared(failure == null);
  }

  private void prepared(boolean hasSucceeded) {
    reopening = false;
    if (closed || handler.users() == 0) {
      return;
    }
    if (hasSucceeded) {
      ensureOpen();
      return;
    }
    handler.onLost(); // The previous stream may have been replaced without notice.
    reopenLater();
  }

  private void received(Stream stream, P message) {
    if (stream != current) {
      return;
    }
    received++;
    stream.lastMessageAt = now();
    if (handler.hasData(message)) {
      stream.connection.dataArrived();
    }
    noticeHealth(stream);
    rejections = 0;
    if (isRefusalLogged) {
      isRefusalLogged = false;
      LOG.info("{} is accepted again by {}", method.getBareMethodName(), stream.endpoint);
    }
    handler.onMessage(message);
  }

  /**
   * A stalled member still passes renewals on to the leader while it refuses other calls. So if the
   * member has failed since the stream was opened, only a probe shows that it works again.
   */
  private void noticeHealth(Stream stream) {
    Endpoint endpoint = stream.endpoint;
    if (stream.isProbe || !endpoint.isAvoided()) {
      stream.isProbe = false;
      stream.connection.succeeded();
    } else if (endpoint.claimProbe(now(), transport.config().connectTimeout().toNanos())) {
      Probe.send(transport, endpoint);
    }
  }

  private void lost(Stream stream, Failure failure) {
    if (stream != current) {
      return;
    }
    transport.pool().failed(stream.connection, failure, stream.startedAt);
    if (transport.tokens().isRejected(stream.token, failure.error())) {
      tokenRejected(stream, failure);
      return;
    }
    if (failure.isResponseTooLarge()) {
      handler.onTooLarge(stream.endpoint + ": " + failure.text());
    }
    if (failure.kind() != FailureKind.REFUSED) {
      transport.tokens().memberFailed(stream.token);
      LOG.debug(
          "{} was lost at {}: {}", method.getBareMethodName(), stream.endpoint, failure.text());
    } else if (handler.onRefused()) {
      failures = 0;
    } else {
      logRefusal(stream, failure);
    }
    over(stream, failure.text(), handler::onLost);
  }

  private void tokenRejected(Stream stream, Failure failure) {
    transport.tokens().discard(stream.token);
    boolean persists = ++rejections >= REJECTIONS_LOGGED;
    if (persists) {
      logRefusal(stream, failure);
    }
    over(
        stream,
        NEW_TOKEN + ": " + failure.text(),
        persists ? handler::onLost : handler::onReplaced);
  }

  private void over(Stream stream, String why, Runnable tellHandler) {
    current = null;
    stream.connectTimer.cancel();
    stream.connection.remove(stream);
    lastLoss = stream.endpoint + ": " + why;
    if (now() - stream.startedAt >= GOOD_NANOS) {
      failures = 0;
    }
    String at = stream.endpoint.toString();
    transport.observers().report(o -> o.streamLost(method.getFullMethodName(), at, why));
    tellHandler.run();
    if (!closed && handler.users() > 0) {
      reopenLater();
    }
  }

  /** Logs only the first refusal, because it repeats until an operator resolves its cause. */
  private void logRefusal(Stream stream, Failure failure) {
    if (!isRefusalLogged) {
      isRefusalLogged = true;
      String name = method.getBareMethodName();
      LOG.warn("{} was refused by {}: {}; trying again", name, stream.endpoint, failure.text());
    }
  }

  /**
   * Schedules a new stream: at once if the previous one lasted long enough and there is a healthy
   * endpoint, otherwise after a pause.
   */
  private void reopenLater() {
    boolean atOnce = failures == 0 && transport.pool().hasHealthy();
    failures++;
    long pause = atOnce ? 0 : transport.backoff().pauseNanos(failures);
    reopenTimer = transport.seams().loop().schedule(pause, this::reopen);
    reopening = true; // Only now, since the timer needs heap.
  }

  private long now() {
    return transport.seams().clock().nanos();
  }

  /** One stream over gRPC. */
  private final class Stream extends ClientCall.Listener<P> implements ConnectionCheck.Waiter {
    private final Endpoint endpoint;
    private final Connection connection;
    private final SentMark mark = new SentMark();
    private final @Nullable String token = transport.tokens().current();
    private final ClientCall<Q, P> call;
    private final long startedAt = now();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final TokenGate gate;
    private long lastMessageAt = startedAt;
    private boolean isProbe; // Opened at an avoided endpoint, and without a message so far.
    private Loop.Timer connectTimer = Loop.Timer.NONE;

    Stream(Endpoint endpoint) {
      this.endpoint = endpoint;
      this.isProbe = endpoint.isAvoided();
      this.connection = endpoint.connection();
      this.call = connection.newCall(method, mark);
      this.gate = new TokenGate(transport, endpoint, token, this::abort);
    }

    void start() {
      if (handler.mayBeSilent()) {
        connection.add(transport, this);
      }
      Metadata headers = Tokens.headers(token);
      headers.put(HAS_LEADER, "true");
      call.start(this, headers);
      call.request(1);
      long connectNanos = transport.config().connectTimeout().toNanos();
      connectTimer = transport.seams().loop().schedule(connectNanos, this::giveUpConnecting);
    }

    private void giveUpConnecting() {
      if (this == current && !mark.isSent()) {
        Status late = Status.UNAVAILABLE.withDescription(ConnectFailures.TIMEOUT);
        abort(Statuses.failure(endpoint.address(), false, late));
      }
    }

    void send(Q request) {
      try {
        call.sendMessage(request);
      } catch (IllegalStateException e) {
        // The call has ended; onClose follows on the loop.
        LOG.debug("cannot send, because the stream has ended", e);
      }
    }

    void cancel(String reason) {
      call.cancel(reason, null);
    }

    private void abort(Failure failure) {
      cancel(failure.text());
      lost(this, failure);
    }

    @Override
    public boolean isWaiting() {
      return handler.users() > 0;
    }

    @Override
    public void onMemberWorks(ConnectionCheck check, long revision) {
      handler.onMemberWorks(check, revision);
    }

    @Override
    public void onMemberFailed(Failure failure) {
      abort(failure);
    }

    @Override
    public void onMessage(P message) {
      long bytes = (long) message.getSerializedSize() + OVERHEAD_BYTES;
      boolean isFull = waitingBytes.addAndGet(bytes) > WAITING_BYTES_MAX;
      Runnable delivery = () -> handle(message, bytes, isFull);
      onLoop(() -> arrived(message, delivery));
      if (!isFull) {
        call.request(1);
      }
    }

    private void arrived(P message, Runnable delivery) {
      if (this == current) {
        gate.pass(handler.refusalIn(message).orElse(null), delivery);
      }
    }

    private void handle(P message, long bytes, boolean wasFull) {
      waitingBytes.addAndGet(-bytes);
      if (wasFull) {
        call.request(1);
      }
      received(this, message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      Failure failure = Statuses.streamLoss(endpoint, mark.isSent(), status);
      onLoop(() -> lost(this, failure));
    }

    private void onLoop(Runnable event) {
      if (handler.isUrgent()) {
        transport.seams().loop().executeUrgently(event);
      } else {
        transport.seams().loop().execute(event);
      }
    }
  }
}
