package io.cornerstone.spring.internal.methods;

import io.cornerstone.internal.text.Log;
import java.lang.reflect.Method;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;

/** Warns of annotations that are valid, but probably do not do what was meant. */
final class MethodWarnings {
  private static final Log LOG = Log.of(MethodWarnings.class);

  private MethodWarnings() {}

  static void log(Method method, ListableBeanFactory beans) {
    if (isScheduledInVain(method, beans)) {
      String place = method.getDeclaringClass().getName() + "." + method.getName();
      LOG.warn("@Scheduled on {} has no effect: add @EnableScheduling to the application", place);
    }
  }

  /** Whether a method has {@code @Scheduled} in an application that does not schedule. */
  static boolean isScheduledInVain(Method method, ListableBeanFactory beans) {
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    return (annotations.isPresent(Scheduled.class) || annotations.isPresent(Schedules.class))
        && beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false)
                .length
            == 0;
  }
}
