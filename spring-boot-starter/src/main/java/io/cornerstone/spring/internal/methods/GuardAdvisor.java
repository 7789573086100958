package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.UnderLock;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Intercepts the methods with {@link LeaderOnly} and {@link UnderLock}, in this order. */
final class GuardAdvisor extends StaticMethodMatcherPointcutAdvisor {
  private static final long serialVersionUID = 1;

  /** Outside of transactions and caches, which have the lowest precedence, and inside security. */
  private static final int ORDER = Ordered.LOWEST_PRECEDENCE - 100;

  private final transient BeanFactory beans;
  private final transient Environment environment;
  private final transient Map<MethodClassKey, Guards> guards = new ConcurrentHashMap<>();
  private final transient Map<String, LeaderGate> gates = new ConcurrentHashMap<>();

  /** Not injected: what an advisor depends on is created too early to get proxies itself. */
  private final transient Supplier<Coordinator> coordinator;

  private record Guards(@Nullable LeaderGate gate, @Nullable LockedMethod locked) {}

  GuardAdvisor(BeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
    this.coordinator = SingletonSupplier.of(() -> beans.getBean(Coordinator.class));
    setOrder(ORDER);
    setClassFilter(Methods::isSearched);
  }

  @Override
  public Advice getAdvice() {
    return (MethodInterceptor) this::invoke;
  }

  @Override
  public boolean matches(Method method, Class<?> targetClass) {
    return method.getDeclaringClass() != Object.class
        && isGuarded(AopUtils.getMostSpecificMethod(method, targetClass));
  }

  static boolean isGuarded(Method method) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    return annotations.isPresent(UnderLock.class) || annotations.isPresent(LeaderOnly.class);
  }

  /** The gates of all methods that were prepared or called, by the names of their elections. */
  Map<String, LeaderGate> gates() {
    return Map.copyOf(gates);
  }

  /** Checks a method, and creates the gate of its election. */
  void prepare(Method method, Class<?> targetClass) {
    var unused = guardsOf(method, targetClass);
  }

  private Guards guardsOf(Method method, Class<?> targetClass) {
    return guards.computeIfAbsent(
        new MethodClassKey(method, targetClass),
        absent -> read(AopUtils.getMostSpecificMethod(method, targetClass)));
  }

  private Guards read(Method method) {
    UnderLock lock = AnnotatedElementUtils.findMergedAnnotation(method, UnderLock.class);
    LeaderOnly leader = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
    LeaderGate gate = null;
    if (leader != null) {
      Methods.requireInterceptable(LeaderOnly.class, method);
      Methods.requireSkippable(LeaderOnly.class, method);
      String election =
          Methods.attribute(
              LeaderOnly.class, method, environment, leader.value(), Methods::fixedName);
      gate = gates.computeIfAbsent(election, absent -> new LeaderGate());
    }
    return new Guards(
        gate, lock == null ? null : new LockedMethod(method, lock, beans, environment));
  }

  private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    Guards found =
        guardsOf(
            invocation.getMethod(), AopUtils.getTargetClass(requireNonNull(invocation.getThis())));
    LockedMethod locked = found.locked();
    LeaderGate gate = found.gate();
    ThreadHold.Body body =
        locked == null ? invocation::proceed : () -> locked.invoke(coordinator.get(), invocation);
    return gate == null ? body.run() : gate.invoke(invocation.getMethod(), body);
  }
}
