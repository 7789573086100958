package io.cornerstone.server.x509;

import com.google.common.net.InetAddresses;
import io.cornerstone.internal.tls.Der;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Issues certificates and revocation lists (RFC 5280). New keys are on the curve P-256, which every
 * TLS library supports.
 */
public final class CertificateAuthority {
  private static final int SERIAL_BITS = 120;
  private static final int KEY_ID_BYTES = 20;
  private static final byte[] SIGNED_WITH = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));

  // Key usages, as bits.
  private static final int SIGNATURE = 0x80;
  private static final int CERTIFICATES_AND_LISTS = 0x06;

  private static final byte[] SERVER_AND_CLIENT =
      Der.sequence(Der.oid("1.3.6.1.5.5.7.3.1"), Der.oid("1.3.6.1.5.5.7.3.2"));

  private final SecureRandom random;
  private final PrivateKey key;
  private final X509Certificate certificate;

  private CertificateAuthority(SecureRandom random, PrivateKeyEntry root) {
    this.random = random;
    this.key = root.getPrivateKey();
    this.certificate = (X509Certificate) root.getCertificate();
  }

  /** Creates a certificate authority with a self-signed certificate. */
  public static CertificateAuthority create(SecureRandom random, CertificateTerms terms) {
    return new CertificateAuthority(random, selfSigned(random, terms));
  }

  /**
   * Creates a certificate that is signed with its own key. It serves both as the certificate of a
   * server and as the CA certificate that its clients trust.
   */
  public static PrivateKeyEntry selfSigned(SecureRandom random, CertificateTerms terms) {
    try {
      final KeyPair pair = newKey(random);
      final byte[] name = name(terms.commonName());
      final byte[] signed =
          sign(pair.getPrivate(), body(random, terms, name, pair.getPublic(), pair.getPublic()));
      return new PrivateKeyEntry(pair.getPrivate(), new Certificate[] {parse(signed)});
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot create a certificate", e);
    }
  }

  /** Returns the certificate that others trust. */
  public X509Certificate certificate() {
    return certificate;
  }

  /** Creates a key with a certificate for servers and clients. */
  public PrivateKeyEntry issue(CertificateTerms terms) {
    return issue(terms, newKey(random));
  }

  /** Creates a certificate for servers and clients with a given key. */
  public PrivateKeyEntry issue(CertificateTerms terms, KeyPair pair) {
    try {
      final byte[] issuer = certificate.getSubjectX500Principal().getEncoded();
      final byte[] signed =
          sign(key, body(random, terms, issuer, pair.getPublic(), certificate.getPublicKey()));
      return new PrivateKeyEntry(pair.getPrivate(), new Certificate[] {parse(signed)});
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot create a certificate", e);
    }
  }

  /** Creates a list of revoked certificates. */
  public X509CRL revoke(List<X509Certificate> revoked, Instant now, Instant nextUpdate) {
    final List<byte[]> entries = new ArrayList<>();
    for (X509Certificate one : revoked) {
      entries.add(Der.sequence(Der.integer(one.getSerialNumber()), Der.time(now)));
    }
    final byte[] list =
        entries.isEmpty() ? new byte[0] : Der.sequence(entries.toArray(byte[][]::new));
    try {
      final byte[] body =
          Der.sequence(
              Der.integer(1), // Version 2.
              SIGNED_WITH,
              certificate.getSubjectX500Principal().getEncoded(),
              Der.time(now),
              Der.time(nextUpdate),
              list,
              Der.tagged(
                  0,
                  Der.sequence(
                      extension("2.5.29.20", false, Der.integer(now.getEpochSecond())),
                      issuerId(certificate.getPublicKey()))));
      return (X509CRL)
          CertificateFactory.getInstance("X.509")
              .generateCRL(new ByteArrayInputStream(sign(key, body)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot create a revocation list", e);
    }
  }

  private static KeyPair newKey(SecureRandom random) {
    try {
      final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot create a key", e);
    }
  }

  /** Returns the part of a certificate that is signed. */
  private static byte[] body(
      SecureRandom random, CertificateTerms terms, byte[] issuer, PublicKey key, PublicKey signer)
      throws GeneralSecurityException {
    final List<byte[]> extensions = new ArrayList<>();
    if (key.equals(signer)) {
      extensions.add(extension("2.5.29.19", true, Der.sequence(Der.isTrue()))); // A CA.
      extensions.add(
          extension("2.5.29.15", true, Der.namedBits(SIGNATURE | CERTIFICATES_AND_LISTS)));
    } else {
      extensions.add(extension("2.5.29.19", true, Der.sequence()));
      extensions.add(extension("2.5.29.15", true, Der.namedBits(SIGNATURE)));
      extensions.add(issuerId(signer));
    }
    extensions.add(extension("2.5.29.37", false, SERVER_AND_CLIENT));
    extensions.add(extension("2.5.29.14", false, Der.octets(keyId(key))));
    if (!terms.hosts().isEmpty()) {
      extensions.add(extension("2.5.29.17", false, alternativeNames(terms.hosts())));
    }
    return Der.sequence(
        Der.tagged(0, Der.integer(2)), // Version 3.
        Der.integer(new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS)),
        SIGNED_WITH,
        issuer,
        Der.sequence(Der.time(terms.notBefore()), Der.time(terms.notAfter())),
        name(terms.commonName()),
        key.getEncoded(),
        Der.tagged(3, Der.sequence(extensions.toArray(byte[][]::new))));
  }

  private static byte[] extension(String oid, boolean isCritical, byte[] value) {
    return isCritical
        ? Der.sequence(Der.oid(oid), Der.isTrue(), Der.octets(value))
        : Der.sequence(Der.oid(oid), Der.octets(value));
  }

  private static byte[] issuerId(PublicKey signer) throws GeneralSecurityException {
    return extension("2.5.29.35", false, Der.sequence(Der.value(0x80, keyId(signer))));
  }

  private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
    final byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    return Arrays.copyOf(hash, KEY_ID_BYTES);
  }

  private static byte[] alternativeNames(List<String> hosts) {
    return Der.sequence(
        hosts.stream()
            .map(host ->
                InetAddresses.isInetAddress(host)
                    ? Der.value(0x87, InetAddresses.forString(host).getAddress())
                    : Der.value(0x82, host.getBytes(StandardCharsets.US_ASCII)))
            .toArray(byte[][]::new));
  }

  private static byte[] name(String commonName) {
    final byte[] organization = attribute("2.5.4.10", "Cornerstone");
    return commonName.isEmpty()
        ? Der.sequence(organization)
        : Der.sequence(organization, attribute("2.5.4.3", commonName));
  }

  private static byte[] attribute(String oid, String text) {
    return Der.set(Der.sequence(Der.oid(oid), Der.text(text)));
  }

  private static byte[] sign(PrivateKey key, byte[] body) throws GeneralSecurityException {
    final Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(body);
    return Der.sequence(body, SIGNED_WITH, Der.bits(signature.sign()));
  }

  private static X509Certificate parse(byte[] encoded) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }
}
