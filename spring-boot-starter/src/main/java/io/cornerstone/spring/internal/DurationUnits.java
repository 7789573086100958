package io.cornerstone.spring.internal;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/** Refuses durations without a unit: Boot would take {@code session-ttl=10} for milliseconds. */
public final class DurationUnits {
  private DurationUnits() {}

  /** Throws {@link IllegalArgumentException} for a bare number other than 0. */
  public static void require(String duration) {
    String text = duration.trim();
    if (text.matches("[+-]?0*[1-9]\\d*")) {
      throw new IllegalArgumentException(
          "%1$s has no unit; write %1$ss for seconds or %1$sms for milliseconds".formatted(text));
    }
  }

  /** Checks the durations of the starter, from whichever source they come. */
  static void check(Binder binder) {
    checkGroup(binder, "cornerstone", CornerstoneProperties.class);
    checkProperty(binder, "cornerstone.discovery.drain-delay");
  }

  private static void checkGroup(Binder binder, String group, Class<?> settings) {
    for (RecordComponent component : settings.getRecordComponents()) {
      String name = group + "." + DataObjectPropertyName.toDashedForm(component.getName());
      if (component.getType().isRecord()) {
        checkGroup(binder, name, component.getType());
      } else if (component.getType() == Duration.class) {
        checkProperty(binder, name);
      }
    }
  }

  private static void checkProperty(Binder binder, String name) {
    try {
      binder.bind(name, String.class).ifBound(DurationUnits::require);
    } catch (IllegalArgumentException e) {
      throw SetupException.invalid(name, e.getMessage());
    }
  }
}
