package io.cornerstone.cli.proxy;

import io.cornerstone.server.Burst;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyStopIT {
  private static final ProxyConfig SMALL =
      ProxyConfig.DEFAULT.withClientLimits(LimitConfig.DEFAULT.withMemoryBudgetBytes(32 << 20));

  @Test
  void anOrderlyStopLeavesNoPutOfABurstInDoubt() throws Exception {
    try (EmbeddedServer member = EmbeddedServer.start(ServerConfig.DEFAULT);
        GrpcProxy proxy =
            GrpcProxy.start(SMALL.withEndpoints(List.of(member.clientUrls().get(0).toString())))) {
      URI url = URI.create(proxy.endpoint());
      ManagedChannel channel =
          ManagedChannelBuilder.forAddress(url.getHost(), url.getPort()).usePlaintext().build();
      try {
        Burst.assertNoneInDoubt(channel, proxy::close);
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
