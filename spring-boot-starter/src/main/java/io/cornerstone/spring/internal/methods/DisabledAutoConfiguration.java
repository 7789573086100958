package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.StandIn;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.LeaderStatus;
import io.cornerstone.spring.QueueListeners;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * With {@code cornerstone.enabled=false}, annotated methods run without a lock or a leader, and
 * listeners get no items. What such methods use still exists, and needs no cluster. If background
 * work is off too, the instance does not count as the leader.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "cornerstone.enabled", havingValue = false)
@Import(MethodsAutoConfiguration.Proxies.class)
final class DisabledAutoConfiguration {
  private static final Client NO_CLUSTER =
      (Client)
          Proxy.newProxyInstance(
              Client.class.getClassLoader(),
              new Class<?>[] {Client.class},
              (proxy, method, arguments) -> {
                throw new IllegalStateException(
                    "with cornerstone.enabled=false there is no cluster to write to; use @AutoConfigureTestCluster in a test, or else cornerstone.embedded.enabled=true with cornerstone.embedded.voters=1");
              });

  /** Gives annotated methods a current hold. */
  static final class StandInAdvisor extends StaticMethodMatcherPointcutAdvisor {
    private static final long serialVersionUID = 1;

    StandInAdvisor(boolean isLeader) {
      setClassFilter(Methods::isSearched);
      setOrder(GuardAdvisor.ORDER);
      setAdvice(
          (MethodInterceptor)
              invocation -> {
                if (!isLeader && isLeaderOnly(invocation)) {
                  return Methods.skipped(invocation.getMethod());
                }
                HeldCall call = HeldCall.standIn();
                if (SuspendMethods.isSuspend(invocation.getMethod())) {
                  return SuspendMethods.proceed(
                      invocation,
                      SuspendMethods.coroutines(invocation.getMethod())
                          .carrying(
                              SuspendMethods.continuation(invocation),
                              call.begin(standIn(), HeldCall.innermost())));
                }
                call.run(standIn(), invocation::proceed);
                return call.outcome();
              });
    }

    private static boolean isLeaderOnly(MethodInvocation invocation) {
      Class<?> target = AopUtils.getTargetClass(requireNonNull(invocation.getThis()));
      return AnnotatedElementUtils.hasAnnotation(
          AopUtils.getMostSpecificMethod(invocation.getMethod(), target), LeaderOnly.class);
    }

    @Override
    public boolean matches(Method method, Class<?> targetClass) {
      return GuardAdvisor.isGuarded(method, targetClass);
    }
  }

  /** It refuses writes: nothing would read them, and the application would lose them silently. */
  private static CoordinatedHold standIn() {
    return CoordinatedHold.of(NO_CLUSTER, StandIn.create().withFencingToken(0).hold());
  }

  /** Binds this one property, since the others may be invalid while the starter is off. */
  private static boolean runsBackgroundWork(Environment environment) {
    return Binder.get(environment)
        .bind("cornerstone.background.enabled", Boolean.class)
        .orElse(true);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static StandInAdvisor cornerstoneStandInAdvisor(Environment environment) {
    return new StandInAdvisor(runsBackgroundWork(environment));
  }

  @Bean
  LeaderStatus cornerstoneLeaderStatus(Environment environment) {
    boolean isLeader = runsBackgroundWork(environment);
    return election -> isLeader;
  }

  @Bean
  QueueListeners cornerstoneQueueListeners() {
    return new Workers(queue -> true);
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  JsonCodecs cornerstoneJsonCodecs(ConfigurableListableBeanFactory beans) {
    return MapperCodecs.of(beans, beans.getBeanClassLoader());
  }
}
