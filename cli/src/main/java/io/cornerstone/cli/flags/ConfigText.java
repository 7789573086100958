package io.cornerstone.cli.flags;

import io.cornerstone.internal.text.GoDuration;
import io.cornerstone.internal.yaml.Yaml;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Parses a configuration file as YAML and converts its values to the text form of flags. Values are
 * typed by the rules of YAML 1.1, as in etcd: {@code yes} is a boolean, and a bare duration is in
 * nanoseconds. A scalar that these rules refuse is passed on as written, for the flag to parse.
 */
final class ConfigText {
  private static final Set<String> TRUE = Set.of("y", "yes", "true", "on");
  private static final Set<String> FALSE = Set.of("n", "no", "false", "off");
  private static final Pattern FRACTION =
      Pattern.compile("[-+]?[0-9][0-9_]*(\\.[0-9_]*)?([eE][-+]?[0-9]{1,3})?");

  private ConfigText() {}

  /**
   * Returns the first document; empty if there is none.
   *
   * @throws IllegalArgumentException if the text is not YAML or its top level is not a mapping
   */
  static Optional<MappingNode> document(String text) {
    List<Node> documents = Yaml.documents(text);
    if (documents.isEmpty() || Yaml.isNull(documents.get(0))) {
      return Optional.empty();
    }
    if (documents.get(0) instanceof MappingNode mapping) {
      return Optional.of(mapping);
    }
    throw new IllegalArgumentException("must consist of keys and values");
  }

  /** Returns the line of a node, for messages. */
  static String place(Node node) {
    return node.getStartMark().map(at -> " (line " + (at.getLine() + 1) + ")").orElse("");
  }

  /**
   * Converts a value to the text that the flag would have on the command line.
   *
   * @throws BadUsageException if the value has another type
   */
  static String flagText(FlagType.Form form, Node value, String source) {
    return switch (form) {
      case TEXT -> text(value, source);
      case NUMBER ->
          number(value, source).orElseGet(() -> written(value, source, "a whole number"));
      case NANOSECONDS ->
          number(value, source)
              .map(nanos -> nanos + "ns")
              .orElseGet(() -> written(value, source, "a duration"));
      case SWITCH -> onOff(value).orElseGet(() -> written(value, source, "true or false"));
      case LIST -> list(value, source, ",");
      case LINES -> isEmptyText(value) ? "" : list(value, source, "\n");
    };
  }

  /**
   * Older versions of etcd ignore the clients' {@code allowed-cn}, so files for members without TLS
   * have it with an empty text. It counts as a list with one empty entry.
   */
  static boolean isEmptyText(Node value) {
    return value instanceof ScalarNode scalar && scalar.getValue().isEmpty();
  }

  static boolean isEmptyOrFalse(Node value) {
    if (value instanceof ScalarNode scalar) {
      return isEmptyOrFalse(scalar.getValue());
    }
    return value instanceof CollectionNode<?> collection && collection.getValue().isEmpty();
  }

  static boolean isEmptyOrFalse(String text) {
    return text.isEmpty() || isOneOf(FALSE, text);
  }

  private static String text(Node value, String source) {
    if (value instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw bad(source, "must be a text");
  }

  /** Refuses an empty text: a template that lacks a value must not turn a check off. */
  private static String written(Node value, String source, String expected) {
    if (value instanceof ScalarNode scalar && !scalar.getValue().isEmpty()) {
      return scalar.getValue();
    }
    throw bad(source, "must be " + expected);
  }

  private static Optional<String> number(Node value, String source) {
    if (value instanceof ScalarNode scalar && scalar.getValue().length() > GoDuration.LENGTH_MAX) {
      throw bad(source, "has more than " + GoDuration.LENGTH_MAX + " characters");
    }
    try {
      return unquoted(value).filter(ConfigText::isNumber).map(ConfigText::decimal);
    } catch (ArithmeticException | NumberFormatException e) {
      return Optional.empty(); // A fraction or an overflow, which the flag refuses too.
    }
  }

  private static String decimal(String number) {
    return Long.toString(
        GoNumber.is(number)
            ? GoNumber.parse(number)
            : new BigDecimal(number.replace("_", "")).longValueExact());
  }

  private static Optional<String> onOff(Node value) {
    return unquoted(value)
        .filter(ConfigText::isSwitch)
        .map(word -> Boolean.toString(isOneOf(TRUE, word)));
  }

  private static Optional<String> unquoted(Node value) {
    return value instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.PLAIN
        ? Optional.of(scalar.getValue())
        : Optional.empty();
  }

  private static String list(Node value, String source, String separator) {
    if (!(value instanceof SequenceNode sequence)) {
      return written(value, source, "a list").replace(",", separator);
    }
    List<String> texts = new ArrayList<>();
    for (Node element : sequence.getValue()) {
      texts.add(text(element, source));
    }
    return String.join(separator, texts);
  }

  private static boolean isSwitch(String text) {
    return isOneOf(TRUE, text) || isOneOf(FALSE, text);
  }

  /** Matches lower case, upper case and capitalized words, such as yes, YES and Yes. */
  private static boolean isOneOf(Set<String> words, String text) {
    String small = text.toLowerCase(Locale.ROOT);
    String rest = text.isEmpty() ? "" : text.substring(1);
    return words.contains(small)
        && (text.equals(small)
            || rest.equals(small.substring(1))
            || text.equals(small.toUpperCase(Locale.ROOT)));
  }

  private static boolean isNumber(String text) {
    return GoNumber.is(text) || FRACTION.matcher(text).matches();
  }

  private static BadUsageException bad(String source, String rule) {
    return new BadUsageException("invalid value for " + source + ": " + rule);
  }
}
