package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.UnderLock;
import io.cornerstone.spring.internal.Connections;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.spring.internal.transactions.OpenTransactions;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Intercepts the methods with {@link LeaderOnly} and {@link UnderLock}, in this order. */
final class GuardAdvisor extends StaticMethodMatcherPointcutAdvisor {
  private static final long serialVersionUID = 1;

  /** Outside of transactions and caches, which have the lowest precedence, and inside security. */
  static final int ORDER = Ordered.LOWEST_PRECEDENCE - 100;

  /** The names of Spring's advisors for these two, to which an application can give an order. */
  private static final List<String> INNER_ADVISORS =
      List.of(
          "org.springframework.transaction.config.internalTransactionAdvisor",
          "org.springframework.cache.config.internalCacheAdvisor");

  static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionDefinition",
          GuardAdvisor.class.getClassLoader());

  private final transient ConfigurableListableBeanFactory beans;
  private final transient Environment environment;
  private final transient Map<MethodClassKey, Guards> guards = new ConcurrentHashMap<>();
  private final transient Elections elections;
  private final transient AsyncLocks asyncLocks;

  /** Not injected: what an advisor depends on is created too early to get proxies itself. */
  private final transient Supplier<Coordinator> coordinator;

  private record Guards(
      @Nullable String election,
      @Nullable LockedMethod locked,
      Methods.Completion completion,
      CallerTransaction transaction,
      boolean hasReactiveTransactions) {}

  GuardAdvisor(ConfigurableListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
    this.coordinator = Connections.lazily(beans.getBeanProvider(Coordinator.class));
    Supplier<CornerstoneProperties> properties =
        Connections.lazily(beans.getBeanProvider(CornerstoneProperties.class));
    this.elections = new Elections(coordinator, () -> properties.get().background().enabled());
    this.asyncLocks = new AsyncLocks(beans.getBeanClassLoader());
    setClassFilter(Methods::isSearched);
  }

  /** Spring asks when it has created all advisors. */
  @Override
  public int getOrder() {
    int order = ORDER;
    for (String name : INNER_ADVISORS) {
      order = Math.min(order, Math.max(orderOf(name), HIGHEST_PRECEDENCE + 1) - 1);
    }
    return order;
  }

  private int orderOf(String advisor) {
    return beans.containsBean(advisor) && beans.getBean(advisor) instanceof Ordered ordered
        ? ordered.getOrder()
        : LOWEST_PRECEDENCE;
  }

  /** Otherwise the next holder could read before the transaction has committed. */
  private void requireOutermost(
      Class<? extends Annotation> annotation, Method method, Class<?> targetClass) {
    for (String name : INNER_ADVISORS) {
      if (orderOf(name) == HIGHEST_PRECEDENCE
          && beans.getBean(name) instanceof PointcutAdvisor inner
          && inner.getPointcut().getMethodMatcher().matches(method, targetClass)) {
        throw Methods.refused(
            annotation,
            method,
            "the hold must enclose transactions and caches, so their order must not be HIGHEST_PRECEDENCE");
      }
    }
  }

  @Override
  public Advice getAdvice() {
    return (MethodInterceptor) this::invoke;
  }

  @Override
  public boolean matches(Method method, Class<?> targetClass) {
    return isGuarded(method, targetClass);
  }

  static boolean isGuarded(Method method, Class<?> targetClass) {
    return method.getDeclaringClass() != Object.class
        && isGuarded(AopUtils.getMostSpecificMethod(method, targetClass));
  }

  static boolean isGuarded(Method method) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    return annotations.isPresent(UnderLock.class) || annotations.isPresent(LeaderOnly.class);
  }

  /** Creates the coordinator now, unless a call has done so. */
  void connect() {
    var _ = coordinator.get();
  }

  /** The elections of all methods that were prepared or called. */
  Elections elections() {
    return elections;
  }

  /** Checks a method, and notes its election. */
  void prepare(Method method, Class<?> targetClass) {
    var _ = guardsOf(method, targetClass);
  }

  private Guards guardsOf(Method method, Class<?> targetClass) {
    return guards.computeIfAbsent(
        new MethodClassKey(method, targetClass),
        absent -> read(AopUtils.getMostSpecificMethod(method, targetClass), targetClass));
  }

  private Guards read(Method method, Class<?> targetClass) {
    UnderLock lock = AnnotatedElementUtils.findMergedAnnotation(method, UnderLock.class);
    LeaderOnly leader = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
    boolean hasReactiveTransactions = false;
    if (SuspendMethods.isSuspend(method)) {
      var _ = SuspendMethods.coroutines(method);
      if (HAS_TRANSACTIONS) {
        Transactions.requireReactive(method, targetClass, beans);
        hasReactiveTransactions = Transactions.hasReactiveManager(beans);
      }
    }
    Methods.Completion completion = Methods.Completion.RETURN;
    if (lock != null) {
      completion = Methods.completion(UnderLock.class, method, targetClass);
      requireOutermost(UnderLock.class, method, targetClass);
    }
    String election = null;
    if (leader != null) {
      Methods.requireInterceptable(LeaderOnly.class, method);
      Methods.requireSkippable(LeaderOnly.class, method);
      requireOutermost(LeaderOnly.class, method, targetClass);
      election =
          new Attributes(LeaderOnly.class, method, environment)
              .read(leader.value(), Attributes::fixedName);
      elections.add(
          election,
          !MethodWarnings.isScheduledInVain(method, beans)
              && !Methods.hasOnlyDisabledSchedules(method, environment));
    }
    return new Guards(
        election,
        lock == null ? null : new LockedMethod(method, lock, beans, environment),
        completion,
        HAS_TRANSACTIONS && beans.getBean(CornerstoneProperties.class).holdUntilCommit()
            ? Transactions.ofCaller(method, targetClass)
            : CallerTransaction.NONE,
        hasReactiveTransactions);
  }

  private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    Guards found =
        guardsOf(
            invocation.getMethod(), AopUtils.getTargetClass(requireNonNull(invocation.getThis())));
    LockedMethod locked = found.locked();
    HeldCall.Body body =
        locked == null ? invocation::proceed : () -> invokeLocked(found, locked, invocation);
    if (found.election() == null) {
      return body.run();
    }
    Optional<LeaderGate> gate = elections.gate(found.election());
    return gate.isPresent()
        ? gate.get().invoke(found.election(), invocation.getMethod(), found.transaction(), body)
        : Methods.skipped(invocation.getMethod());
  }

  private @Nullable Object invokeLocked(
      Guards found, LockedMethod locked, MethodInvocation invocation) throws Throwable {
    List<String> names = locked.names(invocation);
    Supplier<LockedMethod.Request> request = () -> locked.request(coordinator.get(), names);
    CallerTransaction transaction = found.transaction();
    return switch (found.completion()) {
      case RETURN -> AwaitedFutures.resultOf(request.get(), transaction, invocation::proceed);
      case FUTURE ->
          asyncLocks.start(
              request, CallerContext.ofThisThread(), () -> AsyncLocks.proceed(invocation));
      case FUTURE_OF_ASYNC ->
          ParkingFuture.completedFuture(
              AwaitedFutures.valueOf(request.get(), transaction, invocation::proceed));
      case MONO ->
          LockedMonos.of(asyncLocks, request, invocation, transaction != CallerTransaction.NONE);
      case COROUTINE -> request.get().invokeSuspending(invocation, callerOf(found));
    };
  }

  private static LockedCoroutine.Caller callerOf(Guards found) {
    boolean joins = found.transaction() != CallerTransaction.NONE;
    return new LockedCoroutine.Caller(
        HeldCall.innermost(),
        joins,
        joins && OpenTransactions.isOpen(),
        found.hasReactiveTransactions());
  }
}
