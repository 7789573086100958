package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.MemoryBudget;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundBuffer;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Timeouts and limits of connections, with a manually advanced clock. */
class HttpConnectionTest {
  private static final String NEVER_ANSWERED = "/later";

  private final HttpLoad load = new HttpLoad(MemoryBudget.ofHeap());
  private final Routes routes =
      new Routes()
          .add(
              "/now",
              Route.get(exchange -> {
                exchange.respond(200, Exchange.TEXT, "ok");
                return RequestBody.IGNORED;
              }))
          .add(NEVER_ANSWERED, Route.any(this::keep))
          .add("/stream", Route.any(exchange -> new Stream(keep(exchange))));
  private @Nullable Exchange kept;
  private boolean isCancelled;
  private boolean isClientReading = true;
  private final EmbeddedChannel channel = connect();

  private RequestBody keep(Exchange exchange) {
    kept = exchange;
    exchange.onClosed(() -> isCancelled = true);
    return RequestBody.IGNORED;
  }

  /** An endless body that buffers nothing. */
  private record Stream(RequestBody ignored) implements RequestBody {
    @Override
    public boolean isStream() {
      return true;
    }

    @Override
    public void data(byte[] bytes) {}

    @Override
    public void end() {}
  }

  private EmbeddedChannel connect() {
    EmbeddedChannel made =
        new EmbeddedChannel() {
          @Override
          protected void doWrite(ChannelOutboundBuffer out) throws Exception {
            if (isClientReading) {
              super.doWrite(out);
            }
          }
        };
    made.freezeTime();
    made.pipeline()
        .addLast(
            new HttpServerCodec(),
            new HttpConnection(routes, new HttpRules(Set.of(), Set.of(), 4000), load));
    return made;
  }

  @AfterEach
  void close() {
    if (channel.isOpen()) {
      // A close by the client, which the server cannot delay.
      channel.pipeline().firstContext().close();
    }
    channel.finishAndReleaseAll();
    assertThat(load.connections()).isZero();
    assertThat(load.bodyBytes()).isZero();
  }

