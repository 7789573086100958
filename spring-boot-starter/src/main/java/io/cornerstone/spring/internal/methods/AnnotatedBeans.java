package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.Partitioned;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.ScheduledJob;
import io.cornerstone.spring.TimerListener;
import io.cornerstone.spring.UnderLock;
import io.cornerstone.spring.internal.SetupException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The annotated methods of all beans. It reads the definitions, not the instances, so that lazy and
 * scoped beans are found too, and so that it can answer while other beans are being created.
 *
 * @param names the beans that have such methods
 * @param methods all such methods, also those of jobs that are switched off
 */
record AnnotatedBeans(Set<String> names, Set<Method> methods, List<Background> background) {
  private static final List<Class<? extends Annotation>> IN_BACKGROUND =
      List.of(QueueListener.class, TimerListener.class, ScheduledJob.class, Partitioned.class);

  record Background(
      String beanName,
      BackgroundMethod method,
      Class<? extends Annotation> annotation,
      Method source) {
    boolean isFor(Class<? extends BackgroundMethod> kind, String name) {
      return kind.isInstance(method) && method.name().equals(name);
    }
  }

  /** Checks all methods, and lets the advisor note their elections. */
  static AnnotatedBeans find(
      ConfigurableListableBeanFactory beans, Environment environment, GuardAdvisor advisor) {
    AnnotatedBeans found =
        new AnnotatedBeans(new LinkedHashSet<>(), new LinkedHashSet<>(), new ArrayList<>());
    for (String name : beans.getBeanNamesForType(Object.class)) {
      Class<?> type = searchedType(beans, name);
      for (Method method : type == null ? Set.<Method>of() : annotatedMethods(type)) {
        advisor.prepare(method, requireNonNull(type));
        found.names.add(name);
        found.methods.add(method);
        NameCheck.check(method, environment);
        MethodWarnings.log(method, beans);
        InnerAdvice.warn(method, type, beans, advisor);
        for (Class<? extends Annotation> kind : IN_BACKGROUND) {
          Annotation annotation = AnnotatedElementUtils.findMergedAnnotation(method, kind);
          if (annotation != null) {
            if (!beans.isSingleton(name)) {
              throw Methods.refused(kind, method, "the bean must be a singleton");
            }
            BackgroundMethod read = read(annotation, type, method, beans, environment);
            if (!(read instanceof JobMethod job && job.isSwitchedOff())) {
              found.requireOnlyUse(read, kind, method);
              found.background.add(new Background(name, read, kind, method));
            }
          }
        }
      }
    }
    return found;
  }

  private static BackgroundMethod read(
      Annotation annotation,
      Class<?> type,
      Method method,
      BeanFactory beans,
      Environment environment) {
    if (annotation instanceof ScheduledJob job) {
      return new JobMethod(type, method, job, environment);
    }
    if (annotation instanceof Partitioned partitions) {
      return new PartitionMethod(type, method, partitions, environment);
    }
    if (annotation instanceof TimerListener timers) {
      return new TimerMethod(type, method, timers, environment);
    }
    ListenerMethod listener =
        new ListenerMethod(type, method, (QueueListener) annotation, environment);
    listener.requireErrorHandler(beans);
    return listener;
  }

  /** Only a queue can have several methods. */
  private void requireOnlyUse(
      BackgroundMethod added, Class<? extends Annotation> kind, Method method) {
    for (Background other : background) {
      if (!other.isFor(added.getClass(), added.name())) {
        continue;
      }
      if (added instanceof ListenerMethod listener
          && other.method() instanceof ListenerMethod peer) {
        listener.checkSharing(peer);
      } else {
        throw Methods.refused(
            kind,
            method,
            "a method of the bean %s has the name %s too: %s"
                .formatted(other.beanName(), added.name(), other.source().getName()));
      }
    }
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
    return Methods.select(type, method -> GuardAdvisor.isGuarded(method) || isInBackground(method));
  }

  private static boolean isInBackground(Method method) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    return IN_BACKGROUND.stream().anyMatch(annotations::isPresent);
  }

  /** The compiler allows that through an annotation of the application. */
  private static void refuseOnClass(Class<?> type) {
    for (var annotation :
        List.of(
            UnderLock.class,
            LeaderOnly.class,
            QueueListener.class,
            TimerListener.class,
            ScheduledJob.class,
            Partitioned.class)) {
      if (AnnotatedElementUtils.hasAnnotation(type, annotation)) {
        throw new SetupException(
            "@%s has no effect on the class %s."
                .formatted(annotation.getSimpleName(), type.getName()),
            "Put the annotation on its methods.");
      }
    }
  }

  boolean listensTo(String queue) {
    return background.stream().anyMatch(each -> each.isFor(ListenerMethod.class, queue));
  }
}
