package io.cornerstone.server.boot.credentials;

import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.JwtConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.token.JwtKeys;
import io.cornerstone.server.token.JwtTokens;
import io.cornerstone.server.token.NoTokens;
import io.cornerstone.server.token.SimpleTokens;
import io.cornerstone.server.token.Tokens;
import java.security.InvalidKeyException;
import java.util.random.RandomGenerator;

/** Creates the tokens that the configuration selects. */
public final class TokenSetup {
  private TokenSetup() {}

  /**
   * @throws ServerStartException if a key cannot be used
   */
  public static Tokens of(AccessConfig access, Clock clock, RandomGenerator random) {
    if (!access.hasTokens()) {
      return new NoTokens();
    }
    return access
        .jwt()
        .map(jwt -> signed(jwt, clock))
        .orElseGet(() -> new SimpleTokens(access.simpleTokenTtl(), clock, random));
  }

  private static Tokens signed(JwtConfig jwt, Clock clock) {
    try {
      final JwtKeys keys = JwtKeys.read(jwt.signMethod(), jwt.privateKey(), jwt.publicKey());
      return new JwtTokens(keys, jwt.ttl(), clock);
    } catch (InvalidKeyException e) {
      throw new ServerStartException("failed to create token provider: " + e.getMessage(), e);
    }
  }
}
