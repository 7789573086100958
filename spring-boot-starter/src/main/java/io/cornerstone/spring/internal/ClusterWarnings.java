package io.cornerstone.spring.internal;

import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.recipes.Coordinator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Warns if the starter's coordinator works on a cluster that was probably not meant for it. */
public final class ClusterWarnings {
  /** Boot's tests and slices set a property with the name of their bootstrapper to true. */
  private static final String TEST_MARK = "TestContextBootstrapper";

  private final ConfigurableApplicationContext context;

  public ClusterWarnings(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Checks the starter's coordinator, before anything uses it. */
  public void check(Coordinator coordinator) {
    LastingData warning = LastingData.of(coordinator.client());
    if (isTest()) {
      warning.silence();
    }
    if (usesOurClient()) {
      warning.nameSetting("cornerstone.embedded.data-dir");
    }
  }

  private boolean usesOurClient() {
    return context.containsBeanDefinition("cornerstoneClient");
  }

  private boolean isTest() {
    return context.getEnvironment().getPropertySources().stream()
        .anyMatch(source ->
            source instanceof MapPropertySource map
                && map.getSource().keySet().stream().anyMatch(key -> key.endsWith(TEST_MARK)));
  }
}
