package io.cornerstone.cli.discovery;

import io.cornerstone.client.internal.tls.Tls;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.HostChannels;
import io.cornerstone.internal.net.HostLookups;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.cornerstone.protocol.library.DialingCredentials;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;

/** Creates gRPC channels to the registry. */
final class RegistryChannels {
  private static final Log log = Log.of(RegistryChannels.class);

  /** The port of an endpoint without one, as in etcd. */
  private static final int PORT_OF_GRPC = 443;

  private RegistryChannels() {}

  static ManagedChannel open(String endpoint, RegistrySettings settings) throws IOException {
    final NettyChannelBuilder builder =
        builder(Endpoints.clean(endpoint), settings)
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                Math.toIntExact(settings.dialTimeout().toMillis()))
            .keepAliveTime(settings.keepAliveTime().toMillis(), TimeUnit.MILLISECONDS)
            .keepAliveTimeout(settings.keepAliveTimeout().toMillis(), TimeUnit.MILLISECONDS);
    try {
      return builder.build(); // Parses an endpoint whose scheme is not http or https.
    } catch (IllegalArgumentException e) {
      throw malformed(endpoint, settings, e);
    }
  }

  private static IOException malformed(
      String endpoint, RegistrySettings settings, IllegalArgumentException cause) {
    final String shown = settings.shown(endpoint);
    return new IOException(
        "discovery: malformed endpoint \"" + shown + "\"" + Endpoints.listHint(endpoint),
        shown.equals(endpoint) ? cause : null); // The cause repeats the endpoint.
  }

  private static NettyChannelBuilder builder(String endpoint, RegistrySettings settings)
      throws IOException {
    final String url = Endpoints.withScheme(endpoint, settings.tls().isPresent());
    final boolean usesTls =
        url.startsWith("https://") || (settings.tls().isPresent() && !url.startsWith("http://"));
    final ConnectDeadline deadline = new ConnectDeadline(settings.dialTimeout());
    final ChannelCredentials credentials =
        DialingCredentials.unlogged(
            usesTls
                ? credentials(settings.tls().orElse(RegistrySettings.Tls.DEFAULT))
                : InsecureChannelCredentials.create(),
            deadline);
    try {
      if (!url.startsWith("http")) {
        return NettyChannelBuilder.forTarget(url, credentials);
      }
      final URI parsed = URI.create(url);
      final int port = Endpoints.port(parsed);
      return HostChannels.builder(
          Endpoints.requireHost(parsed),
          port < 0 ? PORT_OF_GRPC : port,
          credentials,
          new HostLookups(new DefaultThreadFactory("discovery-names", true), log::warn),
          deadline.lookup());
    } catch (IllegalArgumentException e) {
      throw malformed(endpoint, settings, e);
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
