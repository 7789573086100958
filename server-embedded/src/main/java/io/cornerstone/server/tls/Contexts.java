package io.cornerstone.server.tls;

import io.cornerstone.internal.tls.CipherSuites;
import io.cornerstone.internal.tls.Reloaded;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.env.ServerLog;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.CipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates the contexts that all connections of one kind share.
 *
 * <p>The BoringSSL in gRPC refuses P-521 and Ed25519 keys of the other side, and has no setting for
 * that. So the JDK handles all connections on which the other side shows a certificate.
 */
final class Contexts {
  private static final int ACCEPTED_SESSION_SECONDS = 300;

  /** A resumed session would skip the verification of the server. 0 would mean no limit. */
  private static final long DIALED_SESSION_SECONDS = 1;

  private static final int OPEN_SSL_CURVE_BITS_MAX = 384;

  /** Cannot be configured, as in etcd. */
  private static final List<String> SUITES_OF_TLS_1_3 =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  /**
   * In order of preference. HTTP clients offer both, but are served HTTP/1.1 only; gRPC clients
   * offer HTTP/2 alone.
   */
  private static final ApplicationProtocolConfig ACCEPTED_PROTOCOLS =
      offering(ApplicationProtocolNames.HTTP_1_1, ApplicationProtocolNames.HTTP_2);

  private static final CipherSuiteFilter ACCEPTED_BY_DEFAULT =
      (named, defaults, supported) -> CipherSuites.withForwardSecrecy(defaults);

  private Contexts() {}

  /**
   * The context of connections that the server accepts.
   *
   * @param callers verifies their certificates; null if callers are not asked for one
   * @param lacksSuite whether TLS 1.2 is enabled, but has no cipher suite for the server's key
   */
  record Accepting(SslContext ssl, @Nullable CertificateCheck callers, boolean lacksSuite) {
    /** Returns the implementation in use, for the log. */
    String provider() {
      return ssl instanceof JdkSslContext ? "JDK" : OpenSsl.versionString();
    }
  }

  /** Creates the context of connections that the server accepts. */
  static Source<Accepting> ofServer(
      TlsSettings settings, boolean appliesCaLimits, InstantSource clock) {
    final Source<PrivateKeyEntry> key = Objects.requireNonNull(settings.serverKey(), "serverKey");
    final TlsSettings.Rules rules = settings.rules();
    final boolean asks = asksForCertificate(rules);
    return new Source<>(
        files(key, rules),
        () -> {
          final PrivateKeyEntry entry = key.reader().read();
          final CertificateCheck callers = asks ? check(rules, appliesCaLimits, clock) : null;
          final PublicKey own = entry.getCertificate().getPublicKey();
          if (!asks
              && !settings.prefersJdk()
              && suitsOpenSsl(own)
              && hasOpenSslSuite(own, settings)) {
            return new Accepting(ofOpenSsl(entry, settings), null, /* lacksSuite= */ false);
          }
          final SslContext jdk = ofJdk(entry, callers, settings);
          final boolean lacksSuite =
              settings.protocols().contains("TLSv1.2")
                  && jdk.cipherSuites().stream().noneMatch(suite -> fits(suite, own));
          return new Accepting(jdk, callers, lacksSuite);
        });
  }

  private static boolean asksForCertificate(TlsSettings.Rules rules) {
    return rules.requiresCertificate() || rules.trusted() != null;
  }

  /** Returns the CA limits for which a member would refuse a call with its own certificate. */
  static Optional<String> ownViolation(TlsSettings settings, InstantSource clock)
      throws IOException, GeneralSecurityException {
    final Source<PrivateKeyEntry> key = settings.clientKey();
    if (key == null || !asksForCertificate(settings.rules())) {
      return Optional.empty();
    }
    final X509Certificate[] own = TlsManagers.chain(key.reader().read());
    final X509ExtendedTrustManager trust = trust(settings.rules(), clock);
    if (trust.getAcceptedIssuers().length == 0) {
      return Optional.empty(); // The JDK's check would throw an unchecked exception.
    }
    try {
      trust.checkClientTrusted(own, own[0].getPublicKey().getAlgorithm());
      return new CaLimits(List.of(trust.getAcceptedIssuers()), clock).violation(List.of(own));
    } catch (CertificateException e) {
      return Optional.empty(); // It is refused for another reason.
    }
  }

