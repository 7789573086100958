package io.cornerstone.cli.flags;

import io.cornerstone.internal.input.FileNames;
import io.cornerstone.internal.input.TextFile;
import io.cornerstone.internal.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/**
 * Reads a configuration file in YAML or JSON, with one key per flag and sections for related flags.
 * As in etcd, keys are case-insensitive, the last of repeated keys counts, a key without a value is
 * ignored, and an unknown key is ignored with a warning.
 */
public final class ConfigFile {
  /** Far more than a complete configuration needs. */
  private static final long FILE_BYTES_MAX = 1 << 20;

  /** Flags that etcd silently ignores in a configuration file; rejected here. */
  private static final Set<String> NOT_IN_FILES =
      Set.of("raft-read-timeout", "raft-write-timeout", "version", "help", "config-file");

  private final FlagTable table;
  private final Map<String, FlagValues.Given> given = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();

  private ConfigFile(FlagTable table) {
    this.table = table;
  }

  /**
   * Reads the file and checks all values.
   *
   * @throws BadUsageException if the file cannot be read or a value is not allowed
   */
  public static FlagValues read(FlagTable table, String file) {
    try {
      Path path = FileNames.path(file);
      if (Files.size(path) > FILE_BYTES_MAX) {
        throw new BadUsageException("configuration file " + file + " is larger than 1 MiB");
      }
      return parse(table, TextFile.read(path), "configuration file " + file);
    } catch (NoSuchFileException e) {
      throw new BadUsageException("open " + file + ": no such file or directory");
    } catch (TextFile.EncodingException e) {
      throw new BadUsageException("configuration file " + e.getMessage());
    } catch (IOException | InvalidPathException e) {
      throw new BadUsageException("configuration file " + file + ": " + OneLine.of(e));
    }
  }

  /** Parses the text of a configuration file; otherwise as {@link #read}. */
  public static FlagValues parse(FlagTable table, String text) {
    return parse(table, text, "configuration file");
  }

  private static FlagValues parse(FlagTable table, String text, String title) {
    ConfigFile file = new ConfigFile(table);
    try {
      ConfigText.document(text).ifPresent(file::readTop);
    } catch (IllegalArgumentException e) {
      throw new BadUsageException(title + ": " + e.getMessage());
    }
    return FlagValues.settle(table, file.given, file.warnings, true);
  }

  private void readTop(MappingNode document) {
    for (NodeTuple entry : Yaml.entries(document)) {
      String key = key(entry);
      if (Yaml.isNull(entry.getValueNode())) {
        continue;
      }
      Map<String, String> section = ConfigSections.flags(key);
      if (!section.isEmpty()) {
        readSection(key, section, entry.getValueNode());
      } else if (NOT_IN_FILES.contains(key)) {
        throw new BadUsageException(
            "%s cannot be set in a configuration file".formatted(source(key, entry)));
      } else {
        readFlag(key, key, entry);
      }
    }
  }

  private void readSection(String path, Map<String, String> section, Node node) {
    if (!(node instanceof MappingNode entries)) {
      throw new BadUsageException("configuration file: " + path + " must be a section with keys");
    }
    for (NodeTuple entry : Yaml.entries(entries)) {
      String key = path + "." + key(entry);
      if (Yaml.isNull(entry.getValueNode())) {
        continue;
      }
      Map<String, String> inner = ConfigSections.flags(key);
      if (!inner.isEmpty()) {
        readSection(key, inner, entry.getValueNode());
      } else {
        readFlag(key, section.getOrDefault(key(entry), ""), entry);
      }
    }
  }

  private void readFlag(String key, String name, NodeTuple entry) {
    Flag<?> flag = table.find(ConfigSections.flagOf(name));
    String source = source(key, entry);
    if (flag == null || flag.state().kind() == FlagState.Kind.FORGOTTEN) {
      warnings.add(source + " is unknown: ignored");
      return;
    }
    String text = ConfigText.flagText(flag.type().form(), entry.getValueNode(), source);
    if (text.isEmpty() && flag.type().parser() != FlagType.TEXT.parser()) {
      return; // An empty value, such as an empty list of URLs, counts as not given.
    }
    flag.parse(text, source);
    given.put(flag.name(), new FlagValues.Given(text, source));
  }

  private static String key(NodeTuple entry) {
    return Yaml.key(entry).toLowerCase(Locale.ROOT);
  }

  private static String source(String key, NodeTuple entry) {
    return "key '" + Yaml.printable(key) + "'" + ConfigText.place(entry.getKeyNode());
  }
}
