package io.cornerstone.spring.config;

import io.cornerstone.internal.text.Log;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/**
 * Warns of imported values that a local source overrides, such as the file of a profile. It logs no
 * values, which may be secret. One thread at a time calls it.
 */
final class ShadowWarnings {
  private static final Log LOG = Log.of(ShadowWarnings.class);

  private Set<Shadowed> reported = Set.of();

  private record Shadowed(String name, String value, String winner) {}

  /** Warns of the values that are new or have changed since the last call. */
  void check(PropertySources sources, Predicate<PropertySource<?>> isImported) {
    Set<Shadowed> now = find(sources, isImported);
    Map<String, List<String>> byWinner = new TreeMap<>();
    for (Shadowed each : now) {
      if (!reported.contains(each)) {
        byWinner.computeIfAbsent(each.winner(), winner -> new ArrayList<>()).add(each.name());
      }
    }
    byWinner.forEach((winner, names) ->
        LOG.warn(
            "the imported properties {} have no effect, because \"{}\" overrides them; remove them there, or, if that is a file, move spring.config.import into it",
            names,
            winner));
    reported = now;
  }

  private static Set<Shadowed> find(
      PropertySources sources, Predicate<PropertySource<?>> isImported) {
    Set<Shadowed> found = new LinkedHashSet<>();
    Map<String, ConfigurationPropertySource> higher = new LinkedHashMap<>();
    Set<ConfigurationPropertyName> seen = new HashSet<>(); // An import may override another one.
    for (PropertySource<?> source : sources) {
      if (isImported.test(source) && source instanceof EnumerablePropertySource<?> imported) {
        for (String name : imported.getPropertyNames()) {
          if (seen.add(parse(name))) {
            String value = String.valueOf(imported.getProperty(name));
            winner(higher, name, value)
                .ifPresent(winner -> found.add(new Shadowed(name, value, winner)));
          }
        }
      } else if (!(source instanceof RandomValuePropertySource) // It claims all names under random.
          && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
        higher.put(
            source.getName(), Objects.requireNonNull(ConfigurationPropertySource.from(source)));
      }
    }
    return found;
  }

  /** The first source that sets the property, unless it has the same value. */
  private static Optional<String> winner(
      Map<String, ConfigurationPropertySource> sources, String name, String value) {
    ConfigurationPropertyName parsed = parse(name);
    ConfigurationPropertyName list = parse(name.replaceFirst("\\[\\d+].*", ""));
    for (Map.Entry<String, ConfigurationPropertySource> source : sources.entrySet()) {
      ConfigurationProperty local = source.getValue().getConfigurationProperty(parsed);
      if (local != null && value.equals(local.getValue().toString())) {
        return Optional.empty();
      }
      if (local != null || hasList(source.getValue(), list)) {
        return Optional.of(source.getKey());
      }
    }
    return Optional.empty();
  }

  /** Boot takes a whole list from the first source that has it. */
  private static boolean hasList(
      ConfigurationPropertySource source, ConfigurationPropertyName list) {
    ConfigurationPropertyName first = list.append("[0]");
    return source.getConfigurationProperty(list) != null
        || source.getConfigurationProperty(first) != null
        || source.containsDescendantOf(first) == ConfigurationPropertyState.PRESENT;
  }

  private static ConfigurationPropertyName parse(String name) {
    return ConfigurationPropertyName.adapt(name, '.');
  }
}
