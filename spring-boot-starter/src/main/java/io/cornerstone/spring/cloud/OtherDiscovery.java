package io.cornerstone.spring.cloud;

import io.cornerstone.spring.internal.AdapterConditions;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.core.env.Environment;
import org.springframework.core.type.MethodMetadata;

/** Finds another discovery, such as Eureka, Consul or Kubernetes, by its beans. */
final class OtherDiscovery {
  private static final String SPRING_CLOUD = "org.springframework.cloud.";

  /** Its simple and composite clients exist in each application. */
  private static final String COMMONS = "org.springframework.cloud.client.discovery.";

  private static final String OWN = CornerstoneDiscoveryAutoConfiguration.class.getName();

  private OtherDiscovery() {}

  static final class AllowsClient extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return allowsClient(DiscoveryClient.class, beans, environment);
    }
  }

  static final class AllowsReactiveClient extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return allowsClient(ReactiveDiscoveryClient.class, beans, environment);
    }
  }

  static final class AllowsRegistry extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return AdapterConditions.allows(environment, "discovery", hasLibrary(beans))
          && sources(beans, ServiceRegistry.class).findAny().isEmpty();
    }
  }

  static final class AllowsSecondRegistration extends AdapterConditions.OnBeans {
    @Override
    protected boolean matches(ConfigurableListableBeanFactory beans, Environment environment) {
      return AdapterConditions.isAskedFor(environment, "discovery")
          && sources(beans, ServiceRegistry.class).allMatch(OtherDiscovery::isLibrary);
    }
  }

  /** No property overrides a bean of the application. */
  private static boolean allowsClient(
      Class<?> type, ConfigurableListableBeanFactory beans, Environment environment) {
    return sources(beans, type).allMatch(OtherDiscovery::isLibrary)
        && (AdapterConditions.isAskedFor(environment, "discovery") || !hasLibrary(beans));
  }

  private static boolean isLibrary(String source) {
    return source.startsWith(SPRING_CLOUD);
  }

  /** A library may have only one kind of client, and Kubernetes has no registry. */
  private static boolean hasLibrary(ConfigurableListableBeanFactory beans) {
    return Stream.of(DiscoveryClient.class, ReactiveDiscoveryClient.class)
        .flatMap(type -> sources(beans, type))
        .anyMatch(OtherDiscovery::isLibrary);
  }

  /** For each foreign bean of a type, the class that declares it; empty text if none does. */
  private static Stream<String> sources(ConfigurableListableBeanFactory beans, Class<?> type) {
    return Stream.of(beans.getBeanNamesForType(type, true, false))
        .map(name -> declaringClass(beans, name))
        .filter(source -> !source.startsWith(COMMONS) && !source.startsWith(OWN));
  }

  private static String declaringClass(ConfigurableListableBeanFactory beans, String name) {
    MethodMetadata method =
        beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition annotated
            ? annotated.getFactoryMethodMetadata()
            : null;
    return method == null ? "" : method.getDeclaringClassName();
  }
}
