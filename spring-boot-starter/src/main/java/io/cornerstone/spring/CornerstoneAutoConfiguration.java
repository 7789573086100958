package io.cornerstone.spring;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.spring.internal.ClientConfigs;
import io.cornerstone.spring.internal.CornerstoneProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Provides a {@link Client} and a {@link Coordinator}, unless the application has its own. */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "cornerstone.enabled", matchIfMissing = true)
@EnableConfigurationProperties(CornerstoneProperties.class)
public final class CornerstoneAutoConfiguration {
  CornerstoneAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  Client cornerstoneClient(Environment environment) {
    return Client.connect(ClientConfigs.from(Binder.get(environment)));
  }

  @Bean
  @ConditionalOnMissingBean
  Coordinator cornerstoneCoordinator(Client client, CornerstoneProperties properties) {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withSessionTtl(properties.sessionTtl())
            .withCloseTimeout(properties.closeTimeout());
    String name = properties.instanceName();
    return Coordinator.of(client, name == null ? options : options.withInstanceName(name));
  }
}
