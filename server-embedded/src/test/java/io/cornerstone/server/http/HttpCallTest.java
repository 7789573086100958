package io.cornerstone.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.MemoryBudget;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HttpCallTest {
  private static final String LARGE = "x".repeat(100_000);

  private final AtomicLong unsentBytes = new AtomicLong(HttpCall.UNSENT_BYTES_MAX - 1);

  private record Sender(String directory, String text) implements HttpExtension {
    @Override
    public void handle(HttpCall call) {
      call.begin(Exchange.TEXT, Map.of());
      call.send(text);
    }

    @Override
    public void leave() {}
  }

  @Test
  void largeResponsesThatAreNotReadShareOneLimit() {
    EmbeddedChannel first = unread(LARGE);
    assertThat(first.isOpen()).isTrue();
    assertThat(unread(LARGE).isOpen()).isFalse();
    assertThat(unread("small").isOpen()).isTrue();

    first.pipeline().firstContext().flush();
    EmbeddedChannel afterRead = unread(LARGE);
    assertThat(afterRead.isOpen()).isTrue();
    afterRead.close().syncUninterruptibly();
    assertThat(unread(LARGE).isOpen()).isTrue();
  }

  private EmbeddedChannel unread(String text) {
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void flush(ChannelHandlerContext context) {}
            },
            new ChannelOutboundHandlerAdapter());
    Exchange exchange =
        new Exchange(
            channel.pipeline().lastContext(),
            new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"),
            new DefaultHttpHeaders(),
            () -> {});
    HttpCall.receive(exchange, new Sender("/", text), unsentBytes, new MemoryBudget(1L << 30))
        .end();
    channel.runPendingTasks();
    return channel;
  }
}
