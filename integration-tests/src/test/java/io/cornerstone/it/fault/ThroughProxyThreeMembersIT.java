package io.cornerstone.it.fault;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.it.proxy.Proxies;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs the tests with three members through three registered gRPC proxies. */
@EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
class ThroughProxyThreeMembersIT extends OwnServerThreeMembersIT {
  private final List<GrpcProxy> proxies = new ArrayList<>();

  ThroughProxyThreeMembersIT(TestCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void startProxies() throws IOException {
    for (int i = 0; i < 3; i++) {
      proxies.add(
          GrpcProxy.start(
              ProxyConfig.DEFAULT
                  .withEndpoints(super.endpoints())
                  .withRegistration("proxies", Duration.ofMinutes(1))));
    }
  }

  @Override
  List<String> endpoints() {
    return proxies.stream().map(GrpcProxy::endpoint).toList();
  }

  @AfterEach
  void closeProxies() {
    proxies.forEach(GrpcProxy::close);
  }
}
