package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.Threads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Calls a method of a bean, with all its advice. It bypasses the proxy of a scope: that of {@code
 * RefreshScope} holds a lock during the call, for which a refresh and all later callers would wait.
 */
final class BeanCall {
  private final ConfigurableListableBeanFactory beans;
  private final Object bean;
  private final Method invocable;
  private final @Nullable ClassLoader loader;

  BeanCall(ConfigurableListableBeanFactory beans, String beanName, Method method) {
    this.beans = beans;
    this.bean = beans.getBean(beanName);
    this.invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    this.loader = beans.getBeanClassLoader();
    ReflectionUtils.makeAccessible(invocable);
  }

  /** Passes as many of the arguments as the method takes. Waits for a suspend method. */
  @Nullable Object invoke(Object... arguments) throws Throwable {
    Object[] taken = Arrays.copyOf(arguments, invocable.getParameterCount());
    if (!SuspendMethods.isSuspend(invocable)) {
      return invokeWith(taken);
    }
    return SuspendMethods.coroutines(invocable)
        .await(
            beans.getBean(Coordinator.class),
            CallerContext.ofThisThread(),
            continuation -> {
              taken[taken.length - 1] = continuation;
              return invokeWith(taken);
            });
  }

  private @Nullable Object invokeWith(Object[] arguments) throws Throwable {
    try {
      return invocable.invoke(
          bean instanceof ScopedObject scoped ? scoped.getTargetObject() : bean, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /**
   * Closing the result removes the thread-local state that the work has set meanwhile. The
   * starter's coordinator does that by itself, but one of the application does not.
   */
  Registration isolate() {
    return beans.containsBeanDefinition("cornerstoneCoordinator")
        ? () -> {}
        : CallerContext.ofThisWorker().enter();
  }

  /** As {@link #invoke}, with the application's class loader, and transactions tied to a hold. */
  void invokeUnder(CoordinatedHold hold, Object... arguments) throws Exception {
    try (Registration _ = Threads.useLoader(loader);
        Registration _ = isolate()) {
      HeldCall call = new HeldCall();
      call.run(hold, () -> invoke(arguments));
      var _ = call.outcome();
    } catch (Throwable e) {
      ReflectionUtils.rethrowException(e);
    }
  }
}
