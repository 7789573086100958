package io.cornerstone.spring;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.grpc.ServiceNameResolverProvider;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.spring.internal.Clients;
import io.cornerstone.spring.internal.ClusterProbe;
import io.cornerstone.spring.internal.ClusterWarnings;
import io.cornerstone.spring.internal.ContainerDetails;
import io.cornerstone.spring.internal.ContainerSetup;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.spring.internal.EmbeddedCheck;
import io.cornerstone.spring.internal.EmbeddedMembers;
import io.cornerstone.spring.internal.Instrumentation;
import io.cornerstone.spring.internal.NearMisses;
import io.cornerstone.spring.internal.NoServerHint;
import io.cornerstone.spring.internal.OwnClientCheck;
import io.cornerstone.spring.internal.PropertiesConnectionDetails;
import io.cornerstone.spring.internal.PropertyNames;
import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.internal.Shutdown;
import io.cornerstone.spring.internal.Threads;
import io.cornerstone.spring.internal.WorkSetup;
import io.cornerstone.spring.internal.transactions.TransactionSetup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Provides a {@link Client} and a {@link Coordinator}, unless the application has its own. Both are
 * lazy, so an application connects when it first injects or uses one of them.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "cornerstone.enabled", matchIfMissing = true)
@EnableConfigurationProperties(CornerstoneProperties.class)
public final class CornerstoneAutoConfiguration {
  CornerstoneAutoConfiguration() {}

  /** Boot has defined the container's details by now: its auto-configuration is the first. */
  @Bean
  @ConditionalOnBean(ContainerDetails.class)
  static ContainerSetup cornerstoneContainerSetup() {
    return new ContainerSetup();
  }

  @Bean
  @ConditionalOnBooleanProperty("cornerstone.embedded.enabled")
  @ConditionalOnMissingBean(ContainerDetails.class)
  EmbeddedMembers.Share cornerstoneEmbeddedMember(
      CornerstoneProperties properties, ApplicationContext context) {
    Environment environment = context.getEnvironment();
    PropertyNames.check(environment); // Before the member writes a cluster to its directory.
    EmbeddedCheck.run(environment);
    NearMisses.refuse(context);
    return EmbeddedMembers.share(properties.embedded());
  }

  @Bean
  @ConditionalOnMissingBean
  CornerstoneConnectionDetails cornerstoneConnectionDetails(
      CornerstoneProperties properties,
      Optional<EmbeddedMembers.Share> embedded,
      ObjectProvider<SslBundles> bundles) {
    if (embedded.isPresent()) {
      return embedded.get().member();
    }
    // Looked up once, because a handshake must not wait for the bean factory.
    Map<String, SslBundle> latest = new ConcurrentHashMap<>();
    return new PropertiesConnectionDetails(
        properties,
        name ->
            latest.computeIfAbsent(
                name,
                absent -> {
                  SslBundles registry = bundles.getIfAvailable(DefaultSslBundleRegistry::new);
                  registry.addBundleUpdateHandler(name, renewed -> latest.put(name, renewed));
                  return registry.getBundle(name);
                }));
  }

