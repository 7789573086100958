package io.cornerstone.server;

import io.cornerstone.internal.tls.SecretCertificates;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Settings for TLS with clients, or with other members. They apply to {@code https} URLs; {@code
 * http} URLs and Unix sockets stay without encryption. An {@code http} and an {@code https} URL may
 * have the same address.
 *
 * <pre>{@code
 * TlsConfig tls =
 *     TlsConfig.DEFAULT
 *         .withCertificate(Path.of("server.pem"), Path.of("server.key"))
 *         .withTrustedCa(Path.of("ca.pem"));
 * }</pre>
 *
 * <p>A rule for callers that would have no effect stops the start: one beside only {@code http}
 * URLs, one beside a self-signed certificate, and a list on a port that asks for no certificate. A
 * port on loopback without TLS, and a CA for peers beside {@code http}, only get a warning.
 *
 * <p>The server reads files again when they have changed; the next connection uses them. Unusable
 * new files are logged, and the old content stays in use.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy.
 */
public final class TlsConfig {
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  /** No certificate, so that {@code https} URLs are refused. */
  public static final TlsConfig DEFAULT = new TlsConfig(new Draft());

  private final Draft settings; // Never changed.

  private static final class Draft implements Cloneable {
    @Nullable TlsIdentity identity;
    @Nullable TlsIdentity clientIdentity;
    @Nullable Path trustedCaFile;
    List<X509Certificate> trustedCas = List.of();
    boolean requiresCertificate;
    @Nullable Path revocationList;
    Set<String> allowedNames = Set.of();
    Set<String> allowedHosts = Set.of();
    @Nullable String serverName;
    boolean checksAddress = true;
    @Nullable Duration selfSignedValidity;
    List<String> protocols = PROTOCOLS;
    List<String> cipherSuites = List.of();

    // This only decides the messages at the start.
    @Nullable UnaryOperator<String> settingNames; // Null for Java calls.

