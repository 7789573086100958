package io.cornerstone.it.proxy;

import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.List;

/** Our proxy before our server. */
class BehindProxyIT extends BehindProxyContract {
  @Override
  TestClusterConfig member() {
    return ONE;
  }

  /** So long that only an immediate answer is in time. */
  @Override
  Duration answeredTtl() {
    return Proxies.PATIENCE.multipliedBy(5);
  }

  @Override
  AutoCloseable startProxy(String address, String member) {
    return Proxies.start(CACHING.withEndpoints(List.of(member)).withListenAddress(address));
  }
}
