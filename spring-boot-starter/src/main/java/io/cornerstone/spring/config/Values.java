package io.cornerstone.spring.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.spring.internal.SetupException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.Profiles;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.ClassUtils;

/** Turns the values of a layer into property sources. */
final class Values {
  private Values() {}

  /**
   * The sources of a layer that has keys. Later ones override earlier ones.
   *
   * @throws SetupException if a value is not UTF-8, or a document is malformed
   */
  static List<EnumerablePropertySource<?>> sources(
      String name, Layer layer, List<KeyValue> keys, Predicate<Profiles> isActive) {
    if (layer.format() == Layer.Format.KEYS || layer.format() == Layer.Format.KEY) {
      Map<String, Object> properties = new LinkedHashMap<>();
      for (KeyValue kv : keys) {
        properties.put(layer.propertyName(kv.key().utf8()), singleValue(kv));
      }
      properties.remove("");
      return List.of(new MapPropertySource(name, properties));
    }
    String text = text(keys.get(0));
    try {
      List<EnumerablePropertySource<?>> active = new ArrayList<>();
      for (PropertySource<?> document : parse(name, layer.format(), text)) {
        if (isActive(document, isActive)) {
          active.add(checked((EnumerablePropertySource<?>) document));
        }
      }
      return active;
    } catch (IOException | RuntimeException e) {
      throw new SetupException(
          "The document in the key " + layer.key() + " cannot be read: " + withoutExcerpts(e),
          "Correct the value of " + layer.key() + ".");
    }
  }

  /** Shells and editors end a line with a line break, which is no part of the value. */
  private static String singleValue(KeyValue kv) {
    return text(kv).replaceFirst("\\A([^\\r\\n]*)\\R\\z", "$1");
  }

  private static String text(KeyValue kv) {
    String key = kv.key().utf8();
    try {
      return TextFile.decode("The value of " + key, kv.value().asByteBuffer());
    } catch (TextFile.EncodingException e) {
      throw new SetupException(String.valueOf(e.getMessage()), "Correct the value of " + key + ".");
    }
  }

  private static List<PropertySource<?>> parse(String name, Layer.Format format, String text)
      throws IOException {
    String lines = text.replace("\r\n", "\n").replace('\r', '\n');
    if (lines.stripLeading().startsWith("{")) {
      lines = lines.replaceAll("(?m)^[ \\t]+", " "); // JSON may be indented with tabs, unlike YAML.
    }
    return format == Layer.Format.YAML
        ? parseYaml(name, lines.getBytes(UTF_8))
        : new PropertiesPropertySourceLoader().load(name, new PropertiesText(lines));
  }

  private static List<PropertySource<?>> parseYaml(String name, byte[] text) throws IOException {
    // Without the optional library, the loader says that it is missing.
    if (ClassUtils.isPresent("org.yaml.snakeyaml.Yaml", Values.class.getClassLoader())) {
      YamlExpansion.check(text);
    }
    return new YamlPropertySourceLoader().load(name, new ByteArrayResource(text));
  }

  private static boolean isActive(PropertySource<?> document, Predicate<Profiles> isActive) {
    String[] profiles =
        new Binder(ConfigurationPropertySources.from(List.of(document)))
            .bind("spring.config.activate.on-profile", String[].class)
            .orElseGet(() -> new String[0]);
    return profiles.length == 0 || isActive.test(Profiles.of(profiles));
  }

  private static EnumerablePropertySource<?> checked(EnumerablePropertySource<?> document)
      throws IOException {
    // Spring gives this name to a YAML document that is a scalar or a list.
    List<String> names = Stream.of(document.getPropertyNames()).toList();
    if (!names.isEmpty() && names.stream().allMatch(name -> name.matches("document(\\[.*)?"))) {
      throw new IOException("it is not a mapping of names to values");
    }
    for (String name : names) {
      if (name.matches(
          "spring\\.(config\\.import|config\\.activate\\.on-cloud-platform|profiles\\.(active|include|default))(\\[.*)?")) {
        throw new IOException(name + " has no effect here; set it in the application's own files");
      }
    }
    return document;
  }

  /** The parser quotes lines of the document, which may contain secrets. */
  private static String withoutExcerpts(Exception failure) {
    return String.valueOf(failure.getMessage())
        .lines()
        .filter(line -> !line.startsWith("    ") && !line.isBlank())
        .map(line -> line.replaceFirst("^ in '[^']*', (.*):$", "($1)"))
        .collect(Collectors.joining(" "));
  }

  /** Boot reads properties as Latin-1, so this escapes all characters outside ASCII. */
  private static final class PropertiesText extends ByteArrayResource {
    PropertiesText(String text) {
      super(escaped(text).getBytes(UTF_8));
    }

    private static String escaped(String text) {
      StringBuilder ascii = new StringBuilder();
      boolean isEscaped = false;
      for (int i = 0; i < text.length(); i++) {
        char next = text.charAt(i);
        if (next < 0x80) {
          ascii.append(next);
        } else {
          ascii.append(isEscaped ? "" : "\\").append(String.format("u%04x", (int) next));
        }
        isEscaped = next == '\\' && !isEscaped;
      }
      return ascii.toString();
    }

    @Override
    public String getFilename() {
      return "document.properties";
    }
  }
}
