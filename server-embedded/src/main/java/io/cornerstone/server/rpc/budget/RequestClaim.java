package io.cornerstone.server.rpc.budget;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.RefusalLog;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The memory of the request of one call; see {@link RequestBudget}. Confined to the thread that
 * runs the call's listener, except where a method says otherwise.
 */
final class RequestClaim implements RequestRoom.Request {
  /** A request up to this size is part of the cost of its call. */
  static final int TINY_BYTES_MAX = 512;

  /** A request up to this size never waits. It counts in the {@link ClientMemory}. */
  static final int SMALL_BYTES_MAX = 2 << 10;

  private static final int CHECK_MILLIS = 250;

  // The checks in which a request or its response is on its way, until it counts as slow or
  // overdue; and those without a byte, until its client counts as stalled.
  private static final int SLOW_CHECKS = 2;
  private static final int OVERDUE_CHECKS = 120;
  private static final int STALLED_CHECKS = 8;

  private static final int STARTED = -1;
  private static final Object LOCAL_CLIENTS = new Object();

  /** What the claims of a server share. */
  record Limits(RequestRoom room, ClientMemory clients, RefusalLog refusals, int messageBytesMax) {}

  private final Limits limits;
  private final ServerCall<?, ?> call;
  private final @Nullable ClientSocket socket;
  private final AtomicInteger demand = new AtomicInteger(STARTED); // Held back until the start.
  private @Nullable RequestFrames frames;
  private int streamId;
  private boolean awaitsSize;
  private int announcedBytes;
  private int unreadBytes;
  private long wireBytes;
  private long plainBytes;
  private long smallBytes;
  private RequestRoom.@Nullable Place place;
  private boolean isHandled; // The request may have an effect, so it cannot be refused.
  private boolean isOver; // Refused or ended.
  private volatile boolean hasResponded;
  private int lateChecks;
  private int silentChecks;
  private @Nullable Future<?> check;

  RequestClaim(Limits limits, ServerCall<?, ?> call) {
    this.limits = limits;
    this.call = call;
    this.socket = call.getAttributes().get(ClientSocket.KEY);
  }

  /**
   * Returns the call for its handler. If the size of its request will be {@link #announced}, it
   * reads nothing before the request has room.
   */
  <Q, R> ServerCall<Q, R> holdBack(ServerCall<Q, R> same, boolean isLocal) {
    frames = socket == null ? null : RequestFrames.of(socket.channel());
    if (frames != null) {
      streamId = frames.follow(this);
    } else if (!isLocal) {
      return same;
    }
    awaitsSize = true;
    demand.set(0);
    return new SimpleForwardingServerCall<>(same) {
      @Override
      public void request(int count) {
        if (demand.getAndUpdate(held -> held == STARTED ? held : held + count) == STARTED) {
          super.request(count);
        }
      }
    };
  }

  /** Only the first size counts. gRPC refuses one that is too large, or negative. */
  void announced(int bytes) {
    if (!awaitsSize || isOver) {
      return;
    }
    awaitsSize = false;
    if (bytes <= SMALL_BYTES_MAX || bytes > limits.messageBytesMax) {
      read();
      return;
    }
    announcedBytes = bytes;
    // That of a local client is still the memory of its caller.
    final int buffered = socket == null ? 0 : Math.min(bytes, RequestFrames.WINDOW_BYTES);
    if (place().tryStart(bytes)) {
      startArrival();
    } else if (!place().await(bytes, buffered)) {
      limits.refusals.refused(limits.room.waitingBytesMax());
      refuse();
    }
  }

  /**
   * Tells of a frame of the request. Returns false if it must be dropped: gRPC would keep it,
   * uncounted, until the client has accepted the refusal.
   */
  boolean accepts(int frameBytes) {
    unreadBytes += isWaiting() ? frameBytes : 0;
    if (!isOver && unreadBytes > announcedBytes + RequestFrames.PREFIX_BYTES) {
      refuse(Status.INTERNAL.withDescription("Too many requests")); // As gRPC words it.
    }
    return !isOver;
  }

  boolean isWaiting() {
    return demand.get() != STARTED;
  }

  /** Any thread. */
  @Override
  public void start() {
    final ClientSocket remote = socket;
    if (remote == null) {
      read();
      return;
    }
    try {
      remote.channel().eventLoop().execute(this::startArrival);
    } catch (RejectedExecutionException e) {
      // The server is stopping.
    }
  }

  private void startArrival() {
    refuseIfStopping();
    if (isOver) {
      return;
    }
    if (frames != null) {
      frames.widen(streamId, announcedBytes);
    }
    checkLater();
    read();
  }

  /** Its room passes to the next request in the line, which is then refused too. */
  private void refuseIfStopping() {
    if (place != null && !limits.clients.admitsLargeRequests()) {
      refuse();
    }
  }

