package io.cornerstone.client.internal.config;

import io.cornerstone.internal.input.TextFile;
import io.cornerstone.internal.input.Typed;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads names and values from a properties or YAML file, depending on its file name extension. */
public final class ConfigFile {
  private static final Pattern YAML_NAME = Pattern.compile("(?is).*\\.(yaml|yml|json)");

  /** A path as Windows shows it. As a property, it would lose its backslashes. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile("(?m)^\\h*[\\w-]+-file\\h*[=:]\\h*\"?[A-Za-z]:(\\\\[^\\\\\\r\\n]+)++$");

  private ConfigFile() {}

  /**
   * Reads a file.
   *
   * @throws UncheckedIOException if the file cannot be read
   * @throws IllegalArgumentException if it is not a list of names and values
   * @throws IllegalStateException if it is YAML and the YAML library is missing
   */
  public static Map<String, String> read(Path file) {
    try {
      return YAML_NAME.matcher(file.toString()).matches()
          ? yaml(file, TextFile.read(file))
          : properties(TextFile.readOrLatin1(file));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the configuration: " + TextFile.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " is malformed: " + e.getMessage(), e);
    }
  }

  /** Removes spaces and quotes around a value whose format has no rules for them. */
  public static String clean(String name, String value) {
    return name.equals("password") ? value : Typed.value(value);
  }

  private static Map<String, String> yaml(Path file, String text) {
    try {
      return YamlSettings.read(text);
    } catch (NoClassDefFoundError e) {
      throw new IllegalStateException(
          file + " is YAML, which needs org.snakeyaml:snakeyaml-engine on the class path", e);
    }
  }

  private static Map<String, String> properties(String text) throws IOException {
    String escaped =
        WINDOWS_PATH
            .matcher(text)
            .replaceAll(line -> Matcher.quoteReplacement(line.group().replace("\\", "\\\\")));
    Properties properties = new Properties();
    properties.load(new StringReader(escaped));
    Map<String, String> settings = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      String name = Typed.strip(key);
      settings.put(name, clean(name, properties.getProperty(key, "")));
    }
    return settings;
  }
}
