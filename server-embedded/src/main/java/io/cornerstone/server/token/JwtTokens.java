package io.cornerstone.server.token;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.refusal.RefusedException;
import java.security.Key;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/**
 * JSON Web Tokens with etcd's claims: {@code username}, {@code revision}, {@code exp} and {@code
 * nbf}. They contain all that a check needs, so any member or another issuer with the same key can
 * create them, and they survive restarts. They cannot be revoked: a change of users or roles
 * invalidates them through the auth revision.
 *
 * <p>A signature takes tens to hundreds of microseconds to verify, on a thread that serves many
 * clients. Therefore the latest verified tokens are cached. The times in a token are compared at
 * every check.
 */
public final class JwtTokens implements Tokens {
  static final int CACHED_MAX = 4096;

  /** Larger than the headers that the server accepts by default. */
  static final int TOKEN_CHARS_MAX = 16_384;

  private static final ServerLog log = ServerLog.of(JwtTokens.class);
  private static final String USER = "username";
  private static final String REVISION = "revision";
  private static final String EXPIRES = "exp";
  private static final String NOT_BEFORE = "nbf";

  private final JwtKeys keys;
  private final Duration ttl;
  private final Clock clock;
  private final AlgorithmConstraints constraints;
  private final Cache<String, Claims> verified =
      CacheBuilder.newBuilder().maximumSize(CACHED_MAX).build();

  /** The claims of a token with a valid signature. Times are in seconds since the Unix epoch. */
  private record Claims(Identity identity, long notBefore, long expires) {
    boolean isValidAt(long seconds) {
      return notBefore <= seconds && seconds < expires;
    }
  }

  /**
   * @param ttl lifetime of the tokens that this member creates
   */
  public JwtTokens(JwtKeys keys, Duration ttl, Clock clock) {
    this.keys = keys;
    this.ttl = ttl;
    this.clock = clock;
    this.constraints = new AlgorithmConstraints(ConstraintType.PERMIT, keys.method().id());
  }

  /**
   * {@inheritDoc}
   *
   * @throws RefusedException if there is no private key
   */
  @Override
  public String create(String user, long authRevision, long appliedIndex) {
    final Key signing = keys.signing();
    if (signing == null) {
      throw new RefusedException(EtcdError.VERIFY_ONLY_TOKEN);
    }
    final Map<String, Object> claims = new LinkedHashMap<>();
    claims.put(USER, user);
    claims.put(REVISION, authRevision);
    claims.put(EXPIRES, Duration.ofMillis(clock.wallMillis()).plus(ttl).toSeconds());
    final JsonWebSignature token = signature(signing);
    token.setAlgorithmHeaderValue(keys.method().id());
    token.setHeader("typ", "JWT");
    token.setPayload(JsonUtil.toJson(claims));
    try {
      return token.getCompactSerialization();
    } catch (JoseException e) {
      throw new IllegalStateException("cannot sign a token with " + keys.method().id(), e);
    }
  }

  @Override
  public boolean needActivation() {
    return false;
  }

  /** Does nothing: a token is valid by its signature. */
  @Override
  public void activate(String token, String user) {}

  /** Does nothing: the new auth revision invalidates the user's tokens. */
  @Override
  public void revoke(String user) {}

  /** Does nothing: the new auth revision invalidates all tokens. */
  @Override
  public void revokeAll() {}

  @Override
  public Optional<Identity> identify(String token, long current) {
    Claims claims = verified.getIfPresent(token);
    if (claims == null) {
      try {
        claims = verify(token);
      } catch (JoseException | RuntimeException e) {
        if (log.isDebugEnabled()) { // Without the message, which may contain parts of the token.
          log.debug("token refused: token={} reason={}", Fingerprint.of(token), e.getClass());
        }
        return Optional.empty();
      }
      verified.put(token, claims);
    }
    final long seconds = Duration.ofMillis(clock.wallMillis()).toSeconds();
    return claims.isValidAt(seconds) ? Optional.of(claims.identity()) : Optional.empty();
  }

  private Claims verify(String token) throws JoseException {
    requireCompactForm(token);
    final JsonWebSignature signature = signature(keys.verifying());
    signature.setCompactSerialization(token);
    if (!signature.verifySignature()) {
      throw new JoseException("invalid signature");
    }
    final Map<String, Object> claims = JsonUtil.parseJson(signature.getUnverifiedPayload());
    if (!(claims.get(USER) instanceof String user)) {
      throw new JoseException("no user name");
    }
    final long revision = number(claims, REVISION, -1);
    if (revision < 0) {
      throw new JoseException("no revision");
    }
    final long expires = number(claims, EXPIRES, 0);
    return new Claims(
        new Identity(user, revision),
        number(claims, NOT_BEFORE, 0),
        expires == 0 ? Long.MAX_VALUE : expires); // As in etcd, 0 means never.
  }

  /** The library would skip other characters, and split a token into any number of parts. */
  private static void requireCompactForm(String token) throws JoseException {
    int dots = 0;
    for (int i = 0; i < token.length() && i < TOKEN_CHARS_MAX; i++) {
      final char c = token.charAt(i);
      if (c == '.') {
        dots++;
      } else if (!(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9')
          && c != '-'
          && c != '_') {
        throw new JoseException("invalid character");
      }
    }
    if (dots != 2 || token.length() > TOKEN_CHARS_MAX) {
      throw new JoseException("not a JWT");
    }
  }

  /** Returns a claim as a whole number; other issuers may write it with a fraction. */
  private static long number(Map<String, Object> claims, String name, long absent)
      throws JoseException {
    if (!claims.containsKey(name)) {
      return absent;
    }
    if (claims.get(name) instanceof Number number
        && Math.abs(number.doubleValue()) <= Long.MAX_VALUE) {
      return number.longValue();
    }
    throw new JoseException("not a number, or too large");
  }

  private JsonWebSignature signature(Key key) {
    final JsonWebSignature signature = new JsonWebSignature();
    signature.setAlgorithmConstraints(constraints); // Never the algorithm that the token chooses.
    signature.setDoKeyValidation(false); // Accepts short keys, as etcd does.
    signature.setKey(key);
    return signature;
  }
}