  private void read() {
    final int held = demand.getAndSet(STARTED);
    if (held > 0) {
      call.request(held);
    }
  }

  /** Counts bytes as they arrive, and as they are decompressed. */
  void grow(long wire, long plain) {
    wireBytes += wire;
    plainBytes += plain;
    final long bytes = Math.max(wireBytes, plainBytes);
    if (bytes <= Math.max(TINY_BYTES_MAX, announcedBytes) || isOver) {
      return;
    }
    if (bytes <= SMALL_BYTES_MAX) {
      countAsClient(bytes);
      return;
    }
    releaseSmall();
    if (!place().growTo(bytes)) {
      limits.refusals.refused(limits.room.unannouncedBytesMax());
      refuse();
    } else if (check == null) {
      checkLater();
    }
  }

  private void countAsClient(long bytes) {
    if (bytes == smallBytes || limits.clients.tryReserve(use(), bytes - smallBytes)) {
      smallBytes = bytes;
    } else {
      refuse(Status.RESOURCE_EXHAUSTED.withDescription(limits.clients.refusal(Use.CALL)));
    }
  }

  /** The only request of a call that lasts is kept as long as a stream. */
  private Use use() {
    final MethodDescriptor<?, ?> method = call.getMethodDescriptor();
    return method.getType().clientSendsOneMessage() && CallBudget.lasts(method)
        ? Use.STREAM
        : Use.CALL;
  }

  private RequestRoom.Place place() {
    if (place == null) {
      place = limits.room.open(socket == null ? LOCAL_CLIENTS : socket.channel(), this);
    }
    return place;
  }

  /** Returns false if the message must not be handled. */
  boolean deliver() {
    if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
      release();
    } else if (place != null && CallBudget.lasts(call.getMethodDescriptor())) {
      leaveRoom(); // Others would wait as long as this call waits for its lock.
      countAsClient(Math.max(wireBytes, plainBytes));
    }
    return !isOver;
  }

  /** Returns false if the half-close must not be handled. */
  boolean handle() {
    refuseIfStopping();
    isHandled = call.getMethodDescriptor().getType().clientSendsOneMessage();
    return !isOver;
  }

  /** Any thread. */
  void responded() {
    hasResponded = true;
  }

  private void checkLater() {
    final ClientSocket remote = socket;
    if (remote != null) {
      final long refusals = limits.refusals.count();
      final long arrived = arrivedBytes();
      final Runnable task = () -> check(remote, refusals, arrived);
      final EventLoop loop = remote.channel().eventLoop();
      check = loop.schedule(task, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** On a slow link, the frames of a request can wait for those of many others. */
  private long arrivedBytes() {
    return frames == null ? wireBytes : frames.arrivedBytes();
  }

  /** Takes the room from a client that is slow, if others need it or the server stops. */
  private void check(ClientSocket remote, long refusalsBefore, long arrivedBefore) {
    if (!isHandled || hasResponded) {
      lateChecks++;
    }
    silentChecks = !isHandled && arrivedBytes() == arrivedBefore ? silentChecks + 1 : 0;
    final boolean isNeeded = limits.room.isContended() || limits.refusals.count() != refusalsBefore;
    final boolean isOverdue = lateChecks > OVERDUE_CHECKS && (isNeeded || place().holdsUpSender());
    if ((isNeeded && silentChecks >= STALLED_CHECKS) || !limits.clients.admitsLargeRequests()) {
      place().refuseWaiting(); // Each would end the same way in its turn.
      refuse();
    } else if (isOverdue && !isHandled) {
      refuse();
    } else if (isOverdue && hasResponded) {
      ResponseBudget.close(remote.channel());
    } else {
      checkLater();
      if (isNeeded && lateChecks >= SLOW_CHECKS) {
        place().stepAside();
      }
    }
  }

  @Override
  public void refuse() {
    refuse(Statuses.of(EtcdError.REQUEST_TOO_MANY_REQUESTS));
  }

  private void refuse(Status status) {
    if (isHandled) {
      return;
    }
    end();
    try {
      call.close(status, new Metadata());
    } catch (IllegalStateException e) {
      // The call has already ended, for example because the member is stopping.
    }
  }

  void end() {
    isOver = true;
    release();
  }

  private void releaseSmall() {
    if (smallBytes > 0) {
      limits.clients.release(use(), smallBytes);
      smallBytes = 0;
    }
  }

  private void release() {
    releaseSmall();
    wireBytes = 0;
    plainBytes = 0;
    leaveRoom();
  }

  private void leaveRoom() {
    final RequestRoom.Place left = place;
    place = null;
    lateChecks = 0;
    silentChecks = 0;
    if (check != null) {
      check.cancel(false);
      check = null;
    }
    if (left != null) {
      left.leave();
    }
  }
}
