package io.cornerstone.cli.gateway;

import io.cornerstone.protocol.library.ConnectDeadline;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Closes the connection to a member that does not answer the start of a TLS or HTTP/2 handshake.
 * The kernel of a hung member still accepts connections. A request in HTTP/1 has no deadline, since
 * it may wait for a lock or an event.
 */
final class FirstAnswer extends ChannelDuplexHandler {
  /** A TLS record of the type handshake, and the preface of HTTP/2. */
  private static final String TLS = "\026\003";

  private static final String HTTP_2 = "PRI ";

  private final ConnectDeadline deadline;
  private final Consumer<Throwable> onSilence;
  private @Nullable Future<?> timer;

  FirstAnswer(ConnectDeadline deadline, Consumer<Throwable> onSilence) {
    this.deadline = deadline;
    this.onSilence = onSilence;
  }

  @Override
  public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
    final boolean isAwaited = timer != null || (bytes instanceof ByteBuf first && greets(first));
    var _ = context.write(bytes, promise);
    if (!isAwaited) {
      context.pipeline().remove(this);
    } else if (timer == null) {
      final long millis = deadline.answer().toMillis();
      timer =
          context.executor().schedule(() -> expire(context, millis), millis, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    deadline.met();
    context.fireChannelRead(bytes);
    if (!context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private static boolean greets(ByteBuf bytes) {
    final int length = Math.min(bytes.readableBytes(), HTTP_2.length());
    final String start = bytes.toString(bytes.readerIndex(), length, StandardCharsets.ISO_8859_1);
    return start.startsWith(TLS) || start.equals(HTTP_2);
  }

  private void expire(ChannelHandlerContext context, long millis) {
    deadline.missed();
    onSilence.accept(new IOException("no answer in the handshake for " + millis + " ms"));
    var _ = context.close();
  }
}
