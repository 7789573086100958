package io.cornerstone.spring.internal.methods;

import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.UnderLock;
import io.cornerstone.spring.internal.SetupException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/** Rules for annotated methods. A method that breaks one ends the start. */
final class Methods {
  private static final Set<String> DEFERRED_BY_THE_WEB =
      Set.of(
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
          "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

  /** Spring knows no {@code Job}, and the other two only with Reactor. */
  private static final Set<String> DEFERRED_BY_KOTLIN =
      Set.of(
          "kotlinx.coroutines.Job", "kotlinx.coroutines.Deferred", "kotlinx.coroutines.flow.Flow");

  private static final List<String> LIBRARIES =
      List.of(
          "java.",
          "org.springframework.",
          "io.micrometer.",
          "com.fasterxml.jackson.",
          "tools.jackson.",
          "io.cornerstone.client.",
          "io.cornerstone.recipes.",
          "io.cornerstone.spring.internal.");

  /** When the work of a method ends. */
  enum Completion {
    RETURN,
    FUTURE,
    /** As {@link #FUTURE}, but the method already has a thread of its own. */
    FUTURE_OF_ASYNC,
    MONO,
    COROUTINE
  }

  private Methods() {}

  /** False for the classes of the JDK and of libraries, whose search would only slow the start. */
  static boolean isSearched(Class<?> type) {
    String name = type.getName();
    for (String library : LIBRARIES) {
      if (name.startsWith(library)) {
        return name.startsWith("org.springframework.samples.");
      }
    }
    return true;
  }

  static Set<Method> select(Class<?> type, ReflectionUtils.MethodFilter filter) {
    try {
      return MethodIntrospector.selectMethods(type, filter);
    } catch (IllegalStateException | LinkageError expected) {
      return Set.of(); // A bean of a library whose methods name classes that are absent.
    }
  }

  static SetupException refused(
      Class<? extends Annotation> annotation, Method method, String rule) {
    return new SetupException(
        "@%s on %s.%s: %s."
            .formatted(
                annotation.getSimpleName(),
                method.getDeclaringClass().getName(),
                method.getName(),
                rule),
        "Correct the method or its annotation.");
  }

  /** A proxy would skip such a method without a word, and the method would run unguarded. */
  static void requireInterceptable(Class<? extends Annotation> annotation, Method method) {
    if ((method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) != 0) {
      throw refused(annotation, method, "the method must not be private, static or final");
    }
  }

  /** Refuses other deferred results, whose work would go on after the hold has ended. */
  static Completion completion(
      Class<? extends Annotation> annotation, Method method, Class<?> beanType) {
    if (SuspendMethods.isSuspend(method)) {
      requireNoDeferredResult(annotation, method, beanType);
      return Completion.COROUTINE;
    }
    ResolvableType result = ResolvableType.forMethodReturnType(method, beanType);
    Class<?> type = result.toClass();
    boolean isAsync = isAsync(method, beanType);
    if (type == CompletableFuture.class || type == CompletionStage.class) {
      return isAsync ? Completion.FUTURE_OF_ASYNC : Completion.FUTURE;
    }
    if (type.getName().equals("reactor.core.publisher.Mono")) {
      return Completion.MONO;
    }
    if (isDeferred(result) && !isAsync) {
      throw refused(
          annotation,
          method,
          "the method must finish its work before it returns, return a CompletableFuture or a Mono, or have @Async");
    }
    return Completion.RETURN;
  }

  private static void requireNoDeferredResult(
      Class<? extends Annotation> annotation, Method method, Class<?> beanType) {
    ResolvableType result = SuspendMethods.result(method, beanType);
    if (isDeferred(result)) {
      throw refused(
          annotation,
          method,
          "a suspend method must finish its work before it returns, so it cannot return a "
              + result.toClass().getSimpleName());
    }
  }

  /** Whether the starter can call the method and ignore its result. */
  static boolean isProcedure(Method method) {
    return method.getReturnType() == void.class || SuspendMethods.isSuspend(method);
  }

  private static boolean isDeferred(ResolvableType type) {
    Class<?> result = type.toClass();
    if (result.getName().equals("org.springframework.http.ResponseEntity")) {
      return isDeferred(type.getGeneric());
    }
    for (Class<?> each = result; each != null; each = each.getSuperclass()) {
      if (DEFERRED_BY_THE_WEB.contains(each.getName())) {
        return true;
      }
    }
    return Stream.of(Future.class, CompletionStage.class, Callable.class, Flow.Publisher.class)
            .anyMatch(deferred -> deferred.isAssignableFrom(result))
        || DEFERRED_BY_KOTLIN.contains(result.getName())
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }

  /** On the class of a bean, the annotation applies to inherited methods too. */
  static boolean isAsync(Method method, Class<?> beanType) {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(beanType, Async.class);
  }

  /** Whether a method has {@code @Scheduled}, and each of them has the cron {@code "-"}. */
  static boolean hasOnlyDisabledSchedules(Method method, Environment environment) {
    Set<Scheduled> schedules =
        AnnotatedElementUtils.findMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class);
    return !schedules.isEmpty()
        && schedules.stream()
            .map(schedule -> environment.resolvePlaceholders(schedule.cron()))
            .allMatch(Scheduled.CRON_DISABLED::equals);
  }

  static void requireSkippable(Class<? extends Annotation> annotation, Method method) {
    if (SuspendMethods.isSuspend(method)) {
      if (annotation == LeaderOnly.class) {
        throw refused(
            annotation,
            method,
            "the method must not be suspend; use @ScheduledJob, or call it with runBlocking from a plain method");
      } else if (!SuspendMethods.returnsUnit(method)) {
        throw refused(
            annotation, method, "a call can be skipped, so a suspend method must return Unit");
      }
    } else if (method.getReturnType() != void.class && method.getReturnType() != Optional.class) {
      throw refused(
          annotation, method, "a call can be skipped, so the method must return void or Optional");
    }
  }

  static @Nullable Object skipped(Method method) {
    return method.getReturnType() == Optional.class ? Optional.empty() : null;
  }

  /** Refuses what would let a call of the starter return before the method has done its work. */
  static void requireOwnCalls(
      Class<? extends Annotation> annotation, Method method, Class<?> beanType, String harm) {
    if (SuspendMethods.isSuspend(method)) {
      requireNoDeferredResult(annotation, method, beanType);
    }
    UnderLock lock = AnnotatedElementUtils.findMergedAnnotation(method, UnderLock.class);
    if (isAsync(method, beanType)
        || AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
        || (lock != null && lock.skipIfHeld())) {
      throw refused(annotation, method, "with @Async, @LeaderOnly or skipIfHeld, " + harm);
    }
    if (AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
        || AnnotatedElementUtils.hasAnnotation(method, Schedules.class)) {
      throw refused(annotation, method, "remove @Scheduled, which calls it on every instance");
    }
  }

  /** The type of the first parameter, with the type arguments that the bean's class gives it. */
  static Type firstParameter(Method method, Class<?> beanType) {
    Type declared = method.getGenericParameterTypes()[0];
    ResolvableType resolved = ResolvableType.forMethodParameter(method, 0, beanType);
    // For a variable that stands for List<Order>, Spring's resolver returns the raw List.
    return declared instanceof TypeVariable
            && resolved.hasGenerics()
            && !resolved.hasUnresolvableGenerics()
        ? ResolvableType.forClassWithGenerics(resolved.toClass(), resolved.getGenerics()).getType()
        : GenericTypeResolver.resolveType(declared, beanType);
  }
}
