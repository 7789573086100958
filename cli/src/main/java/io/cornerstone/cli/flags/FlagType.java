package io.cornerstone.cli.flags;

import io.cornerstone.internal.text.GoDuration;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The type of a flag's value.
 *
 * @param parser parses a value, or throws {@link BadValueException}
 * @param form how a configuration file represents the value
 */
public record FlagType<T>(Parser<T> parser, Form form) {
  public static final FlagType<String> TEXT = new FlagType<>(text -> text, Form.TEXT);
  public static final FlagType<Boolean> SWITCH = new FlagType<>(FlagType::parseSwitch, Form.SWITCH);

  /** Any value, or none. */
  public static final FlagType<String> ANYTHING = new FlagType<>(text -> text, Form.SWITCH);

  public static final FlagType<List<URI>> URLS = new FlagType<>(UrlParser::parseList, Form.TEXT);
  public static final FlagType<List<URI>> LISTEN_URLS =
      new FlagType<>(UrlParser::parseListenList, Form.TEXT);

  /** As {@link #URLS}; also accepts socket files. */
  public static final FlagType<List<URI>> CLIENT_URLS =
      new FlagType<>(UrlParser::parseClientList, Form.TEXT);

  public static final FlagType<List<URI>> CLIENT_LISTEN_URLS =
      new FlagType<>(UrlParser::parseClientListenList, Form.TEXT);

  /** As {@link #CLIENT_LISTEN_URLS}; may be empty. */
  public static final FlagType<List<URI>> EXTRA_LISTEN_URLS =
      new FlagType<>(
          text -> text.isBlank() ? List.of() : UrlParser.parseClientListenList(text), Form.TEXT);

  public static final FlagType<Map<String, List<URI>>> MEMBERS =
      new FlagType<>(FlagType::parseMembers, Form.TEXT);

  /** Words separated by commas, without duplicates; a single string in a configuration file. */
  public static final FlagType<Set<String>> WORDS = new FlagType<>(FlagType::parseWords, Form.TEXT);

  /** As {@link #WORDS}, but a list in a configuration file. */
  public static final FlagType<Set<String>> LIST = new FlagType<>(FlagType::parseWords, Form.LIST);

  /** As {@link #LIST}, but with one entry in each line, so that an entry may have commas. */
  static final FlagType<Set<String>> LINES = new FlagType<>(text -> split(text, "\n"), Form.LINES);

  /** How a configuration file represents a value. */
  public enum Form {
    TEXT,
    NUMBER,
    SWITCH,
    NANOSECONDS,
    LIST,
    LINES
  }

  /** Parses a value, or throws {@link BadValueException}. */
  @FunctionalInterface
  public interface Parser<T> {
    T parse(String text);
  }

  /** Thrown for an invalid value; the message says what is allowed. */
  public static final class BadValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isOfType;

    /** For text that is not of the flag's type. */
    public BadValueException(String message) {
      this(message, false);
    }

    private BadValueException(String message, boolean isOfType) {
      super(message);
      this.isOfType = isOfType;
    }

    /** For a value of the right type that is not allowed. */
    static BadValueException notAllowed(String message) {
      return new BadValueException(message, true);
    }

    boolean isOfType() {
      return isOfType;
    }
  }

  /** Whether the flag without a value means {@code true}. */
  boolean isSwitch() {
    return form == Form.SWITCH;
  }

  /** A string that is not blank. */
  public static FlagType<String> nonEmpty() {
    return new FlagType<>(
        text -> {
          if (text.isBlank()) {
            throw BadValueException.notAllowed("must not be empty");
          }
          return text;
        },
        Form.TEXT);
  }

  /**
   * A whole number from {@code min} to {@code max}, both inclusive; {@code unit} is used in error
   * messages.
   */
  public static FlagType<Long> number(long min, long max, String unit) {
    return new FlagType<>(text -> parseNumber(text, min, max, unit), Form.NUMBER);
  }

  /** A duration that is not negative, such as {@code 1h30m}. */
  public static FlagType<Duration> duration() {
    return new FlagType<>(
        text ->
            GoDuration.parse(text)
                .filter(length -> !length.isNegative())
                .orElseThrow(() ->
                    new BadValueException(
                        "must be a duration like 1h30m, 5m or 10s" + GoDuration.limitHint(text))),
        Form.NANOSECONDS);
  }

  /** One of {@code words}, in any case; any other value counts as the wrong type. */
  public static FlagType<String> choice(String... words) {
    return choice(BadValueException::new, words);
  }

  /** One of {@code words}, in any case; any other value is not allowed. */
  public static FlagType<String> setting(String... words) {
    return choice(BadValueException::notAllowed, words);
  }

  private static FlagType<String> choice(
      Function<String, BadValueException> failure, String... words) {
    List<String> allowed = List.of(words);
    return new FlagType<>(
        text ->
            allowed.stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> failure.apply("must be one of " + String.join(", ", allowed))),
        Form.TEXT);
  }

  private static long parseNumber(String text, long min, long max, String unit) {
    String bounds = (min == Long.MIN_VALUE ? "" : ", at least " + min) + upperBound(max);
    String message = "must be a whole number of " + unit + bounds;
    long value;
    try {
      value = GoNumber.parse(text);
    } catch (NumberFormatException e) {
      throw new BadValueException(message);
    }
    if (value < min || value > max) {
      boolean isUnsigned = min >= 0;
      throw isUnsigned && value < 0
          ? new BadValueException(message)
          : BadValueException.notAllowed(message);
    }
    return value;
  }

  private static String upperBound(long max) {
    return max == Long.MAX_VALUE ? "" : ", at most " + max;
  }

  private static Boolean parseSwitch(String text) {
    return switch (text) {
      case "1", "t", "T", "true", "TRUE", "True" -> true;
      case "0", "f", "F", "false", "FALSE", "False" -> false;
      default -> throw new BadValueException("must be true or false");
    };
  }

  /**
   * Reports every error as a value that is not allowed: to etcd's command line the flag is a plain
   * string, which is checked later.
   */
  private static Map<String, List<URI>> parseMembers(String text) {
    try {
      return UrlParser.parseMembers(text);
    } catch (BadValueException e) {
      throw BadValueException.notAllowed(String.valueOf(e.getMessage()));
    }
  }

  private static Set<String> parseWords(String text) {
    return split(text, ",");
  }

  private static Set<String> split(String text, String separator) {
    Set<String> words = new LinkedHashSet<>();
    for (String word : text.split(separator, -1)) {
      if (!word.isBlank()) {
        words.add(word.strip());
      }
    }
    return words;
  }
}
