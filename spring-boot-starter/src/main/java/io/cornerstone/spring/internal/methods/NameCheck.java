package io.cornerstone.spring.internal.methods;

import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.Partitioned;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.ScheduledJob;
import io.cornerstone.spring.TimerListener;
import io.cornerstone.spring.UnderLock;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;

/** Ends the start if a name in an annotation lacks the argument or property that it refers to. */
final class NameCheck {
  static final List<Class<? extends Annotation>> NAMED =
      List.of(
          UnderLock.class,
          LeaderOnly.class,
          QueueListener.class,
          TimerListener.class,
          ScheduledJob.class,
          Partitioned.class);

  private NameCheck() {}

  static void check(Method method, Environment environment) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    for (Class<? extends Annotation> kind : NAMED) {
      MergedAnnotation<?> annotation = annotations.get(kind);
      if (annotation.isPresent()) {
        List<String> names = new ArrayList<>(List.of(annotation.getString("value")));
        if (kind == UnderLock.class) {
          names.addAll(List.of(annotation.getStringArray("names")));
        }
        names.replaceAll(environment::resolvePlaceholders);
        if (kind == UnderLock.class) {
          checkVariables(method, names, annotation.isMetaPresent());
        }
        NameSpelling spelling =
            NameSpelling.of(method, kind == UnderLock.class, environment::containsProperty);
        names.forEach(name -> checkSpelling(kind, method, name, spelling));
      }
    }
  }

  private static void checkVariables(Method method, List<String> names, boolean isComposed) {
    List<String> unknown = LockVariables.unknown(method, names, isComposed);
    if (!unknown.isEmpty()) {
      throw Methods.refused(
          UnderLock.class,
          method,
          "the variable %s is unknown, so it would be null in every call; %s. For literal text, write %s"
              .formatted(
                  unknown.get(0),
                  LockNames.knownArguments(method),
                  NameSpelling.quote(unknown.get(0))));
    }
  }

  private static void checkSpelling(
      Class<? extends Annotation> kind, Method method, String name, NameSpelling spelling) {
    String meant = spelling.correct(name);
    if (!meant.equals(name)) {
      throw Methods.refused(
          kind,
          method,
          "a part of the name \"%s\" looks like an argument or a property, but is not replaced by one; %s. To keep the name as it is, write \"%s\""
              .formatted(
                  name,
                  kind == UnderLock.class || !NameSpelling.hasExpression(meant)
                      ? "write \"" + meant + "\""
                      : "only @UnderLock takes expressions, so write a fixed name, or a property as ${name}",
                  spelling.literal(name)));
    }
  }
}
