package io.cornerstone.server.tls;

import io.cornerstone.internal.input.Reloaded;
import io.cornerstone.internal.input.Source;
import io.cornerstone.internal.input.TlsManagers;
import io.cornerstone.server.env.ServerLog;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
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
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the contexts that all connections of one kind share. */
final class Contexts {
  /** A resumed session skips the verification of certificates, so sessions end soon. */
  private static final long SESSION_SECONDS = 300;

  /** Cannot be configured, as in etcd. */
  private static final List<String> SUITES_OF_TLS_1_3 =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  private Contexts() {}

  /** Returns the implementation in use, for the log. */
  static String provider(TlsSettings settings) {
    return provider(settings.prefersJdk()) == SslProvider.JDK ? "JDK" : OpenSsl.versionString();
  }

  private static SslProvider provider(boolean prefersJdk) {
    return !prefersJdk && OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
  }

  /** Creates the context of connections that the server accepts. */
  static Source<SslContext> ofServer(TlsSettings settings) {
    final Source<PrivateKeyEntry> key = Objects.requireNonNull(settings.serverKey(), "serverKey");
    final TlsSettings.Rules rules = settings.rules();
    final boolean asks = rules.requiresCertificate() || rules.trusted() != null;
    return new Source<>(
        files(key, rules),
        () -> {
          final PrivateKeyEntry entry = key.reader().read();
          final SslContextBuilder builder =
              SslContextBuilder.forServer(entry.getPrivateKey(), chain(entry));
          if (asks) {
            builder.clientAuth(ClientAuth.REQUIRE).trustManager(check(rules));
          }
          // In order of preference. HTTP clients offer both, but are served HTTP/1.1 only; gRPC
          // clients offer HTTP/2 alone.
          return build(
              builder,
              settings,
              ApplicationProtocolNames.HTTP_1_1,
              ApplicationProtocolNames.HTTP_2);
        });
  }

  /** Creates the context of connections that the server opens. */
  static Source<SslContext> ofClient(TlsSettings settings) {
    final Source<PrivateKeyEntry> key = settings.clientKey();
    final TlsSettings.Rules rules = settings.rules();
    return new Source<>(
        files(key, rules),
        () -> {
          final SslContextBuilder builder = SslContextBuilder.forClient();
          if (key != null) {
            final PrivateKeyEntry entry = key.reader().read();
            builder.keyManager(entry.getPrivateKey(), chain(entry));
          }
          if (rules.verifiesServers()) {
            builder.trustManager(check(rules));
          } else {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
          }
          return build(builder, settings, ApplicationProtocolNames.HTTP_2);
        });
  }

  private static SslContext build(
      SslContextBuilder builder, TlsSettings settings, String... applicationProtocols)
      throws SSLException {
    if (!settings.cipherSuites().isEmpty()) {
      final List<String> suites = new ArrayList<>(settings.cipherSuites());
      suites.addAll(SUITES_OF_TLS_1_3);
      builder.ciphers(suites, SupportedCipherSuiteFilter.INSTANCE);
    }
    return builder
        .sslProvider(provider(settings.prefersJdk()))
        .protocols(settings.protocols())
        .sessionTimeout(SESSION_SECONDS)
        .applicationProtocolConfig(
            new ApplicationProtocolConfig(
                Protocol.ALPN,
                SelectorFailureBehavior.NO_ADVERTISE,
                SelectedListenerFailureBehavior.ACCEPT,
                applicationProtocols))
        .build();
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

  private static X509Certificate[] chain(PrivateKeyEntry entry) {
    final Object[] chain = entry.getCertificateChain();
    return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
  }

  private static TrustManager check(TlsSettings.Rules rules)
      throws IOException, GeneralSecurityException {
    return new CertificateCheck(
        TlsManagers.trust(rules.trusted() == null ? null : rules.trusted().reader().read()),
        rules,
        rules.revoked() == null ? null : rules.revoked().reader().read());
  }

  /** Reads a context, and again whenever its files have changed. */
  static Reloaded<SslContext> reloaded(Source<SslContext> source)
      throws IOException, GeneralSecurityException {
    final ServerLog log = ServerLog.of(Contexts.class);
    return new Reloaded<>(source, log::info, log::warn);
  }
}
