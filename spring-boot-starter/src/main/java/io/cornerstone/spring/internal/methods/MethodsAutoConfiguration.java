package io.cornerstone.spring.internal.methods;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.LeaderStatus;
import io.cornerstone.spring.QueueListeners;
import io.cornerstone.spring.internal.CornerstoneProperties;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/** Makes the starter's annotations work. */
@AutoConfiguration(after = CornerstoneAutoConfiguration.class)
@ConditionalOnBean({Coordinator.class, CornerstoneProperties.class})
@Import(MethodsAutoConfiguration.Proxies.class)
final class MethodsAutoConfiguration {
  /** Also with {@code spring.aop.auto=false}: a lock must never be ignored. */
  static final class Proxies implements ImportBeanDefinitionRegistrar {
    @Override
    public void registerBeanDefinitions(
        AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
      AopConfigUtils.registerAutoProxyCreatorIfNecessary(registry);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
  static final class WithTransactions {
    @Bean
    static Transactions.ListenerInstaller cornerstoneTransactionListenerInstaller() {
      return new Transactions.ListenerInstaller();
    }
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static GuardAdvisor cornerstoneGuardAdvisor(
      ConfigurableListableBeanFactory beans, Environment environment) {
    return new GuardAdvisor(beans, environment);
  }

  @Bean
  static CallbackCheck cornerstoneCallbackCheck() {
    return new CallbackCheck();
  }

  @Bean
  AnnotatedWork cornerstoneAnnotatedWork(
      ConfigurableApplicationContext context,
      GuardAdvisor advisor,
      CornerstoneProperties properties) {
    return new AnnotatedWork(context, advisor, properties);
  }

  @Bean
  LeaderStatus cornerstoneLeaderStatus(AnnotatedWork work) {
    return work::isLeader;
  }

  @Bean
  QueueListeners cornerstoneQueueListeners(AnnotatedWork work) {
    return work.listeners();
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  JsonCodecs cornerstoneJsonCodecs(ConfigurableListableBeanFactory beans) {
    return MapperCodecs.of(beans, beans.getBeanClassLoader());
  }
}
