package io.cornerstone.server.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.refusal.RefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.time.Duration;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class JwtTokensTest {
  private static final Duration TTL = Duration.ofMinutes(5);
  private static final String SECRET = "short"; // etcd accepts it, too.

  private final ManualClock clock = new ManualClock();

  private JwtTokens of(JwtKeys keys) {
    return new JwtTokens(keys, TTL, clock);
  }

  @ParameterizedTest
  @EnumSource
  void identifiesTheUserWithEachMethod(SignMethod method) throws InvalidKeyException {
    final String user = "Ann \"\\\u00e9\ud83d\ude00\n</user>";
    final String token = of(KeyFiles.of(method)).create(user, 7, 1);
    final JwtTokens other = of(KeyFiles.of(method));
    assertThat(other.identify(token, 9)).contains(new Identity(user, 7));
    assertThat(other.identify(token, 9)).as("cached").contains(new Identity(user, 7));
    for (SignMethod wrong : SignMethod.values()) {
      if (wrong != method) {
        assertThat(of(KeyFiles.of(wrong)).identify(token, 9)).as(wrong.id()).isEmpty();
      }
    }
  }

  @Test
  void aPublicKeyAloneVerifiesAndRefusesLogins() throws InvalidKeyException {
    final JwtTokens verifier = of(KeyFiles.read("ES256", "-", "p256.public.pem"));
    assertThat(verifier.identify(of(KeyFiles.of(SignMethod.ES256)).create("ann", 7, 1), 7))
        .contains(new Identity("ann", 7));
    assertThatThrownBy(() -> verifier.create("ann", 7, 1))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> assertThat(e.error()).isEqualTo(EtcdError.VERIFY_ONLY_TOKEN));
  }

  @Test
  void expiresAlsoWhenCached() throws InvalidKeyException {
    final JwtTokens tokens = of(KeyFiles.of(SignMethod.ES256));
    final String token = tokens.create("ann", 7, 1);
    clock.pass(TTL.minusSeconds(1));
    assertThat(tokens.identify(token, 7)).isPresent();
    clock.pass(Duration.ofSeconds(1));
    assertThat(tokens.identify(token, 7)).isEmpty();
    assertThat(of(KeyFiles.of(SignMethod.ES256)).identify(token, 7)).isEmpty();
  }

  @Test
  void revocationsLeaveTheDecisionToTheRevision() throws InvalidKeyException {
    final JwtTokens tokens = of(KeyFiles.of(SignMethod.ES256));
    final String token = tokens.create("ann", 7, 1);
    tokens.revoke("ann");
    tokens.revokeAll();
    assertThat(tokens.identify(token, 8)).contains(new Identity("ann", 7));
  }

  /** The clock stands at 1,800,000,000 seconds. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'username':'ann','revision':3 | 3",
        "'username':'ann','revision':3.0,'exp':1800000001 | 3",
        "'username':'ann','revision':3e0,'exp':1.800000001e9,'iss':'idp','aud':['a','b'] | 3",
        "'username':'ann','revision':3,'exp':0 | 3",
        "'username':'ann','revision':3,'nbf':1799999999 | 3",
        "'username':'ann','revision':0 | 0",
        "'username':'ann','revision':9223372036854775807 | 9223372036854775807",
      })
  void acceptsTokensOfOtherIssuers(String claims, long revision, @TempDir Path directory)
      throws Exception {
    assertThat(identify("{" + claims.replace('\'', '"') + "}", directory))
        .contains(new Identity("ann", revision));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'username':'ann'}",
        "{'revision':3}",
        "{'username':5,'revision':3}",
        "{'username':'ann','revision':'3'}",
        "{'username':'ann','revision':null}",
        "{'username':'','revision':-1}", // Would be the server itself.
        "{'username':'ann','revision':-2.5}",
        "{'username':'ann','revision':99999999999999999999}",
        "{'username':'ann','username':'root','revision':3}",
        "{'username':'ann','revision':3,'exp':1799999999}",
        "{'username':'ann','revision':3,'exp':'1800000001'}",
        "{'username':'ann','revision':3,'exp':null}",
        "{'username':'ann','revision':3,'nbf':1800000001}",
        "{'username':'ann','revision':3,'exp':-1}",
        "{'username':'ann','revision':3",
        "['username','revision']",
        "'ann'",
        "null",
        "",
      })
  void refusesMalformedClaims(String claims, @TempDir Path directory) throws Exception {
    assertThat(identify(claims.replace('\'', '"'), directory)).isEmpty();
  }

  private Optional<Identity> identify(String claims, Path directory) throws Exception {
    final Path secret = Files.writeString(directory.resolve("secret"), SECRET);
    final JwtKeys keys = JwtKeys.read("HS256", Optional.of(secret), Optional.empty());
    return of(keys).identify(signed(claims), 9);
  }

  private static String signed(String claims) throws JoseException {
    final JsonWebSignature token = new JsonWebSignature();
    token.setDoKeyValidation(false);
    token.setKey(new SecretKeySpec(SECRET.getBytes(UTF_8), "x"));
    token.setAlgorithmHeaderValue("HS256");
    token.setPayload(claims);
    return token.getCompactSerialization();
  }
}
