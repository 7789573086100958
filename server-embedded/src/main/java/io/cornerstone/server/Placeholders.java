package io.cornerstone.server;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes a secret that is the placeholder of a variable. Spring and Kubernetes pass such a text
 * on if the variable is not set, and anybody can guess it. No message quotes the secret.
 */
final class Placeholders {
  private static final Pattern BRACKETED = Pattern.compile("\\$\\{.*}|\\$\\(.*\\)", Pattern.DOTALL);
  private static final Pattern BARE = Pattern.compile("\\$[A-Z_][A-Z0-9_]*");

  private Placeholders() {}

  static boolean isPlaceholder(String secret) {
    return BRACKETED.matcher(secret.strip()).matches();
  }

  /**
   * Returns the secret.
   *
   * @throws IllegalArgumentException if it is a placeholder
   */
  static String refuse(String secret) {
    if (isPlaceholder(secret)) {
      throw new IllegalArgumentException(
          "the shared secret is the placeholder of a variable that is not set, so anybody could"
              + " guess it; set the variable to the output of: openssl rand -hex 16");
    }
    return secret;
  }

  /**
   * Returns a warning if the secret is a placeholder, or may be or contain one.
   *
   * @param role {@code shared} or {@code accepted}
   */
  static Optional<String> warning(String role, String secret) {
    if (isPlaceholder(secret)) {
      return Optional.of(
          "the %s secret is the placeholder of a variable that is not set, so it counts as none;"
                  .formatted(role)
              + " set the variable, or remove the setting");
    } else if (BRACKETED.matcher(secret).find() || BARE.matcher(secret.strip()).matches()) {
      return Optional.of(
          "the %s secret seems to have the placeholder of a variable that is not set;"
                  .formatted(role)
              + " if so, anybody can guess that part, and you must change the secret");
    }
    return Optional.empty();
  }
}
