package io.cornerstone.client.internal.tls;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.tls.Reloaded;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.protocol.library.NettyLocals;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates channel credentials from {@link TlsFiles}. */
public final class Tls {
  private static final Log LOG = Log.of(Tls.class);

  /** A resumed session would skip the verification of the server. 0 would mean no limit. */
  private static final long SESSION_SECONDS = 1;

  private Tls() {}

  /**
   * Reads the files.
   *
   * @param own is told of the certificate in each handshake
   * @throws IllegalArgumentException if a file cannot be read or has invalid content
   */
  public static ChannelCredentials credentials(TlsFiles files, OwnCertificate own) {
    PrivateKeyEntry secret = files.sharedSecretKey().orElse(null);
    try {
      if (secret != null) {
        return credentials(
            TlsManagers.trust(SecretCertificates.trusted(secret)), TlsManagers.key(secret), files);
      }
      return credentials(trustOf(files), keyOf(files, own), files);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("TLS files cannot be used: " + TextFile.reason(e), e);
    }
  }

  /**
   * Returns credentials that use the JDK's TLS, since the BoringSSL in gRPC refuses P-521 and
   * Ed25519 keys.
   *
   * @param key presents the client's certificate; null for none
   */
  public static ChannelCredentials credentials(TrustManager trust, @Nullable KeyManager key)
      throws SSLException {
    return credentials(trust, key, TlsFiles.DEFAULT);
  }

  private static ChannelCredentials credentials(
      TrustManager trust, @Nullable KeyManager key, TlsFiles offered) throws SSLException {
    try (NettyLocals _ = NettyLocals.temporary()) {
      return NettySslContextChannelCredentials.create(builder(trust, key, offered).build());
    }
  }

  private static SslContextBuilder builder(
      TrustManager trust, @Nullable KeyManager key, TlsFiles offered) {
    SslContextBuilder builder =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
            .sessionTimeout(SESSION_SECONDS)
            .trustManager(trust);
    if (key != null) {
      builder.keyManager(key);
    }
    if (!offered.protocols().isEmpty()) {
      builder.protocols(offered.protocols());
    }
    if (!offered.ciphers().isEmpty()) {
      builder.ciphers(offered.ciphers());
    }
    return builder;
  }

  /** Verifies servers by the certificates in a file; null for the JVM's default trust store. */
  public static TrustManager trust(@Nullable Path ca) throws IOException, GeneralSecurityException {
    return new ReloadingTrust(
        reloaded(ca == null ? List.of() : List.of(ca), () -> TlsManagers.trustFile(ca))::get);
  }

  private static TrustManager trustOf(TlsFiles files) throws IOException, GeneralSecurityException {
    return files.trustManager().isPresent()
        ? new ReloadingTrust(logged("trust", files.trustManager().get()))
        : trust(files.trustedCa().orElse(null));
  }

  private static @Nullable KeyManager keyOf(TlsFiles files, OwnCertificate own)
      throws IOException, GeneralSecurityException {
    Path certificate = files.certificate().orElse(null);
    Path key = files.key().orElse(null);
    if (certificate == null || key == null) {
      return files
          .keyManager()
          .map(keys -> new ReloadingKey(logged("key", keys), own))
          .orElse(null);
    }
    return new ReloadingKey(
        reloaded(List.of(certificate, key), () -> TlsManagers.key(certificate, key))::get, own);
  }

  /** Handshakes are repeated without a word, so this logs the first failure of each series. */
  private static <T> Supplier<T> logged(String kind, Supplier<T> managers) {
    AtomicBoolean isFailing = new AtomicBoolean();
    return () -> {
      try {
        T manager = managers.get();
        isFailing.set(false);
        return manager;
      } catch (Throwable e) {
        if (!isFailing.getAndSet(true)) {
          LOG.warn("the supplier of the {} manager threw; the next handshake asks again", kind, e);
        }
        throw e;
      }
    };
  }

  private static <T> Reloaded<T> reloaded(List<Path> files, Source.Reader<T> reader)
      throws IOException, GeneralSecurityException {
    return new Reloaded<>(new Source<>(files, reader), LOG::info, LOG::warn);
  }
}
