package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.TlsIdentity;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts the flags for TLS, and checks etcd's rules for them. */
public final class TlsSettings {
  private static final long DAYS_PER_YEAR = 365;
  private static final long YEARS_MAX = 100;
  private static final String TLS_1_2 = "TLS1.2";
  private static final String TLS_1_3 = "TLS1.3";

  /** Of these, HTTP/2 requires one (RFC 9113, 9.2.2). */
  private static final List<String> REQUIRED_SUITES =
      List.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");

  /** The suites of Go, without the prefix; those without forward secrecy are weak. */
  private static final Set<String> SUITES =
      Set.of(
          "RSA_WITH_RC4_128_SHA",
          "RSA_WITH_3DES_EDE_CBC_SHA",
          "RSA_WITH_AES_128_CBC_SHA",
          "RSA_WITH_AES_256_CBC_SHA",
          "RSA_WITH_AES_128_CBC_SHA256",
          "RSA_WITH_AES_128_GCM_SHA256",
          "RSA_WITH_AES_256_GCM_SHA384",
          "ECDHE_ECDSA_WITH_RC4_128_SHA",
          "ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
          "ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
          "ECDHE_RSA_WITH_RC4_128_SHA",
          "ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
          "ECDHE_RSA_WITH_AES_128_CBC_SHA",
          "ECDHE_RSA_WITH_AES_256_CBC_SHA",
          "ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
          "ECDHE_RSA_WITH_AES_128_CBC_SHA256",
          "ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
          "ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "AES_128_GCM_SHA256",
          "AES_256_GCM_SHA384",
          "CHACHA20_POLY1305_SHA256");

  private final FlagValues values;

  private TlsSettings(FlagValues values) {
    this.values = values;
  }

  /**
   * Returns TLS for clients.
   *
   * @throws BadUsageException if values contradict each other, or an https URL has no certificate
   */
  static TlsConfig clients(FlagValues values) {
    final TlsSettings settings = new TlsSettings(values);
    final List<URI> urls = new ArrayList<>(values.get(MemberFlags.LISTEN_CLIENT_URLS));
    urls.addAll(values.get(MemberFlags.LISTEN_CLIENT_HTTP_URLS));
    final Optional<URI> url = settings.needingCertificate(urls);
    final boolean hasMetrics =
        settings.needingCertificate(values.get(MonitoringFlags.LISTEN_METRICS_URLS)).isPresent();
    if (settings.hasNoCertificate(TlsFlags.CLIENTS)) {
      if (url.isPresent()) {
        throw new BadUsageException(
            "TLS key/cert (--cert-file, --key-file) must be provided for client url %s with HTTPS"
                    .formatted(url.get())
                + " scheme");
      } else if (hasMetrics) {
        throw new BadUsageException(
            "client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure"
                + " url");
      }
    }
    final boolean choosesHttps = choosesHttpsForClients(values);
    final TlsConfig config = settings.config(TlsFlags.CLIENTS, url.isPresent() || hasMetrics);
    if (url.isPresent() || choosesHttps || hasMetrics) {
      AllowLists.refuseBoth(values, TlsFlags.CLIENTS);
      AllowLists.refuseEmpty(values, TlsFlags.CLIENTS);
    }
    return CallerSettings.named(
        JoinSettings.hasSecret(values) ? config : settings.withRules(TlsFlags.CLIENTS, config),
        values);
  }

  /** An instance without client URLs chooses one, which has https if there is a certificate. */
  private static boolean choosesHttpsForClients(FlagValues values) {
    return JoinSettings.isOn(values)
        && !values.isGiven(MemberFlags.LISTEN_CLIENT_URLS)
        && !values.get(TlsFlags.CLIENTS.certificate()).isEmpty()
        && !values.get(TlsFlags.CLIENTS.key()).isEmpty();
  }

  /** An instance without peer URLs chooses one, which has https if there is a certificate. */
  private static boolean choosesHttpsForPeers(FlagValues values) {
    return JoinSettings.isOn(values)
        && !values.isGiven(MemberFlags.LISTEN_PEER_URLS)
        && !values.get(TlsFlags.PEERS.certificate()).isEmpty();
  }

  /** Like {@link #clients}, for a proxy. It uses TLS if it has a certificate. */
  public static TlsConfig proxyClients(FlagValues values) {
    final TlsSettings settings = new TlsSettings(values);
    final boolean isUsed = !settings.hasNoCertificate(TlsFlags.CLIENTS);
    if (values.get(TlsFlags.CLIENTS.certificate()).isEmpty()
        && !values.get(TlsFlags.CLIENTS.trustedCa()).isEmpty()) {
      throw new BadUsageException("--trusted-ca-file needs --cert-file and --key-file");
    }
    final TlsConfig config = settings.config(TlsFlags.CLIENTS, isUsed);
    return CallerSettings.named(settings.withRules(TlsFlags.CLIENTS, config), values);
  }

  /** Like {@link #clients}, for other members. */
  public static TlsConfig peers(FlagValues values) {
    final TlsSettings settings = new TlsSettings(values);
    final Optional<URI> url = settings.needingCertificate(values.get(MemberFlags.LISTEN_PEER_URLS));
    if (url.isPresent() && settings.hasNoCertificate(TlsFlags.PEERS)) {
      throw new BadUsageException(
          "cannot listen on TLS for %s: KeyFile and CertFile are not presented"
              .formatted(url.get().getAuthority()));
    }
    AllowLists.refuseBoth(values, TlsFlags.PEERS);
    if (url.isPresent() || choosesHttpsForPeers(values)) {
      AllowLists.refuseEmpty(values, TlsFlags.PEERS);
    }
    // A member without an https URL of its own still verifies the members that it calls.
    return settings
        .withRules(TlsFlags.PEERS, settings.config(TlsFlags.PEERS, url.isPresent()))
        .withAddressCheck(!values.get(TlsFlags.PEER_SKIP_CLIENT_SAN_VERIFICATION));
  }

