package io.cornerstone.spring.internal.methods;

import io.cornerstone.internal.text.Log;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Warns of beans whose locks have no effect, because the context of a test lacks the starter. It
 * does not see mocks, which Spring registers as finished objects.
 */
public final class IgnoredLocks implements BeanPostProcessor {
  private static final Log LOG = Log.of(IgnoredLocks.class);

  private final BeanFactory beans;
  private final Environment environment;

  public IgnoredLocks(ConfigurableApplicationContext context) {
    this.beans = context.getBeanFactory();
    this.environment = context.getEnvironment();
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Class<?> type = ClassUtils.getUserClass(bean);
    if (Methods.isSearched(type)
        && !beans.containsBean("cornerstoneGuardAdvisor")
        && !Methods.select(type, GuardAdvisor::isGuarded).isEmpty()
        && !environment.getProperty("cornerstone.enabled", "").equalsIgnoreCase("false")) {
      LOG.warn(
          "{} runs without locks: @UnderLock and @LeaderOnly have no effect in the context of this test; add @AutoConfigureTestCluster, or set cornerstone.enabled=false if that is meant",
          type.getName());
    }
    return bean;
  }
}
