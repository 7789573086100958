package io.cornerstone.server.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.wire.PeerBatch;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.peer.wire.PeerWelcome;
import io.cornerstone.server.raft.Message;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to one peer over a long-lived gRPC stream, which is reopened whenever it breaks.
 * If the peer offers {@link PeerFrames}, these carry the messages of the stream.
 *
 * <p>Without a stream, messages are dropped rather than queued, since Raft resends its state and
 * old messages would be stale. While the stream is congested, messages are queued up to a limit.
 *
 * <p>No message is sent twice, since a duplicate of a forwarded proposal would be applied twice.
 * Each message is written to one stream only, and messages still queued when the stream ends are
 * dropped. gRPC does not transparently retry the stream either: nothing is written before the
 * peer's welcome message, and gRPC never retries after that.
 *
 * <p>All state is confined to {@code turns}, which runs tasks on the submitting thread. The raft
 * thread therefore writes to the stream without a thread hop.
 */
final class PeerLink {
  static final int QUEUED_MESSAGES_MAX = 4096;
  static final long QUEUED_BYTES_MAX = 64L << 20;
  private static final long BATCH_BYTES_MAX = 1 << 20;

  /** The time that an attempt has left once the peer has called, in pauses of about a heartbeat. */
  private static final int NUDGES_AFTER_CALL = 10;

  private static final ServerLog log = ServerLog.of(PeerLink.class);

  private final long member;
  private final PeerChannel channel;
  private final SerialExecutor timer;
  private final PeerHandler handler;
  private final PeerMeter meter;
  private final SynchronizationContext turns =
      new SynchronizationContext((thread, failure) -> log.error("peer link failed", failure));

  private final ArrayDeque<Message> queue = new ArrayDeque<>();
  private long queuedBytes;
  private @Nullable Exchange exchange;
  private boolean isCalled; // Whether the peer has ever opened its own stream.
  private boolean isClosed;
  private @Nullable String lastRefusal;
  private int nudgesUntilProxyWarning = 20; // Zero after the first connection.

  private volatile boolean isOpen;

  PeerLink(
      long member,
      PeerChannel channel,
      PeerChannel.Surroundings surroundings,
      PeerHandler handler) {
    this.member = member;
    this.channel = channel;
    this.timer = surroundings.timer();
    this.meter = surroundings.meter();
    this.handler = handler;
  }

  void start() {
    turns.execute(this::connect);
  }

  boolean isOpen() {
    return isOpen;
  }

  /**
   * The peer has opened its own stream, so it can be reached now. An attempt that does not succeed
   * soon may wait for an earlier process of the peer, and is replaced once.
   */
  void called() {
    turns.execute(() -> {
      isCalled = true;
      if (isOpen) {
        handler.connected(member);
        return;
      }
      channel.retry();
      connect();
      if (exchange != null && exchange.nudgesLeft == 0) {
        exchange.nudgesLeft = NUDGES_AFTER_CALL;
      }
    });
  }

  /**
   * Replaces a stream or an attempt whose headers have an earlier cluster version or restore mark,
   * since a peer that must refuse this member would accept them.
   *
   * @param mayStayOpen whether an open stream may stay
   */
  void headersChanged(boolean mayStayOpen) {
    turns.execute(() -> {
      if (exchange != null && !(isOpen && mayStayOpen)) {
        exchange.cancel("the headers have changed");
      }
    });
  }

  void send(List<Message> messages) {
    turns.execute(() -> enqueue(messages));
  }

  void close() {
    turns.execute(this::closeNow);
  }

  private void closeNow() {
    isClosed = true;
    if (isOpen) {
      closed();
    }
    drop();
    if (exchange != null) {
      exchange.cancel("the member is closing");
    }
    channel.close();
  }

  /**
   * Closes the link to a member that was removed from the cluster, after sending the queued
   * messages. They tell that member that its removal is committed, so that it can answer the client
   * that requested it.
   */
  void finish() {
    turns.execute(() -> {
      final Exchange current = exchange;
      if (isOpen && current != null) {
        isClosed = true;
        closed();
        while (!queue.isEmpty()) {
          current.write(nextBatch());
        }
        current.complete();
        channel.finish();
      } else {
        closeNow();
      }
    });
  }

  private void closed() {
    isOpen = false;
    meter.connected(member, false);
  }

