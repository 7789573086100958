package io.cornerstone.internal.tls;

import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.tls.PemBlocks.Block;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads certificates, keys and revocation lists. Messages name the file and never contain a key.
 */
public final class PemFile {
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String KEY = "PRIVATE KEY";
  private static final String RSA_KEY = "RSA PRIVATE KEY";
  private static final String EC_KEY = "EC PRIVATE KEY";
  private static final String INCOMPLETE = "an incomplete or damaged PEM block is ignored: file=";
  private static final byte[] RSA = Der.sequence(Der.oid("1.2.840.113549.1.1.1"), Der.nothing());
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

  private PemFile() {}

  /**
   * Reads all certificates of a file, in PEM, DER or PKCS #7. Logs a warning if it leaves out an
   * incomplete block.
   *
   * @throws CertificateException if there is none, or one is malformed
   */
  public static List<X509Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    return certificates(file, Log.of(PemFile.class)::warn);
  }

  /** As {@link #certificates(Path)}, with another receiver for the warning. */
  public static List<X509Certificate> certificates(Path file, Consumer<String> warning)
      throws IOException, GeneralSecurityException {
    return certificates(file, PemBlocks.read(file), warning);
  }

  /** As {@link #certificates(Path)}, but refuses an incomplete block if the JDK's reader does. */
  static List<X509Certificate> completeCertificates(Path file)
      throws IOException, GeneralSecurityException {
    final PemBlocks blocks = PemBlocks.read(file);
    if (blocks.hasIncompleteBlock() && anyCertificates(blocks.bytes()).isEmpty()) {
      throw new CertificateException(incomplete(file));
    }
    return certificates(file, blocks, Log.of(PemFile.class)::warn);
  }

  private static List<X509Certificate> certificates(
      Path file, PemBlocks blocks, Consumer<String> warning) throws GeneralSecurityException {
    final List<X509Certificate> found = new ArrayList<>();
    boolean hasExcluded = false;
    for (Block block : blocks.all()) {
      switch (block.type()) {
        case CERTIFICATE, "X509 CERTIFICATE" -> found.add(certificate(file, block.content()));
        case TrustedCertificate.LABEL -> {
          final TrustedCertificate trusted = trusted(block);
          if (trusted.allowsTls()) {
            found.add(certificate(file, trusted.encoded()));
          } else {
            hasExcluded = true;
          }
        }
        case "PKCS7" -> found.addAll(anyCertificates(block.content()));
        default -> {
          // Keys, curve parameters and the like.
        }
      }
    }
    if (hasExcluded) {
      if (found.isEmpty()) {
        throw new CertificateException(
            "the trust settings of the certificates in " + file + " exclude TLS");
      }
      warning.accept("a certificate whose trust settings exclude TLS is ignored: file=" + file);
    }
    if (found.isEmpty()) {
      found.addAll(anyCertificates(blocks.bytes()));
    }
    if (found.isEmpty()) {
      throw new CertificateException("no certificate in " + file + blocks.hint());
    }
    if (blocks.hasIncompleteBlock()) {
      warning.accept(INCOMPLETE + file);
    }
    return found;
  }

  private static TrustedCertificate trusted(Block block) throws CertificateException {
    try {
      return TrustedCertificate.parse(block.content());
    } catch (IllegalArgumentException e) {
      throw new CertificateException("malformed certificate in " + block.file(), e);
    }
  }

  /** Returns the certificates in any format that the JDK knows; empty if it is none of them. */
  private static List<X509Certificate> anyCertificates(byte[] encoded) {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(encoded))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException e) {
      return List.of();
    }
  }

  private static X509Certificate certificate(Path file, byte[] encoded)
      throws GeneralSecurityException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(encoded));
    } catch (CertificateException e) {
      throw new CertificateException("malformed certificate in " + file, e);
    }
  }

  /**
   * Reads a certificate, those of its issuers, and its private key.
   *
   * @param key a key in PKCS #8, PKCS #1 or SEC 1, without a password
   * @throws GeneralSecurityException if a file is malformed, or the key is that of another
   *     certificate
   */
  public static PrivateKeyEntry keyEntry(Path certificate, Path key)
      throws IOException, GeneralSecurityException {
    final List<X509Certificate> chain = certificates(certificate);
    final PrivateKey found = privateKey(key);
    if (!belongTogether(found, chain.get(0).getPublicKey())) {
      throw new InvalidKeySpecException(
          "the key in " + key + " does not match the certificate in " + certificate);
    }
    return new PrivateKeyEntry(found, chain.toArray(new Certificate[0]));
  }

  private static boolean belongTogether(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
      return false;
    }
    final Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    try {
      signature.initSign(key);
      signature.update((byte) 1);
      final byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      signature.update((byte) 1);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException | ArithmeticException e) {
      return false; // The numbers of a damaged key do not fit together.
    }
  }

  /**
   * Reads a private key.
   *
   * @param file a key in PKCS #8, PKCS #1 or SEC 1, without a password
   */
  public static PrivateKey privateKey(Path file) throws IOException, GeneralSecurityException {
    final PemBlocks blocks = PemBlocks.read(file);
    for (Block block : blocks.all()) {
      switch (block.type()) {
        case KEY -> {
          return privateKey(file, block.content());
        }
        case RSA_KEY -> {
          return privateKey(file, wrapRsa(block.content()));
        }
        case EC_KEY -> {
          return privateKey(file, wrapEc(file, block.content()));
        }
        default -> {
          // Curve parameters, certificates and the like.
        }
      }
    }
    throw new InvalidKeySpecException(
        "no private key without a password in " + file + blocks.hint());
  }

  private static PrivateKey privateKey(Path file, byte[] encoded) throws GeneralSecurityException {
    return key(file, factory -> factory.generatePrivate(new PKCS8EncodedKeySpec(encoded)));
  }

  /** Reads a public key, or that of a certificate. */
  public static PublicKey publicKey(Path file) throws IOException, GeneralSecurityException {
    final PemBlocks blocks = PemBlocks.read(file);
    for (Block block : blocks.all()) {
      switch (block.type()) {
        case CERTIFICATE, "X509 CERTIFICATE" -> {
          return publicKey(file, certificate(file, block.content()).getPublicKey().getEncoded());
        }
        case TrustedCertificate.LABEL -> {
          return publicKey(
              file, certificate(file, trusted(block).encoded()).getPublicKey().getEncoded());
        }
        case "PUBLIC KEY" -> {
          return publicKey(file, block.content());
        }
        case "RSA PUBLIC KEY" -> {
          return publicKey(file, Der.sequence(RSA, Der.bits(block.content())));
        }
        default -> {
          // Curve parameters and the like.
        }
      }
    }
    throw new InvalidKeySpecException("no public key in " + file + blocks.hint());
  }

  private static PublicKey publicKey(Path file, byte[] encoded) throws GeneralSecurityException {
    return key(file, factory -> factory.generatePublic(new X509EncodedKeySpec(encoded)));
  }

  private interface KeyReader<K> {
    K read(KeyFactory factory) throws InvalidKeySpecException;
  }

  private static <K> K key(Path file, KeyReader<K> reader) throws GeneralSecurityException {
    for (String algorithm : ALGORITHMS) {
      try {
        return reader.read(KeyFactory.getInstance(algorithm));
      } catch (InvalidKeySpecException | IllegalArgumentException e) {
        // The key has another algorithm; the exception after the loop reports it if none matches.
        // Java 27 throws the unchecked exception for a damaged EC key.
      }
    }
    throw new InvalidKeySpecException(
        "the key in " + file + " is malformed, or has none of the algorithms " + ALGORITHMS);
  }

  /** Converts PKCS #1 to PKCS #8. */
  private static byte[] wrapRsa(byte[] encoded) {
    return Der.sequence(Der.integer(0), RSA, Der.octets(encoded));
  }

  /** Converts SEC 1 to PKCS #8. The name of the curve is the element with the tag 0. */
  private static byte[] wrapEc(Path file, byte[] encoded) throws InvalidKeySpecException {
    try {
      final ByteBuffer parts = ByteBuffer.wrap(Der.read(ByteBuffer.wrap(encoded)).content());
      while (parts.hasRemaining()) {
        final Der.Element part = Der.read(parts);
        if (part.tag() == 0xa0) {
          return Der.sequence(
              Der.integer(0),
              Der.sequence(Der.oid("1.2.840.10045.2.1"), part.content()),
              Der.octets(encoded));
        }
      }
    } catch (IllegalArgumentException e) {
      throw new InvalidKeySpecException("the key in " + file + " is malformed");
    }
    throw new InvalidKeySpecException("the key in " + file + " does not name its curve");
  }

  /**
   * Reads all revocation lists of a file, in PEM or DER.
   *
   * @throws GeneralSecurityException also for one incomplete block, since leaving out its list
   *     would admit the certificates in it
   */
  public static List<X509CRL> revocationLists(Path file)
      throws IOException, GeneralSecurityException {
    final List<X509CRL> found = new ArrayList<>();
    for (EncodedList list : encodedLists(file)) {
      found.add(revocationList(list.bytes(), list.failure()));
    }
    return found;
  }

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record EncodedList(byte[] bytes, String failure) {}

  /** Ends before a list is parsed, so that the heap need not hold the copies of the text too. */
  private static List<EncodedList> encodedLists(Path file)
      throws IOException, GeneralSecurityException {
    final PemBlocks blocks = PemBlocks.read(file);
    final List<EncodedList> found = new ArrayList<>();
    for (Block block : blocks.all()) {
      if (block.type().equals("X509 CRL")) {
        found.add(new EncodedList(block.content(), "malformed revocation list in " + file));
      }
    }
    if (found.isEmpty()) {
      found.add(new EncodedList(blocks.bytes(), "no revocation list in " + file + blocks.hint()));
    } else if (blocks.hasIncompleteBlock() || blocks.endsInBoundary()) {
      throw new GeneralSecurityException(incomplete(file));
    }
    return found;
  }

  private static String incomplete(Path file) {
    return "a PEM block in " + file + " is incomplete or damaged";
  }

  private static X509CRL revocationList(byte[] encoded, String failure)
      throws GeneralSecurityException {
    try {
      return (X509CRL)
          CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(encoded));
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException(failure, e);
    }
  }
}
