package io.cornerstone.spring.internal.methods;

import io.cornerstone.internal.text.Log;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Tells the annotated methods of Spring Cloud's refreshes, whichever source has caused them. */
final class RefreshedWork implements ApplicationListener<ApplicationEvent> {
  private static final Log LOG = Log.of(RefreshedWork.class);

  private final ConfigurableListableBeanFactory beans;
  private final AnnotatedBeans annotated;
  private final FixedAttributes attributes;

  private RefreshedWork(ConfigurableApplicationContext context, AnnotatedBeans annotated) {
    this.beans = context.getBeanFactory();
    this.annotated = annotated;
    this.attributes = new FixedAttributes(annotated.methods(), context.getEnvironment());
  }

  /** Needs spring-cloud-context. */
  static void follow(ConfigurableApplicationContext context, AnnotatedBeans annotated) {
    RefreshedWork work = new RefreshedWork(context, annotated);
    work.inRefreshScope().stream()
        .map(AnnotatedBeans.Background::beanName)
        .distinct()
        .filter(work::hasDestroyMethod)
        .forEach(bean ->
            LOG.warn(
                "the bean {} has @RefreshScope and a destroy method, which a refresh calls even while a job, listener or partition of that bean runs; move what it closes to another bean with @RefreshScope, and call that bean",
                bean));
    context.addApplicationListener(work);
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof EnvironmentChangeEvent) {
      attributes.warnOfChanges();
    } else if (event instanceof RefreshScopeRefreshedEvent refresh) {
      restartPartitions(refresh.getName());
    }
  }

  private void restartPartitions(String refreshed) {
    for (AnnotatedBeans.Background each : inRefreshScope()) {
      if (each.method() instanceof PartitionMethod partitions
          && (refreshed.equals(RefreshScopeRefreshedEvent.DEFAULT_NAME)
              || refreshed.equals(ScopedProxyUtils.getTargetBeanName(each.beanName())))) {
        partitions.restart();
      }
    }
  }

  private List<AnnotatedBeans.Background> inRefreshScope() {
    return annotated.background().stream()
        .filter(each -> isInRefreshScope(each.beanName()))
        .toList();
  }

  private boolean isInRefreshScope(String bean) {
    String target = ScopedProxyUtils.getTargetBeanName(bean);
    return beans.containsBeanDefinition(target)
        && "refresh".equals(beans.getMergedBeanDefinition(target).getScope());
  }

  private boolean hasDestroyMethod(String bean) {
    String target = ScopedProxyUtils.getTargetBeanName(bean);
    Class<?> type =
        ClassUtils.getUserClass(
            Objects.requireNonNull(AutoProxyUtils.determineTargetClass(beans, target)));
    if (DisposableBean.class.isAssignableFrom(type)
        || !Methods.select(type, RefreshedWork::isPreDestroy).isEmpty()) {
      return true;
    }
    String declared = beans.getMergedBeanDefinition(target).getDestroyMethodName();
    if (AbstractBeanDefinition.INFER_METHOD.equals(declared)) {
      return ClassUtils.hasMethod(type, "close") || ClassUtils.hasMethod(type, "shutdown");
    }
    return declared == null ? AutoCloseable.class.isAssignableFrom(type) : !declared.isEmpty();
  }

  private static boolean isPreDestroy(Method method) {
    return MergedAnnotations.from(method).isPresent("jakarta.annotation.PreDestroy");
  }
}
