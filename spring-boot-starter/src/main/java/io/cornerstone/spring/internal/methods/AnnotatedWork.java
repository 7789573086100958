package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.internal.Phases;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskExecutor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the annotated methods of all beans, and runs their elections and workers. */
final class AnnotatedWork implements SmartInitializingSingleton, SmartLifecycle {
  private final ConfigurableListableBeanFactory beans;
  private final Environment environment;
  private final GuardAdvisor advisor;
  private final Coordinator coordinator;
  private final Duration grace;
  private final List<Supplier<Registration>> listeners = new CopyOnWriteArrayList<>();
  private final List<Registration> started = new CopyOnWriteArrayList<>();
  private final Set<String> annotated = new LinkedHashSet<>();
  private volatile boolean isRunning;

  AnnotatedWork(
      ConfigurableListableBeanFactory beans,
      Environment environment,
      GuardAdvisor advisor,
      Coordinator coordinator,
      Duration grace) {
    this.beans = beans;
    this.environment = environment;
    this.advisor = advisor;
    this.coordinator = coordinator;
    this.grace = grace;
  }

  /** Reads the definitions, not the instances, so that lazy and scoped beans are found too. */
  @Override
  public void afterSingletonsInstantiated() {
    for (String name : beans.getBeanNamesForType(Object.class)) {
      if (!ScopedProxyUtils.isScopedTarget(name)) {
        String target = ScopedProxyUtils.getTargetBeanName(name);
        Class<?> type =
            AutoProxyUtils.determineTargetClass(beans, beans.containsBean(target) ? target : name);
        if (type != null && Methods.isSearched(type)) {
          search(name, ClassUtils.getUserClass(type));
        }
      }
    }
    if (!annotated.isEmpty()) {
      closeCoordinatorAfterItsUsers();
    }
  }

  /**
   * Spring sees no dependency in an annotation, and would close the coordinator first: before a
   * destroy method calls a locked one, and before an executor has finished its tasks.
   */
  private void closeCoordinatorAfterItsUsers() {
    Set<String> users = new LinkedHashSet<>(annotated);
    users.addAll(List.of(beans.getBeanNamesForType(TaskExecutor.class, false, false)));
    for (String name : beans.getBeanNamesForType(Coordinator.class, false, false)) {
      Set<String> needed = new HashSet<>();
      addWithDependencies(name, needed);
      users.stream()
          .filter(user -> !needed.contains(user))
          .forEach(user -> beans.registerDependentBean(name, user));
    }
  }

  private void addWithDependencies(String name, Set<String> names) {
    if (names.add(name)) {
      for (String dependency : beans.getDependenciesForBean(name)) {
        addWithDependencies(dependency, names);
      }
    }
  }

  private void search(String name, Class<?> type) {
    ReflectionUtils.MethodFilter isAnnotated =
        method ->
            GuardAdvisor.isGuarded(method)
                || AnnotatedElementUtils.hasAnnotation(method, QueueListener.class);
    for (Method method : select(type, isAnnotated)) {
      advisor.prepare(method, type);
      annotated.add(name);
      QueueListener annotation =
          AnnotatedElementUtils.findMergedAnnotation(method, QueueListener.class);
      if (annotation != null) {
        if (!beans.isSingleton(name)) {
          throw Methods.refused(QueueListener.class, method, "the bean must be a singleton");
        }
        ListenerMethod listener = new ListenerMethod(type, method, annotation, environment);
        listeners.add(
            () ->
                listener.listen(coordinator, beans.getBean(JsonCodecs.class), beans.getBean(name)));
      }
    }
  }

  private static Set<Method> select(Class<?> type, ReflectionUtils.MethodFilter filter) {
    try {
      return MethodIntrospector.selectMethods(type, filter);
    } catch (IllegalStateException | LinkageError expected) {
      return Set.of(); // A bean of a library whose methods name classes that are absent.
    }
  }

  @Override
  public void start() {
    isRunning = true;
    advisor.elections().start((name, gate) -> gate.campaign(coordinator, name, grace));
    listeners.forEach(listener -> started.add(listener.get()));
  }

  @Override
  public void stop() {
    closeAll().join();
  }

  @Override
  public void stop(Runnable callback) {
    var unused = closeAll().whenComplete((done, failure) -> callback.run());
  }

  /** Side by side: no worker takes new items while another one finishes. */
  private CompletableFuture<Void> closeAll() {
    isRunning = false;
    started.addAll(advisor.elections().stop());
    CompletableFuture<?>[] closing =
        started.stream()
            .map(
                work ->
                    CompletableFuture.runAsync(
                        work::close, task -> new Thread(task, "cornerstone-stop").start()))
            .toArray(CompletableFuture<?>[]::new);
    started.clear();
    return CompletableFuture.allOf(closing);
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Phases.WORK;
  }
}
