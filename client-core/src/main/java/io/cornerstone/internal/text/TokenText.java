package io.cornerstone.internal.text;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads tokens that the user provides. No message contains one. */
public final class TokenText {
  private static final Pattern SCHEME = Pattern.compile("^Bearer +");
  private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

  /** Header and claims of a JSON web token start with a brace and a quote, in base64. */
  private static final Pattern JWT = Pattern.compile("eyJ[\\w-]{8,}+\\.eyJ[\\w.-]{8,}+");

  private TokenText() {}

  /**
   * Removes spaces, line ends and quotes around a token, and the scheme of an HTTP header.
   *
   * @throws IllegalArgumentException if no header can carry the rest
   */
  public static String parse(String text) {
    String token = SCHEME.matcher(Typed.value(text)).replaceFirst("");
    if (!PRINTABLE.matcher(token).matches()) {
      throw new IllegalArgumentException(
          token.isEmpty()
              ? "the token is empty"
              : "the token contains a space, a line break or a character outside of ASCII");
    }
    return token;
  }

  /** Hides the JSON web tokens in a message that may quote input. */
  public static String hide(String message) {
    return JWT.matcher(message).replaceAll("***");
  }

  /** The claims of a JSON web token, as JSON and not verified; empty for other tokens. */
  public static Optional<String> claims(String token) {
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Has three parts but is not a JWT.
    }
  }
}
