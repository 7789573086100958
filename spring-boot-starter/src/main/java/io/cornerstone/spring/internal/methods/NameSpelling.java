package io.cornerstone.spring.internal.methods;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.DefaultParameterNameDiscoverer;

/**
 * Corrects a name in which an argument or a property has the syntax of another library. Such text
 * is a valid name too, so it counts only if it refers to something: {@code order#123} and the hash
 * tag in {@code {user}:cart} stay as they are.
 *
 * @param arguments the names of the method's parameters; null if the class file has none
 * @param takesExpressions whether any {@code #word} is suspect, since it can be a misspelled
 *     argument
 */
record NameSpelling(
    boolean takesExpressions,
    int argumentCount,
    @Nullable List<String> arguments,
    Predicate<String> isProperty) {
  private static final String WORD = "[\\p{L}_][\\p{L}\\d_]*";

  /** As in {@code order.lines[0].id()}. */
  private static final String PATH = WORD + "(?:\\??\\." + WORD + "(?:\\(\\))?|\\[\\d+])*";

  /** Literal text, as in {@code #{'{id}'}}. A quote in it is doubled. */
  private static final Pattern QUOTED = Pattern.compile("#\\{'((?:[^']++|'')*+)'}");

  private static final Pattern SUSPECT =
      Pattern.compile(
          String.join(
              "|",
              "(?<quoted>" + QUOTED + ")",
              "#\\{(?<expression>(?:[^{}]|\\{[^{}]*})*)}",
              "\\{+(?<braced>[^{}]*)}+",
              "#(?<hashed>" + PATH + ")",
              "\\$(?<dollar>" + PATH + ")",
              "%[sd](?!\\p{Alnum})"));

  private static final Pattern IS_PATH = Pattern.compile("(" + WORD + ")(?:[.?\\[].*)?");

  static NameSpelling of(Method method, boolean takesExpressions, Predicate<String> isProperty) {
    var names = new DefaultParameterNameDiscoverer().getParameterNames(method);
    return new NameSpelling(
        takesExpressions,
        method.getParameterCount(),
        names == null ? null : List.of(names),
        isProperty);
  }

  /** The name that was probably meant; the same text if nothing in it is suspect. */
  String correct(String name) {
    return replaceSuspects(name, (found, meant) -> meant);
  }

  /** A spelling that has the same value as this name, and in which nothing is suspect. */
  String literal(String name) {
    return replaceSuspects(
        name,
        (found, meant) -> {
          String field = found.group("expression");
          return field == null ? quote(found.group()) : expression("root." + field.trim());
        });
  }

  private String replaceSuspects(String name, BiFunction<Matcher, String, String> replacement) {
    Matcher found = SUSPECT.matcher(name);
    AtomicInteger position = new AtomicInteger();
    return found.replaceAll(match ->
        Matcher.quoteReplacement(
            meant(name, found, position)
                .map(meant -> replacement.apply(found, meant))
                .orElse(match.group())));
  }

  static String quote(String text) {
    return "#{'" + text.replace("'", "''") + "'}";
  }

  /** Replaces each quoted part by its text, as the expression language does. */
  static String unquote(String name) {
    return QUOTED
        .matcher(name)
        .replaceAll(quoted -> Matcher.quoteReplacement(quoted.group(1).replace("''", "'")));
  }

  /** Whether a name has an expression other than quoted text. */
  static boolean hasExpression(String name) {
    return QUOTED.matcher(name).replaceAll(" ").contains("#{");
  }

  /**
   * @param position of the argument that the next placeholder without a name stands for
   */
  private Optional<String> meant(String name, Matcher found, AtomicInteger position) {
    String text;
    if (found.group("quoted") != null) {
      return Optional.empty();
    } else if ((text = found.group("expression")) != null) {
      // Without #, a word is a field of the bean.
      return arguments == null ? Optional.empty() : argument(text.trim());
    } else if ((text = found.group("braced")) != null) {
      return braced(text.trim(), position);
    } else if ((text = found.group("hashed")) != null) {
      boolean beginsWord =
          found.start() == 0 || !Character.isLetterOrDigit(name.charAt(found.start() - 1));
      if (takesExpressions && beginsWord && argumentCount > 0) {
        return Optional.of(expression(text));
      }
      return takesExpressions || arguments != null ? argument(text) : Optional.empty();
    } else if ((text = found.group("dollar")) != null) {
      return propertyOrArgument(text);
    }
    return atPosition(position.getAndIncrement());
  }

  private Optional<String> braced(String text, AtomicInteger position) {
    if (text.isEmpty()) {
      return atPosition(position.getAndIncrement());
    } else if (text.matches("\\d")) {
      return atPosition(Integer.parseInt(text));
    }
    return text.matches("#" + WORD + ".*")
        ? Optional.of("#{" + text + "}")
        : propertyOrArgument(text);
  }

  /** A single word would also match variables of the environment, such as {@code USER}. */
  private Optional<String> propertyOrArgument(String text) {
    return text.contains(".") && isProperty.test(text)
        ? Optional.of("${" + text + "}")
        : argument(text);
  }

  private Optional<String> argument(String path) {
    Matcher parts = IS_PATH.matcher(path);
    return parts.matches() && isArgument(parts.group(1))
        ? Optional.of(expression(path))
        : Optional.empty();
  }

  private boolean isArgument(String word) {
    return argumentCount > 0
        && (arguments == null || arguments.contains(word) || word.matches("[pa]\\d"));
  }

  private Optional<String> atPosition(int index) {
    return index < argumentCount ? Optional.of(expression("p" + index)) : Optional.empty();
  }

  private static String expression(String path) {
    return "#{#" + path + "}";
  }
}
