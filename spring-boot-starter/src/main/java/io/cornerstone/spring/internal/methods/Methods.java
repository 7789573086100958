package io.cornerstone.spring.internal.methods;

import io.cornerstone.spring.internal.SetupException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.expression.ExpressionException;
import org.springframework.scheduling.annotation.Async;

/** Rules for annotated methods. A method that breaks one ends the start. */
final class Methods {
  private static final Set<String> DEFERRED_BY_THE_WEB =
      Set.of(
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
          "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

  private Methods() {}

  /** False for the classes of Spring and the JDK, whose search would only slow the start down. */
  static boolean isSearched(Class<?> type) {
    String name = type.getName();
    return !name.startsWith("java.")
        && (!name.startsWith("org.springframework.")
            || name.startsWith("org.springframework.samples."));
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

  /** The work of a future or a publisher would go on after the hold has ended. */
  static void requireBlocking(
      Class<? extends Annotation> annotation, Method method, Class<?> beanType) {
    ResolvableType result = ResolvableType.forMethodReturnType(method, beanType);
    if ((isDeferred(result) && !isAsync(method, beanType))
        || KotlinDetector.isSuspendingFunction(method)) {
      throw refused(
          annotation, method, "the method must finish its work before it returns, or have @Async");
    }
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
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }

  /** On the class of a bean, the annotation applies to inherited methods too. */
  static boolean isAsync(Method method, Class<?> beanType) {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(beanType, Async.class);
  }

  static void requireSkippable(Class<? extends Annotation> annotation, Method method) {
    if (method.getReturnType() != void.class && method.getReturnType() != Optional.class) {
      throw refused(
          annotation, method, "a call can be skipped, so the method must return void or Optional");
    }
  }

  static @Nullable Object skipped(Method method) {
    return method.getReturnType() == Optional.class ? Optional.empty() : null;
  }

  /** Replaces the properties in an attribute, and parses it. */
  static <T> T attribute(
      Class<? extends Annotation> annotation,
      Method method,
      Environment environment,
      String text,
      Function<String, T> parser) {
    try {
      return parser.apply(environment.resolveRequiredPlaceholders(text));
    } catch (IllegalArgumentException | ExpressionException e) {
      throw refused(annotation, method, "\"" + text + "\" is invalid: " + e.getMessage());
    }
  }

  static String name(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("the name is empty");
    }
    return text;
  }

  /** A name that is the same for all calls. */
  static String fixedName(String text) {
    if (text.contains("#{")) {
      throw new IllegalArgumentException("only @UnderLock takes expressions");
    }
    return name(text);
  }
}
