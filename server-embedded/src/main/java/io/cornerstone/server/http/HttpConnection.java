package io.cornerstone.server.http;

import static java.util.Objects.requireNonNull;

import io.cornerstone.server.env.ServerLog;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundBuffer;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpLineException;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.grpc.netty.shaded.io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Handles one HTTP/1.1 connection. Processes requests one at a time, in order.
 *
 * <p>Backpressure: while a response is in progress or the client does not read, the connection
 * stops reading at the next message of the codec. {@link HttpInput} keeps the rest of that read.
 *
 * <p>Timeouts: closes the connection if a request is not complete in time, or if the client accepts
 * no response data for as long.
 */
public final class HttpConnection extends ChannelDuplexHandler {
  static final int CHECK_SECONDS = 30;
  static final int CHECKS_MAX = 4;

  private static final ServerLog log = ServerLog.of(HttpConnection.class);

  private final Routes routes;
  private final HttpRules rules;
  private final HttpLoad load;
  private final Queue<HttpObject> waiting = new ArrayDeque<>();
  private @Nullable Exchange exchange;
  private @Nullable HttpInput input; // From when this handler is in a pipeline.
  private long headBytes; // Of the exchange.
  private RequestBody body = RequestBody.IGNORED;
  private boolean isBodyComplete;
  private long bodyBytes;
  private long reservedBytes;
  private boolean isIgnoringRest;
  private boolean isInputEnded;
  private boolean isCounted;
  private int checksWaited; // Consecutive checks in which the client made no progress.
  private long unsentBytes; // Unsent response bytes at the last check.
  private @Nullable ScheduledFuture<?> checks;