  private void connect() {
    if (isClosed || exchange != null) {
      return;
    }
    final Exchange attempt = new Exchange();
    exchange = attempt;
    // Wait for a connection, so that the call does not fail while the channel is reconnecting.
    final PeerGrpc.PeerStub peer =
        PeerGrpc.newStub(channel.current())
            .withWaitForReady()
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(attempt.headers()));
    // This thread may be handling a call, and gRPC would cancel the stream when that call ends.
    Context.ROOT.run(() -> peer.exchange(attempt));
    nudgeLater(attempt);
  }

  /** Retries at heartbeat intervals, since gRPC's own backoff grows to minutes. */
  private void nudgeLater(Exchange attempt) {
    later(() -> nudge(attempt));
  }

  /**
   * Runs a task after a random pause, which is computed on the timer's thread because the random
   * generator is confined to it.
   */
  private void later(Runnable turn) {
    timer.execute(() -> timer.schedule(channel.pause(), () -> turns.execute(turn)));
  }

  private void nudge(Exchange attempt) {
    if (isClosed || isOpen || exchange != attempt) {
      return;
    }
    reportProxy();
    if (attempt.nudgesLeft > 0 && --attempt.nudgesLeft == 0) {
      channel.replace();
      attempt.cancel("the peer has called, but does not answer this attempt");
    } else if (channel.nudge()) {
      nudgeLater(attempt);
    } else {
      attempt.cancel("switching to another URL of the peer");
    }
  }

  private void opened(Exchange opened) {
    if (exchange == opened && !isClosed) {
      opened.frames = channel.offers().accept(opened.number, () -> turns.execute(this::flush));
      isOpen = true;
      lastRefusal = null;
      nudgesUntilProxyWarning = 0;
      meter.connected(member, true);
      log.info(
          "peer connected: peer={} frames={}", Long.toHexString(member), opened.frames != null);
      if (isCalled) {
        handler.connected(member);
      }
    }
  }

  private void lost(Exchange lost, Status status) {
    if (exchange != lost) {
      return;
    }
    exchange = null;
    if (isOpen) {
      closed();
      log.info("peer lost: peer={} status={}", Long.toHexString(member), status.getCode());
    }
    reportRefusal(status);
    if (PeerHeaders.isRemoval(status)) {
      handler.removed();
    }
    if (!queue.isEmpty()) {
      drop();
      failed();
    }
    if (!isClosed) {
      later(this::connect);
    }
  }

  /** Logs a refusal once, although it repeats with every attempt. */
  private void reportRefusal(Status status) {
    final String reason = status.getDescription();
    if (status.getCode() == Status.Code.FAILED_PRECONDITION
        && reason != null
        && !reason.equals(lastRefusal)) {
      lastRefusal = reason;
      final String line = "peer refuses this member: peer={} reason={}";
      if (PeerHeaders.isMismatch(reason)) {
        log.warnUnlessManaged(line, Long.toHexString(member), reason);
      } else {
        log.warn(line, Long.toHexString(member), reason);
      }
    }
  }

  /** Warns once if a peer behind the JVM's proxy has never answered. */
  private void reportProxy() {
    final boolean isDue = nudgesUntilProxyWarning > 0 && --nudgesUntilProxyWarning == 0;
    final String hint = isDue ? channel.proxyHint() : "";
    if (!hint.isEmpty()) {
      log.warn("cannot reach a peer{}: peer={}", hint, Long.toHexString(member));
    }
  }

  private void enqueue(List<Message> messages) {
    if (!isOpen) {
      if (!isClosed) {
        failed();
      }
      return;
    }
    boolean dropped = false;
    for (Message message : messages) {
      final long bytes = MessageSize.of(message);
      if (!queue.isEmpty() && !hasRoom(bytes)) {
        dropped = true;
      } else {
        queue.add(message);
        queuedBytes += bytes;
      }
    }
    if (dropped) {
      failed();
    }
    flush();
  }

  private boolean hasRoom(long bytes) {
    return queue.size() < QUEUED_MESSAGES_MAX
        && queuedBytes + bytes <= Math.min(QUEUED_BYTES_MAX, handler.queuedBytesMax());
  }

  private void failed() {
    meter.sendFailed(member);
    handler.unreachable(member);
  }

  private void flush() {
    final Exchange current = exchange;
    while (isOpen && current != null && !queue.isEmpty() && current.isReady()) {
      current.write(nextBatch());
    }
  }

  private ByteBuffer nextBatch() {
    final List<Message> batch = new ArrayList<>();
    long batchBytes = 0;
    Message next = queue.peek();
    while (next != null && batchBytes < BATCH_BYTES_MAX) {
      queue.remove();
      batchBytes += MessageSize.of(next);
      batch.add(next);
      next = queue.peek();
    }
    queuedBytes -= batchBytes;
    return BatchEncoder.encode(batch);
  }

  private void drop() {
    queue.clear();
    queuedBytes = 0;
  }

  /** A single stream. */
  private final class Exchange implements ClientResponseObserver<PeerBatch, PeerWelcome> {
    private final int number = channel.offers().nextCall();
    private volatile @Nullable ClientCallStreamObserver<PeerBatch> stream;
    private @Nullable FrameSender frames; // null if gRPC carries the batches.
    private int nudgesLeft; // Until this attempt is replaced; 0 unless the peer has called.

    Metadata headers() {
      final Metadata headers = new Metadata();
      headers.put(PeerFrames.HEADER, Integer.toString(number));
      return headers;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<PeerBatch> requests) {
      stream = requests;
      requests.setOnReadyHandler(() -> turns.execute(PeerLink.this::flush));
    }

    @Override
    public void onNext(PeerWelcome welcome) {
      turns.execute(() -> opened(this));
    }

    @Override
    public void onError(Throwable failure) {
      turns.execute(() -> lost(this, Status.fromThrowable(failure)));
    }

    @Override
    public void onCompleted() {
      turns.execute(() -> lost(this, Status.OK));
    }

    boolean isReady() {
      final ClientCallStreamObserver<PeerBatch> requests = stream;
      return frames != null ? frames.isReady() : requests != null && requests.isReady();
    }

    void write(ByteBuffer batch) {
      final ClientCallStreamObserver<PeerBatch> requests = stream;
      meter.sent(member, batch.remaining());
      if (frames != null) {
        frames.write(batch);
      } else if (requests != null) {
        requests.onNext(parse(batch));
      }
    }

    private static PeerBatch parse(ByteBuffer batch) {
      try {
        return PeerBatch.parseFrom(batch);
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a batch was encoded wrongly", e);
      }
    }

    void complete() {
      final ClientCallStreamObserver<PeerBatch> requests = stream;
      if (requests == null) {
        return;
      }
      if (frames == null) {
        requests.onCompleted();
      } else {
        frames.afterWrites(() -> turns.execute(requests::onCompleted));
      }
    }

    void cancel(String reason) {
      final ClientCallStreamObserver<PeerBatch> requests = stream;
      if (requests != null) {
        requests.cancel(reason, null);
      }
    }
  }
}
