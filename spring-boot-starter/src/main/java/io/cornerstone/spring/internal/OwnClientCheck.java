package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.environment.PrefixedClient;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.type.MethodMetadata;

/**
 * Refuses a client of the application that replaces the starter's, and contradicts the configured
 * endpoints or key prefix. Its locks would not exclude those of instances that follow the settings.
 */
public final class OwnClientCheck implements SmartInitializingSingleton {
  private static final String OUR_CLIENT = "cornerstoneClient";
  private static final String REPLACES =
      "The application's own bean of the type Client replaces the starter's, ";
  private static final String SECOND_CLIENT =
      " If that client has another purpose, declare it with @Bean(defaultCandidate = false), and"
          + " inject it with @Qualifier.";

  private final ConfigurableApplicationContext context;
  private final CornerstoneProperties properties;
  private final Class<?> starter;

  /**
   * @param starter the class that declares the starter's client
   */
  public OwnClientCheck(
      ConfigurableApplicationContext context, CornerstoneProperties properties, Class<?> starter) {
    this.starter = starter;
    this.context = context;
    this.properties = properties;
  }

  /**
   * A lazy client, or a parent context's, is checked only when the starter's coordinator gets it.
   */
  @Override
  public void afterSingletonsInstantiated() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    String[] names = beans.getBeanNamesForType(Client.class, true, false);
    if (!usesOurClient()
        && names.length > 0
        && Stream.of(names).allMatch(beans::containsSingleton)) {
      beans.getBeanProvider(Client.class).ifUnique(this::check);
    }
  }

  /**
   * @throws SetupException if the client contradicts the settings
   */
  public void check(Client client) {
    ClientConfig config = client.config();
    if (!usesOurClient() && config != null) { // A mock has none.
      checkEndpoints(config.endpoints());
      checkPrefix(PrefixedClient.prefixOf(client));
    }
  }

  /** The application's bean method can have the same name as the starter's. */
  private boolean usesOurClient() {
    if (!context.containsBeanDefinition(OUR_CLIENT)) {
      return false;
    }
    MethodMetadata method =
        context.getBeanFactory().getBeanDefinition(OUR_CLIENT)
                instanceof AnnotatedBeanDefinition bean
            ? bean.getFactoryMethodMetadata()
            : null;
    return method == null || method.getDeclaringClassName().equals(starter.getName());
  }

  private void checkEndpoints(List<String> used) {
    String source = sourceOfEndpoints();
    if (source == null) {
      return;
    }
    List<String> meant = context.getBean(CornerstoneConnectionDetails.class).getEndpoints();
    if (Collections.disjoint(addresses(meant), addresses(used))) {
      throw new SetupException(
          REPLACES
              + "but its endpoints %s include none of the configured %s."
                  .formatted(ShownEndpoints.of(used), ShownEndpoints.of(meant)),
          "Give it the endpoints of the bean CornerstoneConnectionDetails, or remove %s.%s"
              .formatted(source, SECOND_CLIENT));
    }
  }

  /** What names the cluster; null if that is left to the application's beans. */
  private @Nullable String sourceOfEndpoints() {
    if (ContainerDetails.isIn(context.getBeanFactory())) {
      return "the container with @ServiceConnection";
    }
    if (properties.embedded().enabled()) {
      return "cornerstone.embedded.enabled";
    }
    String name = "cornerstone.endpoints";
    Binder binder = Binder.get(context.getEnvironment());
    return binder.bind(name, String[].class).orElse(new String[0]).length == 0 ? null : name;
  }

  private void checkPrefix(String used) {
    String meant = properties.keyPrefix();
    if (!used.startsWith(meant)) {
      throw new SetupException(
          REPLACES
              + "but its key prefix is \"%s\", and cornerstone.key-prefix is \"%s\"."
                  .formatted(used, meant),
          "Pass the value of cornerstone.key-prefix to its withKeyPrefix, or remove that setting to keep the keys that it has used so far. In a test, @AutoConfigureTestCluster sets it."
              + SECOND_CLIENT);
    }
  }

  static List<String> addresses(List<String> endpoints) {
    return endpoints.stream()
        .flatMap(text -> Endpoints.split(text).stream())
        .map(Endpoints::withoutLogin)
        .map(each -> each.replaceAll("^[\\w+]+:/+|/$", "").toLowerCase(Locale.ROOT))
        .map(each -> each.replaceFirst("^(127\\.0\\.0\\.1|\\[::1]):", "localhost:"))
        .toList();
  }
}
