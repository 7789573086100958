package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.text.Log;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The starter reads each annotation once. This class warns when a property in one has changed. */
final class FixedAttributes {
  private static final Log LOG = Log.of(FixedAttributes.class);

  private final Environment environment;
  private final List<Attribute> attributes = new ArrayList<>();

  @GuardedBy("this")
  private final Map<Attribute, String> lastSeen = new HashMap<>();

  private record Attribute(Method method, String name, String text, String inUse) {}

  FixedAttributes(Set<Method> methods, Environment environment) {
    this.environment = environment;
    for (Method method : methods) {
      MergedAnnotations annotations =
          MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
      for (Class<? extends Annotation> kind : NameCheck.NAMED) {
        annotations.get(kind).asMap().forEach((name, value) -> add(method, name, value));
      }
    }
  }

  private void add(Method method, String name, Object value) {
    String text = value instanceof String[] several ? String.join(", ", several) : value.toString();
    String inUse = resolve(text);
    boolean isRandom = !inUse.equals(resolve(text));
    if (text.contains("${") && !isRandom) {
      attributes.add(new Attribute(method, name, text, inUse));
    }
  }

  synchronized void warnOfChanges() {
    for (Attribute attribute : attributes) {
      String now = resolve(attribute.text());
      String before = lastSeen.put(attribute, now);
      if (!now.equals(before) && !now.equals(attribute.inUse())) {
        LOG.warn(
            "{} = \"{}\" on {} has changed, but the old value applies until you restart the application",
            attribute.name(),
            attribute.text(),
            ClassUtils.getQualifiedMethodName(attribute.method()));
      }
    }
  }

  private String resolve(String text) {
    try {
      return environment.resolvePlaceholders(text);
    } catch (IllegalArgumentException circular) {
      return text;
    }
  }
}
