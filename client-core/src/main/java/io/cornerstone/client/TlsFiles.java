package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.tls.TlsNames;
import io.cornerstone.internal.tls.SecretCertificates;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files for endpoints with {@code https} or without a scheme. Immutable; start from {@link
 * #DEFAULT}.
 *
 * <p>The client checks the files at each TLS handshake and reads them again when they have changed.
 * Renew certificates by renaming the new files into place, so that no half-written file is read.
 * For certificates that are not in PEM files, a manager of the JDK can take the place of a file.
 */
public final class TlsFiles {
  /** Trusts the default trust store of the JVM and sends no client certificate. */
  public static final TlsFiles DEFAULT = new TlsFiles(null, null, null, null, null);

  /** As {@link #DEFAULT}, but an endpoint that leaves the choice open uses TLS. */
  static final TlsFiles REQUIRED =
      new TlsFiles(DEFAULT, new Handshake(List.of(), List.of(), Optional.empty(), true));

  private final @Nullable Path trustedCa;
  private final @Nullable Path certificate;
  private final @Nullable Path key;
  private final @Nullable PrivateKeyEntry secretKey;
  private final @Nullable Supplier<X509ExtendedTrustManager> trustManager;
  private final @Nullable Supplier<X509ExtendedKeyManager> keyManager;
  private final Handshake handshake;

  /** What the client offers and expects; an empty list stands for the default. */
  private record Handshake(
      List<String> protocols,
      List<String> ciphers,
      Optional<String> serverName,
      boolean isRequired) {
    static final Handshake ANY = new Handshake(List.of(), List.of(), Optional.empty(), false);
  }

  private TlsFiles(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable Supplier<X509ExtendedTrustManager> trustManager,
      @Nullable Supplier<X509ExtendedKeyManager> keyManager) {
    if ((certificate == null) != (key == null)) {
      throw new IllegalArgumentException("certificate and key must be given together");
    }
    this.trustedCa = trustedCa;
    this.certificate = certificate;
    this.key = key;
    this.trustManager = trustManager;
    this.keyManager = keyManager;
    this.secretKey = null;
    this.handshake = Handshake.ANY;
  }

  private TlsFiles(TlsFiles identity, Handshake handshake) {
    this.trustedCa = identity.trustedCa;
    this.certificate = identity.certificate;
    this.key = identity.key;
    this.trustManager = identity.trustManager;
    this.keyManager = identity.keyManager;
    this.secretKey = identity.secretKey;
    this.handshake = handshake;
  }

  private TlsFiles(PrivateKeyEntry secretKey) {
    this.trustedCa = null;
    this.certificate = null;
    this.key = null;
    this.trustManager = null;
    this.keyManager = null;
    this.secretKey = secretKey;
    this.handshake = Handshake.ANY;
  }

  /**
   * Encrypts connections and authenticates both sides by the secret of a Cornerstone server,
   * without files. It replaces the trusted CA and the certificate, and they replace it.
   *
   * @param secret at least 16 characters; white space around it is ignored
   * @throws IllegalArgumentException if the secret is too short
   */
  public TlsFiles withSharedSecret(String secret) {
    return keepingHandshake(
        new TlsFiles(SecretCertificates.derive(requireNonNull(secret, "secret"))));
  }

  /**
   * Also accepts servers that have this secret, while a cluster changes its secret. The client
   * still presents that of {@link #withSharedSecret}, which must be set first.
   *
   * @param secret at least 16 characters, or empty for none; white space around it is ignored
   * @throws IllegalArgumentException if the secret is too short
   * @throws IllegalStateException if there is no shared secret
   */
  public TlsFiles withAcceptedSecret(String secret) {
    requireNonNull(secret, "secret");
    if (secret.isBlank()) {
      return this;
    }
    if (secretKey == null) {
      throw new IllegalStateException("an accepted secret needs withSharedSecret first");
    }
    return keepingHandshake(new TlsFiles(SecretCertificates.accepting(secretKey, secret)));
  }

  /** Trusts the CA certificates in this file instead of the JVM's default trust store. */
  public TlsFiles withTrustedCa(Path trustedCa) {
    return keepingHandshake(
        new TlsFiles(requireNonNull(trustedCa, "trustedCa"), certificate, key, null, keyManager));
  }

  /**
   * Authenticates the client by a certificate.
   *
   * @param certificate the certificate, followed by the intermediate certificates
   * @param key its private key, in PKCS #8, PKCS #1 or SEC 1, without a password; may be the same
   *     file
   */
  public TlsFiles withCertificate(Path certificate, Path key) {
    return keepingHandshake(
        new TlsFiles(
            trustedCa,
            requireNonNull(certificate, "certificate"),
            requireNonNull(key, "key"),
            trustManager,
            null));
  }

  /**
   * Verifies servers by a trust manager, instead of a CA file.
   *
   * @param trustManager is asked during each handshake, so its result can change. It must not block
   */
  public TlsFiles withTrustManager(Supplier<X509ExtendedTrustManager> trustManager) {
    return keepingHandshake(
        new TlsFiles(
            null, certificate, key, requireNonNull(trustManager, "trustManager"), keyManager));
  }

  /**
   * Authenticates the client by a key manager, instead of the files of a certificate.
   *
   * @param keyManager is asked several times during each handshake. It must not block, and must
   *     return the same manager until the certificate changes
   */
  public TlsFiles withKeyManager(Supplier<X509ExtendedKeyManager> keyManager) {
    return keepingHandshake(
        new TlsFiles(
            trustedCa, null, null, trustManager, requireNonNull(keyManager, "keyManager")));
  }

  /**
   * Offers only these protocols, such as {@code TLSv1.3}. Those that the JVM lacks are left out.
   *
   * @param protocols empty for the default, which is TLS 1.3 and 1.2
   * @throws IllegalArgumentException if the JVM supports none of them
   */
  public TlsFiles withProtocols(List<String> protocols) {
    requireNonNull(protocols, "protocols");
    return withHandshake(TlsNames.protocols(protocols), ciphers(), serverName());
  }

  /**
   * Offers only these cipher suites, by the JDK's names. Those that the JVM lacks are left out.
   *
   * @param ciphers empty for the default, which are those recommended for HTTP/2
   * @throws IllegalArgumentException if the JVM supports none of them
   */
  public TlsFiles withCiphers(List<String> ciphers) {
    requireNonNull(ciphers, "ciphers");
    return withHandshake(protocols(), TlsNames.ciphers(ciphers), serverName());
  }

  /**
   * Sets the name that the certificate of every server must be valid for, as is needed behind a
   * balancer or a tunnel. By default it is the host of each endpoint. The client also sends the
   * name in the handshake and as the authority of its calls. A shared secret needs no name, and
   * ignores it.
   *
   * @param serverName a host name or an IP address, without a port; an IPv6 address is in brackets
   * @throws IllegalArgumentException if it has another form
   */
  public TlsFiles withServerName(String serverName) {
    String name = TlsNames.serverName(requireNonNull(serverName, "serverName"));
    return withHandshake(protocols(), ciphers(), Optional.of(name));
  }

  /** See {@link #withServerName}; empty for the host of each endpoint. */
  public Optional<String> serverName() {
    return handshake.serverName();
  }

  private TlsFiles withHandshake(
      List<String> protocols, List<String> ciphers, Optional<String> serverName) {
    return new TlsFiles(
        this, new Handshake(protocols, ciphers, serverName, handshake.isRequired()));
  }

  private TlsFiles keepingHandshake(TlsFiles identity) {
    return new TlsFiles(identity, handshake);
  }

  /** See {@link #withProtocols}; empty for the default. */
  public List<String> protocols() {
    return handshake.protocols();
  }

  /** See {@link #withCiphers}; empty for the default. */
  public List<String> ciphers() {
    return handshake.ciphers();
  }

  /** See {@link #withTrustManager}; empty if there is none. */
  public Optional<Supplier<X509ExtendedTrustManager>> trustManager() {
    return Optional.ofNullable(trustManager);
  }

  /** See {@link #withKeyManager}; empty if there is none. */
  public Optional<Supplier<X509ExtendedKeyManager>> keyManager() {
    return Optional.ofNullable(keyManager);
  }

  /** The trusted CA file; empty for the JVM's default trust store. */
  public Optional<Path> trustedCa() {
    return Optional.ofNullable(trustedCa);
  }

  /** The certificate of the client; empty for none. */
  public Optional<Path> certificate() {
    return Optional.ofNullable(certificate);
  }

  /** The private key of the certificate; empty if there is no certificate. */
  public Optional<Path> key() {
    return Optional.ofNullable(key);
  }

  /** The key and certificate that the shared secret stands for; empty without a secret. */
  public Optional<PrivateKeyEntry> sharedSecretKey() {
    return Optional.ofNullable(secretKey);
  }

  private List<Object> settings() {
    if (secretKey != null) {
      return List.of(secretKey.getCertificate(), Set.copyOf(SecretCertificates.trusted(secretKey)));
    }
    return trustManager == null && keyManager == null
        ? List.of(trustedCa(), certificate(), key())
        : List.of(trustedCa(), certificate(), key(), trustManager(), keyManager());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TlsFiles files
        && settings().equals(files.settings())
        && handshake.equals(files.handshake);
  }

  @Override
  public int hashCode() {
    return 31 * settings().hashCode() + handshake.hashCode();
  }

  @Override
  public String toString() {
    return (secretKey == null ? "TlsFiles" + settings() : "TlsFiles[shared secret]")
        + (protocols().isEmpty() && ciphers().isEmpty() ? "" : " " + protocols() + ciphers())
        + (handshake.isRequired() ? " required" : "")
        + serverName().map(name -> " for " + name).orElse("");
  }
}
