package org.springframework.cloud.stub;

import java.lang.reflect.Proxy;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryProperties;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.metadata.SimpleMetadataStore;

/** Auto-configurations in the shape of other starters, which sort after this starter by name. */
public final class OtherStarters {
  private OtherStarters() {}

  /** As Kubernetes: a client, and no registry. */
  @AutoConfiguration
  public static class Discovering {
    @Bean
    @ConditionalOnMissingBean
    DiscoveryClient otherDiscoveryClient() {
      return new SimpleDiscoveryClient(new SimpleDiscoveryProperties());
    }
  }

  /** As Eureka and Consul. */
  @AutoConfiguration
  public static class Registering {
    @Bean
    ServiceRegistry<?> otherRegistry() {
      return silent(ServiceRegistry.class);
    }

    @Bean
    Registration otherRegistration() {
      return silent(Registration.class);
    }
  }

  /** As the leader election of Kubernetes, and as starters that offer a store or locks. */
  @AutoConfiguration
  public static class Integrating {
    @Bean
    LeaderInitiator otherInitiator() {
      return new LeaderInitiator();
    }

    @Bean
    @ConditionalOnMissingBean
    ConcurrentMetadataStore otherStore() {
      return new SimpleMetadataStore();
    }

    @Bean
    @ConditionalOnMissingBean
    LockProvider otherLockProvider() {
      return configuration -> Optional.empty();
    }
  }

  static class LeaderInitiator implements Lifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }
  }

  private static <T> T silent(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getDeclaringClass() == Object.class
                    ? method.invoke(type, arguments)
                    : null));
  }
}
