package io.cornerstone.spring.integration;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.internal.ClusterMetadataStore;
import io.cornerstone.spring.internal.CornerstoneProperties;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.leader.event.LeaderEventPublisher;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Provides Spring Integration's {@link LockRegistry}, leader election and {@link
 * ConcurrentMetadataStore}, each unless the application or another library has one.
 */
@AutoConfiguration(after = CornerstoneAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(LockRegistry.class)
@ConditionalOnBean(Coordinator.class)
@ConditionalOnBooleanProperty(
    name = {"cornerstone.enabled", "cornerstone.integration.enabled"},
    matchIfMissing = true)
@EnableConfigurationProperties(IntegrationProperties.class)
public final class CornerstoneIntegrationAutoConfiguration {
  CornerstoneIntegrationAutoConfiguration() {}

  @Bean
  @Lazy
  @Conditional(OtherImplementations.AllowLocks.class)
  @ConditionalOnMissingBean(LockRegistry.class)
  @ConditionalOnBooleanProperty(
      name = "cornerstone.integration.locks.enabled",
      matchIfMissing = true)
  ClusterLockRegistry cornerstoneLockRegistry(
      Coordinator coordinator, IntegrationProperties properties) {
    return new ClusterLockRegistry(coordinator, properties.locks().prefix());
  }

  /** Spring Integration's components look for a store of this name. JMX needs its class. */
  @Bean
  @Lazy
  @Conditional(OtherImplementations.AllowMetadata.class)
  @ConditionalOnMissingBean(value = MetadataStore.class, name = "metadataStore")
  @ConditionalOnBooleanProperty(
      name = "cornerstone.integration.metadata.enabled",
      matchIfMissing = true)
  ClusterMetadataStore metadataStore(Coordinator coordinator, IntegrationProperties properties) {
    return new ClusterMetadataStore(coordinator.client(), properties.metadata().prefix());
  }

  /**
   * Beside another initiator, a role would be granted by two elections. Without background work the
   * bean has no candidates. That is no condition, since AOT processing fixes those in the build.
   */
  @Bean
  @Conditional(OtherImplementations.AllowLeader.class)
  @ConditionalOnMissingBean(
      type = {
        "org.springframework.integration.support.leader.LockRegistryLeaderInitiator",
        "org.springframework.integration.zookeeper.leader.LeaderInitiator",
        "org.springframework.integration.hazelcast.leader.LeaderInitiator"
      })
  @ConditionalOnBooleanProperty(
      name = "cornerstone.integration.leader.enabled",
      matchIfMissing = true)
  LeaderInitiator cornerstoneLeaderInitiator(
      ObjectProvider<Coordinator> coordinator,
      IntegrationProperties properties,
      ObjectProvider<Candidate> beans,
      ObjectProvider<LeaderEventPublisher> publisher,
      ConfigurableApplicationContext context) {
    String prefix = properties.leader().prefix();
    String application =
        context.getEnvironment().getProperty("spring.application.name", "application");
    return new LeaderInitiator(
        context,
        coordinator::getObject,
        prefix == null ? "leaders/" + application + "/" : prefix,
        CornerstoneProperties.of(context).background().enabled()
            ? candidates(beans.orderedStream().toList(), properties.leader().roles())
            : List.of(),
        publisher.getIfUnique(() -> new DefaultLeaderEventPublisher(context)));
  }

  private static List<Candidate> candidates(List<Candidate> beans, List<String> roles) {
    List<Candidate> candidates = new ArrayList<>(beans);
    Set<String> missing = new LinkedHashSet<>(roles);
    beans.forEach(bean -> missing.remove(bean.getRole()));
    missing.forEach(
        role -> candidates.add(new DefaultCandidate(UUID.randomUUID().toString(), role)));
    return candidates.isEmpty() ? List.of(new DefaultCandidate()) : candidates;
  }
}
