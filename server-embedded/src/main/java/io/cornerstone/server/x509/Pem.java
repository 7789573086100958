package io.cornerstone.server.x509;

import io.cornerstone.internal.input.Der;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes certificates and keys in PEM. Messages never contain a key. */
public final class Pem {
  /** Does not match keys with a password in the old format, whose headers contain a hyphen. */
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String KEY = "PRIVATE KEY";
  private static final String RSA_KEY = "RSA PRIVATE KEY";
  private static final String EC_KEY = "EC PRIVATE KEY";
  private static final byte[] RSA = Der.sequence(Der.oid("1.2.840.113549.1.1.1"), Der.nothing());
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

  private Pem() {}

  private record Block(String type, byte[] content) {}

  private static List<Block> blocks(Path file) throws IOException, GeneralSecurityException {
    final List<Block> blocks = new ArrayList<>();
    final Matcher matcher =
        BLOCK.matcher(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
    while (matcher.find()) {
      blocks.add(new Block(matcher.group(1), decode(file, matcher.group(2))));
    }
    return blocks;
  }

  private static byte[] decode(Path file, String text) throws CertificateException {
    try {
      return Base64.getMimeDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      // Without the cause, whose message contains a part of the text.
      throw new CertificateException(file + " has malformed Base64");
    }
  }

  /**
   * Reads all certificates of a file.
   *
   * @throws CertificateException if there is none, or one is malformed
   */
  public static List<X509Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    final List<X509Certificate> found = new ArrayList<>();
    for (Block block : blocks(file)) {
      if (block.type().equals(CERTIFICATE)) {
        found.add(certificate(file, block.content()));
      }
    }
    if (found.isEmpty()) {
      throw new CertificateException("no certificate in " + file);
    }
    return found;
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
          "the key in " + key + " does not belong to the certificate in " + certificate);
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
    for (Block block : blocks(file)) {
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
    throw new InvalidKeySpecException("no private key without a password in " + file);
  }

  private static PrivateKey privateKey(Path file, byte[] encoded) throws GeneralSecurityException {
    return key(file, factory -> factory.generatePrivate(new PKCS8EncodedKeySpec(encoded)));
  }

  /** Reads a public key, or that of a certificate. */
  public static PublicKey publicKey(Path file) throws IOException, GeneralSecurityException {
    for (Block block : blocks(file)) {
      switch (block.type()) {
        case CERTIFICATE -> {
          return publicKey(file, certificate(file, block.content()).getPublicKey().getEncoded());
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
    throw new InvalidKeySpecException("no public key in " + file);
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
      } catch (InvalidKeySpecException e) {
        // The key has another algorithm; the exception after the loop reports it if none matches.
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

  /** Reads a revocation list, in PEM or DER. */
  public static X509CRL revocationList(Path file) throws IOException, GeneralSecurityException {
    try {
      return (X509CRL)
          CertificateFactory.getInstance("X.509")
              .generateCRL(new ByteArrayInputStream(Files.readAllBytes(file)));
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException("no revocation list in " + file, e);
    }
  }

  /** Returns certificates as the text of a PEM file. */
  public static String text(Certificate... certificates) throws GeneralSecurityException {
    final StringBuilder text = new StringBuilder();
    for (Certificate certificate : certificates) {
      text.append(block(CERTIFICATE, certificate.getEncoded()));
    }
    return text.toString();
  }

  /** Returns a key as the text of a PEM file. */
  public static String text(PrivateKey key) {
    return block(KEY, key.getEncoded());
  }

  private static String block(String type, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(
            type,
            Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content),
            type);
  }
}
