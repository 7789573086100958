package io.cornerstone.testkit.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstances;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds out whether another extension resolves a parameter, such as one with {@code @Mock}.
 *
 * <p>JUnit fails a test if two extensions support a parameter, and an annotation does not tell
 * whether an extension acts on it. So the other extensions of the test are asked. JUnit does not
 * list them: they are looked up where a test can declare them, and of those that JUnit creates, a
 * second instance answers. That happens only for parameters with an annotation and for those of
 * constructors, which frameworks claim as a whole.
 */
final class OtherResolvers {
  private static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.enabled";

  /** The extension of parameterized tests is declared nowhere, but its annotations are known. */
  private static final String OF_PARAMETERIZED_TESTS = "org.junit.jupiter.params.";

  private static final Set<String> HARMLESS =
      Set.of("Nullable", "NonNull", "Nonnull", "NotNull", "CheckForNull", "Deprecated");

  private static final ClassValue<Object> INSTANCES =
      new ClassValue<>() {
        @Override
        protected Object computeValue(Class<?> type) {
          return ReflectionSupport.newInstance(type);
        }
      };

  /** Bound while another extension is asked, which may delegate to ours. */
  private static final ScopedValue<Boolean> IS_ASKING = ScopedValue.newInstance();

  private final Parameter parameter;
  private final ExtensionContext context;

  private OtherResolvers(Parameter parameter, ExtensionContext context) {
    this.parameter = parameter;
    this.context = context;
  }

  /**
   * Returns whether another extension resolves a parameter of a test in or below the context. Ours
   * declines while the others are asked, so that one that only delegates to it does not count.
   */
  static boolean claim(Parameter parameter, ExtensionContext context) {
    if (IS_ASKING.isBound()) {
      return true;
    }
    return (isMarked(parameter) || parameter.getDeclaringExecutable() instanceof Constructor)
        && new OtherResolvers(parameter, context).isClaimed();
  }

  private static boolean isMarked(Parameter parameter) {
    return Arrays.stream(parameter.getAnnotations())
        .anyMatch(annotation -> !HARMLESS.contains(annotation.annotationType().getSimpleName()));
  }

  private boolean isClaimed() {
    if (isArgument(parameter, new HashSet<>())) {
      return true;
    }
    List<AnnotatedElement> places = places();
    return Stream.concat(declared(places), detected())
            .filter(OtherResolvers::isOtherResolver)
            .distinct()
            .anyMatch(type -> supports(() -> INSTANCES.get(type)))
        || places.stream().anyMatch(place -> place instanceof Field field && supportsIn(field));
  }

  private static boolean isArgument(AnnotatedElement element, Set<Class<?>> seen) {
    return Arrays.stream(element.getAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(type ->
            type.getName().startsWith(OF_PARAMETERIZED_TESTS)
                || (seen.add(type) && isArgument(type, seen)));
  }

  /** Returns the parameters, methods, classes and fields that can declare an extension. */
  private List<AnnotatedElement> places() {
    Set<AnnotatedElement> places = new LinkedHashSet<>();
    places.addAll(List.of(parameter.getDeclaringExecutable().getParameters()));
    places.add(parameter.getDeclaringExecutable());
    // The context can be that of an outer class.
    for (Class<?> type = parameter.getDeclaringExecutable().getDeclaringClass();
        type != null;
        type = ModifierSupport.isStatic(type) ? null : type.getEnclosingClass()) {
      places.add(type);
    }
    Stream.iterate(Optional.of(context), Optional::isPresent, at -> at.orElseThrow().getParent())
        .forEach(at -> at.flatMap(ExtensionContext::getElement).ifPresent(places::add));
    List<AnnotatedElement> all = new ArrayList<>(places);
    for (AnnotatedElement place : places) {
      if (place instanceof Class<?> type) {
        all.addAll(
            ReflectionSupport.findFields(type, any -> true, HierarchyTraversalMode.TOP_DOWN));
      }
    }
    return all;
  }

  private static Stream<Class<?>> declared(List<AnnotatedElement> places) {
    return places.stream()
        .flatMap(
            place -> AnnotationSupport.findRepeatableAnnotations(place, ExtendWith.class).stream())
        .flatMap(annotation -> Arrays.stream(annotation.value()));
  }

  private Stream<Class<?>> detected() {
    return context.getConfigurationParameter(AUTODETECTION, Boolean::parseBoolean).orElse(false)
        ? ServiceLoader.load(Extension.class).stream().map(ServiceLoader.Provider::type)
        : Stream.empty();
  }

  private static boolean isOtherResolver(Class<?> type) {
    return ParameterResolver.class.isAssignableFrom(type) && type != ClusterExtension.class;
  }

  private boolean supportsIn(Field field) {
    if (!AnnotationSupport.isAnnotated(field, RegisterExtension.class)) {
      return false;
    }
    Optional<Object> owner =
        context.getTestInstances().map(TestInstances::getAllInstances).orElse(List.of()).stream()
            .filter(field.getDeclaringClass()::isInstance)
            .findFirst();
    if (owner.isEmpty() && !ModifierSupport.isStatic(field)) {
      return isOtherResolver(field.getType()) && isMarked(parameter); // It does not exist yet.
    }
    return ReflectionSupport.tryToReadFieldValue(field, owner.orElse(null))
        .toOptional()
        .filter(extension -> isOtherResolver(extension.getClass()))
        .filter(extension -> supports(() -> extension))
        .isPresent();
  }

  /** If the extension cannot answer, an annotation is taken to be meant for it. */
  private boolean supports(Supplier<Object> resolver) {
    try {
      return ScopedValue.where(IS_ASKING, true)
          .call(() ->
              ((ParameterResolver) resolver.get())
                  .supportsParameter(new Asked(parameter), context));
    } catch (Exception e) { // JUnit rethrows the checked exceptions of a constructor.
      return isMarked(parameter);
    }
  }

  private record Asked(Parameter parameter) implements ParameterContext {
    @Override
    public Parameter getParameter() {
      return parameter;
    }

    @Override
    public int getIndex() {
      return List.of(parameter.getDeclaringExecutable().getParameters()).indexOf(parameter);
    }

    @Override
    public Optional<Object> getTarget() {
      return Optional.empty();
    }
  }
}