  /** Avoids Netty's builder, which first tests the JDK with a key store and an RSA key. */
  private static SslContext ofJdk(
      PrivateKeyEntry entry, @Nullable CertificateCheck callers, TlsSettings settings)
      throws IOException, GeneralSecurityException {
    final SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {TlsManagers.key(entry)},
        callers == null ? new TrustManager[0] : new TrustManager[] {callers},
        null);
    context.getServerSessionContext().setSessionTimeout(ACCEPTED_SESSION_SECONDS);
    return new JdkSslContext(
        context,
        /* isClient= */ false,
        suites(settings),
        suiteFilter(settings, ACCEPTED_BY_DEFAULT),
        ACCEPTED_PROTOCOLS,
        callers == null ? ClientAuth.NONE : ClientAuth.REQUIRE,
        settings.protocols().toArray(String[]::new),
        /* startTls= */ false);
  }

  private static SslContext ofOpenSsl(PrivateKeyEntry entry, TlsSettings settings)
      throws SSLException {
    return build(
        SslContextBuilder.forServer(entry.getPrivateKey(), TlsManagers.chain(entry))
            .sslProvider(SslProvider.OPENSSL)
            .sessionTimeout(ACCEPTED_SESSION_SECONDS),
        settings,
        ACCEPTED_BY_DEFAULT,
        ACCEPTED_PROTOCOLS);
  }

  private static boolean suitsOpenSsl(PublicKey key) {
    final boolean isKnown =
        key instanceof ECPublicKey onCurve
            ? onCurve.getParams().getCurve().getField().getFieldSize() <= OPEN_SSL_CURVE_BITS_MAX
            : key.getAlgorithm().equals("RSA");
    return isKnown && OpenSsl.isAvailable();
  }

  /** Without a suite of TLS 1.2 for its key, BoringSSL refuses callers with TLS 1.3 too. */
  private static boolean hasOpenSslSuite(PublicKey key, TlsSettings settings) {
    return settings.cipherSuites().isEmpty()
        || settings.cipherSuites().stream()
            .filter(OpenSsl.availableJavaCipherSuites()::contains)
            .anyMatch(suite -> fits(suite, key));
  }

  /** Only the suites of TLS 1.2 name a type of key. Those for ECDSA also serve Ed25519. */
  private static boolean fits(String suite, PublicKey key) {
    return suite.contains(key.getAlgorithm().startsWith("RSA") ? "_RSA_" : "_ECDSA_");
  }

  /** Creates the context of connections that the server opens. */
  static Source<SslContext> ofClient(TlsSettings settings) {
    final Source<PrivateKeyEntry> key = settings.clientKey();
    final TlsSettings.Rules rules = settings.rules();
    return new Source<>(
        files(key, rules),
        () -> {
          final SslContextBuilder builder =
              SslContextBuilder.forClient()
                  .sslProvider(SslProvider.JDK)
                  .sessionTimeout(DIALED_SESSION_SECONDS);
          if (key != null) {
            builder.keyManager(TlsManagers.key(key.reader().read()));
          }
          if (rules.verifiesServers()) {
            builder.trustManager(
                check(rules, /* appliesCaLimits= */ false, InstantSource.system()));
          } else {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
          }
          return build(
              builder,
              settings,
              IdentityCipherSuiteFilter.INSTANCE,
              offering(ApplicationProtocolNames.HTTP_2));
        });
  }

  private static SslContext build(
      SslContextBuilder builder,
      TlsSettings settings,
      CipherSuiteFilter byDefault,
      ApplicationProtocolConfig protocols)
      throws SSLException {
    return builder
        .ciphers(suites(settings), suiteFilter(settings, byDefault))
        .protocols(settings.protocols())
        .applicationProtocolConfig(protocols)
        .build();
  }

  /** Returns null for the defaults. */
  private static @Nullable List<String> suites(TlsSettings settings) {
    if (settings.cipherSuites().isEmpty()) {
      return null;
    }
    final List<String> suites = new ArrayList<>(settings.cipherSuites());
    suites.addAll(SUITES_OF_TLS_1_3);
    return suites;
  }

  private static CipherSuiteFilter suiteFilter(TlsSettings settings, CipherSuiteFilter byDefault) {
    return settings.cipherSuites().isEmpty() ? byDefault : SupportedCipherSuiteFilter.INSTANCE;
  }

  private static ApplicationProtocolConfig offering(String... protocols) {
    return new ApplicationProtocolConfig(
        Protocol.ALPN,
        SelectorFailureBehavior.NO_ADVERTISE,
        SelectedListenerFailureBehavior.ACCEPT,
        protocols);
  }

  private static List<Path> files(@Nullable Source<?> key, TlsSettings.Rules rules) {
    final List<Path> files = new ArrayList<>();
    for (Source<?> source : Arrays.asList(key, rules.trusted(), rules.revoked())) {
      if (source != null) {
        files.addAll(source.files());
      }
    }
    return files;
  }

  private static CertificateCheck check(
      TlsSettings.Rules rules, boolean appliesCaLimits, InstantSource clock)
      throws IOException, GeneralSecurityException {
    final X509ExtendedTrustManager trust = trust(rules, clock);
    final Source<List<X509CRL>> lists =
        rules.revoked() == null ? Source.inMemory(List.of()) : rules.revoked();
    return new CertificateCheck(
        trust,
        rules,
        appliesCaLimits ? new CaLimits(List.of(trust.getAcceptedIssuers()), clock) : null,
        new Revocations(lists));
  }

  private static X509ExtendedTrustManager trust(TlsSettings.Rules rules, InstantSource clock)
      throws IOException, GeneralSecurityException {
    return TlsManagers.trust(
        rules.trusted() == null ? null : rules.trusted().reader().read(), clock);
  }

  /** Reads a value, and again whenever its files have changed. */
  static <T> Reloaded<T> reloaded(Source<T> source) throws IOException, GeneralSecurityException {
    final ServerLog log = ServerLog.of(Contexts.class);
    return new Reloaded<>(source, log::info, log::warn);
  }
}
