package io.cornerstone.spring.internal.testing;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * Opens the cluster of a test before {@code spring.config.import} is resolved, which is long before
 * customizers run. Boot gives the test class as the main class of the application.
 */
final class EarlyCluster implements ApplicationListener<SpringApplicationEvent>, Ordered {
  private @Nullable ContextCluster cluster;

  @Override
  public void onApplicationEvent(SpringApplicationEvent event) {
    if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
      Class<?> main = event.getSpringApplication().getMainApplicationClass();
      if (main != null
          && ClassUtils.isPresent(
              "org.springframework.test.context.ContextCustomizer", getClass().getClassLoader())) {
        ClusterCustomizer customizer = ClusterCustomizer.of(main);
        cluster = customizer == null ? null : customizer.addTo(prepared.getEnvironment());
      }
    } else if (event instanceof ApplicationFailedEvent && cluster != null) {
      cluster.destroy();
    }
  }

  /** After Boot has added the properties of the test, and before it reads configuration files. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE + 5;
  }
}
