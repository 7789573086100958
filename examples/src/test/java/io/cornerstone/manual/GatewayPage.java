package io.cornerstone.manual;

import io.cornerstone.cli.gateway.Gateway;
import io.cornerstone.cli.gateway.GatewayConfig;

/** The code of {@code docs/reference/gateway.md}. */
@SuppressWarnings("UnusedVariable")
abstract class GatewayPage extends Surroundings {
  void example() throws Exception {
    GatewayConfig config =
        GatewayConfig.DEFAULT.withListenAddress("127.0.0.1:0").withEndpoints(endpoints);
    try (Gateway gateway = Gateway.start(config)) {
      IO.println("clients connect to " + gateway.endpoint());
    }
  }
}
