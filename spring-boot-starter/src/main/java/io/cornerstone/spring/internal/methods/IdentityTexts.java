package io.cornerstone.spring.internal.methods;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Finds the text of {@link Object#toString}, such as {@code shop.Account@1b6d3586}, in the name of
 * a lock. Equal objects have different such texts. This class searches the text and not the value,
 * since a concatenation, a collection or a record can bring in any object.
 */
final class IdentityTexts {
  /** Only one hash code in 30,000 has fewer than five digits, but many mail addresses do. */
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "(?:(?<array>\\[(?:[ZBCSIJFD]|L[\\w.$]++;))|(?<![\\w.$])(?<type>[\\w.$]{1,300}+))@[0-9a-f]{5,8}\\b",
          Pattern.UNICODE_CHARACTER_CLASS);

  private IdentityTexts() {}

  /**
   * Returns the name of the class whose identity is in a text. Text that the caller has passed as a
   * string is data, whatever it looks like.
   */
  static Optional<String> find(
      String text, @Nullable Object[] arguments, @Nullable ClassLoader loader) {
    if (text.indexOf('@') < 0) {
      return Optional.empty();
    }
    for (Object argument : arguments) {
      if (argument != null && text.contains(ObjectUtils.identityToString(argument))) {
        return Optional.of(argument.getClass().getName());
      }
    }
    for (Matcher found = CANDIDATE.matcher(text); found.find(); ) {
      if (!isPassedAsString(found.group(), arguments)) {
        String array = found.group("array");
        Optional<String> type =
            array != null ? Optional.of(array) : classAtEndOf(found.group("type"), loader);
        if (type.isPresent()) {
          return type;
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isPassedAsString(String text, @Nullable Object[] arguments) {
    return Arrays.stream(arguments)
        .anyMatch(argument -> argument instanceof String string && string.contains(text));
  }

  /** Other text can stand before the name of the class, as in {@code accounts.shop.Account}. */
  private static Optional<String> classAtEndOf(String words, @Nullable ClassLoader loader) {
    // A loader keeps each name that it has failed to load, and these names come from data.
    if (!new ClassPathResource(words.replace('.', '/') + ".class", loader).exists()) {
      int dot = words.indexOf('.');
      return dot < 0 ? Optional.empty() : classAtEndOf(words.substring(dot + 1), loader);
    }
    try {
      Class<?> type = Class.forName(words, false, loader);
      return hasIdentityHash(type) ? Optional.of(words) : Optional.empty();
    } catch (ClassNotFoundException | LinkageError noClass) {
      return Optional.empty();
    }
  }

  private static boolean hasIdentityHash(Class<?> type) {
    return !type.isInterface()
        && ClassUtils.getMethod(type, "hashCode").getDeclaringClass() == Object.class;
  }
}
