package io.cornerstone.spring.cloud;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** This application as an instance. It takes the web server's port from the environment. */
final class LocalRegistration implements Registration {
  private static final Set<String> WILDCARDS =
      Set.of("", "0.0.0.0", "::", "[::]", "::0", "0:0:0:0:0:0:0:0");

  private final DiscoveryProperties properties;
  private final Environment environment;
  private final String serviceId;
  private final SingletonSupplier<String> host;
  private final Map<String, String> metadata;

  LocalRegistration(DiscoveryProperties properties, Environment environment) {
    this.properties = properties;
    this.environment = environment;
    String name = properties.serviceName();
    this.serviceId =
        name == null ? environment.getProperty("spring.application.name", "application") : name;
    this.host = SingletonSupplier.of(() -> findHost(properties, environment));
    this.metadata = new LinkedHashMap<>(properties.metadata());
  }

  private static String findHost(DiscoveryProperties properties, Environment environment) {
    if (properties.host() != null) {
      return properties.host();
    }
    String bound = environment.getProperty("server.address", "");
    if (!WILDCARDS.contains(bound)) {
      return bound;
    }
    InetUtilsProperties preferences =
        Binder.get(environment).bindOrCreate(InetUtilsProperties.PREFIX, InetUtilsProperties.class);
    try (InetUtils interfaces = new InetUtils(preferences)) {
      var address = interfaces.findFirstNonLoopbackAddress();
      return address == null ? preferences.getDefaultIpAddress() : address.getHostAddress();
    }
  }

  @Override
  public String getServiceId() {
    return serviceId;
  }

  @Override
  public String getInstanceId() {
    return properties.instanceId() == null ? InstanceCodec.address(this) : properties.instanceId();
  }

  @Override
  public String getHost() {
    return host.obtain();
  }

  /** Zero until the web server has started. */
  @Override
  public int getPort() {
    return properties.port() == null
        ? environment.getProperty("local.server.port", Integer.class, 0)
        : properties.port();
  }

  @Override
  public boolean isSecure() {
    if (properties.secure() != null) {
      return properties.secure();
    }
    boolean hasKey =
        environment.containsProperty("server.ssl.bundle")
            || environment.containsProperty("server.ssl.key-store")
            || environment.containsProperty("server.ssl.certificate");
    return environment.getProperty("server.ssl.enabled", Boolean.class, hasKey);
  }

  @Override
  public URI getUri() {
    return InstanceCodec.uri(this);
  }

  /** Mutable, so that the application can add entries before the registration. */
  @Override
  public Map<String, String> getMetadata() {
    return metadata;
  }

  /** Names a separate port of Actuator, under the key that monitoring tools read. */
  void addManagementPort() {
    Integer port = environment.getProperty("local.management.port", Integer.class);
    if (port != null && !port.equals(environment.getProperty("local.server.port", Integer.class))) {
      metadata.put(
          "management.port",
          properties.metadata().getOrDefault("management.port", port.toString()));
    }
  }
}
