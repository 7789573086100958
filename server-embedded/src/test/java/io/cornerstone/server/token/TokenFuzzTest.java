package io.cornerstone.server.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.crypto.spec.SecretKeySpec;
import org.jose4j.base64url.Base64Url;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Presents forged, damaged and random tokens: each must be invalid, without an exception. */
@Timeout(value = 60, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TokenFuzzTest {
  private static final Duration TTL = Duration.ofMinutes(5);
  private static final String CLAIMS = "{\"username\":\"root\",\"revision\":1}";
  private static final String ALPHABET =
      "abcXYZ019-_.=+/ \"{}:,%\u0000\u00e9\ud83d\ude00\n........eyJhbGciOiJ";

  private final ManualClock clock = new ManualClock();
  private final Random random = new Random(Long.getLong("cornerstone.seed", 42));

  private Tokens jwt(SignMethod method) throws InvalidKeyException {
    return new JwtTokens(KeyFiles.of(method), TTL, clock);
  }

  private static void invalid(Tokens tokens, String token) {
    assertThat(tokens.identify(token, 1)).as(shortened(token)).isEmpty();
  }

  private static String shortened(String token) {
    return token.length() > 200 ? token.substring(0, 200) + "..." : token;
  }

  private static String encoded(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  private static String unsigned(String header, String claims) {
    return encoded(header) + "." + encoded(claims) + ".";
  }

  @Test
  void randomTexts() throws InvalidKeyException {
    final SimpleTokens simple = new SimpleTokens(TTL, clock, random);
    simple.activate(simple.create("root", 1, 1), "root");
    for (Tokens tokens : List.of(simple, jwt(SignMethod.RS256), new NoTokens())) {
      for (int i = 0; i < 5_000; i++) {
        final StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(80); length > 0; length--) {
          text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        invalid(tokens, text.toString());
      }
    }
  }

  @Test
  void damagedTokens() throws InvalidKeyException {
    for (SignMethod method :
        List.of(SignMethod.RS256, SignMethod.PS256, SignMethod.ES256, SignMethod.HS256)) {
      final Tokens tokens = jwt(method);
      final String token = tokens.create("root", 1, 1);
      for (int i = 0; i < 200; i++) {
        final String damaged = damage(token);
        if (!isSame(token, damaged)) {
          invalid(tokens, damaged);
        }
      }
      assertThat(tokens.identify(token, 1)).isPresent();
    }
  }

  private String damage(String token) {
    final StringBuilder text = new StringBuilder(token);
    for (int changes = 1 + random.nextInt(3); changes > 0 && !text.isEmpty(); changes--) {
      final int at = random.nextInt(text.length());
      final char c = ALPHABET.charAt(random.nextInt(ALPHABET.length()));
      switch (random.nextInt(4)) {
        case 0 -> text.deleteCharAt(at);
        case 1 -> text.insert(at, c);
        case 2 -> text.setCharAt(at, c);
        default -> text.setLength(Math.max(1, at));
      }
    }
    return text.toString();
  }

  /** The last character of a part can contain bits that count for nothing. */
  private static boolean isSame(String token, String damaged) {
    final String[] parts = damaged.split("\\.", -1);
    final String[] original = token.split("\\.", -1);
    for (int i = 0; i < original.length; i++) {
      final boolean isText = i < parts.length && parts[i].matches("[A-Za-z0-9_-]+");
      if (!isText || parts[i].length() != original[i].length()) {
        return false;
      }
      if (!Arrays.equals(decoded(parts[i]), decoded(original[i]))) {
        return false;
      }
    }
    return parts.length == original.length;
  }

  private static byte[] decoded(String part) {
    return new Base64Url().base64UrlDecode(part);
  }

  @Test
  void tokensWithoutASignature() throws InvalidKeyException {
    for (SignMethod method : SignMethod.values()) {
      final Tokens tokens = jwt(method);
      for (String algorithm : List.of("none", "None", "NONE", "", method.id())) {
        final String token = unsigned("{\"alg\":\"" + algorithm + "\"}", CLAIMS);
        invalid(tokens, token);
        invalid(tokens, token + "AA");
        invalid(tokens, token + encoded("\0".repeat(64)));
        invalid(tokens, token + encoded("\0".repeat(132)));
        invalid(tokens, token.substring(0, token.length() - 1));
      }
    }
  }

  /** The public key is public: as an HMAC secret, it must prove nothing. */
  @Test
  void thePublicKeyAsSecret() throws Exception {
    final byte[] file = Files.readAllBytes(KeyFiles.path("rsa.public.pem"));
    final Key key = KeyFiles.of(SignMethod.RS256).verifying();
    for (byte[] secret : List.of(file, key.getEncoded())) {
      for (String algorithm : List.of("HS256", "HS384", "HS512")) {
        final String token = signed(algorithm, new SecretKeySpec(secret, "x"));
        invalid(jwt(SignMethod.RS256), token);
        invalid(jwt(SignMethod.PS256), token);
        invalid(new JwtTokens(KeyFiles.read("RS256", "-", "rsa.public.pem"), TTL, clock), token);
      }
    }
  }

  @Test
  void keysOfOtherCurvesAndOwners() throws Exception {
    final Tokens tokens = jwt(SignMethod.ES256);
    for (String curve : List.of("secp256r1", "secp384r1", "secp521r1")) {
      final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec(curve));
      final KeyPair pair = generator.generateKeyPair();
      invalid(tokens, signed("ES256", pair.getPrivate()));
      invalid(tokens, signed("ES384", pair.getPrivate()));
      invalid(tokens, signed("ES512", pair.getPrivate()));
      invalid(tokens, withOwnKey(pair));
    }
  }

  private static String signed(String algorithm, Key key) throws JoseException {
    final JsonWebSignature token = new JsonWebSignature();
    token.setAlgorithmConstraints(AlgorithmConstraints.NO_CONSTRAINTS);
    token.setDoKeyValidation(false);
    token.setKey(key);
    token.setAlgorithmHeaderValue(algorithm);
    token.setPayload(CLAIMS);
    return token.getCompactSerialization();
  }

  /** A token that brings the key for its verification along. */
  private static String withOwnKey(KeyPair pair) throws JoseException {
    final JsonWebSignature token = new JsonWebSignature();
    token.setDoKeyValidation(false);
    token.setJwkHeader(PublicJsonWebKey.Factory.newPublicJwk(pair.getPublic()));
    token.setKey(pair.getPrivate());
    token.setAlgorithmHeaderValue("ES256");
    token.setPayload(CLAIMS);
    return token.getCompactSerialization();
  }

  @Test
  void hugeAndDeepTokens() throws InvalidKeyException {
    final Tokens tokens = jwt(SignMethod.HS256);
    final String signature = encoded("x".repeat(32));
    final List<String> headers =
        List.of(
            "{\"alg\":\"HS256\",\"x\":\"" + "x".repeat(10_000_000) + "\"}",
            "{\"alg\":\"HS256\",\"x\":" + "[".repeat(10_000),
            "{\"alg\":\"HS256\",\"x\":" + "[".repeat(5_000) + "]".repeat(5_000) + "}",
            "{\"x\":".repeat(2_000) + "1" + "}".repeat(2_000),
            "{\"alg\":\"HS256\",\"crit\":[\"exp\"],\"exp\":1}",
            "{\"alg\":\"HS256\",\"b64\":false,\"crit\":[\"b64\"]}",
            "{\"alg\":\"HS256\",\"x\":" + "9".repeat(10_000) + "}");
    for (String header : headers) {
      invalid(tokens, unsigned(header, CLAIMS) + signature);
    }
    invalid(tokens, ".".repeat(1_000_000));
    invalid(tokens, "a".repeat(10_000_000));
    invalid(tokens, "a.".repeat(8_000));
  }
}
