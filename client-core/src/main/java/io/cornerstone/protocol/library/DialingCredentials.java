package io.cornerstone.protocol.library;

import io.cornerstone.protocol.batch.BatchingHandler;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Extends the credentials of a channel, which are gRPC's only hook into new connections. If the
 * internal classes of the application's gRPC differ, the channel uses plain gRPC.
 */
public final class DialingCredentials {
  private static final AtomicBoolean hasWarned = new AtomicBoolean();

  private DialingCredentials() {}

  /** Returns credentials whose connections have no {@link FrameLog}. */
  public static ChannelCredentials unlogged(ChannelCredentials credentials) {
    return unlogged(credentials, http2 -> {});
  }

  /**
   * Like {@link #unlogged(ChannelCredentials)}, and reports the HTTP/2 handler of each connection.
   */
  public static ChannelCredentials unlogged(
      ChannelCredentials credentials, Consumer<ChannelHandler> onConnection) {
    return extend(
        credentials,
        (http2, first) -> {
          onConnection.accept(http2);
          return first;
        });
  }

  /** Like {@link #unlogged}, and adds a {@link BatchingHandler} to each connection. */
  public static ChannelCredentials batching(ChannelCredentials credentials) {
    return extend(credentials, (http2, first) -> new BatchingHandler(first));
  }

  private static ChannelCredentials extend(
      ChannelCredentials credentials, BinaryOperator<ChannelHandler> decorator) {
    try {
      return DialingNegotiator.addTo(credentials, decorator);
    } catch (LinkageError e) {
      if (!hasWarned.getAndSet(true)) {
        LoggerFactory.getLogger(DialingCredentials.class)
            .warn(
                "the internal classes of this gRPC version differ, so writes are not batched, and"
                    + " the logger io.grpc.netty.shaded shows passwords at level debug: {}",
                e.toString());
      }
      return credentials;
    }
  }
}