  public HttpConnection(Routes routes, HttpRules rules, HttpLoad load) {
    this.routes = routes;
    this.rules = rules;
    this.load = load;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    input =
        new HttpInput(
            load.clients(),
            this::keptBytes,
            reason -> refuseInput(context, reason),
            this::cancelCall);
    String codec = context.pipeline().context(HttpServerCodec.class).name();
    context.pipeline().addBefore(codec, null, input);
    isCounted = load.enter();
    if (isCounted) {
      checks =
          context
              .executor()
              .scheduleAtFixedRate(
                  () -> check(context), CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
    } else {
      ignoreRest();
      String reason = "too many HTTP connections: the limit is " + HttpLoad.CONNECTIONS_MAX;
      context.writeAndFlush(unavailable(reason)).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private static DefaultFullHttpResponse unavailable(String reason) {
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.SERVICE_UNAVAILABLE,
            Unpooled.copiedBuffer(reason + "\n", StandardCharsets.UTF_8));
    HttpUtil.setContentLength(response, response.content().readableBytes());
    HttpUtil.setKeepAlive(response, false);
    return response;
  }

  private long keptBytes() {
    long bytes = headBytes;
    for (HttpObject part : waiting) {
      bytes += HttpInput.bytesOf(part);
    }
    return bytes;
  }

  /** Ends the connection, since its input does not fit into the budget. */
  private void refuseInput(ChannelHandlerContext context, String reason) {
    ignoreRest();
    if (exchange == null) {
      context.writeAndFlush(unavailable(reason)).addListener(new LingeringClose());
    } else if (isBodyComplete) {
      // The request may have had its effect, so it gets its own response.
      exchange.closeConnectionAfterwards(new LingeringClose());
      body.readingStopped();
    } else {
      refuse(exchange, 503, reason);
    }
  }

  private void ignoreRest() {
    isIgnoringRest = true;
    requireNonNull(input).dropInput();
  }

  private void check(ChannelHandlerContext context) {
    long unsentBefore = unsentBytes;
    unsentBytes = unsentBytes(context.channel());
    boolean isStalling =
        unsentBytes > 0
            ? unsentBytes == unsentBefore
            : exchange == null || (!isBodyComplete && !body.isStream());
    checksWaited = isStalling ? checksWaited + 1 : 0;
    if (checksWaited > CHECKS_MAX) {
      context.close();
    }
  }

  /** Returns the number of response bytes that the client has not accepted yet. */
  private static long unsentBytes(Channel channel) {
    ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
    return out == null || out.isEmpty() ? 0 : out.totalPendingWriteBytes() - out.currentProgress();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    requireNonNull(input).onMessage();
    if (!(message instanceof HttpObject part)) {
      ReferenceCountUtil.release(message);
    } else if (isIgnoringRest) {
      ReferenceCountUtil.release(part);
    } else if (isBodyComplete || !waiting.isEmpty() || !canTake(context)) {
      // Part of the next request, or of the current one if the client does not read.
      waiting.add(part);
      context.channel().config().setAutoRead(false);
      reportIfNotReading();
    } else {
      take(context, part);
    }
  }

  private boolean canTake(ChannelHandlerContext context) {
    return !body.isFull() && context.channel().isWritable();
  }

  private void take(ChannelHandlerContext context, HttpObject part) {
    try {
      if (part.decoderResult().isFailure()) {
        refuseMalformed(context, part);
      } else if (part instanceof HttpRequest request) {
        begin(context, request);
      }
      if (part instanceof HttpContent content && !isIgnoringRest) {
        content(content);
      }
    } finally {
      ReferenceCountUtil.release(part);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest request) {
    HttpHeaders extra = new DefaultHttpHeaders();
    Exchange begun = new Exchange(context, request, extra, () -> ended(context));
    exchange = begun;
    headBytes = HttpInput.bytesOf(request);
    body = RequestBody.IGNORED;
    bodyBytes = 0;
    checksWaited = 0;
    String refusal = ConnectionBudget.refusal(context.channel());
    if (refusal != null) {
      refuse(begun, 503, refusal);
      return;
    }
    if (!hasClearEnd(request)) {
      refuse(begun, 501, "unsupported transfer encoding: only one field with chunked is allowed");
      return;
    }
    if (!rules.isHostAllowed(request.headers())) {
      refuse(begun, 421, "host " + HttpRules.host(request.headers()) + " is not in host-whitelist");
      return;
    }
    if (!rules.isOriginAllowed(request.headers())) {
      refuse(
          begun, 403, "this origin is refused: allow it with --cors or HttpConfig.withCorsOrigins");
      return;
    }
    rules.addCorsHeaders(request.headers(), extra);
    Route route = routes.find(begun.path());
    if (begun.method().equals("OPTIONS")) {
      begun.respond(200, Exchange.TEXT, "");
    } else if (route == null) {
      begun.respond(404, Exchange.TEXT, "404 page not found\n");
    } else if (!route.methods().contains(begun.method())) {
      begun.respond(
          405,
          Exchange.TEXT,
          "Method Not Allowed\n",
          Map.of("Allow", String.join(", ", route.methods())));
    } else if (announcedBytes(request) > rules.bodyBytesMax()) {
      refuseBody(begun);
    } else {
      if (HttpUtil.is100ContinueExpected(request)) {
        context.writeAndFlush(empty(HttpResponseStatus.CONTINUE));
      }
      body = route.handler().begin(begun);
      body.onRoom(() -> takeWaiting(context));
    }
  }

  /**
   * With any other transfer coding, a proxy and the server could disagree on where the next request
   * begins (RFC 9112, 6.3).
   */
  private static boolean hasClearEnd(HttpRequest request) {
    List<String> fields = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
    return fields.isEmpty()
        || (fields.size() == 1 && HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(fields.get(0)));
  }

  private static long announcedBytes(HttpRequest request) {
    try {
      return HttpUtil.getContentLength(request, 0L);
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE; // Too large for a long, or malformed.
    }
  }

  private void refuseBody(Exchange refused) {
    refuse(refused, 413, "the request body exceeds " + rules.bodyBytesMax() + " bytes");
  }

  private static DefaultFullHttpResponse empty(HttpResponseStatus status) {
    return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.EMPTY_BUFFER);
  }

  private void content(HttpContent content) {
    Exchange current = exchange;
    if (current == null) {
      return; // The remainder of a request that was answered before it was fully read.
    }
    int bytes = content.content().readableBytes();
    bodyBytes += bytes;
    if (bodyBytes > rules.bodyBytesMax()) {
      refuseBody(current);
      return;
    }
    if (!load.reserve(bytes, reservedBytes)) {
      refuse(current, 503, "too many requests in progress: they exceed " + load.describeLimit());
      return;
    }
    reservedBytes += bytes;
    if (bytes > 0) {
      body.data(ByteBufUtil.getBytes(content.content()));
    }
    if (body.isStream()) { // Streams are unlimited: count only buffered bytes.
      bodyBytes = body.keptBytes();
      load.release(reservedBytes - bodyBytes);
      reservedBytes = bodyBytes;
    }
    // The handler may have responded already.
    if (content instanceof LastHttpContent && exchange == current) {
      isBodyComplete = true;
      body.end();
    }
  }

  private void ended(ChannelHandlerContext context) {
    exchange = null;
    headBytes = 0;
    body = RequestBody.IGNORED;
    release();
    checksWaited = 0;
    isBodyComplete = false; // content() discards the remainder of an incomplete body.
    context.executor().execute(() -> takeWaiting(context)); // Deferred, to avoid recursion.
  }

  private void release() {
    load.release(reservedBytes);
    reservedBytes = 0;
  }

  private void takeWaiting(ChannelHandlerContext context) {
    requireNonNull(input).count();
    while (!isBodyComplete && !isIgnoringRest && canTake(context)) {
      HttpObject next = waiting.poll();
      if (next != null) {
        take(context, next);
      } else if (isInputEnded) {
        closeAfterwards(context);
        return;
      } else {
        context.channel().config().setAutoRead(true);
        return;
      }
    }
    if (isInputEnded && isBodyComplete && body.isStream() && exchange != null) {
      exchange.inputEnded(); // The client closed its sending side before this data was processed.
    }
    if (isBodyComplete && waiting.isEmpty() && !isInputEnded) {
      context.channel().config().setAutoRead(true); // To notice a client that leaves.
    }
    reportIfNotReading();
  }

  private void reportIfNotReading() {
    if (isBodyComplete && (isInputEnded || !waiting.isEmpty())) {
      body.readingStopped();
    }
  }

  private static void closeAfterwards(ChannelHandlerContext context) {
    // Do not call close() on the channel: it would wait for a response that needs the missing data.
    context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> context.close());
  }

  private void refuseMalformed(ChannelHandlerContext context, HttpObject part) {
    Exchange current = exchange;
    if (current == null && part instanceof HttpRequest request) {
      current = new Exchange(context, request, new DefaultHttpHeaders(), () -> {});
    }
    Throwable cause = part.decoderResult().cause();
    if (current == null) {
      context.close();
    } else if (cause instanceof TooLongHttpHeaderException) {
      exchange = current;
      refuse(current, 431, "the request headers are too large");
    } else if (cause instanceof TooLongHttpLineException) {
      exchange = current;
      refuse(current, 414, "the URI is too long");
    } else {
      exchange = current;
      refuse(current, 400, "malformed HTTP request");
    }
  }

  /** Sends an error response, discards all further input and closes the connection. */
  private void refuse(Exchange refused, int status, String reason) {
    ignoreRest();
    refused.closeConnectionAfterwards(new LingeringClose());
    refused.refuse(status, reason);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && (!isIgnoringRest || isBodyComplete)) {
      inputEnded(context);
    }
  }

