package io.cornerstone.spring.config;

import io.cornerstone.client.KeyRange;
import io.cornerstone.spring.internal.SetupException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key or a prefix from which a location takes properties.
 *
 * @param key the key, or the prefix with its last slash
 */
record Layer(Layer.Format format, String key) {
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "(?i)(.+)(?:(\\.(?:ya?ml|json|properties))|\\[(\\.?(?:ya?ml|json|properties))])");

  /** What the values are. */
  enum Format {
    /** Each key under the prefix is a property. */
    KEYS,
    /** The key is one property, named by its last segment. */
    KEY,
    YAML,
    PROPERTIES
  }

  /** The layers of a location. Later ones override earlier ones. */
  static List<Layer> of(String path, String application, List<String> profiles) {
    Matcher document = DOCUMENT.matcher(path);
    if (document.matches()) {
      return documents(document, profiles);
    }
    if (path.endsWith("]")) {
      throw new SetupException(
          "The import " + ImportResolver.PREFIX + path + " names an unknown format.",
          "Use [.yaml], [.json] or [.properties].");
    }
    List<Layer> layers = new ArrayList<>();
    if (path.isEmpty()) {
      layers.addAll(keys("config/application", profiles));
      layers.addAll(keys("config/" + application, profiles));
    } else if (path.endsWith("/")) {
      layers.addAll(keys(path.substring(0, path.length() - 1), profiles));
    } else {
      layers.add(new Layer(Format.KEY, path));
      profiles.forEach(profile -> layers.add(new Layer(Format.KEY, path + "," + profile)));
      layers.addAll(keys(path, profiles));
    }
    return layers.stream().distinct().toList();
  }

  private static List<Layer> documents(Matcher path, List<String> profiles) {
    String extension = path.group(2) == null ? "" : path.group(2);
    String type = extension.isEmpty() ? path.group(3) : extension;
    Format format =
        type.toLowerCase(Locale.ROOT).endsWith("properties") ? Format.PROPERTIES : Format.YAML;
    List<Layer> layers = new ArrayList<>();
    layers.add(new Layer(format, path.group(1) + extension));
    profiles.forEach(
        profile -> layers.add(new Layer(format, path.group(1) + "-" + profile + extension)));
    return layers;
  }

  private static List<Layer> keys(String name, List<String> profiles) {
    List<Layer> layers = new ArrayList<>();
    layers.add(new Layer(Format.KEYS, name + "/"));
    profiles.forEach(profile -> layers.add(new Layer(Format.KEYS, name + "," + profile + "/")));
    return layers;
  }

  KeyRange range() {
    return format == Format.KEYS ? KeyRange.prefix(key) : KeyRange.single(key);
  }

  /** The property that a key of this layer stands for, if that is no document. */
  String propertyName(String stored) {
    return format == Format.KEYS
        ? stored.substring(key.length()).replace('/', '.')
        : stored.substring(stored.lastIndexOf('/') + 1).replaceFirst(",.*", "");
  }
}
