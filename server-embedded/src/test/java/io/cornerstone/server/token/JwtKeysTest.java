package io.cornerstone.server.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JwtKeysTest {
  @ParameterizedTest
  @CsvSource({
    "RS256, rsa.pkcs1.pem, rsa.public.pem",
    "RS384, rsa.pkcs8.pem, rsa.public-pkcs1.pem",
    "PS512, rsa.pkcs8.pem, rsa.certificate.pem",
    "ES256, p256.sec1.pem, p256.public.pem",
    "ES256, p256.pkcs8.pem, p256.public.pem",
    "ES384, p384.sec1.pem, p384.public.pem",
    "ES512, p521.sec1.pem, p521.public.pem",
    "EdDSA, ed25519.pkcs8.pem, ed25519.public.pem",
  })
  void readsTheFormatsOfOpenSsl(String method, String privateKey, String publicKey)
      throws InvalidKeyException {
    final ManualClock clock = new ManualClock();
    final Duration ttl = Duration.ofMinutes(5);
    final JwtKeys pair = KeyFiles.read(method, privateKey, publicKey);
    final String token = new JwtTokens(pair, ttl, clock).create("ann", 1, 1);
    for (String other : new String[] {privateKey + " -", "- " + publicKey}) {
      final String[] files = other.split(" ");
      final JwtKeys one = KeyFiles.read(method, files[0], files[1]);
      assertThat(new JwtTokens(one, ttl, clock).identify(token, 1)).as(other).isPresent();
    }
  }

  /** With etcd's texts, except for the case that etcd notices only at the first login. */
  @ParameterizedTest
  @CsvSource({
    "'', rsa.pkcs8.pem, -, auth: invalid auth options",
    "RS1, rsa.pkcs8.pem, -, auth: invalid auth options",
    "none, rsa.pkcs8.pem, -, unsupported signing method: none",
    "RS256, missing.pem, -, auth: invalid auth options: cannot read",
    "RS256, -, -, auth: missing key data",
    "HS256, -, rsa.public.pem, auth: missing key data",
    "RS256, rsa.pkcs8.pem, p256.public.pem, key is not a valid RSA public key",
    "RS256, p256.pkcs8.pem, -, key is not a valid RSA private key",
    "RS256, rsa.public.pem, -, key is not a valid RSA private key",
    "ES256, rsa.pkcs1.pem, -, key is not a valid ECDSA private key",
    "EdDSA, ed448.pkcs8.pem, -, key is not a valid Ed25519 private key",
    "EdDSA, -, p256.public.pem, key is not a valid Ed25519 public key",
    "ES256, p521.sec1.pem, -, key is invalid: ES256 needs a key on the curve P-256",
    "ES512, -, p256.public.pem, key is invalid: ES512 needs a key on the curve P-521",
    "RS256, rsa.encrypted.pem, -, key is not a valid RSA private key: no private key without a"
        + " password",
    "ES256, p256.encrypted.pem, -, key is not a valid ECDSA private key",
  })
  void refusesUnusableKeys(String method, String privateKey, String publicKey, String reason) {
    assertThatThrownBy(() -> KeyFiles.read(method, privateKey, publicKey))
        .isInstanceOf(InvalidKeyException.class)
        .hasMessageStartingWith(reason);
  }

  @Test
  void refusesKeysThatDoNotMatch(@TempDir Path directory) throws Exception {
    final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    final Path other = directory.resolve("other.pem");
    Files.writeString(other, pem("PUBLIC KEY", generator.generateKeyPair().getPublic()));
    assertThatThrownBy(() ->
            JwtKeys.read("ES256", Optional.of(KeyFiles.path("p256.pkcs8.pem")), Optional.of(other)))
        .isInstanceOf(InvalidKeyException.class)
        .hasMessage("auth: public and private keys don't match");
  }

  private static String pem(String label, Key key) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(key.getEncoded()), label);
  }

  @Test
  void aDamagedKeyIsRefusedWithoutShowingIt(@TempDir Path directory) throws IOException {
    for (String name : new String[] {"rsa.pkcs1.pem", "p256.sec1.pem", "ed25519.pkcs8.pem"}) {
      final String key = Files.readString(KeyFiles.path(name));
      final int body = key.lastIndexOf("-----\n", key.length() - 40) + 6;
      final String secret = key.substring(body, body + 20);
      final Path damaged = directory.resolve(name);
      Files.writeString(damaged, key.substring(0, body) + key.substring(body + 8));
      assertThatThrownBy(() -> JwtKeys.read("RS256", Optional.of(damaged), Optional.empty()))
          .isInstanceOf(InvalidKeyException.class)
          .hasMessageStartingWith("key is not a valid RSA private key")
          .satisfies(e -> assertThat(e.toString() + e.getCause()).doesNotContain(secret));
    }
  }

  @ParameterizedTest
  @CsvSource({"EC, 256", "EC, 384", "EC, 521", "Ed25519, 255"})
  void computesThePublicKeys(String algorithm, int size) throws Exception {
    final KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(size);
    for (int i = 0; i < 3; i++) {
      final KeyPair pair = generator.generateKeyPair();
      assertThat(PublicKeys.of(pair.getPrivate())).isEqualTo(pair.getPublic());
    }
  }
}
