package io.cornerstone.client.internal.transport;

import io.cornerstone.internal.text.TokenText;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Determines the lifetime of a token. A JSON web token contains its end by the server's wall clock.
 * Other tokens are opaque, and their lifetime must be configured.
 */
final class TokenLifetime {
  private static final Pattern EXPIRES = Pattern.compile("\"exp\"\\s*:\\s*(\\d{1,12})");

  private TokenLifetime() {}

  /**
   * Returns the lifetime of a new token; empty if it is unknown.
   *
   * @param configured the configured lifetime, which takes precedence; null for none
   * @param wallMillis the local wall-clock time. If the token's end is already past, the clocks
   *     differ and the lifetime is unknown
   */
  static OptionalLong nanos(String token, @Nullable Duration configured, long wallMillis) {
    if (configured != null) {
      return OptionalLong.of(configured.toNanos());
    }
    OptionalLong expires = expiresAtSeconds(token);
    if (expires.isEmpty()) {
      return OptionalLong.empty();
    }
    long millis = TimeUnit.SECONDS.toMillis(expires.getAsLong()) - wallMillis;
    return millis > 0
        ? OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(millis))
        : OptionalLong.empty();
  }

  private static OptionalLong expiresAtSeconds(String token) {
    Matcher matcher = EXPIRES.matcher(TokenText.claims(token).orElse(""));
    return matcher.find()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }
}
