package io.cornerstone.spring.internal;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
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
import org.springframework.util.ClassUtils;

/** Finds misspelled names: with {@code cornerstone.endpoint}, a client would use the default. */
public final class PropertyNames {
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("cornerstone");

  /** The settings of other parts of the starter, whose classes are private to their packages. */
  private static final Map<String, String> ADAPTERS =
      new TreeMap<>(
          Map.of(
              "config", "io.cornerstone.spring.config.ConfigProperties",
              "discovery", "io.cornerstone.spring.cloud.DiscoveryProperties",
              "integration", "io.cornerstone.spring.integration.IntegrationProperties",
              "shedlock", "io.cornerstone.spring.shedlock.ShedLockProperties"));

  /** The settings and groups that only the starter's own client uses. */
  private static final Set<String> OF_OUR_CLIENT =
      Set.of(
          "endpoints",
          "key-prefix",
          "username",
          "password",
          "password-file",
          "token",
          "token-file",
          "call-timeout",
          "connect-timeout",
          "member-sync-interval",
          "await-cluster",
          "ssl");

  /**
   * @param head the name up to its first unknown element
   * @param known what can stand in place of that element; groups end with {@code .*}
   */
  private record Unknown(ConfigurationPropertyName head, List<String> known) {}

  private PropertyNames() {}

  /**
   * Refuses unknown names of {@link CornerstoneProperties} and of the groups beside them. Then
   * checks the {@linkplain DurationUnits units of durations}.
   */
  public static void check(Environment environment) {
    for (ConfigurationPropertyName name : names(environment)) {
      if (!isOfAnAdapter(name)
          && findUnknown(name, ROOT, CornerstoneProperties.class) instanceof Unknown unknown) {
        throw new SetupException(
            "The property " + unknown.head() + " is unknown.",
            "Remove it, or use one of these: " + String.join(", ", unknown.known()) + ".");
      }
    }
    DurationUnits.check(Binder.get(environment));
  }

  /** Returns the types of all settings, also those of the adapters, by their whole names. */
  static Map<String, Class<?>> settings() {
    Map<String, Class<?>> settings = new TreeMap<>();
    addSettings(ROOT, CornerstoneProperties.class, settings);
    ADAPTERS.forEach((adapter, type) -> {
      ClassLoader loader = PropertyNames.class.getClassLoader();
      // A shrunk application may lack the classes of an adapter that is off.
      if (ClassUtils.isPresent(type, loader)) {
        addSettings(ROOT.append(adapter), ClassUtils.resolveClassName(type, loader), settings);
      }
    });
    return settings;
  }

  private static void addSettings(
      ConfigurationPropertyName group, Class<?> type, Map<String, Class<?>> settings) {
    for (RecordComponent component : type.getRecordComponents()) {
      ConfigurationPropertyName name = group.append(wordOf(component));
      if (component.getType().isRecord()) {
        addSettings(name, component.getType(), settings);
      } else {
        settings.put(name.toString(), component.getType());
      }
    }
  }

  /** Whether only the starter's own client uses a setting. */
  static boolean isOfOurClient(String name) {
    return OF_OUR_CLIENT.stream().anyMatch(own -> (name + ".").startsWith(ROOT + "." + own + "."));
  }

  /**
   * Returns the names below the root. System properties and environment variables are left out,
   * since the test kit and the program have other names there. {@link NearMisses} checks them.
   */
  private static List<ConfigurationPropertyName> names(Environment environment) {
    List<ConfigurationPropertyName> found = new ArrayList<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names && !isOfTheSystem(source)) {
        for (ConfigurationPropertyName name : names) {
          if (ROOT.isAncestorOf(name) && hasValue(source, name)) {
            found.add(name);
          }
        }
      }
    }
    return found;
  }

  private static boolean isOfAnAdapter(ConfigurationPropertyName name) {
    return ADAPTERS.keySet().stream().anyMatch(adapter -> ROOT.append(adapter).isAncestorOf(name));
  }

  private static String wordOf(RecordComponent component) {
    return component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  private static @Nullable Unknown findUnknown(
      ConfigurationPropertyName name, ConfigurationPropertyName group, Class<?> settings) {
    ConfigurationPropertyName head = name.chop(group.getNumberOfElements() + 1);
    List<String> known = new ArrayList<>();
    for (RecordComponent component : settings.getRecordComponents()) {
      String word = wordOf(component);
      boolean isGroup = component.getType().isRecord();
      ConfigurationPropertyName setting = group.append(word);
      if (setting.equals(head) && !(isGroup && head.equals(name))) {
        return isGroup ? findUnknown(name, head, component.getType()) : null;
      }
      known.add(isGroup ? word + ".*" : word);
    }
    if (group.equals(ROOT)) {
      ADAPTERS.keySet().forEach(adapter -> known.add(adapter + ".*"));
    }
    return new Unknown(head, known);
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
