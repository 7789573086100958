package io.cornerstone.server.http;

import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderResult;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultLastHttpContent;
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
  /** The estimated heap of a decoded request with few headers. */
  private static final int PART_BYTES = 512;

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
    } else if (load.reserveWaiting(PART_BYTES, reservedBytes)) {
      reservedBytes += PART_BYTES;
      parts.add(part);
    } else {
      hasOverflowed = true;
      final HttpObject failed = part instanceof HttpRequest ? part : withoutContent(part);
      failed.setDecoderResult(DecoderResult.failure(new OverflowException()));
      parts.add(failed);
    }
  }

  /** All requests without a body end with the same object, which needs no memory. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isShared(HttpObject part) {
    return part == LastHttpContent.EMPTY_LAST_CONTENT;
  }

  private static HttpObject withoutContent(HttpObject chunk) {
    ReferenceCountUtil.release(chunk);
    return new DefaultLastHttpContent();
  }

  @Nullable HttpObject poll() {
    final HttpObject part = parts.poll();
    // Nothing is reserved for the failed part, which is the last one.
    if (part != null && !isShared(part) && reservedBytes > 0) {
      reservedBytes -= PART_BYTES;
      load.releaseWaiting(PART_BYTES);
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
