package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damaged certificates, keys and revocation lists are read or refused with a checked exception.
 * {@code -Drounds=3000 -Dcornerstone.seed=7} tries more and other damage.
 */
class CertificateFuzzTest {
  private static final int ROUNDS = Integer.getInteger("rounds", 60);

  private final SplittableRandom random = new SplittableRandom(Long.getLong("cornerstone.seed", 1));

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rsa.pkcs1", "rsa.pkcs8", "p256.sec1", "p256.pkcs8", "ed25519.pkcs8"})
  void privateKeys(String name) throws IOException {
    fuzz(name, file -> PemFile.keyEntry(sample("rsa.certificate"), file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa.public-pkcs1", "p256.public", "ed25519.public", "rsa.certificate"})
  void publicKeys(String name) throws IOException {
    fuzz(name, PemFile::publicKey);
  }

  @Test
  void certificates() throws IOException {
    fuzz(
        "p256.certificate",
        file -> {
          X509Certificate read = PemFile.certificates(file).get(0);
          assertThat(HostNames.commonName(read.getSubjectX500Principal())).isNotEqualTo("root");
          assertThat(HostNames.of(read).matches("192.168.77.77")).isFalse();
        });
  }

  @Test
  void revocationLists() throws IOException {
    fuzz("p256.crl", PemFile::revocationLists);
  }

  private interface FileUse {
    void accept(Path file) throws IOException, GeneralSecurityException;
  }

  private static Path sample(String name) {
    return Path.of("src", "test", "resources", "keys", name + ".pem");
  }

  private void fuzz(String name, FileUse use) throws IOException {
    String text = Files.readString(sample(name));
    String body = text.replaceAll("(?s).*-----BEGIN [^-]*-----([^-]*)-----END.*", "$1").strip();
    int refused = 0;
    for (int i = 0; i < ROUNDS; i++) {
      String damaged =
          Base64.getEncoder().encodeToString(damage(Base64.getMimeDecoder().decode(body)));
      Path file = Files.writeString(directory.resolve("damaged"), text.replace(body, damaged));
      try {
        use.accept(file);
      } catch (GeneralSecurityException e) {
        assertThat(e).as(damaged).hasMessageContaining(file.toString());
        refused++;
      }
      Files.delete(file);
    }
    assertThat(refused).isPositive();
  }

  /** Changes a few bytes, half of them among the first tags and lengths, and may cut the end. */
  private byte[] damage(byte[] bytes) {
    for (int i = random.nextInt(3); i >= 0; i--) {
      int at = random.nextInt(random.nextBoolean() ? 32 : bytes.length);
      bytes[at] =
          (byte)
              (random.nextBoolean()
                  ? random.nextInt()
                  : random.nextInt(5) | random.nextInt(2) << 7);
    }
    return random.nextInt(10) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
  }
}
