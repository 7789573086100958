package io.cornerstone.cli.discovery;

import io.cornerstone.client.internal.tls.Tls;
import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.internal.input.FileNames;
import io.cornerstone.internal.input.HostChannels;
import io.cornerstone.internal.input.TextFile;
import io.cornerstone.internal.input.TlsManagers;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;

/** Creates gRPC channels to the registry. */
final class RegistryChannels {
  /** The port of an endpoint without one, as in etcd. */
  private static final int PORT_OF_GRPC = 443;

  private RegistryChannels() {}

  static ManagedChannel open(String endpoint, RegistrySettings settings) throws IOException {
    return builder(Endpoints.clean(endpoint), settings)
        .withOption(
            ChannelOption.CONNECT_TIMEOUT_MILLIS,
            Math.toIntExact(settings.dialTimeout().toMillis()))
        .keepAliveTime(settings.keepAliveTime().toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(settings.keepAliveTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .build();
  }

  private static NettyChannelBuilder builder(String endpoint, RegistrySettings settings)
      throws IOException {
    final String url = Endpoints.withScheme(endpoint, settings.tls().isPresent());
    final boolean usesTls =
        url.startsWith("https://") || (settings.tls().isPresent() && !url.startsWith("http://"));
    final ChannelCredentials credentials =
        usesTls
            ? credentials(settings.tls().orElse(RegistrySettings.Tls.DEFAULT))
            : InsecureChannelCredentials.create();
    try {
      if (!url.startsWith("http")) {
        return NettyChannelBuilder.forTarget(url, credentials);
      }
      final URI parsed = URI.create(url);
      final int port = Endpoints.port(parsed);
      return HostChannels.builder(
          Endpoints.requireHost(parsed), port < 0 ? PORT_OF_GRPC : port, credentials);
    } catch (IllegalArgumentException e) {
      throw new IOException("discovery: malformed endpoint \"" + endpoint + "\"", e);
    }
  }

  private static ChannelCredentials credentials(RegistrySettings.Tls tls) throws IOException {
    try {
      return Tls.credentials(
          tls.isUnchecked()
              ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]
              : Tls.trust(
                  tls.authorityFile().isEmpty() ? null : FileNames.path(tls.authorityFile())),
          tls.certificateFile().isEmpty()
              ? null
              : TlsManagers.key(
                  FileNames.path(tls.certificateFile()), FileNames.path(tls.keyFile())));
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException("discovery TLS: " + TextFile.reason(e), e);
    }
  }
}
