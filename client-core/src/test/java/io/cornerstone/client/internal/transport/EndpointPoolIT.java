package io.cornerstone.client.internal.transport;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.grpc.ConnectivityState;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointPoolIT {
  private static final ClientConfig CONFIG = ClientConfig.DEFAULT;

  private static final EndpointPool.Listener NOBODY =
      new EndpointPool.Listener() {
        @Override
        public void onDue(Endpoint endpoint) {}

        @Override
        public void onFailed() {}

        @Override
        public void onRedial(Connection old) {}
      };

  private final AtomicLong nanos = new AtomicLong();
  private final EndpointPool pool =
      new EndpointPool(
          CONFIG,
          nanos::get,
          new BackoffPolicy(
              CONFIG.backoffFirst(), CONFIG.backoffMax(), new SplittableRandom(TestSeeds.vary(1))),
          null,
          NOBODY);

  @Test
  void endsTheThreadOfARemovedUnixSocket(@TempDir Path directory) {
    assumeTrue(Epoll.isAvailable(), "Unix sockets are not supported here");
    final Set<Thread> before = networkThreads();
    pool.set(List.of(new Address.UnixSocket(directory.resolve("none"))));
    Endpoint removed = pool.pick();
    removed.channel().getState(true);
    Eventually.holds(() -> !before.containsAll(networkThreads()));
    pool.set(List.of(EndpointSpec.parseAddress("http://127.0.0.1:1")));
    Eventually.holds(removed::isTerminated);
    pool.set(List.of(EndpointSpec.parseAddress("http://127.0.0.1:2")));
    pool.shutdownNow(() -> {});
    Eventually.nothingIsLeft(
        () -> networkThreads().stream().filter(thread -> !before.contains(thread)).toList());
  }

  @Test
  void replacesAConnectionWhoseHandshakeNeverEnds() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      mute.setSoTimeout(30_000);
      pool.set(List.of(EndpointSpec.parseAddress("http://127.0.0.1:" + mute.getLocalPort())));
      Eventually.holds(() -> pool.pick().channel().getState(true) == ConnectivityState.CONNECTING);
      try (Socket first = mute.accept()) {
        first.setSoTimeout(30_000);
        first.getInputStream().readAllBytes();
        mute.accept().close();
      }
    } finally {
      pool.shutdownNow(() -> {});
    }
  }

  private static Set<Thread> networkThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("cornerstone-network"))
        .collect(Collectors.toSet());
  }
}