    Draft copy() {
      try {
        return (Draft) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private TlsConfig(Draft settings) {
    this.settings = settings;
  }

  /** Returns the certificate and key of the server. Default empty. */
  public Optional<TlsIdentity> identity() {
    return Optional.ofNullable(settings.identity);
  }

  /**
   * Returns the certificate and key for connections that the member opens to other members; empty
   * means those of the server. Default empty.
   */
  public Optional<TlsIdentity> clientIdentity() {
    return Optional.ofNullable(settings.clientIdentity);
  }

  /** Returns the file with the trusted CA certificates. Default empty. */
  public Optional<Path> trustedCaFile() {
    return Optional.ofNullable(settings.trustedCaFile);
  }

  /** Returns the trusted CA certificates in memory. Default empty. */
  public List<X509Certificate> trustedCas() {
    return settings.trustedCas;
  }

  /**
   * Returns whether callers must have a certificate. Also required if trusted CA certificates are
   * configured. For clients, the common name in the certificate is then the name of their user.
   * Default false.
   */
  public boolean requiresCertificate() {
    return settings.requiresCertificate;
  }

  /** Returns the file with the revoked certificates. Default empty. */
  public Optional<Path> revocationList() {
    return Optional.ofNullable(settings.revocationList);
  }

  /**
   * Returns the common names, one of which a certificate of the other side must have; empty allows
   * all. Default empty.
   */
  public Set<String> allowedNames() {
    return settings.allowedNames;
  }

  /**
   * Returns the host names and IP addresses, for one of which a certificate of the other side must
   * be valid; empty allows all. Default empty.
   */
  public Set<String> allowedHosts() {
    return settings.allowedHosts;
  }

  /**
   * Returns whether the certificate of another member must be valid for the address from which it
   * connects. Clients are not checked. Default true.
   */
  public boolean checksAddress() {
    return settings.checksAddress;
  }

  /**
   * Returns the name for which the certificate of a called member must be valid; empty means the
   * host of its URL. Default empty.
   */
  public Optional<String> serverName() {
    return Optional.ofNullable(settings.serverName);
  }

  /**
   * Returns how long the certificate that the server creates for itself is valid; empty if it does
   * not create one. Default empty.
   */
  public Optional<Duration> selfSignedValidity() {
    return Optional.ofNullable(settings.selfSignedValidity);
  }

  /** Returns the protocol versions. Default {@code TLSv1.2} and {@code TLSv1.3}. */
  public List<String> protocols() {
    return settings.protocols;
  }

  /**
   * Returns the cipher suites for TLS 1.2; empty means those of Netty's default list, of which the
   * server accepts only the ECDHE suites. Default empty.
   */
  public List<String> cipherSuites() {
    return settings.cipherSuites;
  }

  /**
   * Sets the certificate and key of the server.
   *
   * @param certificate file in PEM with the certificate, followed by those of intermediate
   *     authorities
   * @param key file in PEM with the private key, without a password
   */
  public TlsConfig withCertificate(Path certificate, Path key) {
    return withIdentity(new TlsIdentity.Files(certificate, key));
  }

  /** Sets the certificate and key of the server to an entry of a key store. */
  public TlsConfig withCertificate(KeyStore.PrivateKeyEntry entry) {
    return withIdentity(new TlsIdentity.InMemory(entry));
  }

  /**
   * Encrypts connections and admits only callers that know this secret, without files. It sets the
   * certificate, the trusted CA and the server name, and turns the address check off. Give it to
   * all members, and to clients in {@code TlsFiles.withSharedSecret}. A member with it refuses to
   * start on {@code http} URLs, except those for metrics.
   *
   * @param secret at least 16 characters; white space around it is ignored
   * @throws IllegalArgumentException if the secret is too short, or is the placeholder of a
   *     variable: {@code $NAME}, or a text with <code>${NAME}</code> or {@code $(NAME)}
   */
  public TlsConfig withSharedSecret(String secret) {
    final KeyStore.PrivateKeyEntry entry =
        SecretCertificates.derive(Placeholders.refuse(Check.notNull("secret", secret)));
    return withCertificate(entry)
        .withTrustedCas(SecretCertificates.trusted(entry))
        .withServerName(SecretCertificates.SERVER_NAME)
        .withAddressCheck(false);
  }

  private TlsConfig withIdentity(TlsIdentity identity) {
    final Draft changed = settings.copy();
    changed.identity = identity;
    return new TlsConfig(changed);
  }

  /** Sets the certificate and key for connections that the member opens to other members. */
  public TlsConfig withClientIdentity(TlsIdentity identity) {
    final Draft changed = settings.copy();
    changed.clientIdentity = Check.notNull("clientIdentity", identity);
    return new TlsConfig(changed);
  }

  /**
   * Sets the CA certificates that verify the other side, instead of the default ones of the JVM.
   * Callers then must have a certificate.
   *
   * @param file one or more certificates in PEM
   */
  public TlsConfig withTrustedCa(Path file) {
    final Draft changed = settings.copy();
    changed.trustedCaFile = Check.notNull("trustedCaFile", file);
    changed.trustedCas = List.of();
    return new TlsConfig(changed);
  }

  /**
   * Like {@link #withTrustedCa(Path)}, with certificates in memory.
   *
   * @throws IllegalArgumentException if the list is empty
   */
  public TlsConfig withTrustedCas(List<X509Certificate> certificates) {
    if (Check.notNull("trustedCas", certificates).isEmpty()) {
      throw new IllegalArgumentException(
          "trustedCas must have a certificate: pass your CA, or leave the call out to admit"
              + " callers without a certificate");
    }
    final Draft changed = settings.copy();
    changed.trustedCaFile = null;
    changed.trustedCas = List.copyOf(certificates);
    return new TlsConfig(changed);
  }

  /**
   * Sets whether callers must have a certificate. The start then needs a trusted CA, or an allow
   * list that limits the certificates of the JVM's trust store.
   */
  public TlsConfig withRequiredCertificate(boolean isRequired) {
    final Draft changed = settings.copy();
    changed.requiresCertificate = isRequired;
    return new TlsConfig(changed);
  }

  /** Sets the file with the revoked certificates, in PEM or DER. */
  public TlsConfig withRevocationList(Path file) {
    final Draft changed = settings.copy();
    changed.revocationList = Check.notNull("revocationList", file);
    return new TlsConfig(changed);
  }

  /**
   * Sets the allowed common names. They replace {@link #withAllowedHosts}; an empty set clears only
   * the names.
   */
  public TlsConfig withAllowedNames(Set<String> names) {
    final Draft changed = settings.copy();
    changed.allowedNames = Check.names("allowedNames", names);
    if (!changed.allowedNames.isEmpty()) {
      changed.allowedHosts = Set.of();
    }
    return new TlsConfig(changed);
  }

  /**
   * Sets the allowed host names and IP addresses. They replace {@link #withAllowedNames}; an empty
   * set clears only the hosts.
   */
  public TlsConfig withAllowedHosts(Set<String> hosts) {
    final Draft changed = settings.copy();
    changed.allowedHosts = Check.names("allowedHosts", hosts);
    if (!changed.allowedHosts.isEmpty()) {
      changed.allowedNames = Set.of();
    }
    return new TlsConfig(changed);
  }

  /**
   * Sets the name for which the certificate of a called member must be valid, instead of the host
   * of its URL. Use it if the URLs come from a source that can be forged, such as DNS.
   */
  public TlsConfig withServerName(String name) {
    if (Check.notNull("serverName", name).isBlank()) {
      throw new IllegalArgumentException("serverName must not be empty");
    }
    final Draft changed = settings.copy();
    changed.serverName = name;
    return new TlsConfig(changed);
  }

  /** Sets whether the certificate of another member must be valid for its address. */
  public TlsConfig withAddressCheck(boolean isChecked) {
    final Draft changed = settings.copy();
    changed.checksAddress = isChecked;
    return new TlsConfig(changed);
  }

  /**
   * Lets the server create a certificate for the hosts of its URLs, in {@code fixtures} in the data
   * directory. A restart uses it again. It serves for encryption only: certificates of the other
   * side are not verified, so rules for them stop the start. Has no effect if a certificate is
   * configured.
   *
   * @param validity at least a day
   */
  public TlsConfig withSelfSignedCertificate(Duration validity) {
    final Draft changed = settings.copy();
    changed.selfSignedValidity =
        Check.range("selfSignedValidity", Duration.ofDays(1), Duration.ofDays(36_500), validity);
    return new TlsConfig(changed);
  }

  /** Sets the protocol versions: {@code TLSv1.2}, {@code TLSv1.3}, or both. */
  public TlsConfig withProtocols(Set<String> protocols) {
    if (protocols.isEmpty() || !PROTOCOLS.containsAll(protocols)) {
      throw new IllegalArgumentException(
          "protocols must be TLSv1.2, TLSv1.3 or both, not " + protocols);
    }
    final Draft changed = settings.copy();
    changed.protocols = PROTOCOLS.stream().filter(protocols::contains).toList();
    return new TlsConfig(changed);
  }

  /**
   * Sets the cipher suites for TLS 1.2, by their standard names. The start warns of those that the
   * implementation lacks or has disabled, and fails if none is left. If none fits the type of the
   * key, only TLS 1.3 works: the start warns of that, or fails if TLS 1.3 is off.
   */
  public TlsConfig withCipherSuites(List<String> suites) {
    final Draft changed = settings.copy();
    changed.cipherSuites = List.copyOf(Check.notNull("cipherSuites", suites));
    return new TlsConfig(changed);
  }

  @Nullable UnaryOperator<String> settingNames() {
    return settings.settingNames;
  }

  TlsConfig withSettingNames(UnaryOperator<String> names) {
    final Draft changed = settings.copy();
    changed.settingNames = names;
    return new TlsConfig(changed);
  }
}
