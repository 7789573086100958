package io.cornerstone.client.internal.config;

import io.cornerstone.internal.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads names and values from YAML, with the optional YAML library. All scalars are read as text,
 * so that a numeric password keeps its leading zeros.
 */
final class YamlSettings {
  /** Settings for which {@code null} and {@code ~} are texts like any other in YAML. */
  private static final Set<String> LITERAL = Set.of("user", "password");

  /** Not after a comma, where a list of endpoints may continue. */
  private static final Pattern SWALLOWED = Pattern.compile("[^,\\s]\\s+[A-Za-z-]+:");

  private YamlSettings() {}

  /**
   * @param isJson whether an unquoted {@code null} means "not set" for every setting
   * @throws IllegalArgumentException with a position, but without a value
   */
  static List<Setting> read(String text, boolean isJson) {
    List<Node> documents = Yaml.documents(text).stream().filter(one -> !Yaml.isNull(one)).toList();
    if (documents.isEmpty()) {
      return List.of();
    }
    if (documents.size() > 1) {
      throw Yaml.error("a second document", documents.get(1));
    }
    if (!(documents.get(0) instanceof MappingNode mapping)) {
      throw Yaml.error("not a list of names and values", documents.get(0));
    }
    List<Setting> settings = new ArrayList<>();
    Set<String> names = new HashSet<>();
    int suspectLine = 0; // A comma ends a password in braces, and the rest looks like a name.
    for (NodeTuple entry : Yaml.entries(mapping)) {
      String name = Yaml.key(entry);
      if (!names.add(name)) {
        throw Yaml.error("a repeated name", entry.getKeyNode());
      }
      Node node = entry.getValueNode();
      int line = line(entry.getKeyNode().getStartMark());
      String value = isJson && isJsonNull(node) ? "" : value(name, node);
      settings.add(new Setting(name, value, line, line == suspectLine));
      if (name.equals("password")) {
        suspectLine = line(node.getEndMark()) + (value.isEmpty() ? 1 : 0);
      } else if (hasSwallowedASetting(node)) {
        throw Yaml.error("an indented line with a colon continues the value", node);
      }
    }
    return settings;
  }

  /** An indented {@code name:value} without a space becomes a part of the value above it. */
  private static boolean hasSwallowedASetting(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.isPlain()
        && line(node.getStartMark()) != line(node.getEndMark())
        && SWALLOWED.matcher(scalar.getValue()).find();
  }

  private static int line(Optional<Mark> mark) {
    return mark.orElseThrow().getLine() + 1;
  }

  private static boolean isJsonNull(Node value) {
    return Yaml.isNull(value) && text(value).equals("null");
  }

  private static String value(String name, Node value) {
    if (value instanceof SequenceNode list) {
      return list.getValue().stream().map(YamlSettings::text).collect(Collectors.joining(","));
    }
    String text = text(value);
    return Yaml.isNull(value) && !LITERAL.contains(name) ? "" : text;
  }

  private static String text(Node value) {
    if (!(value instanceof ScalarNode scalar)) {
      throw Yaml.error("a text or a list of texts is needed", value);
    }
    if (scalar.getTag().equals(Tag.NULL)) {
      return "";
    }
    if (!scalar.getTag().equals(Tag.STR)) {
      throw Yaml.error("a value that begins with ! needs quotes", value);
    }
    return scalar.getValue();
  }
}
