package io.cornerstone.client.internal.config;

import io.cornerstone.internal.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
  /** Settings for which {@code null} and {@code ~} are texts like any other. */
  private static final Set<String> LITERAL = Set.of("user", "password");

  private YamlSettings() {}

  /**
   * @throws IllegalArgumentException with a position, but without a value
   */
  static Map<String, String> read(String text) {
    List<Node> documents = Yaml.documents(text).stream().filter(one -> !Yaml.isNull(one)).toList();
    if (documents.isEmpty()) {
      return Map.of();
    }
    if (documents.size() > 1) {
      throw Yaml.error("a second document", documents.get(1));
    }
    if (!(documents.get(0) instanceof MappingNode mapping)) {
      throw Yaml.error("not a list of names and values", documents.get(0));
    }
    Map<String, String> settings = new TreeMap<>();
    for (NodeTuple entry : Yaml.entries(mapping)) {
      String name = Yaml.key(entry);
      if (settings.put(Yaml.printable(name), value(name, entry.getValueNode())) != null) {
        throw Yaml.error("a repeated name", entry.getKeyNode());
      }
    }
    return settings;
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