  /**
   * Called when the client has closed its sending side. Only requests that were received completely
   * are still answered.
   */
  private void inputEnded(ChannelHandlerContext context) {
    isInputEnded = true;
    if (exchange != null && isBodyComplete) {
      exchange.inputEnded();
    } else if (waiting.isEmpty()) {
      closeAfterwards(context);
    }
  }

  /** The client may be gone, and must not acquire a lock that nothing releases. */
  private void cancelCall() {
    if (exchange != null && isBodyComplete) {
      exchange.inputEnded();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (exchange != null) {
      exchange.writabilityChanged();
    }
    if (context.channel().isWritable()) {
      context.executor().execute(() -> takeWaiting(context));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (exchange != null) {
      exchange.closed();
    }
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    leave();
    context.fireChannelInactive();
  }

  /**
   * Called on shutdown. A request in progress is still answered, and its response sent completely.
   */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    Exchange current = exchange;
    if (current == null || current.hasEnded()) {
      context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> context.close(promise));
    } else {
      current.closeConnectionAfterwards();
      context.channel().closeFuture().addListener(closed -> promise.trySuccess());
    }
  }

  private void leave() {
    release();
    if (isCounted) {
      isCounted = false;
      load.leave();
    }
    if (checks != null) {
      checks.cancel(false);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    // Malformed TLS records, which any client can send, arrive as the cause of another exception.
    Throwable cause = failure.getCause() instanceof SSLException tls ? tls : failure;
    if (cause instanceof IOException || exchange == null || exchange.hasBegun()) {
      if (!(cause instanceof IOException)) {
        log.error("HTTP connection closed after an unexpected error", cause);
      }
      context.close();
    } else {
      log.error("HTTP request failed", cause);
      refuse(exchange, 500, "internal error");
    }
  }
}
