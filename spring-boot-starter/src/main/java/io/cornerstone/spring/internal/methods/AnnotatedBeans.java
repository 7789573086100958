package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.UnderLock;
import io.cornerstone.spring.internal.SetupException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The annotated methods of all beans. It reads the definitions, not the instances, so that lazy and
 * scoped beans are found too, and so that it can answer while other beans are being created.
 *
 * @param names the beans that have such methods
 */
record AnnotatedBeans(Set<String> names, List<Listening> listeners) {
  record Listening(String beanName, ListenerMethod method) {}

  /** Checks all methods, and lets the advisor note their elections. */
  static AnnotatedBeans find(
      ConfigurableListableBeanFactory beans, Environment environment, GuardAdvisor advisor) {
    AnnotatedBeans found = new AnnotatedBeans(new LinkedHashSet<>(), new ArrayList<>());
    for (String name : beans.getBeanNamesForType(Object.class)) {
      Class<?> type = searchedType(beans, name);
      for (Method method : type == null ? Set.<Method>of() : annotatedMethods(type)) {
        advisor.prepare(method, requireNonNull(type));
        found.names.add(name);
        QueueListener annotation =
            AnnotatedElementUtils.findMergedAnnotation(method, QueueListener.class);
        if (annotation != null) {
          if (!beans.isSingleton(name)) {
            throw Methods.refused(QueueListener.class, method, "the bean must be a singleton");
          }
          ListenerMethod listener = new ListenerMethod(type, method, annotation, environment);
          listener.requireErrorHandler(beans);
          found.listeners.add(new Listening(name, listener));
        }
      }
    }
    return found;
  }

  private static @Nullable Class<?> searchedType(
      ConfigurableListableBeanFactory beans, String name) {
    if (ScopedProxyUtils.isScopedTarget(name)) {
      return null;
    }
    String target = ScopedProxyUtils.getTargetBeanName(name);
    Class<?> type =
        AutoProxyUtils.determineTargetClass(beans, beans.containsBean(target) ? target : name);
    return type != null && Methods.isSearched(type) ? ClassUtils.getUserClass(type) : null;
  }

  private static Set<Method> annotatedMethods(Class<?> type) {
    refuseOnClass(type);
    return Methods.select(
        type,
        method ->
            GuardAdvisor.isGuarded(method)
                || AnnotatedElementUtils.hasAnnotation(method, QueueListener.class));
  }

  /** The compiler allows that through an annotation of the application. */
  private static void refuseOnClass(Class<?> type) {
    for (var annotation : List.of(UnderLock.class, LeaderOnly.class, QueueListener.class)) {
      if (AnnotatedElementUtils.hasAnnotation(type, annotation)) {
        throw new SetupException(
            "@%s has no effect on the class %s."
                .formatted(annotation.getSimpleName(), type.getName()),
            "Put the annotation on its methods.");
      }
    }
  }

  boolean listensTo(String queue) {
    return listeners.stream().anyMatch(listener -> listener.method().queueName().equals(queue));
  }
}
