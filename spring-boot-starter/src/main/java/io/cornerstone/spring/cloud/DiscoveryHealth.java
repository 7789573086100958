package io.cornerstone.spring.cloud;

import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.actuator.ClusterHealth;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.discovery.health.DiscoveryClientHealthIndicator;
import org.springframework.cloud.client.discovery.health.DiscoveryCompositeHealthContributor;
import org.springframework.cloud.client.discovery.health.DiscoveryHealthIndicator;
import org.springframework.context.ApplicationListener;

/**
 * Reports Spring Cloud's health indicator for discovery as down while {@link ClusterHealth} is.
 * That indicator lists the services. During an outage, it would wait for a call timeout and log an
 * error before it reported the same.
 *
 * <p>Boot 4 has moved the type {@code Health}, so one jar can reach it only by reflection.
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
    return (DiscoveryHealthIndicator)
        Proxy.newProxyInstance(
            DiscoveryHealthIndicator.class.getClassLoader(),
            new Class<?>[] {DiscoveryHealthIndicator.class},
            (proxy, method, arguments) -> invoke(indicator, method, arguments));
  }

  private @Nullable Object invoke(Object indicator, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Optional<EtcdException> outage =
        method.getName().equals("health") ? outage() : Optional.empty();
    try {
      return outage.isPresent()
          ? down(method.getReturnType(), outage.get())
          : method.invoke(indicator, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Returns empty also if the indicator does not need the cluster now. */
  private Optional<EtcdException> outage() {
    if (!isRegistered || beans.getBean(ServiceViews.class).knowsNames()) {
      return Optional.empty();
    }
    return beans.getBean(ClusterHealth.class).failure(coordinator.get().client());
  }

  private static Object down(Class<?> healthType, EtcdException failure)
      throws ReflectiveOperationException {
    Object builder = healthType.getMethod("down").invoke(null);
    builder.getClass().getMethod("withException", Throwable.class).invoke(builder, failure);
    return builder.getClass().getMethod("build").invoke(builder);
  }
}
