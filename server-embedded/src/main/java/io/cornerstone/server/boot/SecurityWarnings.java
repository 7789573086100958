package io.cornerstone.server.boot;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.ServerLog;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Warns of the protections that a configuration lacks although it passes {@link CallerCheck}. */
public final class SecurityWarnings {
  private static final ServerLog log = ServerLog.of(SecurityWarnings.class);

  private final ServerAccess access = ServerAccess.get();
  private final Set<String> lines = new LinkedHashSet<>();

  private SecurityWarnings() {}

  static SecurityWarnings ofMember(ServerConfig config) {
    final SecurityWarnings warnings = new SecurityWarnings();
    warnings.lines.addAll(CallerRules.ofClients(config).warnings());
    warnings.lines.addAll(CallerRules.ofPeers(config).warnings());
    OpenPeerPort.fault(config).ifPresent(warnings.lines::add);
    return warnings;
  }

  /**
   * @param given the configuration of the user
   * @param planned the same with the instance's secret and URLs
   */
  public static SecurityWarnings ofInstance(
      JoinConfig join, ServerConfig given, ServerConfig planned) {
    final SecurityWarnings warnings = ofMember(planned);
    if (warnings.access.hasAcceptedPlaceholder(join)) {
      warnings.lines.add(
          "the accepted secret has the placeholder of a variable that is not set or not expanded,"
              + " so it counts as none; set the variable, or remove the setting");
    }
    if (join.secret().isPresent()) {
      warnings.addReplacedCa(CallerRules.ofClients(given));
      warnings.addReplacedCa(CallerRules.ofPeers(given));
    }
    return warnings;
  }

  /** For a proxy, which has one URL for clients. */
  public static SecurityWarnings ofProxy(TlsConfig tls, URI url, List<URI> metricsUrls) {
    final SecurityWarnings warnings = new SecurityWarnings();
    warnings.lines.addAll(CallerRules.ofProxy(tls, url, metricsUrls).warnings());
    return warnings;
  }

  public void log() {
    lines.forEach(line -> log.warn("{}", line));
  }

  private void addReplacedCa(CallerRules rules) {
    if (rules.hasCa()) {
      lines.add(
          CallerRules.noEffect(
              rules.names().ca(), "the shared secret replaces it; set only one of them"));
    }
  }
}
