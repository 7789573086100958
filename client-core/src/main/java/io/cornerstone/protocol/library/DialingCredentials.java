package io.cornerstone.protocol.library;

import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.batch.BatchingHandler;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Extends the credentials of a channel, which are gRPC's only hook into new connections. If the
 * internal classes of the application's gRPC differ, the channel uses plain gRPC.
 */
public final class DialingCredentials {
  private static final AtomicBoolean hasWarned = new AtomicBoolean();

  private DialingCredentials() {}

  /** Returns credentials whose connections have no {@link FrameLog}, and a deadline. */
  public static ChannelCredentials unlogged(
      ChannelCredentials credentials, ConnectDeadline deadline) {
    return unlogged(credentials, deadline, http2 -> {});
  }

  /**
   * Like {@link #unlogged(ChannelCredentials, ConnectDeadline)}, and reports the HTTP/2 handler of
   * each connection.
   */
  public static ChannelCredentials unlogged(
      ChannelCredentials credentials,
      ConnectDeadline deadline,
      Consumer<ChannelHandler> onConnection) {
    return extend(
        credentials,
        deadline,
        (http2, first) -> {
          onConnection.accept(http2);
          return first;
        });
  }

  /** Like {@link #unlogged}, and adds a {@link BatchingHandler} to each connection. */
  public static ChannelCredentials batching(
      ChannelCredentials credentials, ConnectDeadline deadline) {
    return extend(credentials, deadline, (http2, first) -> new BatchingHandler(first));
  }

  private static ChannelCredentials extend(
      ChannelCredentials credentials,
      ConnectDeadline deadline,
      BinaryOperator<ChannelHandler> decorator) {
    try {
      return DialingNegotiator.addTo(
          credentials,
          (http2, first) ->
              new HandshakeTimer(
                  deadline, (Http2ConnectionHandler) http2, decorator.apply(http2, first)));
    } catch (LinkageError e) {
      if (!hasWarned.getAndSet(true)) {
        Log.of(DialingCredentials.class)
            .warn(
                "the internal classes of this gRPC version differ, so writes are not batched,"
                    + " the HTTP/2 handshake has no deadline, and"
                    + " the logger io.grpc.netty.shaded shows passwords at level debug: {}",
                e.toString());
      }
      return credentials;
    }
  }
}
