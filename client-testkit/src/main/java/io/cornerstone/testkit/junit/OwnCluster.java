package io.cornerstone.testkit.junit;

import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds tests that declare a parameter for the cluster itself, which is never shared. */
final class OwnCluster {
  static final Set<Class<?>> PARAMETERS = Set.of(TestCluster.class, Faults.class);

  /** A class is asked about for each parameter of its tests. */
  private static final ClassValue<List<Parameter>> CLASSES =
      new ClassValue<>() {
        @Override
        protected List<Parameter> computeValue(Class<?> type) {
          List<Parameter> found = new ArrayList<>();
          collect(type, new HashSet<>(), found);
          return List.copyOf(found);
        }
      };

  private OwnCluster() {}

  /**
   * Ignores methods and nested classes that have a {@link WithCluster} of their own, and parameters
   * that another extension resolves.
   */
  static boolean isDeclaredBy(AnnotatedElement tests, ExtensionContext context) {
    Stream<Parameter> declared =
        tests instanceof Class<?> type
            ? CLASSES.get(type).stream()
            : tests instanceof Executable method ? parameters(method) : Stream.empty();
    return declared.anyMatch(parameter -> !OtherResolvers.claim(parameter, context));
  }

  /** Visits each type once: a nested type can inherit itself, as those of a sealed interface do. */
  private static void collect(Class<?> type, Set<Class<?>> seen, List<Parameter> found) {
    if (!seen.add(type)) {
      return;
    }
    try {
      executables(type).flatMap(OwnCluster::parameters).forEach(found::add);
      nested(type).filter(inner -> !hasSetup(inner)).forEach(inner -> collect(inner, seen, found));
    } catch (NoClassDefFoundError e) {
      // A type that needs a missing library, as inherited ones can, has no tests that JUnit runs.
    }
  }

  private static Stream<Parameter> parameters(Executable executable) {
    return Arrays.stream(executable.getParameters())
        .filter(parameter -> PARAMETERS.contains(parameter.getType()));
  }

  private static Stream<Executable> executables(Class<?> type) {
    return Stream.concat(
        Arrays.stream(type.getDeclaredConstructors()),
        ReflectionSupport.findMethods(
            type, method -> !hasSetup(method), HierarchyTraversalMode.TOP_DOWN)
            .stream());
  }

  /** Includes inherited types. JUnit's own search fails if an inner class extends its outer one. */
  private static Stream<Class<?>> nested(Class<?> type) {
    if (type.getClassLoader() == null) {
      return Stream.empty(); // The JDK has no tests.
    }
    Stream<Class<?>> parents =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type.getDeclaredClasses()), parents.flatMap(OwnCluster::nested));
  }

  private static boolean hasSetup(AnnotatedElement element) {
    return AnnotationSupport.isAnnotated(element, WithCluster.class);
  }
}
