package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files for endpoints with {@code https} or without a scheme. Immutable; start from {@link
 * #DEFAULT}.
 *
 * <p>The client checks the files at each TLS handshake and reads them again when they have changed.
 * Renew certificates by renaming the new files into place, so that no half-written file is read.
 */
public final class TlsFiles {
  /** Trusts the default trust store of the JVM and sends no client certificate. */
  public static final TlsFiles DEFAULT = new TlsFiles(null, null, null);

  private final @Nullable Path trustedCa;
  private final @Nullable Path certificate;
  private final @Nullable Path key;

  /**
   * @deprecated Start from {@link #DEFAULT}.
   */
  @Deprecated
  public TlsFiles(@Nullable Path trustedCa, @Nullable Path certificate, @Nullable Path key) {
    if ((certificate == null) != (key == null)) {
      throw new IllegalArgumentException("certificate and key must be given together");
    }
    this.trustedCa = trustedCa;
    this.certificate = certificate;
    this.key = key;
  }

  /** Trusts the CA certificates in this file instead of the JVM's default trust store. */
  public TlsFiles withTrustedCa(Path trustedCa) {
    return new TlsFiles(requireNonNull(trustedCa, "trustedCa"), certificate, key);
  }

  /**
   * Authenticates the client by a certificate.
   *
   * @param certificate the certificate, followed by the intermediate certificates
   * @param key its private key, in PKCS #8, PKCS #1 or SEC 1, without a password; may be the same
   *     file
   */
  public TlsFiles withCertificate(Path certificate, Path key) {
    return new TlsFiles(
        trustedCa, requireNonNull(certificate, "certificate"), requireNonNull(key, "key"));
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

  private List<Object> settings() {
    return List.of(trustedCa(), certificate(), key());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TlsFiles files && settings().equals(files.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "TlsFiles" + settings();
  }
}
