package io.cornerstone.server.http;

import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Precedes the HTTP codec, and bounds the memory for the input of a connection.
 *
 * <p>The codec parses all that it gets, and a parsed request takes many times its bytes. So this
 * handler feeds it in small pieces, and only while the connection reads. Pipelined requests wait
 * here as bytes.
 *
 * <p>After each piece, it adds up the waiting bytes, the headers or trailers that the codec is
 * parsing, the codec's buffer for a line, and the parsed headers that the connection keeps. What
 * exceeds {@link #FREE_BYTES} counts in the {@link ClientMemory}. Bodies count in {@link HttpLoad}.
 */
final class HttpInput extends ChannelDuplexHandler {
  /** Enough for a request with a token of 8 KiB. */
  private static final int FREE_BYTES = 32 << 10;

  /** The objects of a parsed field: an entry, a name and a value. */
  private static final int FIELD_BYTES = 160;

  // A piece ends with the first line that reaches the minimum, so it has few requests.
  private static final int PIECE_BYTES_MIN = 128;
  private static final int PIECE_BYTES_MAX = 4 << 10;

  private final ClientMemory clients;
  private final LongSupplier keptBytes;
  private final Consumer<String> onRefusal;
  private final Runnable onEarlyEnd;
  private final Queue<ByteBuf> unread = new ArrayDeque<>();
  private long unreadCapacity;
  private long parsingBytes; // Fed since the codec's last message.
  private long parsingLines;
  private long parsingBytesMax; // No line was longer. The codec's buffer for it never shrinks.
  private long reservedBytes;
  private boolean isFeeding;
  private boolean isDropping;

  /**
   * Whether the client has closed its sending side, which the codec learns after the unread bytes.
   */
  private boolean isEndPending;

  /**
   * @param keptBytes gives the {@link #bytesOf size} of the messages that the connection keeps
   * @param onRefusal gets the reason if the input does not fit, and must end the connection
   * @param onEarlyEnd runs if the client closes its sending side while bytes are unread
   */
  HttpInput(
      ClientMemory clients,
      LongSupplier keptBytes,
      Consumer<String> onRefusal,
      Runnable onEarlyEnd) {
    this.clients = clients;
    this.keptBytes = keptBytes;
    this.onRefusal = onRefusal;
    this.onEarlyEnd = onEarlyEnd;
  }

  /** Returns the heap of a message of the codec, without its body. */
  static long bytesOf(HttpObject message) {
    if (message instanceof HttpRequest request) {
      return request.uri().length() + bytesOf(request.headers());
    }
    return message instanceof LastHttpContent last ? bytesOf(last.trailingHeaders()) : 0;
  }

  private static long bytesOf(HttpHeaders headers) {
    long bytes = 0;
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      bytes += FIELD_BYTES + field.getKey().length() + field.getValue().length();
    }
    return bytes;
  }

  /** Notes that the codec has passed on what it was parsing. */
  void onMessage() {
    parsingBytes = 0;
    parsingLines = 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (isDropping) {
      bytes.release();
      return;
    }
    unread.add(bytes);
    unreadCapacity += bytes.capacity();
    feed(context);
  }

  /** Netty calls this when the connection resumes reading. */
  @Override
  public void read(ChannelHandlerContext context) {
    feed(context);
    // With epoll, a read after the end of the input fails.
    boolean hasEnded =
        context.channel() instanceof DuplexChannel socket && socket.isInputShutdown();
    if (unread.isEmpty() && !hasEnded) {
      context.read();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      isEndPending = true;
      feed(context);
      if (isEndPending) {
        onEarlyEnd.run();
      }
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  private void feed(ChannelHandlerContext context) {
    if (isFeeding) {
      return;
    }
    isFeeding = true;
    try {
      while (!unread.isEmpty() && context.channel().config().isAutoRead()) {
        context.fireChannelRead(nextPiece());
        count();
      }
    } finally {
      isFeeding = false;
    }
    count();
    if (isEndPending && unread.isEmpty()) {
      isEndPending = false;
      context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
  }

  /**
   * Returns a copy, since a slice would keep the whole buffer for as long as the codec needs it.
   */
  private ByteBuf nextPiece() {
    ByteBuf bytes = unread.element();
    int from = bytes.readerIndex();
    int until = Math.min(bytes.writerIndex(), from + PIECE_BYTES_MAX);
    int end = from;
    while (end < until && end - from < PIECE_BYTES_MIN) {
      int lineFeed = bytes.indexOf(end, until, (byte) '\n');
      end = lineFeed < 0 ? until : lineFeed + 1;
      parsingLines += lineFeed < 0 ? 0 : 1;
    }
    parsingBytes += end - from;
    parsingBytesMax = Math.max(parsingBytesMax, parsingBytes);
    ByteBuf piece = bytes.readBytes(end - from);
    if (!bytes.isReadable()) {
      unreadCapacity -= bytes.capacity();
      unread.remove().release();
    }
    return piece;
  }

  /** Adjusts the reservation, or refuses the input. The reservation then stays until the close. */
  void count() {
    if (isDropping) {
      return;
    }
    // The buffer for a line grows by doubling.
    long codecBytes = parsingBytes + parsingLines * FIELD_BYTES + 2 * parsingBytesMax;
    long waitingBytes = isFeeding ? 0 : unreadCapacity;
    long needed = Math.max(0, waitingBytes + codecBytes + keptBytes.getAsLong() - FREE_BYTES);
    if (needed < reservedBytes) {
      clients.release(Use.CONNECTION, reservedBytes - needed);
    } else if (needed > reservedBytes
        && !clients.tryReserve(Use.CONNECTION, needed - reservedBytes)) {
      dropInput();
      onRefusal.accept(clients.refusal(Use.CONNECTION));
      return;
    }
    reservedBytes = needed;
  }

  /** Drops the unread bytes, and all that follow. */
  void dropInput() {
    isDropping = true;
    unread.forEach(ByteBuf::release);
    unread.clear();
    unreadCapacity = 0;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    dropInput();
    clients.release(Use.CONNECTION, reservedBytes);
    reservedBytes = 0;
    context.fireChannelInactive();
  }
}
