package io.cornerstone.spring.config;

import io.cornerstone.client.Client;
import io.cornerstone.spring.internal.BootVersionCheck;
import io.cornerstone.spring.internal.Clients;
import io.cornerstone.spring.internal.ClusterProbe;
import io.cornerstone.spring.internal.ContainerDetails;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.spring.internal.EmbeddedCheck;
import io.cornerstone.spring.internal.NearMisses;
import io.cornerstone.spring.internal.NoServerHint;
import io.cornerstone.spring.internal.PropertyNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Loads the imports when all local properties are known, those of tests too, and before any
 * condition or bean reads them.
 */
final class ImportListener implements ApplicationListener<ApplicationPreparedEvent>, Ordered {
  @Override
  public void onApplicationEvent(ApplicationPreparedEvent event) {
    ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
    if (environment.getPropertySources().stream()
        .noneMatch(ImportResolver.Mark.class::isInstance)) {
      return;
    }
    if (Boolean.getBoolean("spring.aot.processing")) {
      return; // A build must not need the cluster, or fix its values in the program.
    }
    Binder binder = Binder.get(environment);
    if (!flag(binder, "cornerstone.enabled", true)
        || !flag(binder, "cornerstone.config.enabled", true)) {
      return;
    }
    BootVersionCheck.run();
    ConfigurableListableBeanFactory beans = event.getApplicationContext().getBeanFactory();
    if (ContainerDetails.isIn(beans)) {
      return; // The container replaces the properties, and the auto-configuration loads from it.
    }
    boolean isEmbedded = flag(binder, "cornerstone.embedded.enabled", false);
    // Otherwise a bean may name the cluster, and the auto-configuration loads the imports.
    if (isEmbedded
        || binder.bind("cornerstone.endpoints", Bindable.listOf(String.class)).isBound()) {
      PropertyNames.check(environment); // Before an embedded member writes to its directory.
      if (isEmbedded) {
        EmbeddedCheck.run(environment);
      }
      NearMisses.refuse(environment);
      Imports imports = new Imports(environment, Decryption.of(event.getApplicationContext()));
      try (Client client = Clients.connect(binder)) {
        Duration patience = CornerstoneProperties.bind(binder).awaitCluster();
        if (patience != null) {
          ClusterProbe.awaitCluster(client, patience, new NoServerHint(environment));
        }
        imports.load(client);
      }
      beans.registerSingleton(Imports.BEAN_NAME, imports);
      applyLogLevels(binder, beans);
    }
  }

  private static boolean flag(Binder binder, String name, boolean fallback) {
    return binder.bind(name, Boolean.class).orElse(fallback);
  }

  /** Boot has set the levels before the imports were loaded. */
  private static void applyLogLevels(Binder binder, ConfigurableListableBeanFactory beans) {
    if (beans.getSingleton(LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME)
            instanceof LoggingSystem system
        && beans.getSingleton(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME)
            instanceof LoggerGroups groups) {
      binder
          .bind("logging.level", Bindable.mapOf(String.class, LogLevel.class))
          .orElseGet(Map::of)
          .forEach((name, level) -> {
            LoggerGroup group = groups.get(name);
            for (String logger : group == null ? List.of(name) : group.getMembers()) {
              system.setLogLevel(
                  logger.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME) ? null : logger, level);
            }
          });
    }
  }

  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER + 1;
  }
}
