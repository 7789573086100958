package io.cornerstone.spring.internal.testing;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import io.cornerstone.spring.internal.ContainerDetails;
import io.cornerstone.spring.internal.OtherCluster;
import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.cornerstone.testkit.seam.ExitOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.event.AfterTestMethodEvent;

/** The cluster of one context, and the properties that lead the application to it. */
final class ContextCluster extends MapPropertySource {
  private static final String NAME = "cornerstoneTestCluster";

  private final @Nullable TestCluster own;
  private final Runnable closer;
  private final List<String> endpoints;

  private ContextCluster(
      List<String> endpoints, String prefix, @Nullable TestCluster own, Runnable closer) {
    super(
        NAME,
        Map.ofEntries(
            Map.entry("cornerstone.enabled", "true"),
            Map.entry("cornerstone.endpoints", String.join(",", endpoints)),
            Map.entry("cornerstone.key-prefix", prefix),
            Map.entry("cornerstone.username", ""),
            Map.entry("cornerstone.password", ""),
            Map.entry("cornerstone.password-file", ""),
            Map.entry("cornerstone.token", ""),
            Map.entry("cornerstone.token-file", ""),
            Map.entry("cornerstone.ssl.bundle", ""),
            Map.entry("cornerstone.ssl.server-name", ""),
            Map.entry("cornerstone.embedded.enabled", "false")));
    this.endpoints = endpoints;
    this.own = own;
    this.closer = closer;
  }

  static ContextCluster open(AutoConfigureTestCluster settings) {
    for (String entry : settings.keys()) {
      if (entry.indexOf('=') < 1) {
        throw new IllegalArgumentException(
            "keys of @AutoConfigureTestCluster are key=value, not " + entry);
      }
    }
    TestClusterConfig config = TestClusterConfig.DEFAULT.withMembers(settings.members());
    if (!settings.faults()) {
      TestNamespace keys = TestNamespace.open(config);
      put(settings.keys(), keys::newClient);
      return new ContextCluster(keys.endpoints(), keys.prefix(), null, keys::close);
    }
    boolean hasLinks = config.backend().capabilities().contains(Capability.LINKS);
    TestCluster cluster = TestCluster.start(hasLinks ? config.withLinkFaults() : config);
    put(settings.keys(), cluster::newClient);
    return new ContextCluster(cluster.endpoints(), "", cluster, cluster::close);
  }

  /** Returns a cluster that belongs to the test, and outlives the context. */
  static ContextCluster at(List<String> endpoints) {
    return new ContextCluster(endpoints, "", null, () -> {});
  }

  private static void put(String[] entries, Supplier<Client> clients) {
    if (entries.length > 0) {
      try (Client client = clients.get()) {
        for (String entry : entries) {
          String[] parts = entry.split("=", 2);
          Waiting.join(client.kv().put(parts[0], parts[1]));
        }
      }
    }
  }

  void addTo(ConfigurableApplicationContext context) {
    context.getEnvironment().getPropertySources().addFirst(this);
    DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
    Runnable leave = ExitOrder.OF_JVM.addUser(() -> closesAtExit(context));
    DisposableBean end =
        () -> {
          try {
            closer.run();
          } finally {
            leave.run();
          }
        };
    beans.registerDisposableBean(NAME, end); // The first to be registered is the last to close.
    beans.registerBeanDefinition(NAME + "Imports", new RootBeanDefinition(StarterImports.class));
    RootBeanDefinition details =
        new RootBeanDefinition(
            CornerstoneConnectionDetails.class, () -> new Details(endpoints, context));
    details.setPrimary(true);
    beans.registerBeanDefinition(NAME + "ConnectionDetails", details);
    beans.addBeanPostProcessor(new OtherCluster(() -> endpoints));
    context.addBeanFactoryPostProcessor(ContextCluster::refuseContainer);
    TestCluster cluster = own;
    if (cluster != null) {
      beans.registerSingleton("testCluster", cluster);
      beans.registerSingleton("testClusterFaults", cluster.faults());
      context.addApplicationListener(event -> {
        if (event instanceof AfterTestMethodEvent) {
          cluster.restartAll();
        }
      });
    }
  }

  private static void refuseContainer(ListableBeanFactory beans) {
    if (ContainerDetails.isIn(beans)) {
      throw new SetupException(
          "The test has both @AutoConfigureTestCluster and a container with @ServiceConnection, but the application can use only one cluster.",
          "Remove one of the two annotations.");
    }
  }

  /** Only the properties of an instance have a login or a bundle; this class blanks all others. */
  private record Details(List<String> getEndpoints, ConfigurableApplicationContext context)
      implements CornerstoneConnectionDetails {
    @Override
    public @Nullable String getUsername() {
      return property("username");
    }

    @Override
    public @Nullable String getPassword() {
      return property("password");
    }

    @Override
    public @Nullable Path getPasswordFile() {
      String name = property("password-file");
      return name == null ? null : Path.of(name);
    }

    @Override
    public @Nullable SslBundle getSslBundle() {
      String name = property("ssl.bundle");
      return name == null ? null : context.getBean(SslBundles.class).getBundle(name);
    }

    private @Nullable String property(String name) {
      String value = context.getEnvironment().getProperty("cornerstone." + name, "");
      return value.isEmpty() ? null : value;
    }
  }

  /** Spring closes its cached contexts in a shutdown hook, and they need the cluster for that. */
  private static boolean closesAtExit(ConfigurableApplicationContext context) {
    return context.isActive()
        && context
            .getEnvironment()
            .getProperty("spring.main.register-shutdown-hook", Boolean.class, true);
  }
}
