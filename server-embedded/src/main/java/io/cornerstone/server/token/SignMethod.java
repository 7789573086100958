package io.cornerstone.server.token;

import java.security.InvalidKeyException;
import java.util.Arrays;

/** The signature algorithms of JWTs that etcd supports. */
enum SignMethod {
  RS256(KeyKind.RSA),
  RS384(KeyKind.RSA),
  RS512(KeyKind.RSA),
  PS256(KeyKind.RSA),
  PS384(KeyKind.RSA),
  PS512(KeyKind.RSA),
  ES256(KeyKind.EC),
  ES384(KeyKind.EC),
  ES512(KeyKind.EC),
  HS256(KeyKind.SECRET),
  HS384(KeyKind.SECRET),
  HS512(KeyKind.SECRET),
  EDDSA(KeyKind.ED25519);

  /**
   * The kind of key that a method needs.
   *
   * @param algorithm the JDK's name
   * @param title name for error messages
   */
  record KeyKind(String algorithm, String title) {
    static final KeyKind RSA = new KeyKind("RSA", "RSA");
    static final KeyKind EC = new KeyKind("EC", "ECDSA");
    static final KeyKind ED25519 = new KeyKind("EdDSA", "Ed25519");
    static final KeyKind SECRET = new KeyKind("HMAC", "secret");
  }

  private final KeyKind kind;

  SignMethod(KeyKind kind) {
    this.kind = kind;
  }

  KeyKind kind() {
    return kind;
  }

  /** Returns the name in the header of a token. */
  String id() {
    return this == EDDSA ? "EdDSA" : name();
  }

  /**
   * Returns the method with the given name.
   *
   * @throws InvalidKeyException if it is not supported
   */
  static SignMethod of(String id) throws InvalidKeyException {
    if (id.equals("none")) {
      throw new InvalidKeyException("unsupported signing method: none");
    }
    return Arrays.stream(values())
        .filter(method -> method.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new InvalidKeyException(
                "auth: invalid auth options: sign-method must be one of "
                    + String.join(", ", Arrays.stream(values()).map(SignMethod::id).toList())));
  }
}
