package io.cornerstone.spring.cloud;

import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.actuator.ClusterHealth;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.discovery.health.DiscoveryClientHealthIndicator;
import org.springframework.cloud.client.discovery.health.DiscoveryCompositeHealthContributor;
import org.springframework.cloud.client.discovery.health.DiscoveryHealthIndicator;
import org.springframework.context.ApplicationListener;

/**
 * Reports Spring Cloud's health indicator for discovery as down while {@link ClusterHealth} is.
 * That indicator lists the services. During an outage, it would wait for a call timeout and log an
 * error before it reported the same.
 */
final class DiscoveryHealth
    implements BeanPostProcessor, ApplicationListener<InstanceRegisteredEvent<?>> {
  private final BeanFactory beans;
  private final Supplier<Coordinator> coordinator;

  /** Until the application has registered, the indicator does not use the discovery client. */
  private volatile boolean isRegistered;

  DiscoveryHealth(BeanFactory beans, Supplier<Coordinator> coordinator) {
    this.beans = beans;
    this.coordinator = coordinator;
  }

  @Override
  public void onApplicationEvent(InstanceRegisteredEvent<?> event) {
    isRegistered = true;
  }

  /** Subclasses are the application's, and stay as they are. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean.getClass() != DiscoveryCompositeHealthContributor.class) {
      return bean;
    }
    return new DiscoveryCompositeHealthContributor(
        ((DiscoveryCompositeHealthContributor) bean)
            .getIndicators().values().stream().map(this::limited).toList());
  }

  private DiscoveryHealthIndicator limited(DiscoveryHealthIndicator indicator) {
    if (indicator.getClass() != DiscoveryClientHealthIndicator.class) {
      return indicator;
    }
    return new DiscoveryHealthIndicator() {
      @Override
      public String getName() {
        return indicator.getName();
      }

      @Override
      public Health health() {
        return outage().map(failure -> Health.down(failure).build()).orElseGet(indicator::health);
      }
    };
  }

  /** Returns empty also if the indicator does not need the cluster now. */
  private Optional<EtcdException> outage() {
    if (!isRegistered || beans.getBean(ServiceViews.class).knowsNames()) {
      return Optional.empty();
    }
    return beans.getBean(ClusterHealth.class).failure(coordinator.get().client());
  }
}
