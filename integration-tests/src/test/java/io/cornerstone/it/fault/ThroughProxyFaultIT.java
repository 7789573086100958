package io.cornerstone.it.fault;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.it.proxy.Proxies;
import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the fault tests through a gRPC proxy. */
@EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
class ThroughProxyFaultIT extends ClientFaultContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.ours(1);

  @AutoClose private final GrpcProxy proxy = Proxies.before(TARGET.endpoints());

  @Override
  String endpoint() {
    return proxy.endpoint();
  }
}
