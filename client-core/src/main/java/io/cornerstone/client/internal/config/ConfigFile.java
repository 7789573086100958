package io.cornerstone.client.internal.config;

import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.MarkdownFence;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.text.Typed;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads names and values from a properties or YAML file. */
public final class ConfigFile {
  private static final Log LOG = Log.of(ConfigFile.class);
  private static final Pattern YAML_NAME = Pattern.compile("(?s).*\\.(yaml|yml)");
  private static final Pattern YAML_NAME_IN_ANY_CASE = Pattern.compile("(?is).*\\.(yaml|yml)");
  private static final Pattern JSON_NAME = Pattern.compile("(?is).*\\.json");

  private static final Pattern COMMENT = Pattern.compile("(?s)\\s*[#!].*");
  private static final Pattern SLASH_COMMENT = Pattern.compile("(?s)\\s*/[/*].*");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\s*[\\w.-]+\\h*([=:]).*");

  /** A path as Windows shows it. As a property, it would lose its backslashes. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile("(?m)^\\h*[\\w-]+-file\\h*[=:]\\h*\"?[A-Za-z]:(\\\\[^\\\\\\r\\n]+)++$");

  private ConfigFile() {}

  /**
   * Reads a file.
   *
   * @throws UncheckedIOException if the file cannot be read
   * @throws IllegalArgumentException if it is blank, or not a list of names and values
   * @throws IllegalStateException if it is YAML and the YAML library is missing
   */
  public static List<Setting> read(Path file) {
    try {
      String text = TextFile.read(file);
      if (Typed.strip(text).isEmpty()) {
        throw new IllegalArgumentException(
            "it is blank; write the settings into it, or the line \"# defaults\" if it needs none");
      }
      if (JSON_NAME.matcher(file.toString()).matches()) {
        refuseComments(text.lines().toList());
      }
      if (isYaml(file.toString(), text)) {
        return yaml(file, text);
      }
      List<Setting> settings = properties(text);
      settings.forEach(setting -> warnOfQuotedPassword(file, setting));
      return settings;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the configuration: " + TextFile.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " is malformed: " + e.getMessage(), e);
    }
  }

  /**
   * Neither YAML nor properties have comments with slashes, so their errors would miss the cause.
   * After a colon or a backslash, such a line is a value, as in {@code //server/share/ca.pem}.
   */
  private static void refuseComments(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String before = i == 0 ? "" : lines.get(i - 1).strip();
      boolean isValue = before.endsWith(":") || continues(before);
      if (!isValue && SLASH_COMMENT.matcher(lines.get(i)).matches()) {
        throw new IllegalArgumentException(
            "line " + (i + 1) + " is a comment, which JSON does not allow; remove it");
      }
    }
  }

  /** Quotes are removed from all other values, so people expect that of the password too. */
  private static void warnOfQuotedPassword(Path file, Setting setting) {
    String value = setting.value();
    if (setting.name().equals("password") && !Typed.value(value).equals(Typed.strip(value))) {
      LOG.warn(
          "the password in line {} of {} is in quotes, which count as part of it; remove them, or use password-file if they belong to the password",
          setting.line(),
          file);
    }
  }

  /**
   * Only {@code .yaml} and {@code .yml} rule out properties; for similar names the text decides.
   */
  private static boolean isYaml(String name, String text) {
    String first =
        text.lines()
            .filter(line -> !line.isBlank() && !COMMENT.matcher(line).matches())
            .findFirst()
            .orElse("");
    if (JSON_NAME.matcher(name).matches()) {
      return first.strip().startsWith("{");
    }
    Matcher assignment = ASSIGNMENT.matcher(first);
    boolean isProperty = assignment.matches() && assignment.group(1).equals("=");
    return YAML_NAME.matcher(name).matches()
        || (YAML_NAME_IN_ANY_CASE.matcher(name).matches() && !isProperty);
  }

  /** Removes spaces and quotes around a value whose format has no rules for them. */
  public static String clean(String name, String value) {
    return name.equals("password") ? value : Typed.value(value);
  }

  private static List<Setting> yaml(Path file, String text) {
    try {
      return YamlSettings.read(text, JSON_NAME.matcher(file.toString()).matches());
    } catch (NoClassDefFoundError e) {
      throw new IllegalStateException(
          file + " is YAML, which needs org.snakeyaml:snakeyaml-engine on the class path", e);
    }
  }

  private static List<Setting> properties(String text) throws IOException {
    String escaped =
        WINDOWS_PATH
            .matcher(text)
            .replaceAll(line -> Matcher.quoteReplacement(line.group().replace("\\", "\\\\")));
    List<String> lines = escaped.lines().toList();
    List<Setting> settings = new ArrayList<>();
    boolean lacksPassword = false;
    int next = 0;
    while (next < lines.size()) {
      // The JDK does not tell the line of a property, so it gets one at a time.
      int first = next++;
      if (COMMENT.matcher(lines.get(first)).matches()) {
        continue;
      }
      if (MarkdownFence.is(lines.get(first))) {
        throw new IllegalArgumentException(MarkdownFence.PROBLEM + " at line " + (first + 1));
      }
      while (next < lines.size() && continues(lines.get(next - 1))) {
        next++;
      }
      String entry = String.join("\n", lines.subList(first, next));
      Properties properties = new Properties();
      properties.load(new StringReader(entry));
      for (String key : properties.stringPropertyNames()) {
        String name = Typed.strip(key);
        String value = clean(name, properties.getProperty(key, ""));
        boolean isSuspect = lacksPassword || !ASSIGNMENT.matcher(entry).matches();
        settings.add(new Setting(name, value, first + 1, isSuspect));
        lacksPassword = name.equals("password") && Typed.strip(value).isEmpty();
      }
    }
    return settings;
  }

  private static boolean continues(String line) {
    return line.replace("\\\\", "").endsWith("\\");
  }
}
