package io.cornerstone.it.proxy;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.FaultProxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** Starts clusters, proxies and clients, and closes them after each test. */
@Timeout(600)
abstract class ProxyFixture {
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /** One member, a link with faults, a proxy, and a client of the proxy and of the member. */
  record Chain(
      TestCluster cluster, FaultProxy link, GrpcProxy proxy, RawClient client, RawClient direct) {
    long memberMetric(String pattern) {
      return Proxies.metric(cluster.endpoints().get(0), pattern);
    }

    long cacheHits() {
      return Proxies.metric(proxy.endpoint(), "etcd_grpc_proxy_cache_hits_total");
    }

    /** Adds a user that may use one prefix, and logs in through the proxy. */
    RawClient user(String name, String prefix) {
      cluster.newClient(name, Permission.readWrite(KeyRange.prefix(prefix))).close();
      return client.as(name);
    }
  }

  /** Only invalidation, and not age, removes entries from this cache. */
  static final ProxyConfig CACHING = ProxyConfig.DEFAULT.withCacheAgeMax(Duration.ofHours(1));

  static final TestClusterConfig ONE =
      TestClusterConfig.DEFAULT.withMembers(1).withBackend(Backend.parse("jvm"));

  final <T extends AutoCloseable> T closing(T resource) {
    opened.push(resource);
    return resource;
  }

  final Chain chain() {
    return chain(ONE, CACHING);
  }

  final Chain chain(TestClusterConfig members, ProxyConfig config) {
    TestCluster cluster = closing(TestCluster.start(members));
    String member = cluster.endpoints().get(0);
    FaultProxy link = closing(FaultProxy.before(member));
    GrpcProxy proxy = proxy(config.withEndpoints(List.of(link.endpoint())));
    return new Chain(cluster, link, proxy, client(proxy.endpoint()), client(member));
  }

  final GrpcProxy proxy(ProxyConfig config) {
    GrpcProxy proxy = Proxies.start(config);
    closing(() -> {
      proxy.close();
      proxy.stopped().join(); // Reports internal errors.
    });
    return proxy;
  }

  final RawClient client(String endpoint) {
    return closing(RawClient.connect(endpoint));
  }

  static void until(String what, BooleanSupplier condition) {
    Polling.await(Proxies.PATIENCE, what, condition);
  }

  @AfterEach
  final void closeAll() {
    assertAll(opened.stream().map(resource -> resource::close));
  }

  /** Has the keys a0 to a3, whose values together exceed a message of the proxy or the member. */
  Chain chainWithLargeValues(boolean isProxySmall) {
    LimitConfig small = LimitConfig.DEFAULT.withMemoryBudgetBytes(MemoryBudget.BYTES_MIN);
    Chain chain =
        isProxySmall
            ? chain(ONE, CACHING.withClientLimits(small))
            : chain(ONE.withServer(server -> server.withLimits(small)), CACHING);
    for (int i = 0; i < 4; i++) {
      chain.direct().put("a" + i, "x".repeat(1_200_000));
    }
    return chain;
  }
}
