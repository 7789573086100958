package io.cornerstone.internal.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore.Entry.Attribute;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Derives a key and its self-signed certificate from a shared secret. All holders of the secret get
 * the same bytes, so each side presents this certificate and trusts only the secret's.
 *
 * <p>Programs of different releases must agree on every constant here: see {@code
 * docs/internals/etcd-compatibility.md}.
 */
public final class SecretCertificates {
  /** The name that the certificate is valid for, whatever the address of its holder. */
  public static final String SERVER_NAME = "cornerstone.invalid";

  private static final int CHARS_MIN = 16;
  private static final String SALT = "cornerstone shared secret 1";
  private static final int ITERATIONS = 10_000;
  private static final int SEED_BITS = 256;
  private static final String ALGORITHM = "Ed25519"; // Its signatures are deterministic.
  private static final byte[] SIGNED_WITH = Der.sequence(Der.oid("1.3.101.112"));

  private SecretCertificates() {}

  /**
   * Returns the key and certificate of a secret. White space around the secret is ignored.
   *
   * @throws IllegalArgumentException if the secret is too short
   */
  public static PrivateKeyEntry derive(String secret) {
    String stripped = checked(secret);
    try {
      KeyPair pair = keyPair(seed(stripped));
      Set<Attribute> twins = new HashSet<>();
      for (String other : withOtherLineEnds(stripped)) {
        twins.add(new Twin(certificate(keyPair(seed(other)))));
      }
      return new PrivateKeyEntry(pair.getPrivate(), new Certificate[] {certificate(pair)}, twins);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot derive a key from a shared secret: " + e, e);
    }
  }

  /**
   * Returns a secret without the white space around it.
   *
   * @throws IllegalArgumentException if the secret is too short
   */
  public static String checked(String secret) {
    String stripped = secret.strip();
    if (stripped.length() < CHARS_MIN) {
      throw new IllegalArgumentException(
          "a shared secret needs at least %d characters; create one with: openssl rand -hex 16"
              .formatted(CHARS_MIN));
    }
    return stripped;
  }

  /**
   * Returns a derived key whose holder also accepts the holders of another secret.
   *
   * @throws IllegalArgumentException if that secret is too short
   */
  public static PrivateKeyEntry accepting(PrivateKeyEntry derived, String secret) {
    Set<Attribute> accepted = new HashSet<>(derived.getAttributes());
    trusted(derive(secret)).forEach(certificate -> accepted.add(new Twin(certificate)));
    return new PrivateKeyEntry(derived.getPrivateKey(), derived.getCertificateChain(), accepted);
  }

  /**
   * Returns the certificates that the holder of a derived key accepts: its own, those of the same
   * secret with other line ends, and those of {@link #accepting}. It presents only its own.
   */
  public static List<X509Certificate> trusted(PrivateKeyEntry derived) {
    List<X509Certificate> all = new ArrayList<>();
    all.add((X509Certificate) derived.getCertificate());
    for (Attribute attribute : derived.getAttributes()) {
      if (attribute instanceof Twin twin) {
        all.add(twin.certificate());
      }
    }
    return all;
  }

  private static Set<String> withOtherLineEnds(String secret) {
    String unix = secret.replace("\r\n", "\n");
    Set<String> others = new HashSet<>(List.of(unix, unix.replace("\n", "\r\n")));
    others.remove(secret);
    return others;
  }

  /** A further certificate that is accepted. */
  private record Twin(X509Certificate certificate) implements Attribute {
    @Override
    public String getName() {
      return "twin";
    }

    @Override
    public String getValue() {
      return HexFormat.of().formatHex(certificate.getPublicKey().getEncoded());
    }
  }

  private static byte[] seed(String secret) throws GeneralSecurityException {
    byte[] salt = SALT.getBytes(StandardCharsets.US_ASCII);
    return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
        .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, SEED_BITS))
        .getEncoded();
  }

  /** Only a generator can compute the public key, and it takes the seed as its random bytes. */
  private static KeyPair keyPair(byte[] seed) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
    generator.initialize(NamedParameterSpec.ED25519, new Seed(seed));
    KeyPair pair = generator.generateKeyPair();
    if (pair.getPrivate() instanceof EdECPrivateKey key
        && Arrays.equals(seed, key.getBytes().orElse(null))) {
      return pair;
    }
    throw new GeneralSecurityException(generator.getProvider() + " ignores the seed of a key");
  }

  private static final class Seed extends SecureRandom {
    private static final long serialVersionUID = 1;
    private final byte[] seed;

    Seed(byte[] seed) {
      this.seed = seed;
    }

    @Override
    public void nextBytes(byte[] bytes) {
      System.arraycopy(seed, 0, bytes, 0, Math.min(seed.length, bytes.length));
    }
  }

  /** The certificate has no common name, so it never stands for a user. It does not expire. */
  private static X509Certificate certificate(KeyPair pair) throws GeneralSecurityException {
    byte[] name = Der.sequence(Der.set(Der.sequence(Der.oid("2.5.4.10"), Der.text("Cornerstone"))));
    byte[] hosts = Der.sequence(Der.value(0x82, SERVER_NAME.getBytes(StandardCharsets.US_ASCII)));
    byte[] body =
        Der.sequence(
            Der.tagged(0, Der.integer(2)), // Version 3.
            Der.integer(1),
            SIGNED_WITH,
            name,
            Der.sequence(Der.time(Instant.EPOCH), Der.time(Instant.parse("9999-12-31T23:59:59Z"))),
            name,
            pair.getPublic().getEncoded(),
            Der.tagged(3, Der.sequence(Der.sequence(Der.oid("2.5.29.17"), Der.octets(hosts)))));
    Signature signature = Signature.getInstance(ALGORITHM);
    signature.initSign(pair.getPrivate());
    signature.update(body);
    byte[] signed = Der.sequence(body, SIGNED_WITH, Der.bits(signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }
}
