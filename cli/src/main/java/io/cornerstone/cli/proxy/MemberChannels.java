package io.cornerstone.cli.proxy;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.ResponseLimit;
import io.cornerstone.cli.proxy.upstream.Upstream;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.tls.TlsDialer;
import io.cornerstone.server.tls.TlsSettings;
import io.cornerstone.server.tls.TlsThreads;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Creates the connections to the members. */
final class MemberChannels {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Fixed, because gRPC adapts a window by sending pings, of which members permit only few. */
  private static final int WINDOW_BYTES = 4 << 20;

  private MemberChannels() {}

  /**
   * @throws IOException if a TLS file is unusable
   * @throws IllegalArgumentException if an endpoint does not use the TLS settings
   */
  static Upstreams open(ProxyConfig.Settings settings, EventLoops loops, Scheduler scheduler)
      throws IOException {
    PlainEndpoints.requireTlsUsed(
        settings.endpoints,
        "ProxyConfig.withEndpoints",
        settings.memberTls.equals(TlsFiles.DEFAULT)
            ? List.of()
            : List.of("ProxyConfig.withMemberTls"));
    boolean hasTls = !settings.memberTls.equals(TlsFiles.DEFAULT) || !settings.memberVerification;
    boolean dialsTls =
        hasTls || settings.endpoints.stream().anyMatch(url -> url.contains("https://"));
    String serverName =
        settings.memberTls.sharedSecretKey().isPresent() ? SecretCertificates.SERVER_NAME : null;
    EventLoops dialing =
        dialsTls ? loops.withTls(dialer(settings, scheduler).credentials(serverName)) : loops;
    ByteString namespace = ByteString.copyFromUtf8(settings.namespace);
    ResponseLimit limit =
        new ResponseLimit(
            settings.memory(),
            settings.responseBytesMax,
            settings.clientLimits.requestBytesMax() + ProxyServices.MESSAGE_OVERHEAD_BYTES);
    Upstreams members =
        new Upstreams(url -> new Upstream(url, channel(settings, dialing, url, limit), namespace));
    List<String> urls =
        settings.endpoints.stream()
            .map(endpoint -> Endpoints.withScheme(Endpoints.clean(endpoint), hasTls))
            .map(endpoint -> EndpointSpec.parseAddress(endpoint).toString())
            .toList();
    members.set(urls.stream().map(URI::create).toList());
    return members;
  }

  private static ManagedChannel channel(
      ProxyConfig.Settings settings, EventLoops loops, URI url, ResponseLimit limit) {
    NettyChannelBuilder builder =
        loops
            .channel(url, CONNECT_TIMEOUT)
            .disableServiceConfigLookUp()
            .flowControlWindow(WINDOW_BYTES)
            .intercept(limit);
    if (!settings.pingInterval.isZero()) {
      builder
          .keepAliveTime(settings.pingInterval.toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveTimeout(settings.pingTimeout.toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveWithoutCalls(settings.pingsWithoutCalls);
    }
    return builder.build();
  }

  private static TlsDialer dialer(ProxyConfig.Settings settings, Scheduler scheduler)
      throws IOException {
    TlsFiles files = settings.memberTls;
    Source<List<X509Certificate>> trusted =
        files
            .trustedCa()
            .map(file -> new Source<>(List.of(file), () -> PemFile.certificates(file)))
            .orElse(null);
    Source<PrivateKeyEntry> key =
        files.certificate().map(file -> namelessKey(file, files.key().orElseThrow())).orElse(null);
    PrivateKeyEntry secret = files.sharedSecretKey().orElse(null);
    if (secret != null) {
      key = Source.inMemory(secret);
      trusted = Source.inMemory(SecretCertificates.trusted(secret));
    }
    TlsSettings.Rules rules =
        new TlsSettings.Rules(
            trusted, false, settings.memberVerification, Set.of(), Set.of(), null, false);
    SerialExecutor thread = scheduler.serial("proxy-dial");
    try {
      return new TlsDialer(
          new TlsSettings(null, key, rules, TlsConfig.DEFAULT.protocols(), List.of(), false),
          new TlsThreads(thread, thread));
    } catch (NoSuchFileException e) {
      throw new IOException("TLS for members: no such file: " + e.getFile(), e);
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS for members: " + e.getMessage(), e);
    }
  }

  /** Checks the name whenever the files are read, so also for a renewed certificate. */
  private static Source<PrivateKeyEntry> namelessKey(Path certificate, Path key) {
    return new Source<>(
        List.of(certificate, key),
        () -> {
          PrivateKeyEntry entry = PemFile.keyEntry(certificate, key);
          String name =
              HostNames.commonName(
                  ((X509Certificate) entry.getCertificate()).getSubjectX500Principal());
          if (!name.isEmpty()) {
            throw new IOException(
                "cert has non empty Common Name (%s): %s".formatted(name, certificate));
          }
          return entry;
        });
  }
}
