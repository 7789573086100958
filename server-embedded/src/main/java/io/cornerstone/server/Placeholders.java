package io.cornerstone.server;

import java.util.regex.Pattern;

/**
 * Recognizes a secret that is or contains the placeholder of a variable. Spring and Kubernetes pass
 * such a text on if they do not expand it, and anybody can guess it. No message quotes the secret.
 */
final class Placeholders {
  private static final Pattern BRACKETED = Pattern.compile("\\$\\{.*}|\\$\\(.*\\)", Pattern.DOTALL);
  private static final Pattern BARE = Pattern.compile("\\$[A-Z_][A-Z0-9_]*");

  /** Narrower than {@link #BRACKETED}, since a random password can have a dollar and brackets. */
  private static final Pattern PART = Pattern.compile("\\$\\{[\\w ./:-]+}|\\$\\([\\w ./:-]+\\)");

  private Placeholders() {}

  static boolean isPlaceholder(String secret) {
    final String text = secret.strip();
    return BRACKETED.matcher(text).matches()
        || BARE.matcher(text).matches()
        || PART.matcher(text).find();
  }

  /**
   * Returns the secret.
   *
   * @throws IllegalArgumentException if it is a placeholder
   */
  static String refuse(String secret) {
    if (isPlaceholder(secret)) {
      throw new IllegalArgumentException(
          "the shared secret has the placeholder of a variable that is not set or not expanded,"
              + " so anybody could guess it; use the output of: openssl rand -hex 16");
    }
    return secret;
  }
}