  @Test
  void closesAConnectionWithSlowHeaders() {
    send(channel, "GET /now HTTP/1.1\r\n");
    for (int i = 0; i < 4 && channel.isOpen(); i++) {
      pass(30);
      send(channel, "X-" + i + ": a\r\n");
    }
    assertThat(channel.isOpen()).isTrue();
    pass(30);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void closesAConnectionWithASlowBody() {
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 100\r\n\r\n");
    for (int i = 0; i < 4; i++) {
      pass(30);
      send(channel, "a");
    }
    assertThat(channel.isOpen()).isTrue();
    pass(30);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void keepsAConnectionWithOccasionalRequests() {
    for (int i = 0; i < 20; i++) {
      send(channel, "GET /now HTTP/1.1\r\n\r\n");
      assertThat(received(channel)).startsWith("HTTP/1.1 200 OK");
      pass(100);
    }
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void keepsAConnectionThatWaitsForAResponse() {
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 1\r\n\r\na");
    pass(10_000);
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void doesNotLimitStreams() {
    send(channel, "POST /stream HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    Exchange exchange = Objects.requireNonNull(kept);
    exchange.begin(200, Exchange.JSON);
    for (int i = 0; i < 100; i++) {
      send(channel, "64\r\n" + "a".repeat(100) + "\r\n");
      assertThat(load.bodyBytes()).isZero();
      pass(60);
    }
    exchange.piece("still here");
    assertThat(received(channel)).endsWith("still here\r\n");
    assertThat(isCancelled).isFalse();
  }

  @Test
  void keepsAConnectionWhoseClientReadsSlowly() {
    isClientReading = false;
    send(channel, "GET /now HTTP/1.1\r\n\r\n");
    for (int i = 0; i < 20; i++) {
      pass(60);
      channel.unsafe().outboundBuffer().progress(1);
    }
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void closesAConnectionWhoseClientDoesNotRead() {
    isClientReading = false;
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 1\r\n\r\na");
    Exchange exchange = Objects.requireNonNull(kept);
    exchange.begin(200, Exchange.JSON);
    exchange.piece("event");
    pass(120);
    assertThat(channel.isOpen()).isTrue();
    pass(60);
    assertThat(channel.isOpen()).isFalse();
    assertThat(isCancelled).isTrue();
  }

  @Test
  void refusalCancelsTheHandler() {
    send(channel, "POST /later HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    send(channel, "fa1\r\n" + "a".repeat(4001) + "\r\n");
    assertThat(received(channel)).startsWith("HTTP/1.1 413 ");
    assertThat(isCancelled).isTrue();
  }

  @Test
  void shutdownWaitsForTheResponse() {
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 1\r\n\r\na");
    channel.close();
    assertThat(channel.isOpen()).isTrue();
    Objects.requireNonNull(kept).respond(200, Exchange.TEXT, "done");
    assertThat(received(channel)).startsWith("HTTP/1.1 200 OK").endsWith("done");
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void shutdownSendsTheWholeResponse() {
    isClientReading = false;
    send(channel, "GET /now HTTP/1.1\r\n\r\n");
    channel.close();
    isClientReading = true;
    channel.flush();
    assertThat(received(channel)).startsWith("HTTP/1.1 200 OK").endsWith("ok");
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void halfCloseDuringAStreamClosesTheConnection() {
    send(channel, "POST /stream HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    assertThat(channel.isOpen()).isFalse();
    assertThat(isCancelled).isTrue();
  }

  /** Any client can send one, so it is not an error of the server. */
  @Test
  void aMalformedTlsRecordClosesTheConnection() {
    send(channel, "GET /later HTTP/1.1\r\n\r\n");
    channel.pipeline().fireExceptionCaught(new DecoderException(new SSLException("bad record")));
    assertThat(received(channel)).isEmpty();
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void refusesTooManyConnections() {
    for (int i = 1; i < HttpLoad.CONNECTIONS_MAX; i++) {
      assertThat(load.enter()).isTrue();
    }
    EmbeddedChannel late = connect();
    assertThat(received(late))
        .startsWith("HTTP/1.1 503 Service Unavailable")
        .contains("the limit is 4096");
    assertThat(late.isOpen()).isFalse();
    for (int i = 1; i < HttpLoad.CONNECTIONS_MAX; i++) {
      load.leave();
    }
  }

  /** Refused before the client sends any of the body. */
  @Test
  void refusesAnAnnouncedBodyThatIsTooLarge() {
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 4001\r\nExpect: 100-continue\r\n\r\n");
    assertThat(received(channel)).startsWith("HTTP/1.1 413 ");
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void limitsTheTotalSizeOfBodies() {
    assertThat(load.reserve(load.bodyBytesMax() - 3000, 0)).isTrue();
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 4000\r\n\r\n" + "a".repeat(3000));
    assertThat(received(channel)).isEmpty();
    send(channel, "a");
    assertThat(received(channel)).startsWith("HTTP/1.1 503 Service Unavailable");
    assertThat(channel.isOpen()).isFalse();
    load.release(load.bodyBytesMax() - 3000);
  }

  @Test
  void acceptsSmallRequestsBesideABodyThatExceedsTheLimitAlone() {
    assertThat(load.reserve(load.bodyBytesMax() + 1, 0)).isTrue();
    send(channel, "POST /later HTTP/1.1\r\nContent-Length: 100\r\n\r\n" + "a".repeat(100));
    load.release(load.bodyBytesMax() + 1);
    assertThat(received(channel)).isEmpty();
    assertThat(isCancelled).isFalse();
  }

  @Test
  void answersAThousandPipelinedRequests() {
    send(channel, "GET /later HTTP/1.1\r\n\r\n" + "GET /now HTTP/1.1\r\n\r\n".repeat(1000));
    Objects.requireNonNull(kept).respond(200, Exchange.TEXT, "first");
    pass(0);
    assertThat(received(channel).split("HTTP/1.1 200 OK", -1)).hasSize(1002);
    assertThat(channel.isOpen()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chunked | 200",
        "Chunked | 200",
        "gzip, chunked | 501",
        "chunked\u00a0 | 501",
        "chunked, | 400",
        "identity | 501",
        "chunked, xchunked | 501",
        "chunked, chunked | 501",
        "chunked;Transfer-Encoding: chunked | 501",
        "chunked;Transfer-Encoding: gzip | 501",
      })
  void theOnlyTransferCodingIsChunked(String codings, int status) {
    send(channel, ("GET /now HTTP/1.1;Transfer-Encoding: " + codings + ";;").replace(";", "\r\n"));
    assertThat(received(channel)).startsWith("HTTP/1.1 " + status);
    assertThat(channel.isOpen()).isEqualTo(status == 200);
  }

  /**
   * Before HTTP/1.1, the codec takes the first of several lengths, and a proxy may take another.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "HTTP/1.0 | /now | Content-Length: 0;Content-Length: 23",
        "HTTP/1.0 | /now | Content-Length: 0, 23",
        "HTTP/1.0 | /now | Content-Length: 0",
        "HTTP/1.0 | /unknown | Content-Length: 0;Content-Length: 23",
        "HTTP/0.9 | /now | Content-Length: 0;Content-Length: 23",
        "HTTP/1.1 | /now | Content-Length: 0;Content-Length: 23",
      })
  void nothingRunsAfterARequestWithAnUnclearEnd(String version, String path, String lengths) {
    String first = "GET %s %s;Connection: keep-alive;%s;;".formatted(path, version, lengths);
    send(channel, (first + "GET /later HTTP/1.1;;").replace(";", "\r\n"));
    channel.runPendingTasks();
    assertThat(kept).isNull();
    assertThat(received(channel)).containsOnlyOnce("HTTP/1.1 ").contains("connection: close");
    assertThat(channel.isOpen()).isFalse();
  }

  private void pass(int seconds) {
    channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();
    channel.runPendingTasks();
  }

  private static void send(EmbeddedChannel to, String text) {
    to.writeInbound(Unpooled.copiedBuffer(text, ISO_8859_1));
  }

  private static String received(EmbeddedChannel from) {
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = from.readOutbound(); part != null; part = from.readOutbound()) {
      text.append(part.toString(US_ASCII));
      part.release();
    }
    return text.toString();
  }
}
