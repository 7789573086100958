package io.cornerstone.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ProxyDetector;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostChannelsIT {
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final HostLookups lookups = new HostLookups(Executors.defaultThreadFactory(), lines::add);
  private final CompletableFuture<Void> answer = new CompletableFuture<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final Server server =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .build()
          .start();

  HostChannelsIT() throws IOException {}

  @AfterEach
  void stop() {
    answer.complete(null);
    channels.forEach(ManagedChannel::shutdownNow);
    server.shutdownNow();
  }

  @Test
  void aHangingLookupFailsInTimeTakesOneThreadAndIsUsedWhenItEnds() {
    AtomicInteger begun = new AtomicInteger();
    ProxyDetector hanging =
        target -> {
          begun.incrementAndGet();
          answer.join();
          return null;
        };
    for (int i = 0; i < 3; i++) {
      await(open("localhost", hanging), ConnectivityState.TRANSIENT_FAILURE);
    }
    Eventually.holds(() -> begun.get() > 0);
    assertThat(begun).hasValue(1);
    assertThat(lines).singleElement().asString().contains("localhost", "no answer");

    await(open("127.0.0.1", target -> null), ConnectivityState.READY);

    answer.complete(null);
    channels.forEach(channel -> await(channel, ConnectivityState.READY));
  }

  @Test
  void aChannelThatWasIdleSkipsTheAddressThatDidNotConnect() throws IOException {
    try (ServerSocket broken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      AtomicInteger tries = new AtomicInteger();
      new Thread(() -> hangUp(broken, tries)).start();
      HostAddresses addresses = new HostAddresses();
      addresses.update(
          List.of(
              new EquivalentAddressGroup(broken.getLocalSocketAddress()),
              new EquivalentAddressGroup(server.getListenSockets().get(0))));
      ProxyDetector hanging = // The lookup must not replace these addresses.
          target -> {
            answer.join();
            return null;
          };
      ManagedChannel channel = open("localhost", hanging, addresses);
      await(channel, ConnectivityState.READY);
      int before = tries.get();
      assertThat(before).isPositive();

      channel.enterIdle();
      Eventually.holds(() -> channel.getState(false) == ConnectivityState.IDLE);
      await(channel, ConnectivityState.READY);
      assertThat(tries).hasValue(before);
    }
  }

  private static void hangUp(ServerSocket listener, AtomicInteger tries) {
    try {
      while (true) {
        Socket caller = listener.accept();
        tries.incrementAndGet();
        caller.close();
      }
    } catch (IOException e) {
      // The test has closed the listener.
    }
  }

  private ManagedChannel open(String host, ProxyDetector proxies) {
    return open(host, proxies, new HostAddresses());
  }

  private ManagedChannel open(String host, ProxyDetector proxies, HostAddresses addresses) {
    ManagedChannel channel =
        HostChannels.builder(
                host,
                server.getPort(),
                InsecureChannelCredentials.create(),
                lookups,
                Duration.ofMillis(50),
                addresses)
            .proxyDetector(proxies)
            .build();
    channels.add(channel);
    return channel;
  }

  private static void await(ManagedChannel channel, ConnectivityState state) {
    Eventually.holds(() -> channel.getState(true) == state);
  }
}
