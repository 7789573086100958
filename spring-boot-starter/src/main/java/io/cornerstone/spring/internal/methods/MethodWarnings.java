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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;

/** Warns of annotations that are valid, but probably do not do what was meant. */
final class MethodWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(MethodWarnings.class);
  static final List<Class<? extends Annotation>> NAMED =
      List.of(
          UnderLock.class,
          LeaderOnly.class,
          QueueListener.class,
          TimerListener.class,
          ScheduledJob.class,
          Partitioned.class);

  private MethodWarnings() {}

  static void log(Method method, ListableBeanFactory beans, Environment environment) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    String place = method.getDeclaringClass().getName() + "." + method.getName();
    for (Class<? extends Annotation> kind : NAMED) {
      MergedAnnotation<?> annotation = annotations.get(kind);
      if (annotation.isPresent()) {
        List<String> names = new ArrayList<>(List.of(annotation.getString("value")));
        if (kind == UnderLock.class) {
          names.addAll(List.of(annotation.getStringArray("names")));
          checkVariables(
              method,
              place,
              names.stream().map(environment::resolvePlaceholders).toList(),
              annotation.isMetaPresent());
        }
        NameSpelling spelling =
            NameSpelling.of(method, kind == UnderLock.class, environment::containsProperty);
        for (String text : names) {
          String name = environment.resolvePlaceholders(text);
          checkName(kind, place, name, spelling.correct(name));
        }
      }
    }
    if ((annotations.isPresent(Scheduled.class) || annotations.isPresent(Schedules.class))
        && beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false)
                .length
            == 0) {
      LOG.warn("@Scheduled on {} has no effect: add @EnableScheduling to the application", place);
    }
  }

  private static void checkVariables(
      Method method, String place, List<String> names, boolean isComposed) {
    for (String variable : LockVariables.unknown(method, names, isComposed)) {
      LOG.warn(
          "@UnderLock on {}: the variable {} is unknown, so it is null in every call; {}",
          place,
          variable,
          LockNames.knownArguments(method));
    }
  }

  private static void checkName(
      Class<? extends Annotation> kind, String place, String name, String meant) {
    if (!meant.equals(name)) {
      LOG.warn(
          "@{} on {}: a part of the name \"{}\" looks like an argument or a property, but is not replaced by one; {}",
          kind.getSimpleName(),
          place,
          name,
          kind == UnderLock.class || !meant.contains("#{")
              ? "write \"" + meant + "\""
              : "only @UnderLock takes expressions, so write a fixed name, or a property as ${name}");
    }
  }
}
