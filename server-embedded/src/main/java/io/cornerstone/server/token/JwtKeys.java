package io.cornerstone.server.token;

import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.server.token.SignMethod.KeyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.jose4j.keys.EllipticCurves;
import org.jspecify.annotations.Nullable;

/**
 * The keys that sign and verify JWTs. A public key alone can only verify tokens of another issuer.
 */
public final class JwtKeys {
  private static final String MISSING = "auth: missing key data";

  private final SignMethod method;
  private final @Nullable Key signing;
  private final Key verifying;

  private JwtKeys(SignMethod method, @Nullable Key signing, Key verifying) {
    this.method = method;
    this.signing = signing;
    this.verifying = verifying;
  }

  /**
   * Reads the keys. The messages of exceptions are etcd's and contain no part of a key.
   *
   * @param signMethod name of the algorithm, such as {@code RS256}
   * @param privateKey a private key in PEM, or the raw bytes of an HMAC secret
   * @param publicKey a public key or certificate in PEM; not used for HMAC
   * @throws InvalidKeyException if the method is not supported, or a key is missing, unreadable or
   *     of the wrong kind
   */
  public static JwtKeys read(String signMethod, Optional<Path> privateKey, Optional<Path> publicKey)
      throws InvalidKeyException {
    final byte[] privateBytes = content(privateKey);
    final byte[] publicBytes = content(publicKey);
    final SignMethod method = SignMethod.of(signMethod);
    if (method.kind().equals(KeyKind.SECRET)) {
      if (privateBytes.length == 0) {
        throw new InvalidKeyException(MISSING);
      }
      final Key secret = new SecretKeySpec(privateBytes, method.kind().algorithm());
      return new JwtKeys(method, secret, secret);
    }
    final PublicKey given =
        publicBytes.length == 0
            ? null
            : key(publicKey.orElseThrow(), PemFile::publicKey, method.kind(), "public");
    if (privateBytes.length > 0) {
      return pair(
          method,
          key(privateKey.orElseThrow(), PemFile::privateKey, method.kind(), "private"),
          given);
    } else if (given == null) {
      throw new InvalidKeyException(MISSING);
    }
    checkCurve(method, given);
    return new JwtKeys(method, null, given);
  }

  private static byte[] content(Optional<Path> file) throws InvalidKeyException {
    if (file.isEmpty()) {
      return new byte[0];
    }
    try {
      return Files.readAllBytes(file.get());
    } catch (IOException e) {
      throw new InvalidKeyException("auth: invalid auth options: cannot read " + file.get(), e);
    }
  }

  private interface Reader<K> {
    K read(Path file) throws IOException, GeneralSecurityException;
  }

  /** Reads a key, which must be one of the given kind. */
  private static <K extends Key> K key(Path file, Reader<K> reader, KeyKind kind, String half)
      throws InvalidKeyException {
    final String refusal = "key is not a valid %s %s key".formatted(kind.title(), half);
    try {
      final K key = reader.read(file);
      if (key.getAlgorithm().equals(kind.algorithm())) {
        return key;
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new InvalidKeyException(refusal + ": " + e.getMessage(), e);
    }
    throw new InvalidKeyException(refusal);
  }

  private static JwtKeys pair(SignMethod method, PrivateKey signing, @Nullable PublicKey given)
      throws InvalidKeyException {
    checkCurve(method, signing);
    final PublicKey derived;
    try {
      derived = PublicKeys.of(signing);
    } catch (GeneralSecurityException e) {
      throw new InvalidKeyException(
          "key is not a valid " + method.kind().title() + " private key", e);
    }
    if (given != null && !given.equals(derived)) {
      throw new InvalidKeyException("auth: public and private keys don't match");
    }
    return new JwtKeys(method, signing, derived);
  }

  /** Checks at the start what etcd reports only at the first login. */
  private static void checkCurve(SignMethod method, Key key) throws InvalidKeyException {
    final String curve =
        switch (method) {
          case ES256 -> EllipticCurves.P_256;
          case ES384 -> EllipticCurves.P_384;
          case ES512 -> EllipticCurves.P_521;
          default -> "";
        };
    if (key instanceof ECKey ec
        && !ec.getParams().getCurve().equals(EllipticCurves.getSpec(curve).getCurve())) {
      throw new InvalidKeyException(
          "key is invalid: " + method.id() + " needs a key on the curve " + curve);
    }
  }

  SignMethod method() {
    return method;
  }

  /** Returns the key that signs tokens; null if there is only a public key. */
  @Nullable Key signing() {
    return signing;
  }

  Key verifying() {
    return verifying;
  }
}
