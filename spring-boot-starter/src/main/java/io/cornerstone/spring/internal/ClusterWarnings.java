package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Warns if the starter's coordinator works on a cluster that was probably not meant for it. */
public final class ClusterWarnings implements SmartInitializingSingleton {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWarnings.class);

  /** Boot's tests and slices set a property with the name of their bootstrapper to true. */
  private static final String TEST_MARK = "TestContextBootstrapper";

  private final ConfigurableApplicationContext context;
  private final CornerstoneProperties properties;
  private final AtomicBoolean isClientChecked = new AtomicBoolean();

  public ClusterWarnings(ConfigurableApplicationContext context, CornerstoneProperties properties) {
    this.context = context;
    this.properties = properties;
  }

  /** A lazy client is checked only when the coordinator gets it. */
  @Override
  public void afterSingletonsInstantiated() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    if (context.containsBeanDefinition("cornerstoneCoordinator")
        && !usesOurClient()
        && Stream.of(beans.getBeanNamesForType(Client.class, true, false))
            .allMatch(beans::containsSingleton)) {
      beans.getBeanProvider(Client.class).ifUnique(this::checkClient);
    }
  }

  /** Checks the starter's coordinator, before anything uses it. */
  public void check(Coordinator coordinator) {
    LastingData warning = LastingData.of(coordinator.client());
    if (isTest()) {
      warning.silence();
    }
    if (usesOurClient()) {
      warning.nameSetting("cornerstone.embedded.data-dir");
    } else {
      checkClient(coordinator.client());
    }
  }

  private boolean usesOurClient() {
    return context.containsBeanDefinition("cornerstoneClient");
  }

  private boolean isTest() {
    return context.getEnvironment().getPropertySources().stream()
        .anyMatch(
            source ->
                source instanceof MapPropertySource map
                    && map.getSource().keySet().stream().anyMatch(key -> key.endsWith(TEST_MARK)));
  }

  /** Without settings that name another cluster, the application's client is meant to be used. */
  private void checkClient(Client client) {
    boolean isConfigured =
        properties.embedded().enabled()
            || Binder.get(context.getEnvironment())
                .bind("cornerstone.endpoints", String[].class)
                .isBound();
    ClientConfig config = client.config();
    if (!isConfigured || config == null || isClientChecked.getAndSet(true)) { // A mock has none.
      return;
    }
    List<String> meant = context.getBean(CornerstoneConnectionDetails.class).getEndpoints();
    if (Collections.disjoint(addresses(meant), addresses(config.endpoints()))) {
      LOG.warn(
          "the application's own bean of the type Client replaces the starter's, so all locks, jobs"
              + " and queues use {}, and not the configured {}. If that client is for another"
              + " cluster, declare it with @Bean(defaultCandidate = false), and inject it with"
              + " @Qualifier",
          ShownEndpoints.of(config.endpoints()),
          ShownEndpoints.of(meant));
    }
  }

  private static List<String> addresses(List<String> endpoints) {
    return endpoints.stream().map(each -> each.strip().replaceAll("^\\w+://|/$", "")).toList();
  }
}
