package io.cornerstone.spring.internal;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Refuses misspelled names: with {@code cornerstone.endpoint}, a client would use the default. */
public final class PropertyNames {
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("cornerstone");

  /** Their names belong to other parts of the starter. */
  private static final List<String> ADAPTERS =
      List.of("config", "discovery", "integration", "shedlock");

  private PropertyNames() {}

  /**
   * Checks the names of {@link CornerstoneProperties} and of the groups beside them. System
   * properties and environment variables are shared with the test kit and the program, so they may
   * have other names. Then checks the {@linkplain DurationUnits units of durations}.
   */
  public static void check(Environment environment) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names && !isOfTheSystem(source)) {
        for (ConfigurationPropertyName name : names) {
          if (ROOT.isAncestorOf(name) && hasValue(source, name) && !isOfAnAdapter(name)) {
            requireKnown(name, ROOT, CornerstoneProperties.class);
          }
        }
      }
    }
    DurationUnits.check(Binder.get(environment));
  }

  private static boolean isOfAnAdapter(ConfigurationPropertyName name) {
    return ADAPTERS.stream().anyMatch(adapter -> ROOT.append(adapter).isAncestorOf(name));
  }

  private static void requireKnown(
      ConfigurationPropertyName name, ConfigurationPropertyName group, Class<?> settings) {
    ConfigurationPropertyName head = name.chop(group.getNumberOfElements() + 1);
    List<String> known = new ArrayList<>();
    for (RecordComponent component : settings.getRecordComponents()) {
      String word = component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
      boolean isGroup = component.getType().isRecord();
      if (group.append(word).equals(head) && !(isGroup && head.equals(name))) {
        if (isGroup) {
          requireKnown(name, head, component.getType());
        }
        return;
      }
      known.add(isGroup ? word + ".*" : word);
    }
    if (group.equals(ROOT)) {
      ADAPTERS.forEach(adapter -> known.add(adapter + ".*"));
    }
    throw new SetupException(
        "The property " + head + " is unknown.",
        "Remove it, or use one of these: " + String.join(", ", known) + ".");
  }

  /** YAML gives an empty group an empty value. */
  private static boolean hasValue(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    return property != null && !"".equals(property.getValue());
  }

  private static boolean isOfTheSystem(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> underlying
        && (underlying instanceof SystemEnvironmentPropertySource
            || underlying
                .getName()
                .equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
  }
}
