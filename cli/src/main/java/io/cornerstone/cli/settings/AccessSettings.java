package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.GoDuration;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.JwtConfig;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Converts the flags for access control. {@code --auth-token} contains a type and its options:
 * {@code jwt,sign-method=RS256,priv-key=file}.
 */
public final class AccessSettings {
  private static final String SIGN_METHOD = "sign-method";
  private static final String PRIVATE_KEY = "priv-key";
  private static final String PUBLIC_KEY = "pub-key";
  private static final String TTL = "ttl";
  private static final Set<String> OPTIONS = Set.of(SIGN_METHOD, PRIVATE_KEY, PUBLIC_KEY, TTL);
  private static final Duration TTL_MAX = Duration.ofDays(36_500);

  private AccessSettings() {}

  /**
   * @throws BadUsageException if the options of the tokens are malformed
   */
  static AccessConfig of(FlagValues values) {
    final AccessConfig access =
        AccessConfig.DEFAULT.withBcryptCost(Math.toIntExact(values.get(SecurityFlags.BCRYPT_COST)));
    final String text = values.get(SecurityFlags.AUTH_TOKEN);
    final Map<String, String> options = options(text);
    return switch (type(text)) {
      case "" -> access.withoutTokens();
      case "simple" -> access.withSimpleTokens(simpleTtl(values));
      case "jwt" -> access.withJwt(jwt(options));
      default -> throw invalid("unknown type \"" + type(text) + "\"");
    };
  }

  /** Returns messages about options without effect, to be logged at the start. */
  public static List<String> warnings(FlagValues values) {
    final String text = values.get(SecurityFlags.AUTH_TOKEN);
    final Set<String> unknown = options(text).keySet();
    unknown.removeAll(OPTIONS);
    final List<String> warnings = new ArrayList<>();
    if (type(text).equals("jwt") && !unknown.isEmpty()) {
      warnings.add("unknown JWT options: " + String.join(", ", unknown));
    }
    return warnings;
  }

  private static String type(String text) {
    return text.split(",", -1)[0];
  }

  private static Map<String, String> options(String text) {
    final Map<String, String> options = new TreeMap<>();
    final String[] words = text.split(",", -1);
    for (int i = 1; i < words.length; i++) {
      final String[] pair = words[i].split("=", -1);
      if (pair.length != 2) {
        throw invalid("\"" + words[i] + "\" must have the form name=value");
      }
      if (options.put(pair[0], pair[1]) != null) {
        throw invalid(pair[0] + " is set twice");
      }
    }
    return options;
  }

  private static Duration simpleTtl(FlagValues values) {
    final long seconds = values.get(SecurityFlags.AUTH_TOKEN_TTL);
    return seconds == 0
        ? AccessConfig.DEFAULT.simpleTokenTtl()
        : Duration.ofSeconds(Math.min(seconds, TTL_MAX.toSeconds()));
  }

  /** The server checks the keys and the method when it starts. */
  private static JwtConfig jwt(Map<String, String> options) {
    JwtConfig jwt = JwtConfig.of(options.getOrDefault(SIGN_METHOD, ""));
    final String privateKey = options.getOrDefault(PRIVATE_KEY, "");
    if (!privateKey.isEmpty()) {
      jwt = jwt.withPrivateKey(path(privateKey));
    }
    final String publicKey = options.getOrDefault(PUBLIC_KEY, "");
    if (!publicKey.isEmpty()) {
      jwt = jwt.withPublicKey(path(publicKey));
    }
    final String ttl = options.getOrDefault(TTL, "");
    return ttl.isEmpty()
        ? jwt
        : jwt.withTtl(
            GoDuration.parse(ttl)
                .orElseThrow(() ->
                    invalid(
                        "ttl must be a duration like 1h30m or 5m" + GoDuration.limitHint(ttl))));
  }

  private static Path path(String text) {
    try {
      return FileNames.path(text);
    } catch (InvalidPathException e) {
      throw invalid("not a path: " + text);
    }
  }

  private static BadUsageException invalid(String reason) {
    return new BadUsageException(
        "failed to create token provider: auth: invalid auth options: " + reason);
  }
}
