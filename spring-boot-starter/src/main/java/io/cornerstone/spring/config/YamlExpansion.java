package io.cornerstone.spring.config;

import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Measures the properties that a YAML text expands to, without creating them. Boot's loader has no
 * limits: it copies the values of an anchor for each alias, and a key for each value below it.
 */
final class YamlExpansion {
  private static final int REPEATED_VALUES_MAX = 20_000;
  private static final int CHARACTERS_MAX = 10_000_000;
  private static final int LEVELS_MAX = 100;

  /** What an index such as {@code [12]} adds to a name. */
  private static final int INDEX_CHARACTERS = 4;

  /** The size of a node with all its aliases expanded. */
  private static final class Size {
    long values = 1;
    long characters;
    int levels;
    boolean isComplete;

    void add(Size child, long nameCharacters) {
      values += child.values;
      characters += child.characters + child.values * nameCharacters;
      levels = Math.max(levels, child.levels + 1);
    }
  }

  private final Iterator<Event> events;
  private final Map<String, Size> anchors = new HashMap<>();
  private long repeatedValues;

  private YamlExpansion(Iterator<Event> events) {
    this.events = events;
  }

  /**
   * Checks all documents of a text together.
   *
   * @throws RuntimeException if the text is malformed or exceeds a limit
   */
  static void check(byte[] text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE); // As in Boot.
    UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(text));
    new YamlExpansion(new Yaml(options).parse(reader).iterator()).checkDocuments();
  }

  private void checkDocuments() {
    Size all = new Size();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent root) {
        anchors.clear();
        all.add(measure(root, 0), 0);
        checkCharacters(all, root);
      }
    }
  }

  private Size measure(NodeEvent start, int level) {
    Size size = start instanceof AliasEvent alias ? repeat(alias) : new Size();
    if (level + size.levels > LEVELS_MAX) {
      throw refusal(start, "it has more than %,d levels", LEVELS_MAX);
    }
    if (start instanceof AliasEvent) {
      return size;
    }
    if (start.getAnchor() != null) {
      anchors.put(start.getAnchor(), size);
    }
    if (start instanceof ScalarEvent scalar) {
      size.characters = scalar.getValue().length();
    } else {
      addChildren(size, start instanceof MappingStartEvent, level + 1);
    }
    size.isComplete = true;
    return size;
  }

  private void addChildren(Size parent, boolean hasKeys, int level) {
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      Size first = measure((NodeEvent) next, level);
      if (hasKeys) {
        parent.levels = Math.max(parent.levels, first.levels + 1);
        parent.add(measure((NodeEvent) events.next(), level), first.characters + 1);
      } else {
        parent.add(first, INDEX_CHARACTERS);
      }
      checkCharacters(parent, next);
    }
  }

  private Size repeat(AliasEvent alias) {
    Size size = anchors.get(alias.getAnchor());
    if (size == null) {
      return new Size(); // The loader reports it.
    }
    if (!size.isComplete) {
      throw refusal(alias, "an alias is inside its own anchor");
    }
    repeatedValues += size.values;
    if (repeatedValues > REPEATED_VALUES_MAX) {
      throw refusal(alias, "its aliases repeat more than %,d values", REPEATED_VALUES_MAX);
    }
    return size;
  }

  private static void checkCharacters(Size size, Event at) {
    if (size.characters > CHARACTERS_MAX) {
      throw refusal(at, "its properties have more than %,d characters", CHARACTERS_MAX);
    }
  }

  private static IllegalArgumentException refusal(Event at, String problem, int limit) {
    return refusal(at, String.format(Locale.ROOT, problem, limit));
  }

  private static IllegalArgumentException refusal(Event at, String problem) {
    return new IllegalArgumentException(
        problem + " (line " + (at.getStartMark().getLine() + 1) + ")");
  }
}
