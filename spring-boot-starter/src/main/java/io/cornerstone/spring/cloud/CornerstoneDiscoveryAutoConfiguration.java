package io.cornerstone.spring.cloud;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.internal.Connections;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;

/**
 * Provides Spring Cloud's {@link DiscoveryClient} and {@link ServiceRegistry}, each unless the
 * application or another library has one, and registers the application.
 */
@AutoConfiguration(after = CornerstoneAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnBean(Coordinator.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(
    name = {"cornerstone.enabled", "cornerstone.discovery.enabled"},
    matchIfMissing = true)
@EnableConfigurationProperties(DiscoveryProperties.class)
public final class CornerstoneDiscoveryAutoConfiguration {
  private static final String REGISTER = "cornerstone.discovery.register";
  private static final String AUTO_REGISTRATION =
      "spring.cloud.service-registry.auto-registration.enabled";

  CornerstoneDiscoveryAutoConfiguration() {}

  @Bean
  ServiceViews cornerstoneServiceViews(
      ObjectProvider<Coordinator> coordinator,
      DiscoveryProperties properties,
      ApplicationContext context) {
    Supplier<Coordinator> connected = Connections.lazily(coordinator);
    return new ServiceViews(
        () -> connected.get().sessions(),
        properties.prefix(),
        new LoadBalancerCaches(context)::evict);
  }

  @Bean
  Heartbeats cornerstoneHeartbeats(
      ServiceViews views, DiscoveryProperties properties, ApplicationContext context) {
    return new Heartbeats(views, properties, context);
  }

  @Bean
  @Conditional(OtherDiscovery.AllowsClient.class)
  @ConditionalOnBooleanProperty(
      name = "spring.cloud.discovery.blocking.enabled",
      matchIfMissing = true)
  DiscoveryClient cornerstoneDiscoveryClient(ServiceViews views) {
    return new ClusterDiscoveryClient(views);
  }

  /** The type is named as text, since it cannot be loaded without Boot's module for health. */
  @Bean
  @ConditionalOnBean(
      type = "io.cornerstone.spring.internal.actuator.ClusterHealth",
      name = "cornerstoneDiscoveryClient")
  static DiscoveryHealth cornerstoneDiscoveryHealth(
      BeanFactory beans, ObjectProvider<Coordinator> coordinator) {
    return new DiscoveryHealth(beans, Connections.lazily(coordinator));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Flux.class)
  @ConditionalOnReactiveDiscoveryEnabled
  static class Reactive {
    @Bean
    @Conditional(OtherDiscovery.AllowsReactiveClient.class)
    ReactiveDiscoveryClient cornerstoneReactiveDiscoveryClient(ServiceViews views) {
      return new ReactiveClusterDiscoveryClient(views);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Conditional(OtherDiscovery.AllowsRegistry.class)
  static class Registering {
    @Bean
    ClusterServiceRegistry cornerstoneServiceRegistry(
        ObjectProvider<Coordinator> coordinator, DiscoveryProperties properties) {
      return new ClusterServiceRegistry(Connections.lazily(coordinator), properties.prefix());
    }

    @Bean
    @ConditionalOnMissingBean
    Registration cornerstoneRegistration(DiscoveryProperties properties, Environment environment) {
      return new LocalRegistration(properties, environment);
    }

    @Bean
    @ConditionalOnMissingBean(AutoServiceRegistration.class)
    @ConditionalOnBooleanProperty(
        name = {REGISTER, AUTO_REGISTRATION},
        matchIfMissing = true)
    AutoRegistration cornerstoneAutoRegistration(
        ClusterServiceRegistry registry,
        Registration registration,
        ObjectProvider<RegistrationLifecycle<Registration>> hooks,
        ConfigurableApplicationContext context,
        DiscoveryProperties properties) {
      return new AutoRegistration(
          context,
          registry,
          registration,
          new AutoRegistration.Audience(hooks.orderedStream().toList(), context),
          properties);
    }

    /** Spring Cloud has decided about its endpoint before this registry was known. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class WithEndpoint {
      @Bean
      @ConditionalOnMissingBean
      @ConditionalOnAvailableEndpoint
      ServiceRegistryEndpoint serviceRegistryEndpoint(
          ClusterServiceRegistry registry, Registration registration) {
        ServiceRegistryEndpoint endpoint = new ServiceRegistryEndpoint(registry);
        endpoint.setRegistration(registration);
        return endpoint;
      }
    }
  }

  /**
   * Registers here too, as during a migration. Spring Cloud expects one registry, one registration
   * and one series of events, and those stay the other library's.
   */
  @Bean(autowireCandidate = false)
  @ConditionalOnMissingBean(ClusterServiceRegistry.class)
  @Conditional(OtherDiscovery.AllowsSecondRegistration.class)
  @ConditionalOnBooleanProperty(
      name = {REGISTER, AUTO_REGISTRATION},
      matchIfMissing = true)
  AutoRegistration cornerstoneSecondRegistration(
      ObjectProvider<Coordinator> coordinator,
      ConfigurableApplicationContext context,
      DiscoveryProperties properties) {
    return new AutoRegistration(
        context,
        new ClusterServiceRegistry(Connections.lazily(coordinator), properties.prefix()),
        new LocalRegistration(properties, context.getEnvironment()),
        AutoRegistration.Audience.NONE,
        properties);
  }
}
