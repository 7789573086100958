package io.cornerstone.spring.cloud;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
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
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;

/**
 * Provides Spring Cloud's {@link DiscoveryClient} and {@link ServiceRegistry}, each unless the
 * application has its own, and registers the application.
 */
@AutoConfiguration(
    after = CornerstoneAutoConfiguration.class,
    beforeName = {
      "org.springframework.cloud.client.CommonsClientAutoConfiguration",
      "org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration",
      "org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration"
    })
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnBean(Coordinator.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(
    name = {"cornerstone.enabled", "cornerstone.discovery.enabled"},
    matchIfMissing = true)
@EnableConfigurationProperties(DiscoveryProperties.class)
public final class CornerstoneDiscoveryAutoConfiguration {
  CornerstoneDiscoveryAutoConfiguration() {}

  @Bean
  ServiceViews cornerstoneServiceViews(
      Coordinator coordinator, DiscoveryProperties properties, ApplicationContext context) {
    return new ServiceViews(
        coordinator.client(), properties.prefix(), new LoadBalancerCaches(context)::evict);
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnBooleanProperty(
      name = "spring.cloud.discovery.blocking.enabled",
      matchIfMissing = true)
  DiscoveryClient cornerstoneDiscoveryClient(ServiceViews views) {
    return new ClusterDiscoveryClient(views);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Flux.class)
  @ConditionalOnReactiveDiscoveryEnabled
  static class Reactive {
    @Bean
    @ConditionalOnMissingBean
    ReactiveDiscoveryClient cornerstoneReactiveDiscoveryClient(ServiceViews views) {
      return new ReactiveClusterDiscoveryClient(views);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean(ServiceRegistry.class)
  static class Registering {
    @Bean
    ClusterServiceRegistry cornerstoneServiceRegistry(
        Coordinator coordinator, DiscoveryProperties properties) {
      return new ClusterServiceRegistry(coordinator, properties.prefix());
    }

    @Bean
    @ConditionalOnMissingBean
    Registration cornerstoneRegistration(DiscoveryProperties properties, Environment environment) {
      return new LocalRegistration(properties, environment);
    }

    @Bean
    @ConditionalOnMissingBean(AutoServiceRegistration.class)
    @ConditionalOnBooleanProperty(
        name = {
          "cornerstone.discovery.register",
          "spring.cloud.service-registry.auto-registration.enabled"
        },
        matchIfMissing = true)
    AutoRegistration cornerstoneAutoRegistration(
        ClusterServiceRegistry registry,
        Registration registration,
        ObjectProvider<RegistrationLifecycle<Registration>> hooks,
        ApplicationContext context,
        DiscoveryProperties properties) {
      return new AutoRegistration(
          registry, registration, hooks.orderedStream().toList(), context, properties.drainDelay());
    }
  }
}
