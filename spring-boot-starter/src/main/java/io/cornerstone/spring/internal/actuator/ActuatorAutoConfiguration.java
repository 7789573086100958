package io.cornerstone.spring.internal.actuator;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.internal.Connections;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.spring.internal.DeclaredWork;
import io.cornerstone.spring.internal.EmbeddedMembers;
import io.cornerstone.spring.internal.NoServerHint;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds what the application's libraries can use: health, meters and an endpoint. */
@AutoConfiguration(
    after = CornerstoneAutoConfiguration.class,
    before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnBean({Coordinator.class, CornerstoneProperties.class})
final class ActuatorAutoConfiguration {
  @Bean
  @ConditionalOnBean(EmbeddedMembers.Share.class)
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  MemberAvailability applicationAvailability(ObjectProvider<EmbeddedMembers.Share> embedded) {
    return new MemberAvailability(embedded);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @ConditionalOnEnabledHealthIndicator("cornerstone")
  @ConditionalOnMissingBean(name = {"cornerstoneHealthIndicator", "cornerstoneHealthContributor"})
  static final class WithHealth {
    @Bean
    ClusterHealth cornerstoneHealthIndicator(
        ObjectProvider<Coordinator> coordinator, NoServerHint hint) {
      return new ClusterHealth(Connections.lazily(coordinator), hint);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
  static final class WithEndpoints {
    @Bean
    @ConditionalOnAvailableEndpoint
    HoldsEndpoint cornerstoneEndpoint(
        ObjectProvider<DeclaredWork> work,
        ObjectProvider<Coordinator> coordinator,
        CornerstoneProperties properties) {
      return new HoldsEndpoint(
          Clock.systemUTC(),
          kind -> work.stream().flatMap(all -> all.describe(kind).stream()).toList(),
          properties.background().enabled(),
          new JobStates(Connections.lazily(coordinator)));
    }

    /** A client of the application's own making is observed from the end of the start on. */
    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = HoldsEndpoint.class)
    SmartInitializingSingleton cornerstoneEndpointStart(
        HoldsEndpoint endpoint, ListableBeanFactory beans) {
      return () -> {
        if (!beans.containsBeanDefinition("cornerstoneCoordinator")) {
          endpoint.observe(beans.getBean(Coordinator.class).client());
        } else if (!beans.containsBeanDefinition("cornerstoneClient")) {
          endpoint.observe(beans.getBean(Client.class));
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static final class WithMicrometer {
    @Bean
    Meters cornerstoneMeters() {
      return new Meters();
    }

    @Bean
    @ConditionalOnBean(EmbeddedMembers.Share.class)
    ToleranceMeters cornerstoneToleranceMeters(ObjectProvider<EmbeddedMembers.Share> embedded) {
      return new ToleranceMeters(embedded);
    }
  }
}
