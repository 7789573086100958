package io.cornerstone.server.http;

import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts a new connection in the {@link ClientMemory} until it is closed, and installs its first
 * handler.
 *
 * <p>Neither TCP nor TLS can tell a client why it is refused, and a GOAWAY makes gRPC reconnect
 * without a pause. So a connection that does not fit stays for a moment, in which each of its
 * requests gets the reason. If there is no room for that either, it is closed at once.
 */
final class ConnectionBudget extends ChannelInboundHandlerAdapter {
  // The measured heap of an idle connection. BoringSSL needs less than the JDK, but native memory.
  static final int PLAIN_BYTES = 9 << 10;
  static final int ENCRYPTED_BYTES = 36 << 10;

  static final int REFUSING_SECONDS = 2;

  private static final AttributeKey<String> REFUSAL =
      AttributeKey.valueOf(ConnectionBudget.class, "refusal");

  private final ClientMemory clients;
  private final Use use;
  private final int bytes;
  private final Supplier<ChannelHandler> next;

  ConnectionBudget(ClientMemory clients, Use use, int bytes, Supplier<ChannelHandler> next) {
    this.clients = clients;
    this.use = use;
    this.bytes = bytes;
    this.next = next;
  }

  /** Returns why the requests of a connection must be refused; null if it is admitted. */
  static @Nullable String refusal(Channel channel) {
    return channel.hasAttr(REFUSAL) ? channel.attr(REFUSAL).get() : null;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    final Channel channel = context.channel();
    if (clients.tryReserve(use, bytes)) {
      releaseAtClose(channel, clients, use, bytes);
    } else if (clients.tryReserve(Use.SPARE_CONNECTION, bytes)) {
      releaseAtClose(channel, clients, Use.SPARE_CONNECTION, bytes);
      channel.attr(REFUSAL).set(clients.refusal(use));
      final Future<?> end =
          context.executor().schedule(() -> channel.close(), REFUSING_SECONDS, TimeUnit.SECONDS);
      channel.closeFuture().addListener(closed -> end.cancel(false));
    } else {
      context.close();
      return;
    }
    context.pipeline().addAfter(context.name(), null, next.get());
    context.pipeline().remove(this);
  }

  private static void releaseAtClose(Channel channel, ClientMemory clients, Use use, int bytes) {
    channel.closeFuture().addListener(closed -> clients.release(use, bytes));
  }
}