  /** Returns an https URL, unless a shared secret replaces the certificates. */
  private Optional<URI> needingCertificate(List<URI> urls) {
    return JoinSettings.hasSecret(values)
        ? Optional.empty()
        : urls.stream().filter(url -> "https".equals(url.getScheme())).findFirst();
  }

  private boolean hasNoCertificate(TlsFlags.Side side) {
    return values.get(side.certificate()).isEmpty()
        && values.get(side.key()).isEmpty()
        && !values.get(side.isSelfSigned());
  }

  /**
   * Returns the settings without the rules for callers.
   *
   * @param isUsed whether there is an https URL; otherwise etcd does not check the files
   */
  private TlsConfig config(TlsFlags.Side side, boolean isUsed) {
    final TlsConfig config =
        TlsConfig.DEFAULT.withProtocols(protocols()).withCipherSuites(cipherSuites(isUsed));
    final String certificate = values.get(side.certificate());
    final String key = values.get(side.key());
    if (!isUsed) { // The server logs that the files have no effect.
      return certificate.isEmpty() || key.isEmpty()
          ? config
          : config.withCertificate(FileNames.path(certificate), FileNames.path(key));
    } else if (certificate.isEmpty() && key.isEmpty()) {
      return config.withSelfSignedCertificate(validity());
    } else if (certificate.isEmpty() || key.isEmpty()) {
      throw new BadUsageException(
          "KeyFile and CertFile must both be present[key: %s, cert: %s]"
              .formatted(key, certificate));
    }
    final TlsConfig own = config.withCertificate(FileNames.path(certificate), FileNames.path(key));
    return withClientFiles(
        side,
        // Has no effect then, which the server logs.
        values.get(side.isSelfSigned()) ? own.withSelfSignedCertificate(validity()) : own);
  }

  private TlsConfig withClientFiles(TlsFlags.Side side, TlsConfig config) {
    final String certificate = values.get(side.clientCertificate());
    final String key = values.get(side.clientKey());
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new BadUsageException(
          "ClientKeyFile and ClientCertFile must both be present or both absent: key: %s, cert: %s"
              .formatted(key, certificate));
    }
    return certificate.isEmpty()
        ? config
        : config.withClientIdentity(
            new TlsIdentity.Files(FileNames.path(certificate), FileNames.path(key)));
  }

  private TlsConfig withRules(TlsFlags.Side side, TlsConfig config) {
    TlsConfig result =
        AllowLists.apply(values, side, config)
            .withRequiredCertificate(values.get(side.requiresCertificate()));
    final String trustedCa = values.get(side.trustedCa());
    if (!trustedCa.isEmpty()) {
      result = result.withTrustedCa(FileNames.path(trustedCa));
    }
    final String revocationList = values.get(side.revocationList());
    return revocationList.isEmpty()
        ? result
        : result.withRevocationList(FileNames.path(revocationList));
  }

  private Duration validity() {
    final long years = values.get(TlsFlags.SELF_SIGNED_CERT_VALIDITY);
    if (years == 0) {
      throw new BadUsageException("selfSignedCertValidity is invalid,it should be greater than 0");
    }
    return Duration.ofDays(DAYS_PER_YEAR * Math.min(years, YEARS_MAX));
  }

  private Set<String> protocols() {
    final String min = version(TlsFlags.TLS_MIN_VERSION, TLS_1_2);
    final String max = version(TlsFlags.TLS_MAX_VERSION, TLS_1_3);
    if (min.compareTo(max) > 0) {
      throw new BadUsageException(
          "min version (%s) is greater than max version (%s)".formatted(min, max));
    }
    final Set<String> protocols = new LinkedHashSet<>();
    protocols.add(min.replace("TLS", "TLSv"));
    protocols.add(max.replace("TLS", "TLSv"));
    return protocols;
  }

  private String version(Flag<String> flag, String ifEmpty) {
    final String version = values.get(flag);
    if (version.isEmpty()) {
      return ifEmpty;
    } else if (!version.equals(TLS_1_2) && !version.equals(TLS_1_3)) {
      throw new BadUsageException(
          "unexpected TLS version \"%s\" (must be one of: TLS1.2, TLS1.3)".formatted(version));
    }
    return version;
  }

  private List<String> cipherSuites(boolean isUsed) {
    final List<String> suites = new ArrayList<>();
    for (String name : values.get(TlsFlags.CIPHER_SUITES)) {
      // Go also has the two of ChaCha20 under an older, shorter name.
      final String suite = name.endsWith("_CHACHA20_POLY1305") ? name + "_SHA256" : name;
      if (!suite.startsWith("TLS_") || !SUITES.contains(suite.substring("TLS_".length()))) {
        throw new BadUsageException("unexpected TLS cipher suite \"%s\"".formatted(name));
      }
      suites.add(suite);
    }
    if (suites.isEmpty()) {
      return suites;
    } else if (values.get(TlsFlags.TLS_MIN_VERSION).equals(TLS_1_3)) {
      throw new BadUsageException("cipher suites cannot be configured when only TLS1.3 is enabled");
    } else if (isUsed && REQUIRED_SUITES.stream().noneMatch(suites::contains)) {
      throw new BadUsageException(
          "http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher"
              + " (need at least one of "
              + String.join(" or ", REQUIRED_SUITES)
              + ")");
    }
    return suites;
  }
}
