package io.cornerstone.server.http;

import io.cornerstone.server.env.MemoryBudget;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A complete request for an {@link HttpExtension}, and its response. Any thread may respond;
 * nothing blocks.
 */
public final class HttpCall {
  /**
   * Bounds the large responses and chunks that wait for their clients. Each takes direct memory,
   * and the event loops stall when that runs out.
   */
  static final int UNSENT_BYTES_MAX = 64 << 20;

  private static final int SMALL_CHARS_MAX = 16 << 10;

  private final Exchange exchange;
  private final MemoryBudget memory;
  private final AtomicLong unsentBytes; // Shared by all calls of the extension.
  private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
  private byte[] body = new byte[0];

  private HttpCall(Exchange exchange, AtomicLong unsentBytes, MemoryBudget memory) {
    this.memory = memory;
    this.exchange = exchange;
    this.unsentBytes = unsentBytes;
  }

  /** Collects the body, whose size the connection limits, and then calls the extension. */
  static RequestBody receive(
      Exchange exchange, HttpExtension extension, AtomicLong unsentBytes, MemoryBudget memory) {
    HttpCall call = new HttpCall(exchange, unsentBytes, memory);
    exchange.onClosed(() -> call.abandoned.complete(null));
    ByteArrayOutputStream collected = new ByteArrayOutputStream();
    return new RequestBody() {
      @Override
      public void data(byte[] bytes) {
        collected.writeBytes(bytes);
      }

      @Override
      public void end() {
        call.body = collected.toByteArray();
        extension.handle(call);
      }

      @Override
      public void readingStopped() {
        call.abandoned.complete(null);
      }
    };
  }

  public String method() {
    return exchange.method();
  }

  /** Returns the path as sent: not decoded, one character per byte. */
  public String path() {
    return exchange.path();
  }

  /** Returns the query as sent: not decoded, one character per byte. */
  public String query() {
    return exchange.rawQuery();
  }

  /** Returns a header of the request; empty if it is missing. */
  public String header(String name) {
    return exchange.headers().get(name, "");
  }

  /** Returns the content type of the request in lower case, without parameters. */
  public String mediaType() {
    return header("Content-Type").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  /** Returns the body, which the caller must not change. */
  public byte[] body() {
    return body;
  }

  /**
   * Runs an action when the client has closed the connection or its sending side of it, or has sent
   * its next request. After a pipelined request, the server may not notice a close.
   */
  public void onAbandoned(Runnable action) {
    var _ = abandoned.thenRun(action);
  }

  /** Sends a complete response. */
  public void respond(int status, String contentType, String text, Map<String, String> headers) {
    onLoop(() -> write(text, () -> exchange.respond(status, contentType, text, headers)));
  }

  /** Starts a chunked response with status 200. */
  public void begin(String contentType, Map<String, String> headers) {
    onLoop(() -> {
      headers.forEach(exchange::addHeader);
      exchange.begin(200, contentType);
    });
  }

  /** Sends a chunk. To limit memory, the caller waits for {@link #whenWritable} between chunks. */
  public void send(String text) {
    onLoop(() -> write(text, () -> exchange.piece(text)));
  }

  /** Runs an action once, when the client accepts more data; never if the connection closes. */
  public void whenWritable(Runnable action) {
    onLoop(() -> {
      exchange.onWritable(() -> {
        exchange.onWritable(() -> {});
        action.run();
      });
      exchange.writabilityChanged();
    });
  }

  /** Completes a chunked response. */
  public void end() {
    onLoop(exchange::end);
  }

  /** Closes the connection, so that the client sees that a chunked response is incomplete. */
  public void abort() {
    onLoop(() -> exchange.refuse(500, "internal error"));
  }

  private void write(String text, Runnable write) {
    if (text.length() <= SMALL_CHARS_MAX || exchange.hasEnded()) {
      write.run();
    } else if (unsentBytes.get() >= unsentBytesMax()) {
      // Not 503: the request may have had its effect.
      String limit = memory.describe(unsentBytesMax(), "it");
      exchange.refuse(500, "too much unsent response data: it exceeds " + limit);
      exchange.closed(); // No later chunk may follow the gap.
    } else {
      int bytes = ByteBufUtil.utf8Bytes(text);
      write.run();
      unsentBytes.addAndGet(bytes);
      exchange.afterSent(() -> unsentBytes.addAndGet(-bytes));
    }
  }

  private long unsentBytesMax() {
    return Math.min(UNSENT_BYTES_MAX, memory.responseBytes());
  }

  private void onLoop(Runnable task) {
    try {
      exchange.loop().execute(task);
    } catch (RejectedExecutionException e) {
      // The server has stopped and closed the connection.
    }
  }
}
