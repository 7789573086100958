package io.cornerstone.cli.flags;

import io.cornerstone.internal.yaml.Yaml;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Parses a configuration file as YAML and converts its values to the text form of flags. Values are
 * typed by the rules of YAML 1.1, as in etcd: {@code yes} is a boolean, and a name that looks like
 * a number must be quoted.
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
      case NUMBER -> number(value, source, "must be a whole number");
      case NANOSECONDS -> number(value, source, "must be a whole number of nanoseconds") + "ns";
      case SWITCH -> onOff(value, source);
      case LIST -> list(value, source);
    };
  }

  private static String text(Node value, String source) {
    if (!(value instanceof ScalarNode scalar)) {
      throw bad(source, "must be a text");
    }
    String text = scalar.getValue();
    if (scalar.getScalarStyle() == ScalarStyle.PLAIN && (isSwitch(text) || isNumber(text))) {
      String shown = source.contains("password") ? "it" : text;
      throw bad(source, "must be a text: put " + shown + " in quotes");
    }
    return text;
  }

  private static String number(Node value, String source, String rule) {
    if (value instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.PLAIN) {
      String text = scalar.getValue();
      try {
        if (GoNumber.is(text)) {
          return Long.toString(GoNumber.parse(text));
        }
        if (FRACTION.matcher(text).matches()) {
          return Long.toString(new BigDecimal(text.replace("_", "")).longValueExact());
        }
      } catch (ArithmeticException | NumberFormatException e) {
        throw bad(source, rule);
      }
    }
    throw bad(source, rule + quotes(value));
  }

  private static String onOff(Node value, String source) {
    if (value instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && isSwitch(scalar.getValue())) {
      return Boolean.toString(isOneOf(TRUE, scalar.getValue()));
    }
    throw bad(source, "must be true or false" + quotes(value));
  }

  private static String quotes(Node value) {
    boolean isQuoted =
        value instanceof ScalarNode scalar && scalar.getScalarStyle() != ScalarStyle.PLAIN;
    return isQuoted ? ", without quotes" : "";
  }

  private static String list(Node value, String source) {
    if (!(value instanceof SequenceNode sequence)) {
      throw bad(source, "must be a list");
    }
    List<String> texts = new ArrayList<>();
    for (Node element : sequence.getValue()) {
      texts.add(text(element, source));
    }
    return String.join(",", texts);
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
