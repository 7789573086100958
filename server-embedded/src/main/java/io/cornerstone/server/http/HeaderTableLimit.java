package io.cornerstone.server.http;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;

/**
 * Limits the table with which one HTTP/2 connection compresses the headers of its responses.
 *
 * <p>Netty 4.2.17 lets the table grow to the size that the client names, and an error's text is a
 * header that can repeat a part of the request. So a single connection could fill the heap. An
 * encoder may use less than the client allows (RFC 7541, 4.2), and this one keeps HTTP/2's default.
 */
final class HeaderTableLimit extends Http2FrameListenerDecorator {
  /** Netty keeps a few bytes for each change until the next response. Clients set the size once. */
  private static final int CHANGES_MAX = 100;

  private final Http2ConnectionHandler grpc;
  private int changes; // Since the last answered call ended.

  private HeaderTableLimit(Http2ConnectionHandler grpc) {
    super(grpc.decoder().frameListener());
    this.grpc = grpc;
  }

  static void install(Http2ConnectionHandler grpc) {
    final HeaderTableLimit limit = new HeaderTableLimit(grpc);
    grpc.decoder().frameListener(limit);
    grpc.connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                if (stream.isHeadersSent()) {
                  limit.changes = 0;
                }
              }
            });
  }

  /** Netty has applied the settings before this call. */
  @Override
  public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings)
      throws Http2Exception {
    final Long bytes = settings.headerTableSize();
    if (bytes != null && bytes > Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE) {
      grpc.encoder()
          .configuration()
          .headersConfiguration()
          .maxHeaderTableSize(Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE);
    }
    if (bytes != null && ++changes > CHANGES_MAX) {
      throw Http2Exception.connectionError(
          Http2Error.ENHANCE_YOUR_CALM, "too many changes of the header table's size");
    }
    super.onSettingsRead(context, settings);
  }
}
