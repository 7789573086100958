package io.cornerstone.spring.internal;

import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Lets Spring Cloud Gateway start beside our jars. It switches its filter JsonToGrpc on if it finds
 * gRPC's API, but that filter needs grpc-netty, and we bring only the shaded form. The jars have
 * this effect also with {@code cornerstone.enabled=false}.
 */
final class GatewayDefaults
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final String GATEWAY = "org.springframework.cloud.gateway.route.RouteLocator";
  private static final String NETTY = "io.grpc.netty.NettyChannelBuilder";
  private static final String FILTER =
      "spring.cloud.gateway.server.webflux.filter.json-to-grpc.enabled";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    if (ClassUtils.isPresent(GATEWAY, loader) && !ClassUtils.isPresent(NETTY, loader)) {
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(new MapPropertySource("cornerstoneGatewayDefaults", Map.of(FILTER, "false")));
    }
  }
}
