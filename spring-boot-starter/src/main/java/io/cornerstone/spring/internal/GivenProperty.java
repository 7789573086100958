package io.cornerstone.spring.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A property or variable as its source spells it. The spellings that Boot accepts depend on the
 * source and on Boot's version, so this class asks Boot, with a source that has only this name.
 */
record GivenProperty(EnumerablePropertySource<?> source, String name) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:${}]+)");
  private static final Pattern AFTER_PROPERTY = Pattern.compile("[.\\[].");
  private static final Pattern AFTER_VARIABLE = Pattern.compile("[._].");

  /** Returns the names of all sources that can list them. */
  static List<GivenProperty> allOf(Environment environment) {
    List<GivenProperty> all = new ArrayList<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource
          && source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed) {
        for (String name : listed.getPropertyNames()) {
          all.add(new GivenProperty(listed, name));
        }
      }
    }
    return all;
  }

  boolean isVariable() {
    return source instanceof SystemEnvironmentPropertySource;
  }

  /** The value, with its placeholders. */
  String text() {
    Object value = source.getProperty(name);
    return value == null ? "" : value.toString();
  }

  /** Whether Boot finds this property when it binds a name. */
  boolean isFoundAs(ConfigurationPropertyName wanted) {
    return forBinding().getConfigurationProperty(wanted) != null;
  }

  /** Whether Boot takes it for an element of this list, or for an entry of this map. */
  boolean isElementOf(ConfigurationPropertyName setting, boolean isList) {
    return forBinding() instanceof IterableConfigurationPropertySource names
        && names.stream()
            .filter(setting::isAncestorOf)
            .anyMatch(own -> !isList || own.isNumericIndex(setting.getNumberOfElements()));
  }

  /** Whether the name is that of a setting, followed by a further element. */
  boolean continues(String setting) {
    String letters = Spelling.letters(setting);
    return (isVariable() ? AFTER_VARIABLE : AFTER_PROPERTY)
        .matcher(name)
        .results()
        .anyMatch(end -> Spelling.letters(name.substring(0, end.start())).equals(letters));
  }

  /** Whether a placeholder in the value of another property reads this one. */
  boolean isReadBy(GivenProperty other) {
    return !other.equals(this)
        && PLACEHOLDER
            .matcher(other.text())
            .results()
            .anyMatch(placeholder -> answers(placeholder.group(1)));
  }

  private boolean answers(String placeholder) {
    ConfigurationPropertyName canonical = ConfigurationPropertyName.ofIfValid(placeholder);
    return alone().containsProperty(placeholder) || (canonical != null && isFoundAs(canonical));
  }

  private ConfigurationPropertySource forBinding() {
    return requireNonNull(ConfigurationPropertySource.from(alone()));
  }

  private PropertySource<?> alone() {
    Map<String, Object> only = Map.of(name, "value");
    return isVariable()
        ? new SystemEnvironmentPropertySource(source.getName(), only)
        : new MapPropertySource(source.getName(), only);
  }
}
