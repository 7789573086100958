package io.cornerstone.internal.yaml;

import io.cornerstone.internal.text.MarkdownFence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Parses YAML and JSON into nodes whose scalars are all text.
 *
 * <p>Errors are {@link IllegalArgumentException}s with a position and without a cause: the messages
 * of the library quote the text, which may be a password.
 */
public final class Yaml {
  private static final int DEPTH_MAX = 20;
  private static final int REPEATED_CHARACTERS_MAX = 1_000_000;
  private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");

  /** After a key or a dash, as text from a web page has it. It looks like a space, but is none. */
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^ *([\\w-]+:|-)\u00A0");

  private static final String PASTED = "a no-break space in place of a space";

  private Yaml() {}

  /** Returns the documents of a text. */
  public static List<Node> documents(String text) {
    try {
      return compose(text);
    } catch (IllegalArgumentException e) {
      if (text.indexOf('\t') < 0) {
        throw e;
      }
      return compose(Tabs.toSpaces(text));
    }
  }

  /** The library fails if its buffer ends within an emoji, so the buffer holds the whole text. */
  static LoadSettings settings(String text) {
    return LoadSettings.builder()
        .setSchema(new FailsafeSchema())
        .setBufferSize(text.length() + 1)
        .build();
  }

  /** The library's module does not export its shorter calls, {@code Parse} and {@code Compose}. */
  private static Parser parser(String text) {
    final LoadSettings settings = settings(text);
    return new ParserImpl(settings, new StreamReader(settings, text));
  }

  private static List<Node> compose(String text) {
    try {
      checkSize(text);
      final List<Node> documents = new ArrayList<>();
      new BlockEndComposer(text, parser(text)).forEachRemaining(documents::add);
      return documents;
    } catch (YamlEngineException | NumberFormatException e) {
      throw malformed(text, e); // The latter is thrown for some escapes.
    }
  }

  /**
   * Limits the nesting, since the composer recurses once per level, and the text that aliases
   * repeat, since a list becomes one text.
   */
  private static void checkSize(String text) {
    record Open(Optional<Anchor> anchor, long charactersBefore) {}
    final Deque<Open> open = new ArrayDeque<>();
    final Map<Anchor, Long> sizes = new HashMap<>();
    long characters = 0;
    long repeated = 0;
    for (Parser parser = parser(text); parser.hasNext(); ) {
      final Event event = parser.next();
      if (event instanceof AliasEvent alias) {
        final long size = sizes.getOrDefault(alias.getAlias(), 0L);
        characters += size;
        repeated += size;
        if (repeated > REPEATED_CHARACTERS_MAX) {
          throw error("aliases repeat more than 1,000,000 characters", event.getStartMark());
        }
      } else if (event instanceof ScalarEvent scalar) {
        final long size = scalar.getValue().length() + 1L; // With a separator.
        characters += size;
        scalar.getAnchor().ifPresent(anchor -> sizes.put(anchor, size));
      } else if (event instanceof CollectionStartEvent start) {
        open.push(new Open(start.getAnchor(), characters));
        if (open.size() > DEPTH_MAX) {
          throw error("nested too deep", event.getStartMark());
        }
      } else if (event instanceof CollectionEndEvent) {
        final Open ended = open.pop();
        final long size = characters - ended.charactersBefore();
        // A node inside it may have taken the name of the anchor; it is never the larger one.
        ended.anchor().ifPresent(anchor -> sizes.put(anchor, size));
      }
    }
  }

