package io.cornerstone.server.boot.credentials;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.TlsIdentity;
import io.cornerstone.server.boot.firststart.FoundingPlan;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.tls.TlsAcceptor;
import io.cornerstone.server.tls.TlsDialer;
import io.cornerstone.server.tls.TlsSettings;
import io.cornerstone.server.tls.TlsThreads;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the TLS parts of a server from its configuration, if it has {@code https} URLs. */
public final class TlsSetup {
  /** Makes the server use the JDK's TLS even if OpenSSL is available. */
  private static final String PREFERS_JDK = "cornerstone.tls.jdk";

  private static final Set<String> LOCAL_HOSTS = Set.of("localhost", "127.0.0.1", "::1");

  private static final ServerLog log = ServerLog.of(TlsSetup.class);

  private final ServerConfig config;
  private final Path dataDir;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Map<String, TlsThreads> threads = new HashMap<>();

  public TlsSetup(ServerConfig config, Path dataDir, Clock clock, Scheduler scheduler) {
    this.config = config;
    this.dataDir = dataDir;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /** Starts threads for connections of this kind. So clients cannot delay other members. */
  private TlsThreads threads(String kind) {
    return threads.computeIfAbsent(
        kind,
        any ->
            new TlsThreads(
                scheduler.serial(kind + "-tls-" + config.name()),
                scheduler.serial(kind + "-names-" + config.name())));
  }

  /** Returns empty if no client connects to an {@code https} URL. */
  public Optional<TlsAcceptor> clients() {
    final ListenerConfig listeners = config.listeners();
    checkSecret("client", config.clientTls(), listeners.clientUrls());
    checkSecret("client", config.clientTls(), listeners.httpUrls());
    final List<URI> urls =
        Stream.of(listeners.clientUrls(), listeners.httpUrls(), listeners.metricsUrls())
            .flatMap(Collection::stream)
            .toList();
    return acceptor("client", config.clientTls(), urls, listeners.advertisedClientUrls());
  }

  /** Returns empty if no other member connects to an {@code https} URL. */
  public Optional<TlsAcceptor> peers() {
    checkSecret("peer", config.peerTls(), config.listeners().peerUrls());
    return acceptor(
        "peer",
        config.peerTls(),
        config.listeners().peerUrls(),
        FoundingPlan.peerUrls(config, List.of()));
  }

  public static boolean hasSecret(TlsConfig tls) {
    return tls.serverName().equals(Optional.of(SecretCertificates.SERVER_NAME));
  }

  /** A secret promises to keep strangers out, which an {@code http} URL would let in. */
  private static void checkSecret(String kind, TlsConfig tls, List<URI> urls) {
    for (URI url : urls) {
      if (hasSecret(tls) && "http".equals(url.getScheme())) {
        throw new ServerStartException(
            "%sTls has a shared secret, but %s admits everybody: use https".formatted(kind, url));
      }
    }
  }

  public Optional<TlsAcceptor> acceptor(
      String kind, TlsConfig tls, List<URI> urls, List<URI> advertised) {
    final Optional<URI> encrypted = urls.stream().filter(TlsSetup::isHttps).findFirst();
    if (tls.identity().isPresent() && tls.selfSignedValidity().isPresent()) {
      log.warn("ignoring {} auto TLS since certs given", kind);
    }
    if (encrypted.isEmpty()) {
      if (tls.identity().isPresent()) {
        log.warn(
            "scheme is http or unix while key and cert files are present; ignoring key and cert"
                + " files: urls={}",
            urls);
      }
      return Optional.empty();
    }
    if (tls.identity().isEmpty() && tls.selfSignedValidity().isEmpty()) {
      throw new ServerStartException(
          "%sTls has no certificate, which %s needs".formatted(kind, encrypted.get()));
    }
    return Optional.of(
        created(
            kind,
            () -> {
              final TlsSettings settings = settings(kind, tls, hosts(urls, advertised));
              final Source<PrivateKeyEntry> clientKey = source(tls.clientIdentity());
              if (clientKey != null) {
                var _ = clientKey.reader().read(); // As in etcd, it must be usable.
              }
              return new TlsAcceptor(settings, kind, threads(kind));
            }));
  }

  /** Returns event loops that connect to other members with the certificates of this one. */
  public EventLoops dialing(EventLoops loops) {
    final TlsConfig tls = config.peerTls();
    final Stream<URI> known =
        Stream.concat(
            config.listeners().peerUrls().stream(),
            config.cluster().initialMembers().values().stream().flatMap(Collection::stream));
    if (known.anyMatch(TlsSetup::isHttps)) {
      return withDialer(loops, tls);
    }
    if (tls.identity().isEmpty()
        && tls.clientIdentity().isEmpty()
        && tls.serverName().isEmpty()
        && trusted(tls) == null) {
      return loops;
    }
    // Stored members, or those added later, may still have https URLs.
    try {
      return withDialer(loops, tls);
    } catch (ServerStartException e) { // As in etcd, files that may be unused do not stop a start.
      log.warn("using the JVM's TLS defaults for calls to members: error={}", e.getMessage());
      return loops;
    }
  }

  private EventLoops withDialer(EventLoops loops, TlsConfig tls) {
    final List<String> hosts =
        hosts(config.listeners().peerUrls(), FoundingPlan.peerUrls(config, List.of()));
    return created(
        "peer",
        () ->
            loops.withTls(
                new TlsDialer(settings("peer", tls, hosts), threads("peer"))
                    .credentials(tls.serverName().orElse(null))));
  }

  public static boolean isHttps(URI url) {
    return "https".equals(url.getScheme());
  }

  private static List<String> hosts(List<URI> urls, List<URI> advertised) {
    final Set<String> hosts = new TreeSet<>(LOCAL_HOSTS);
    Stream.concat(urls.stream(), advertised.stream())
        .map(Endpoints::host)
        .filter(host -> host != null)
        .forEach(host -> hosts.add(host.replaceAll("[\\[\\]]", ""))); // Of an IPv6 address.
    return List.copyOf(hosts);
  }

  private TlsSettings settings(String kind, TlsConfig tls, List<String> hosts)
      throws IOException, GeneralSecurityException {
    final boolean isSelfSigned = tls.identity().isEmpty() && tls.selfSignedValidity().isPresent();
    final Source<PrivateKeyEntry> key =
        isSelfSigned ? selfSigned(kind, tls, hosts) : source(tls.identity());
    final Source<PrivateKeyEntry> clientKey =
        tls.clientIdentity().isPresent() ? source(tls.clientIdentity()) : key;
    return new TlsSettings(
        key,
        clientKey,
        isSelfSigned
            ? new TlsSettings.Rules(null, false, false, Set.of(), Set.of(), null, false)
            : rules(tls, kind.equals("peer")),
        tls.protocols(),
        tls.cipherSuites(),
        Boolean.getBoolean(PREFERS_JDK));
  }

  private Source<PrivateKeyEntry> selfSigned(String kind, TlsConfig tls, List<String> hosts)
      throws IOException, GeneralSecurityException {
    final SelfSigned files = new SelfSigned(dataDir.resolve("fixtures").resolve(kind));
    files.prepare(
        hosts, Instant.ofEpochMilli(clock.wallMillis()), tls.selfSignedValidity().orElseThrow());
    return keyFiles(files.certificate(), files.key());
  }

  private static TlsSettings.Rules rules(TlsConfig tls, boolean isPeer) {
    return new TlsSettings.Rules(
        trusted(tls),
        tls.requiresCertificate(),
        true,
        tls.allowedNames(),
        tls.allowedHosts(),
        tls.revocationList()
            .map(file -> new Source<>(List.of(file), () -> PemFile.revocationLists(file)))
            .orElse(null),
        isPeer && tls.checksAddress());
  }

  public static @Nullable Source<List<X509Certificate>> trusted(TlsConfig tls) {
    if (tls.trustedCaFile().isPresent()) {
      final Path file = tls.trustedCaFile().get();
      return new Source<>(List.of(file), () -> PemFile.certificates(file));
    }
    return tls.trustedCas().isEmpty() ? null : Source.inMemory(tls.trustedCas());
  }

  private static @Nullable Source<PrivateKeyEntry> source(Optional<TlsIdentity> identity) {
    if (identity.isEmpty()) {
      return null;
    }
    return switch (identity.get()) {
      case TlsIdentity.Files(Path certificate, Path key) -> keyFiles(certificate, key);
      case TlsIdentity.InMemory(PrivateKeyEntry entry) -> Source.inMemory(entry);
    };
  }

  private static Source<PrivateKeyEntry> keyFiles(Path certificate, Path key) {
    return new Source<>(List.of(certificate, key), () -> PemFile.keyEntry(certificate, key));
  }

  private static <T> T created(String kind, Source.Reader<T> creation) {
    try {
      return creation.read();
    } catch (IOException | GeneralSecurityException e) {
      throw new ServerStartException(kind + " TLS: " + TextFile.reason(e), e);
    }
  }
}
