package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.cornerstone.server.Waits;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.peer.wire.ProbeAnswer;
import io.cornerstone.server.peer.wire.ProbeCall;
import io.cornerstone.server.raft.Message;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadEventLoop;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannelConfig;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** What is between and beside the connections of two members that both offer frames. */
class PeerConnectionsIT {
  private static final List<Message> MESSAGES =
      List.of(
          new Message.Heartbeat(1, 2, 3),
          new Message.ForwardedConfig(ByteString.copyFrom(new byte[300_000])),
          new Message.Heartbeat(4, 5, 6));

  @Test
  void grpcCarriesTheMessagesThroughAProxyAndFramesTheDirectOnes() throws Exception {
    try (Side one = new Side(1, 0, true);
        Side two = new Side(2, 0, true);
        Http2Proxy proxy = new Http2Proxy(two.url())) {
      one.talkTo(7, 7, Map.of(2L, List.of(proxy.url())));
      two.talkTo(one, 7, 7);
      Waits.until("connected", () -> one.network().isConnected(2) && two.network().isConnected(1));

      one.network().send(2, MESSAGES);
      two.network().send(1, MESSAGES);

      Waits.until("all there", () -> one.received.size() == 3 && two.received.size() == 3);
      assertThat(two.received).containsExactlyElementsOf(MESSAGES);
      assertThat(one.received).containsExactlyElementsOf(MESSAGES);
      assertThat(two.hasReceivedByGrpc).isTrue();
      assertThat(one.hasReceivedByGrpc).isFalse();
      assertThat(proxy.discarded).as("offers").hasPositiveValue();
    }
  }

  @Test
  void noClientIsServedByTheThreadOfThePeers() throws Exception {
    final Set<Thread> serving = ConcurrentHashMap.newKeySet();
    final CompletableFuture<Thread> peerThread = new CompletableFuture<>();
    try (Side member = new Side(1, 0, true);
        EventLoops clients = EventLoops.start("clients")) {
      member.peerLoop.onEachThread(() -> () -> peerThread.complete(Thread.currentThread()));
      final Server clientPort = serve(member.loops, serving);
      try {
        for (int i = 0; i < 10; i++) { // Connections get the threads in turn.
          final URI url = URI.create("http://127.0.0.1:" + clientPort.getPort());
          final ManagedChannel channel = clients.channel(url, Duration.ofMinutes(1)).build();
          var _ = PeerGrpc.newBlockingStub(channel).probe(ProbeCall.getDefaultInstance());
          channel.shutdownNow();
        }
      } finally {
        clientPort.shutdownNow();
      }

      assertThat(serving).isNotEmpty().doesNotContain(peerThread.join());
    }
  }

  /** Two followers send each other nothing, and each refuses changes by what it is connected to. */
  @Test
  void theKernelEndsAQuietConnectionFiveSecondsAfterThePeersHostHasGone() throws Exception {
    assumeTrue(Epoll.isAvailable(), "only epoll limits the wait for an acknowledgement");
    try (Side one = new Side(1, 0, true);
        Side two = new Side(2, 0, true)) {
      one.talkTo(two, 7, 7);
      two.talkTo(one, 7, 7);
      Waits.until("connected", () -> one.network().isConnected(2));

      final EpollSocketChannelConfig socket = connection(one, two.url());
      assertThat(socket.isKeepAlive()).isTrue();
      assertThat(socket.getTcpKeepIdle()).as("seconds until the first probe").isEqualTo(1);
      assertThat(socket.getTcpKeepIntvl()).as("seconds between probes").isEqualTo(1);
      assertThat(socket.getTcpUserTimeout()).as("milliseconds without an answer").isEqualTo(5000);
    }
  }

  private static EpollSocketChannelConfig connection(Side from, URI to) throws Exception {
    final SingleThreadEventLoop loop = (SingleThreadEventLoop) from.peerLoop.timers();
    return loop.submit(() ->
            Streams.stream(loop.registeredChannelsIterator())
                .filter(EpollSocketChannel.class::isInstance)
                .map(EpollSocketChannel.class::cast)
                .filter(one -> one.isActive() && one.remoteAddress().getPort() == to.getPort())
                .findFirst()
                .orElseThrow()
                .config())
        .get();
  }

  private static Server serve(EventLoops loops, Set<Thread> serving) throws Exception {
    final AcceptGate gate = new AcceptGate();
    gate.open();
    final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return loops
        .server(address, InsecureServerCredentials.create(), gate)
        .addService(
            new PeerGrpc.PeerImplBase() {
              @Override
              public void probe(ProbeCall call, StreamObserver<ProbeAnswer> answers) {
                serving.add(Thread.currentThread());
                answers.onNext(ProbeAnswer.getDefaultInstance());
                answers.onCompleted();
              }
            })
        .build()
        .start();
  }
}
