package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Refuses a client of the application that replaces the starter's, and contradicts the configured
 * endpoints or key prefix. Its locks would not exclude those of instances that follow the settings.
 */
public final class OwnClientCheck implements SmartInitializingSingleton {
  private static final String REPLACES =
      "The application's own bean of the type Client replaces the starter's, ";
  private static final String SECOND_CLIENT =
      " If that client has another purpose, declare it with @Bean(defaultCandidate = false), and"
          + " inject it with @Qualifier.";

  private final ConfigurableApplicationContext context;
  private final CornerstoneProperties properties;

  public OwnClientCheck(ConfigurableApplicationContext context, CornerstoneProperties properties) {
    this.context = context;
    this.properties = properties;
  }

  /** A lazy client is checked only when the starter's coordinator gets it. */
  @Override
  public void afterSingletonsInstantiated() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    if (!usesOurClient()
        && Stream.of(beans.getBeanNamesForType(Client.class, true, false))
            .allMatch(beans::containsSingleton)) {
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
      checkPrefix(config.keyPrefix());
    }
  }

  private boolean usesOurClient() {
    return context.containsBeanDefinition("cornerstoneClient");
  }

  private void checkEndpoints(List<String> used) {
    boolean isEmbedded = properties.embedded().enabled();
    if (!isEmbedded
        && !Binder.get(context.getEnvironment())
            .bind("cornerstone.endpoints", String[].class)
            .isBound()) {
      return;
    }
    List<String> meant = context.getBean(CornerstoneConnectionDetails.class).getEndpoints();
    if (Collections.disjoint(addresses(meant), addresses(used))) {
      throw new SetupException(
          REPLACES
              + "but its endpoints %s include none of the configured %s."
                  .formatted(ShownEndpoints.of(used), ShownEndpoints.of(meant)),
          "Give it the endpoints of the bean CornerstoneConnectionDetails, or remove %s.%s"
              .formatted(
                  isEmbedded ? "cornerstone.embedded.enabled" : "cornerstone.endpoints",
                  SECOND_CLIENT));
    }
  }

  private void checkPrefix(String used) {
    String meant = properties.keyPrefix();
    if (!used.startsWith(meant)) {
      throw new SetupException(
          REPLACES
              + "but its key prefix is \"%s\", and cornerstone.key-prefix is \"%s\"."
                  .formatted(used, meant),
          "Configure it with withKeyPrefix(\"%s\"), or remove cornerstone.key-prefix to keep the keys that it has used so far.%s"
              .formatted(meant, SECOND_CLIENT));
    }
  }

  private static List<String> addresses(List<String> endpoints) {
    return endpoints.stream()
        .flatMap(text -> Endpoints.split(text).stream())
        .map(Endpoints::withoutLogin)
        .map(each -> each.replaceAll("^[\\w+]+:/+|/$", "").toLowerCase(Locale.ROOT))
        .toList();
  }
}
