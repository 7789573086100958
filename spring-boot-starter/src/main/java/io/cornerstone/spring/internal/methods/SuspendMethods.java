package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.spring.internal.SetupException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Reads Kotlin's {@code suspend} methods. On the JVM such a method returns {@code Object}, and has
 * a last parameter {@code Continuation<? super Result>}.
 */
final class SuspendMethods {
  private static final String IMPLEMENTATION = "io.cornerstone.kotlin.internal.SpringCoroutines";

  /**
   * A class of each jar. Spring needs the last two for a call through a proxy. The Kotlin module
   * finds the coroutine of a method by the second name, and could not cancel it without that.
   */
  private static final List<Map.Entry<String, String>> JARS =
      List.of(
          Map.entry(IMPLEMENTATION, "cornerstone-client-kotlin"),
          Map.entry(
              "kotlinx.coroutines.reactor.MonoCoroutine",
              "org.jetbrains.kotlinx:kotlinx-coroutines-reactor"),
          Map.entry("kotlin.reflect.full.KClasses", "org.jetbrains.kotlin:kotlin-reflect"));

  private static volatile @Nullable Coroutines loaded;

  private SuspendMethods() {}

  static boolean isSuspend(Method method) {
    int count = method.getParameterCount();
    return count > 0
        && method.getParameterTypes()[count - 1].getName().equals("kotlin.coroutines.Continuation");
  }

  /** The types of the parameters that the source of any method declares. */
  static List<Class<?>> parameters(Method method) {
    List<Class<?>> all = List.of(method.getParameterTypes());
    return isSuspend(method) ? all.subList(0, all.size() - 1) : all;
  }

  static Object continuation(MethodInvocation invocation) {
    @Nullable Object[] all = invocation.getArguments();
    return requireNonNull(all[all.length - 1]);
  }

  /** The declared result of a {@code suspend} method. */
  static ResolvableType result(Method method, Class<?> beanType) {
    return ResolvableType.forMethodParameter(method, method.getParameterCount() - 1, beanType)
        .getGeneric();
  }

  static boolean returnsUnit(Method method) {
    return isSuspend(method)
        && result(method, method.getDeclaringClass()).toClass().getName().equals("kotlin.Unit");
  }

  /**
   * Proceeds with another continuation, on any thread. Aspects look the invocation up by thread.
   */
  static @Nullable Object proceed(MethodInvocation invocation, Object continuation)
      throws Throwable {
    @Nullable Object[] arguments = invocation.getArguments().clone();
    arguments[arguments.length - 1] = continuation;
    return ExposeInvocationInterceptor.INSTANCE.invoke(
        ((ProxyMethodInvocation) invocation).invocableClone(arguments));
  }

  /** Returns what runs such a method, or ends the start if a jar is missing. */
  static Coroutines coroutines(Method method) {
    Coroutines known = loaded;
    if (known == null) {
      known = load(method);
      loaded = known;
    }
    return known;
  }

  private static Coroutines load(Method method) {
    ClassLoader loader = SuspendMethods.class.getClassLoader();
    String missing =
        JARS.stream()
            .filter(jar -> !ClassUtils.isPresent(jar.getKey(), loader))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(" and "));
    if (!missing.isEmpty()) {
      throw new SetupException(
          "The suspend method %s needs %s."
              .formatted(ClassUtils.getQualifiedMethodName(method), missing),
          "Add " + missing + " to the dependencies of the application.");
    }
    return (Coroutines)
        BeanUtils.instantiateClass(ClassUtils.resolveClassName(IMPLEMENTATION, loader));
  }
}
