package io.cornerstone.server.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.WriteBufferWaterMark;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/**
 * One HTTP request and its response. Confined to the connection's event loop, except for {@link
 * #loop}, through which other threads submit tasks. After the connection is closed, responses are
 * discarded.
 */
public final class Exchange {
  public static final String TEXT = "text/plain; charset=utf-8";
  static final String JSON = "application/json";

  private final ChannelHandlerContext context;
  private final HttpRequest request;
  private final QueryStringDecoder uri;
  private final HttpHeaders extraHeaders;
  private final Runnable onEnd;
  private final WriteBufferWaterMark connectionMarks;
  private Runnable onClosed = () -> {};
  private Runnable onWritable = () -> {};
  private boolean hasBegun;
  private boolean hasEnded;
  private boolean closesConnection;
  private ChannelFutureListener close = ChannelFutureListener.CLOSE;

  /**
   * @param extraHeaders added to every response
   * @param onEnd called when the response is complete and the connection stays open
   */
  Exchange(
      ChannelHandlerContext context,
      HttpRequest request,
      HttpHeaders extraHeaders,
      Runnable onEnd) {
    this.context = context;
    this.request = request;
    this.uri = new QueryStringDecoder(request.uri());
    this.extraHeaders = extraHeaders;
    this.onEnd = onEnd;
    this.connectionMarks = context.channel().config().getWriteBufferWaterMark();
    // Before HTTP/1.1, the codec keeps the first of several lengths and hides the others. A proxy
    // may believe another one, so the bytes after the request could be its body.
    this.closesConnection =
        !HttpUtil.isKeepAlive(request) || !request.protocolVersion().equals(HttpVersion.HTTP_1_1);
  }

  String method() {
    return request.method().name();
  }

  String path() {
    return uri.rawPath();
  }

  String rawQuery() {
    return uri.rawQuery();
  }

  /** Returns the decoded query parameters. Skips malformed ones, as Go does. */
  Map<String, List<String>> query() {
    Map<String, List<String>> parameters = new HashMap<>();
    for (String pair : uri.rawQuery().split("&", -1)) {
      int equals = pair.indexOf('=');
      String name = equals < 0 ? pair : pair.substring(0, equals);
      String value = equals < 0 ? "" : pair.substring(equals + 1);
      try {
        parameters
            .computeIfAbsent(QueryStringDecoder.decodeComponent(name), any -> new ArrayList<>())
            .add(QueryStringDecoder.decodeComponent(value));
      } catch (IllegalArgumentException e) {
        // Skip this parameter.
      }
    }
    return parameters;
  }

  /** Returns whether the handler has started the response. */
  boolean hasBegun() {
    return hasBegun;
  }

  /** Returns whether the response is complete or the connection is closed. */
  boolean hasEnded() {
    return hasEnded;
  }

  HttpHeaders headers() {
    return request.headers();
  }

  /** Returns an executor that runs tasks on the connection's event loop. */
  public Executor loop() {
    return context.executor();
  }

  /** Returns a scheduler that runs tasks on the connection's event loop. */
  ScheduledExecutorService timer() {
    return context.executor();
  }

  Channel channel() {
    return context.channel();
  }

  boolean isWritable() {
    return context.channel().isWritable();
  }

  /** Sets how many unsent bytes keep the connection writable, until this response is complete. */
  void limitUnsent(int bytes) {
    channel().config().setWriteBufferWaterMark(new WriteBufferWaterMark(bytes, 2 * bytes));
  }

  /** Sets the callback for a connection that closes before the response is complete. */
  void onClosed(Runnable action) {
    onClosed = action;
  }

  /**
   * Sets the callback for when the connection becomes writable again after {@link #isWritable}
   * returned false.
   */
  void onWritable(Runnable action) {
    onWritable = action;
  }

  void closed() {
    if (!hasEnded) {
      hasEnded = true;
      onClosed.run();
    }
  }

  /**
   * Cancels the handler and sends an error response in its place. If the response has already
   * started, closes the connection, since HTTP has no other way to signal the error.
   */
  void refuse(int status, String reason) {
    if (hasBegun) {
      context.close();
    } else {
      respond(status, TEXT, reason + "\n");
      onClosed.run();
    }
  }

  /**
   * Called when the client has closed its sending side. The client may be gone entirely, so this
   * cancels pending calls as if the connection were closed.
   */
  void inputEnded() {
    if (!hasEnded) {
      onClosed.run();
    }
  }

  void writabilityChanged() {
    if (!hasEnded && isWritable()) {
      onWritable.run();
    }
  }

  /**
   * Closes the connection after this response, for example because the request was not fully read.
   */
  void closeConnectionAfterwards() {
    closesConnection = true;
  }

  /**
   * Closes the connection after this response in the given way. Used while the client may still be
   * sending, so that it does not lose the response.
   */
  void closeConnectionAfterwards(ChannelFutureListener way) {
    closesConnection = true;
    close = way;
  }

  /** Adds a header to a response that has not started yet. */
  void addHeader(String name, String value) {
    extraHeaders.set(name, value);
  }

  /** Sends a complete response. */
  public void respond(int status, String contentType, String body) {
    respond(status, contentType, body, Map.of());
  }

  /** Sends a complete response with additional headers. */
  void respond(int status, String contentType, String body, Map<String, String> headers) {
    respond(status, contentType, utf8(body), headers);
  }

  /** Like the other {@code respond}, with a body on the heap. */
  void respond(int status, String contentType, ByteBuf body, Map<String, String> headers) {
    if (hasBegun || hasEnded) {
      return;
    }
    hasBegun = true;
    boolean isHead = request.method().equals(HttpMethod.HEAD);
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            isHead ? Unpooled.EMPTY_BUFFER : body);
    addHeaders(response, contentType);
    headers.forEach(response.headers()::set);
    response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
    end(response);
  }

  /** Starts a chunked response. Does nothing if a response has already started. */
  void begin(int status, String contentType) {
    if (hasBegun || hasEnded) {
      return;
    }
    hasBegun = true;
    HttpResponse response =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
    addHeaders(response, contentType);
    HttpUtil.setTransferEncodingChunked(response, true);
    context.writeAndFlush(response);
  }

  /** Sends a chunk of a started response. */
  void piece(String text) {
    piece(utf8(text));
  }

  /** Like the other {@code piece}, with bytes on the heap. */
  void piece(ByteBuf bytes) {
    if (!hasEnded) {
      context.writeAndFlush(new DefaultHttpContent(bytes));
    }
  }

  private static ByteBuf utf8(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Runs an action when all that was written so far is sent, or the connection is closed. */
  void afterSent(Runnable action) {
    context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> action.run());
  }

  /** Completes a started response. */
  void end() {
    if (!hasEnded) {
      end(LastHttpContent.EMPTY_LAST_CONTENT);
    }
  }

  private void end(Object last) {
    hasEnded = true;
    if (closesConnection) {
      context.writeAndFlush(last).addListener(close);
    } else {
      channel().config().setWriteBufferWaterMark(connectionMarks);
      context.writeAndFlush(last);
      onEnd.run();
    }
  }

  private void addHeaders(HttpResponse response, String contentType) {
    response.headers().set(extraHeaders);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    response.headers().set("X-Content-Type-Options", "nosniff");
    HttpUtil.setKeepAlive(response, !closesConnection);
  }
}
