package io.cornerstone.spring.config;

import io.cornerstone.client.Client;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.internal.ContainerDetails;
import io.cornerstone.spring.internal.SetupException;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Completes the imports of {@code cornerstone:} locations, and follows their changes. */
@AutoConfiguration(
    after = CornerstoneAutoConfiguration.class,
    afterName = "org.springframework.cloud.autoconfigure.RefreshAutoConfiguration")
@ConditionalOnBooleanProperty(
    name = {"cornerstone.enabled", "cornerstone.config.enabled"},
    matchIfMissing = true)
@EnableConfigurationProperties(ConfigProperties.class)
public final class CornerstoneConfigAutoConfiguration {
  CornerstoneConfigAutoConfiguration() {}

  /**
   * Has the name of the imports that are loaded early. After AOT processing this definition always
   * exists, and they then take its place.
   */
  @Bean(Imports.BEAN_NAME)
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  Imports cornerstoneConfigImports(ConfigurableApplicationContext context) {
    return new Imports(context.getEnvironment(), Decryption.of(context));
  }

  /** Loads the imports before the application's beans if only a bean knows the cluster. */
  @Bean
  BeanFactoryInitializer<ListableBeanFactory> cornerstoneConfigLoader(
      Imports imports, ObjectProvider<Client> client) {
    return beans -> {
      if (imports.isPending()) {
        imports.load(client.getObject());
      } else if (imports.loaded().isPresent() && ContainerDetails.isIn(beans)) {
        throw new SetupException(
            "The imports were read from the cluster that the properties name, because a bean with"
                + " @ServiceConnection is known only later. They would not be those of the container.",
            "Declare the container as a static field of the test, or remove cornerstone.endpoints"
                + " and cornerstone.embedded.enabled from the properties of the test.");
      }
    };
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(RefreshScope.class)
  @ConditionalOnBean(RefreshScope.class)
  @ConditionalOnBooleanProperty(name = "cornerstone.config.refresh", matchIfMissing = true)
  static class Refresh {
    @Bean
    AffectedBeans cornerstoneConfigAffectedBeans(ConfigurableApplicationContext context) {
      return new AffectedBeans(context);
    }

    @Bean
    Refresher cornerstoneConfigRefresher(
        Imports imports,
        RefreshScope scope,
        AffectedBeans affected,
        ObjectProvider<Client> client,
        ConfigurableApplicationContext context) {
      return new Refresher(
          imports, new Rebinder(context, imports, scope, affected), client::getIfUnique);
    }
  }
}