  /** Wrong settings end the start, although the beans that use them are created later. */
  @Bean
  SmartInitializingSingleton cornerstoneSettingsCheck(
      CornerstoneProperties properties, ApplicationContext context) {
    return () -> {
      if (properties.readyTimeout().isNegative()) {
        throw SetupException.invalid("cornerstone.ready-timeout", "it must not be negative");
      }
      if (properties.afterCommitBuffer() < 0) {
        throw SetupException.invalid("cornerstone.after-commit-buffer", "it must not be negative");
      }
      if (context.containsBeanDefinition("cornerstoneClient")) {
        PropertyNames.check(context.getEnvironment());
      }
      NearMisses.refuse(context); // It may explain a failure below.
      if (context.containsBeanDefinition("cornerstoneClient")) {
        var _ =
            properties.awaitCluster() == null
                ? Clients.configOf(properties, context.getBean(CornerstoneConnectionDetails.class))
                : context.getBean("cornerstoneClient");
      }
      if (context.containsBeanDefinition("cornerstoneCoordinator")) {
        var _ = options(properties, context.getEnvironment());
      }
    };
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Client cornerstoneClient(
      CornerstoneProperties properties,
      CornerstoneConnectionDetails details,
      ApplicationContext context,
      ObjectProvider<Instrumentation> instrumentations) {
    PropertyNames.check(context.getEnvironment());
    NearMisses.refuse(context);
    Client client;
    // The threads of a client get the loader of its creator, which can be any thread.
    try (Registration loader = Threads.useLoader(context.getClassLoader())) {
      client = Clients.connect(properties, details);
    }
    try {
      instrumentations.forEach(instrumentation -> instrumentation.observe(client));
      Duration timeout = properties.awaitCluster();
      if (timeout != null) {
        ClusterProbe.awaitCluster(client, timeout, context.getBean(NoServerHint.class));
      }
      return client;
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Coordinator cornerstoneCoordinator(
      Client client,
      CornerstoneProperties properties,
      Environment environment,
      WorkSetup work,
      OwnClientCheck ownClient,
      ClusterWarnings warnings) {
    ownClient.check(client);
    Coordinator coordinator =
        Coordinator.of(client, work.applyTo(options(properties, environment)));
    warnings.check(coordinator);
    return coordinator;
  }

  @Bean
  OwnClientCheck cornerstoneOwnClientCheck(
      ConfigurableApplicationContext context, CornerstoneProperties properties) {
    return new OwnClientCheck(context, properties, CornerstoneAutoConfiguration.class);
  }

  @Bean
  ClusterWarnings cornerstoneClusterWarnings(ConfigurableApplicationContext context) {
    return new ClusterWarnings(context);
  }

  @Bean
  NoServerHint cornerstoneNoServerHint(Environment environment) {
    return new NoServerHint(environment);
  }

  @Bean
  WorkSetup cornerstoneWorkSetup(ApplicationContext context) {
    return new WorkSetup(context);
  }

  @Bean
  static TransactionSetup cornerstoneTransactionSetup(
      ObjectProvider<CornerstoneProperties> properties) {
    return new TransactionSetup(properties::getObject);
  }

  @Bean
  Shutdown cornerstoneShutdown(ConfigurableApplicationContext context) {
    return new Shutdown(context);
  }

  /**
   * It is not registered with gRPC, whose registry belongs to the whole JVM. The starter of
   * net.devh would register each such bean.
   */
  @Bean
  @Fallback
  @ConditionalOnMissingClass("net.devh.boot.grpc.client.autoconfigure.GrpcClientAutoConfiguration")
  @Lazy
  @ConditionalOnMissingBean
  ServiceNameResolverProvider cornerstoneNameResolverProvider(Coordinator coordinator) {
    return new ServiceNameResolverProvider(coordinator.client());
  }

  private static CoordinatorOptions options(
      CornerstoneProperties properties, Environment environment) {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withSelfDescription(properties.selfDescription());
    String application = environment.getProperty("spring.application.name", "");
    if (!application.isEmpty()) {
      options = options.withApplicationName(application);
    }
    String name = properties.instanceName();
    if (name != null) {
      options = SetupException.set("instance-name", options::withInstanceName, name);
    }
    Duration retention = properties.historyRetention();
    if (retention != null) {
      options = SetupException.set("history-retention", options::withHistoryRetention, retention);
    }
    options = SetupException.set("session-ttl", options::withSessionTtl, properties.sessionTtl());
    Duration margin = properties.stopMargin();
    if (margin != null) {
      options = SetupException.set("stop-margin", options::withStopMargin, margin);
      options = SetupException.set("stop-margin", Context::requireConsistent, options);
    }
    return SetupException.set(
        "close-timeout", options::withCloseTimeout, properties.closeTimeout());
  }
}
