package io.cornerstone.server.boot;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.ServerLog;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Warns of the protections that a configuration asks for, and does not get. */
public final class SecurityWarnings {
  private static final ServerLog log = ServerLog.of(SecurityWarnings.class);

  private final ConfigAccess access = ServerAccess.config();
  private final Set<String> lines = new LinkedHashSet<>(); // Both ports can have one secret.

  private SecurityWarnings() {}

  static SecurityWarnings ofMember(ServerConfig config) {
    final SecurityWarnings warnings = new SecurityWarnings();
    final ListenerConfig on = config.listeners();
    final List<URI> clientUrls =
        Stream.concat(on.clientUrls().stream(), on.httpUrls().stream()).toList();
    warnings.addPort("clientTls", config.clientTls(), clientUrls, on.metricsUrls());
    warnings.addPort("peerTls", config.peerTls(), on.peerUrls(), List.of());
    OpenPeerPort.warning(config).ifPresent(warnings.lines::add);
    return warnings;
  }

  /**
   * @param given the configuration of the user
   * @param planned the same with the instance's secret and URLs
   */
  static SecurityWarnings ofInstance(JoinConfig join, ServerConfig given, ServerConfig planned) {
    final SecurityWarnings warnings = ofMember(planned);
    warnings.lines.addAll(warnings.access.secretWarnings(join));
    if (join.secret().isPresent()) {
      warnings.addReplacedCa("clientTls", given.clientTls());
      warnings.addReplacedCa("peerTls", given.peerTls());
    }
    return warnings;
  }

  /** For a proxy, which has one URL for clients. */
  public static SecurityWarnings ofProxy(TlsConfig tls, URI url, List<URI> metricsUrls) {
    final SecurityWarnings warnings = new SecurityWarnings();
    warnings.addPort("clientTls", tls, List.of(url), metricsUrls);
    return warnings;
  }

  public void log() {
    lines.forEach(line -> log.warn("{}", line));
  }

  private void addPort(String name, TlsConfig tls, List<URI> urls, List<URI> metricsUrls) {
    access.secretWarning(tls).ifPresent(lines::add);
    if (access.areRulesReported(tls)) {
      return;
    }
    if (access.hasEmptyCaList(tls)) {
      lines.add(
          CallerRules.warning(
              name + ".withTrustedCas",
              "the list is empty, so they need no certificate, or any that the JVM's trust store accepts;"
                  + " pass your CA in it"));
    }
    final CallerRules rules = rules(name, tls);
    if (Stream.concat(urls.stream(), metricsUrls.stream()).anyMatch(TlsSetup::isHttps)) {
      final boolean isSelfSigned = tls.identity().isEmpty();
      lines.addAll(rules.withoutEffectDespiteTls(urls, isSelfSigned, "TlsConfig.withTrustedCa"));
    } else if (!TlsSetup.hasSecret(tls)) { // With a secret, such URLs can only be Unix sockets.
      lines.addAll(
          rules.allWithoutEffect(
              "%s has no https URL; give the port a certificate, and use https".formatted(urls)));
    }
  }

  private void addReplacedCa(String name, TlsConfig tls) {
    if (!access.areRulesReported(tls)) {
      for (String rule : ca(name, tls)) {
        lines.add(CallerRules.warning(rule, "the shared secret replaces it; set only one of them"));
      }
    }
  }

  private static CallerRules rules(String name, TlsConfig tls) {
    final List<String> demands = new ArrayList<>(ca(name, tls));
    if (tls.requiresCertificate()) {
      demands.add(name + ".withRequiredCertificate");
    }
    final List<String> filters = new ArrayList<>();
    if (tls.revocationList().isPresent()) {
      filters.add(name + ".withRevocationList");
    }
    if (!tls.allowedHosts().isEmpty()) {
      filters.add(name + ".withAllowedHosts");
    }
    if (!tls.allowedNames().isEmpty()) {
      filters.add(name + ".withAllowedNames");
    }
    return new CallerRules(demands, filters);
  }

  private static List<String> ca(String name, TlsConfig tls) {
    if (tls.trustedCaFile().isPresent()) {
      return List.of(name + ".withTrustedCa");
    }
    return tls.trustedCas().isEmpty() ? List.of() : List.of(name + ".withTrustedCas");
  }
}
