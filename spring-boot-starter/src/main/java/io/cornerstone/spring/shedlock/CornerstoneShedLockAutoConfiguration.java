package io.cornerstone.spring.shedlock;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;

/** Provides ShedLock's {@link LockProvider}, unless the application or a library has one. */
@AutoConfiguration(after = CornerstoneAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBean(Coordinator.class)
@ConditionalOnBooleanProperty(
    name = {"cornerstone.enabled", "cornerstone.shedlock.enabled"},
    matchIfMissing = true)
@EnableConfigurationProperties(ShedLockProperties.class)
public final class CornerstoneShedLockAutoConfiguration {
  CornerstoneShedLockAutoConfiguration() {}

  @Bean
  @Lazy
  @ConditionalOnMissingBean(LockProvider.class)
  CornerstoneLockProvider cornerstoneLockProvider(
      Coordinator coordinator, ShedLockProperties properties) {
    return new CornerstoneLockProvider(coordinator.client(), properties.prefix());
  }
}
