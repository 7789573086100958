package io.cornerstone.spring.internal.testing;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Starts an application beside other instances of it, outside of Spring's cache of contexts. */
public final class InstanceStarter {
  private static final String MANAGEMENT_PORT = "management.server.port";
  private static final AtomicInteger STARTED = new AtomicInteger();

  private InstanceStarter() {}

  /** Returns the running context. */
  public static ConfigurableApplicationContext start(
      TestCluster cluster, Class<?> source, List<String> properties) {
    Map<String, Object> settings = access(cluster);
    settings.put("cornerstone.instance-name", "instance-" + STARTED.incrementAndGet());
    settings.put("server.port", "0");
    settings.put("spring.jmx.enabled", "false");
    settings.put("spring.jmx.unique-names", "true"); // For a test that turns JMX on.
    settings.put("spring.application.admin.enabled", "false");
    settings.put("spring.main.register-shutdown-hook", "false");
    for (String property : properties) {
      String[] parts = property.split("=", 2);
      if (parts.length < 2 || parts[0].isEmpty()) {
        throw new IllegalArgumentException("a property is key=value, not " + property);
      }
      settings.put(parts[0], parts[1]);
    }
    SpringApplication application = new SpringApplication(source);
    application.setMainApplicationClass(source);
    application.addInitializers(context -> {
      freeManagementPort(context.getEnvironment(), settings);
      ContextCluster.at(cluster.endpoints()).addTo(context);
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("cornerstoneTestInstance", settings));
    });
    // Boot reads some properties, such as profiles, before the initializer runs.
    return application.run(
        settings.entrySet().stream().map(entry -> "--" + entry).toArray(String[]::new));
  }

  /** Returns the properties for the login and the trust that the cluster's own clients have. */
  private static Map<String, Object> access(TestCluster cluster) {
    Map<String, Object> settings = new LinkedHashMap<>();
    try (Client client = cluster.newClient()) {
      client
          .config()
          .credentials()
          .ifPresent(login -> {
            settings.put("cornerstone.username", login.user());
            settings.put("cornerstone.password", login.password());
          });
    }
    if (cluster.endpoints().get(0).startsWith("https:")) {
      settings.put("cornerstone.ssl.bundle", "testcluster");
      settings.put(
          "spring.ssl.bundle.pem.testcluster.truststore.certificate",
          TestCertificates.trustedCa().toUri().toString());
    }
    return settings;
  }

  /** Actuator stays off, or on the application's port, if the application has it so. */
  private static void freeManagementPort(
      ConfigurableEnvironment environment, Map<String, Object> settings) {
    if (environment.getProperty(MANAGEMENT_PORT, Integer.class, -1) > 0) {
      settings.putIfAbsent(MANAGEMENT_PORT, "0");
    }
  }
}
