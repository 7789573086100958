package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.env.DirectExecutor;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

/** Connections that never complete their handshake, on simulated time. */
class OpenHandshakesTest {
  private static final byte[] CLIENT_HELLO_BEGIN = {22, 3, 1};

  private final List<String> log = new ArrayList<>();
  private final TlsAcceptor acceptor = acceptor();

  private TlsAcceptor acceptor() {
    return acceptor(new DirectExecutor());
  }

  private TlsAcceptor acceptor(SerialExecutor handshakes) {
    final TlsSettings settings =
        new TlsSettings(
            Source.inMemory(new TestAuthority().issue("server")),
            null,
            new TlsSettings.Rules(null, false, true, Set.of(), Set.of(), null, false),
            List.of("TLSv1.3"),
            List.of(),
            true);
    try {
      return new TlsAcceptor(
          settings, "peer", new TlsThreads(handshakes, new DirectExecutor()), log::add);
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private EmbeddedChannel connect() {
    return connect(acceptor);
  }

  private static EmbeddedChannel connect(TlsAcceptor acceptor) {
    final EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    channel.pipeline().addLast(acceptor.newHandler(ChannelInboundHandlerAdapter::new, null));
    return channel;
  }

  private static void pass(EmbeddedChannel channel, int seconds) {
    channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
    channel.runPendingTasks();
    channel.runPendingTasks(); // The first run has scheduled the end of the connection.
  }

  @Test
  void aHandshakeThatNeverEndsIsClosedAfterTenSeconds() {
    final EmbeddedChannel silent = connect();
    final EmbeddedChannel slow = connect();
    slow.writeInbound(Unpooled.wrappedBuffer(CLIENT_HELLO_BEGIN));
    assertThat(acceptor.handshakes()).isEqualTo(2);

    for (EmbeddedChannel channel : List.of(silent, slow)) {
      pass(channel, 9);
      assertThat(channel.isOpen()).isTrue();
      pass(channel, 2);
      assertThat(channel.isOpen()).isFalse();
    }

    assertThat(acceptor.handshakes()).isZero();
    assertThat(log)
        .containsExactly(
            "rejected connection on peer endpoint: remote-addr=embedded"
                + " error=tls: handshake timeout");
  }

  /** Runs its tasks when the test wants it. */
  private record BusyExecutor(Queue<Runnable> waiting) implements SerialExecutor {
    @Override
    public void execute(Runnable task) {
      waiting.add(task);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return () -> {};
    }

    @Override
    public void close() {}
  }

  @Test
  void aClosedConnectionLeavesNoWorkBehind() throws Exception {
    final BusyExecutor handshakes = new BusyExecutor(new ArrayDeque<>());
    final EmbeddedChannel channel = connect(acceptor(handshakes));
    final SSLEngine client = new TestAuthority().client(null).createSSLEngine();
    client.setUseClientMode(true);
    final ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), hello);
    channel.writeInbound(Unpooled.wrappedBuffer(hello.flip()));
    final SSLEngine server = channel.pipeline().get(SslHandler.class).engine();
    assertThat(handshakes.waiting()).hasSize(1);

    pass(channel, 11);
    assertThat(channel.isOpen()).isFalse();
    handshakes.waiting().remove().run();

    assertThat(server.getDelegatedTask()).as("a task that was not run").isNotNull();
  }

  @Test
  void ofTooManyHandshakesTheOldestOnesAreClosed() {
    final List<EmbeddedChannel> channels = new ArrayList<>();
    for (int i = 0; i < OpenHandshakes.MAX + 10; i++) {
      channels.add(connect());
    }
    channels.forEach(EmbeddedChannel::runPendingTasks);

    assertThat(channels.subList(0, 10)).noneMatch(EmbeddedChannel::isOpen);
    assertThat(channels.subList(10, channels.size())).allMatch(EmbeddedChannel::isOpen);
    assertThat(acceptor.handshakes()).isEqualTo(OpenHandshakes.MAX);
    assertThat(log).singleElement().asString().contains("too many handshakes in progress");
    channels.forEach(EmbeddedChannel::close);
    assertThat(acceptor.handshakes()).isZero();
  }
}
