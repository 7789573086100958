package io.cornerstone.server.peer;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.concurrent.CompletableFuture;

/**
 * Follows the graceful shutdown of an HTTP/2 connection (RFC 9113, section 6.8). The first GOAWAY
 * allows any stream, since calls may be on their way. gRPC sends the final one, which names the
 * last stream, when the client has answered a ping.
 */
final class GoAway {
  private GoAway() {}

  /** Completes when no further call can arrive. Event loop of the connection only. */
  static CompletableFuture<Void> whenFinal(Channel channel) {
    final Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
    if (http2 == null || isFinal(http2.connection())) {
      return CompletableFuture.completedFuture(null);
    }
    final CompletableFuture<Void> result = new CompletableFuture<>();
    channel.closeFuture().addListener(closed -> result.complete(null));
    http2
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onGoAwaySent(int lastStream, long error, ByteBuf text) {
                if (isFinal(http2.connection())) {
                  result.complete(null);
                }
              }
            });
    return result;
  }

  private static boolean isFinal(Http2Connection connection) {
    return connection.goAwaySent()
        && connection.remote().lastStreamKnownByPeer() != Integer.MAX_VALUE;
  }
}
