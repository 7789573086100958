package io.cornerstone.cli.flags;

import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.text.Typed;
import io.cornerstone.internal.yaml.Yaml;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads a configuration file in YAML or JSON, with one key per flag and sections for related flags.
 * As in etcd, keys are case-insensitive, the last of repeated keys counts, a key without a value is
 * ignored, and an unknown key is ignored with a warning, unless {@link UnknownKey} refuses it. A
 * key of a section for security outranks the same key at the top level, which etcd ignores.
 */
public final class ConfigFile {
  /** Flags that etcd silently ignores in a configuration file; rejected here. */
  private static final Set<String> NOT_IN_FILES =
      Set.of("raft-read-timeout", "raft-write-timeout", "version", "help", "config-file");

  private final FlagTable table;
  private final FlagTable sectionTable;
  private final Map<String, FlagValues.Given> given = new LinkedHashMap<>(); // The last of each.
  private final Map<String, FlagValues.Given> atTop = new LinkedHashMap<>();
  private final Map<String, FlagValues.Given> inSections = new LinkedHashMap<>();
  private final List<UnknownKey> unknownRules = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private ConfigFile(FlagTable table) {
    this.table = table;
    this.sectionTable = FlagTable.of(table, ConfigSections.WITHOUT_FLAG);
  }

  /**
   * Reads the file and checks all values.
   *
   * @throws BadUsageException if the file cannot be read or is blank, or a value is not allowed
   */
  public static FlagValues read(FlagTable table, String file) {
    try {
      Path path = FileNames.path(file);
      String text = TextFile.read(path);
      String title = "configuration file " + file;
      if (Typed.strip(text).isEmpty()) {
        // With the defaults, a member would start a new, empty cluster beside its own.
        throw new BadUsageException(
            title
                + ": it is blank; write the settings into it, or the line \"# defaults\" if it"
                + " needs none");
      }
      return parse(table, text, title);
    } catch (NoSuchFileException e) {
      throw new BadUsageException("open " + file + ": no such file or directory");
    } catch (TextFile.EncodingException | TextFile.TooLargeException e) {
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
    table.all().stream().filter(ConfigSections::isForSecurity).forEach(file::preferSection);
    file.unknownRules.forEach(key -> key.check(file.given));
    return FlagValues.settle(file.sectionTable, file.given, file.warnings, true);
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
        readFlag(key, table.find(ConfigSections.flagOf(key)), entry, atTop);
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
        continue;
      }
      Flag<?> flag = sectionTable.find(section.getOrDefault(key(entry), ""));
      if (flag == null
          && ConfigSections.isForSecurity(path)
          && !ConfigText.isEmptyOrFalse(entry.getValueNode())) {
        unknownRules.add(new UnknownKey(path, key(entry), source(key, entry)));
      }
      readFlag(key, flag, entry, inSections);
    }
  }

  private void readFlag(
      String key, @Nullable Flag<?> flag, NodeTuple entry, Map<String, FlagValues.Given> level) {
    String source = source(key, entry);
    if (flag == null || flag.state().kind() == FlagState.Kind.FORGOTTEN) {
      warnings.add(source + " is unknown: ignored");
      return;
    }
    String text = ConfigText.flagText(flag.type().form(), entry.getValueNode(), source);
    if (text.isEmpty() && !isText(flag) && !isAllowListWithEntry(flag, entry.getValueNode())) {
      return; // An empty value, such as an empty list of URLs, counts as not given.
    }
    flag.parse(text, source);
    FlagValues.Given value = new FlagValues.Given(text, source);
    given.put(flag.name(), value);
    level.put(flag.name(), value);
  }

  private static boolean isText(Flag<?> flag) {
    return flag.type().parser() == FlagType.TEXT.parser();
  }

  /** The list {@code [""]} has the same text as {@code []}, but only the latter means no list. */
  private static boolean isAllowListWithEntry(Flag<?> flag, Node value) {
    return ConfigSections.isForSecurity(flag)
        && (ConfigText.isEmptyText(value)
            || (value instanceof SequenceNode list && !list.getValue().isEmpty()));
  }

  /** Decides between a key of a section for security and the top-level key of the same flag. */
  private void preferSection(Flag<?> flag) {
    FlagValues.Given top = atTop.get(flag.name());
    FlagValues.Given inSection = inSections.get(flag.name());
    if (top == null || inSection == null) {
      return;
    }
    Object topValue = flag.parse(top.text(), top.source());
    boolean isSectionEmpty = isText(flag) && inSection.text().isEmpty();
    // Files rely on such a later key, and ignoring it would let callers in.
    boolean laterDemandsCertificate =
        flag.name().endsWith("client-cert-auth")
            && topValue.equals(true)
            && top.equals(given.get(flag.name()));
    FlagValues.Given chosen = isSectionEmpty || laterDemandsCertificate ? top : inSection;
    given.put(flag.name(), chosen);
    if (!topValue.equals(flag.parse(inSection.text(), inSection.source()))) {
      warnings.add(
          "%s is ignored, since %s differs: remove one of them"
              .formatted((chosen.equals(top) ? inSection : top).source(), chosen.source()));
    }
  }

  private static String key(NodeTuple entry) {
    return Yaml.key(entry).toLowerCase(Locale.ROOT);
  }

  private static String source(String key, NodeTuple entry) {
    return "key '" + Yaml.printable(key) + "'" + ConfigText.place(entry.getKeyNode());
  }
}
