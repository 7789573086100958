package io.cornerstone.it.fault;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.it.proxy.Proxies;
import io.cornerstone.it.view.LiveTarget;
import io.cornerstone.testkit.fault.FaultProxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Loses the replies between a gRPC proxy and its member: the proxy must not repeat a write. */
@EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
class ThroughProxyLostRepliesIT extends LostRepliesContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.ours(3);

  private final List<GrpcProxy> proxies = new ArrayList<>();

  @Override
  LiveTarget target() {
    return TARGET;
  }

  @Override
  String entrance(FaultProxy link) {
    proxies.add(Proxies.before(List.of(link.endpoint())));
    return proxies.get(0).endpoint();
  }

  @AfterEach
  void closeProxies() {
    proxies.forEach(GrpcProxy::close);
  }
}
