package io.cornerstone.server.http;

import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderResult;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultLastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The parts of requests that one connection has decoded, but cannot process yet. One socket read
 * can have thousands of pipelined requests or tiny chunks, so they count in the {@link HttpLoad}.
 * The first part that does not fit is queued as failed, and all later ones are dropped.
 */
final class WaitingParts {
  // The estimated heap of decoded objects, without their text.
  private static final int REQUEST_BYTES = 512;
  private static final int FIELD_BYTES = 128;
  private static final int CHUNK_BYTES = 128;

  /** The cause of the failure of a part that did not fit. */
  static final class OverflowException extends DecoderException {
    private static final long serialVersionUID = 1;
  }

  private final Queue<HttpObject> parts = new ArrayDeque<>();
  private final HttpLoad load;
  private long reservedBytes;
  private boolean hasOverflowed;

  WaitingParts(HttpLoad load) {
    this.load = load;
  }

  void add(HttpObject part) {
    if (hasOverflowed) {
      ReferenceCountUtil.release(part);
    } else if (isShared(part)) {
      parts.add(part);
    } else if (load.reserveWaiting(bytes(part), reservedBytes)) {
      reservedBytes += bytes(part);
      parts.add(part);
    } else {
      hasOverflowed = true;
      final HttpObject failed = emptied(part);
      failed.setDecoderResult(DecoderResult.failure(new OverflowException()));
      parts.add(failed);
    }
  }

  /** All requests without a body end with the same object, which needs no memory. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isShared(HttpObject part) {
    return part == LastHttpContent.EMPTY_LAST_CONTENT;
  }

  private static long bytes(HttpObject part) {
    long bytes =
        part.decoderResult() instanceof HttpMessageDecoderResult head ? head.totalSize() : 0;
    if (part instanceof HttpRequest request) {
      bytes += REQUEST_BYTES + (long) FIELD_BYTES * request.headers().size();
    }
    if (part instanceof HttpContent chunk) {
      bytes += CHUNK_BYTES + chunk.content().readableBytes();
    }
    if (part instanceof LastHttpContent last) {
      bytes += (long) FIELD_BYTES * last.trailingHeaders().size();
    }
    return bytes;
  }

  private static HttpObject emptied(HttpObject part) {
    if (part instanceof HttpRequest request) {
      request.headers().clear();
      return request;
    }
    ReferenceCountUtil.release(part);
    return new DefaultLastHttpContent();
  }

  @Nullable HttpObject poll() {
    final HttpObject part = parts.poll();
    // Nothing is reserved for the failed part, which is the last one.
    if (part != null && !isShared(part) && reservedBytes > 0) {
      reservedBytes -= bytes(part);
      load.releaseWaiting(bytes(part));
    }
    return part;
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  void clear() {
    while (!isEmpty()) {
      ReferenceCountUtil.release(poll());
    }
  }
}