  static IllegalArgumentException malformed(String text, RuntimeException failure) {
    if (failure instanceof ReaderException reader) {
      final int at = Math.max(0, text.indexOf(reader.getCodePoint()));
      return error("a control character", text, at);
    }
    if (!(failure instanceof MarkedYamlEngineException marked)) {
      return error("invalid YAML", Optional.empty());
    }
    final Matcher pasted = NO_BREAK_SPACE.matcher(text);
    if (pasted.find()) {
      return error(PASTED, text, pasted.end() - 1);
    }
    final int fence = firstFence(text.lines().toList());
    if (fence >= 0) {
      return error(MarkdownFence.PROBLEM, fence, 0);
    }
    // For a line without a colon or an open quote, the problem shows only further down.
    final boolean isEarlier =
        String.valueOf(marked.getContext()).matches("while scanning a (simple key|quoted scalar)");
    return error("invalid YAML", isEarlier ? marked.getContextMark() : marked.getProblemMark());
  }

  /** Returns the index of the line, or -1. An indented line below a key can be part of a value. */
  private static int firstFence(List<String> lines) {
    boolean isFirst = true;
    for (int i = 0; i < lines.size(); i++) {
      final String line = lines.get(i);
      if (MarkdownFence.is(line) && (isFirst || !line.startsWith(" "))) {
        return i;
      }
      isFirst &= line.isBlank();
    }
    return -1;
  }

  /** Returns an error at an index of the text. */
  static IllegalArgumentException error(String problem, String text, int index) {
    final long line = text.chars().limit(index).filter(c -> c == '\n').count();
    return error(problem, line, index - text.lastIndexOf('\n', index - 1) - 1);
  }

  /** Returns an error at the position of a node. */
  public static IllegalArgumentException error(String problem, Node node) {
    return error(problem, node.getStartMark());
  }

  private static IllegalArgumentException error(String problem, Optional<Mark> mark) {
    return mark.map(at -> error(problem, at.getLine(), at.getColumn()))
        .orElseGet(() -> new IllegalArgumentException(problem));
  }

  private static IllegalArgumentException error(String problem, long line, int column) {
    return new IllegalArgumentException(
        problem + " at line " + (line + 1) + ", column " + (column + 1));
  }

  /** Whether a node is one of YAML's ways to write "no value". */
  public static boolean isNull(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && NULL.contains(scalar.getValue());
  }

  /**
   * Returns the key of an entry for a message. If the space after a colon is missing, the value is
   * part of the key, and is left out.
   */
  public static String printable(String key) {
    return key.replaceFirst("(?s)([:=]).+", "$1...");
  }

  /**
   * Returns the entries of a mapping: first those of its merge keys ({@code <<}), then its own. Own
   * entries replace merged ones, and earlier merged mappings replace later ones.
   */
  public static List<NodeTuple> entries(MappingNode mapping) {
    final List<NodeTuple> entries = new ArrayList<>();
    collect(mapping, entries, new HashSet<>(), Collections.newSetFromMap(new IdentityHashMap<>()));
    return entries;
  }

  /** Visits each mapping once, which also ends a mapping that merges itself. */
  private static void collect(Node node, List<NodeTuple> into, Set<String> taken, Set<Node> seen) {
    if (!(node instanceof MappingNode mapping)) {
      throw error("the value of << must be a mapping or a list of mappings", node);
    }
    if (!seen.add(mapping)) {
      return;
    }
    final List<NodeTuple> own = new ArrayList<>();
    final List<Node> merged = new ArrayList<>();
    for (NodeTuple entry : mapping.getValue()) {
      final Node value = entry.getValueNode();
      if (key(entry).equals("<<")) {
        merged.addAll(value instanceof SequenceNode list ? list.getValue() : List.of(value));
      } else if (!taken.contains(key(entry))) {
        own.add(entry);
      }
    }
    own.forEach(entry -> taken.add(key(entry)));
    into.addAll(0, own);
    merged.forEach(other -> collect(other, into, taken, seen));
  }

  /**
   * Returns the key of an entry; empty if it is not a text.
   *
   * @throws IllegalArgumentException if it is indented by characters that only look like spaces,
   *     which would move it out of its section unnoticed
   */
  public static String key(NodeTuple entry) {
    final String key = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
    if (key.startsWith("\u00A0")) {
      throw error(PASTED, entry.getKeyNode());
    }
    return key;
  }
}
