package io.cornerstone.spring.internal;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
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

  private PropertyNames() {}

  /**
   * Checks the names that have one word after the prefix. Groups belong to other parts of the
   * starter. System properties and environment variables are shared with the test kit and the
   * program, so they may have other names.
   */
  public static void check(Environment environment) {
    List<String> known =
        Stream.of(CornerstoneProperties.class.getRecordComponents())
            .filter(component -> !component.getType().isRecord())
            .map(
                component ->
                    component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT))
            .toList();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names && !isOfTheSystem(source)) {
        for (ConfigurationPropertyName name : names) {
          if (isSingleSetting(name)
              && known.stream().map(ROOT::append).noneMatch(name.chop(2)::equals)
              && hasValue(source, name)) {
            throw new SetupException(
                "The property " + name.chop(2) + " is unknown.",
                "Remove it, or use one of these: " + String.join(", ", known) + ".");
          }
        }
      }
    }
  }

  private static boolean isSingleSetting(ConfigurationPropertyName name) {
    return ROOT.isParentOf(name)
        || (ROOT.isAncestorOf(name) && name.getNumberOfElements() == 3 && name.isNumericIndex(2));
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
