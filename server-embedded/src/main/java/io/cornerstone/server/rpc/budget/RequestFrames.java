package io.cornerstone.server.rpc.budget;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Slows the requests of one connection down by HTTP/2's flow control, for which gRPC has no API. It
 * reads the size of a request from its first frame. The client can send {@link #WINDOW_BYTES} of
 * it, and the rest when the request starts. Event loop of the connection only.
 *
 * <p>It also gives gRPC a copy of each frame that waits, or is large and may be kept. The frame
 * itself is a slice that holds the whole buffer of a socket read, with the frames of other calls,
 * so a request could otherwise hold many times the memory that it is charged for.
 */
public final class RequestFrames extends Http2FrameListenerDecorator {
  /** The window of a new stream; as in etcd. */
  public static final int WINDOW_BYTES = 64 << 10;

  /** gRPC refills the window of the connection at once, so it limits only the speed. */
  private static final int CONNECTION_WINDOW_BYTES = 8 << 20;

  /** A message begins with a flag for compression, and its size. */
  static final int PREFIX_BYTES = 5;

  private static final int COPIED_BYTES_MIN = 1024;
  private static final AttributeKey<RequestFrames> KEY =
      AttributeKey.valueOf(RequestFrames.class, "frames");

  private final Http2Connection connection;
  private final Http2Connection.PropertyKey claims;
  private @Nullable ChannelHandlerContext context; // Null before the first frame.
  private int starting; // The stream whose headers gRPC is handling; else 0.
  private long arrivedBytes;

  private RequestFrames(GrpcHttp2ConnectionHandler grpc) {
    super(grpc.decoder().frameListener());
    this.connection = grpc.connection();
    this.claims = connection.newKey();
  }

  public static void install(GrpcHttp2ConnectionHandler grpc) {
    grpc.decoder().frameListener(new RequestFrames(grpc));
  }

  /** Returns null if the connection does not speak gRPC. */
  static @Nullable RequestFrames of(Channel channel) {
    return channel.attr(KEY).get();
  }

  /** Tells the claim of the call that is starting the size of its request. Returns its stream. */
  int follow(RequestClaim claim) {
    connection.stream(starting).setProperty(claims, claim);
    return starting;
  }

  /** The bytes of all requests so far. */
  long arrivedBytes() {
    return arrivedBytes;
  }

  /** Lets the client send a request of this size without a further pause. */
  void widen(int streamId, int bytes) {
    final Http2Stream stream = connection.stream(streamId);
    if (stream == null || bytes + PREFIX_BYTES <= WINDOW_BYTES) {
      return;
    }
    final ChannelHandlerContext grpc = Objects.requireNonNull(context);
    try {
      connection.local().flowController().incrementWindowSize(stream, bytes + PREFIX_BYTES);
      grpc.channel().flush();
    } catch (Http2Exception e) {
      grpc.pipeline().fireExceptionCaught(e);
    }
  }

  @Override
  public void onSettingsRead(ChannelHandlerContext grpc, Http2Settings settings)
      throws Http2Exception {
    super.onSettingsRead(grpc, settings);
    if (context == null) {
      context = grpc;
      grpc.channel().attr(KEY).set(this);
      connection
          .local()
          .flowController()
          .incrementWindowSize(connection.connectionStream(), CONNECTION_WINDOW_BYTES);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext grpc,
      int stream,
      Http2Headers headers,
      int parent,
      short weight,
      boolean isExclusive,
      int padding,
      boolean isLast)
      throws Http2Exception {
    starting = stream;
    try {
      super.onHeadersRead(grpc, stream, headers, parent, weight, isExclusive, padding, isLast);
    } finally {
      starting = 0;
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext grpc, int stream, ByteBuf data, int padding, boolean isLast)
      throws Http2Exception {
    final int bytes = data.readableBytes();
    arrivedBytes += bytes;
    final RequestClaim claim = connection.stream(stream).getProperty(claims);
    if (claim != null && bytes > 0) {
      // A request whose first frame does not tell its size starts at once.
      claim.announced(bytes < PREFIX_BYTES ? 0 : data.getInt(data.readerIndex() + 1));
    }
    if (claim != null && !claim.accepts(bytes)) {
      return padding; // Netty gives the rest back to the connection when the stream closes.
    }
    final boolean isWaiting = claim != null && claim.isWaiting();
    if (!isWaiting && (isLast || bytes < COPIED_BYTES_MIN)) {
      return super.onDataRead(grpc, stream, data, padding, isLast);
    }
    final ByteBuf copy =
        grpc.alloc().buffer(bytes, bytes).writeBytes(data, data.readerIndex(), bytes);
    try {
      return super.onDataRead(grpc, stream, copy, padding, isLast);
    } finally {
      copy.release();
    }
  }
}
