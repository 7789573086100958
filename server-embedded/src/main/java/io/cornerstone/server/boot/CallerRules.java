package io.cornerstone.server.boot;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.instance.SeedLookup;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for the certificates of one port's callers. Decides which of those without effect stop
 * the start, and which only get a warning.
 *
 * <p>The messages say "on callers", since the peer rules still apply to the members that this one
 * calls.
 *
 * @param urls the URLs of the port
 * @param metricsUrls further URLs with the same rules, which may be plain since they serve no keys
 * @param verifiesMembers whether the CA also verifies the members that this one calls
 */
public record CallerRules(
    TlsConfig tls,
    PortNames names,
    List<URI> urls,
    List<URI> metricsUrls,
    boolean verifiesMembers) {
  public static CallerRules ofClients(ServerConfig config) {
    final ListenerConfig on = config.listeners();
    return new CallerRules(
        config.clientTls(),
        PortNames.ofClients(UserForm.of(config), Setting.LISTEN_CLIENT_URLS),
        concat(on.clientUrls(), on.httpUrls()),
        on.metricsUrls(),
        /* verifiesMembers= */ false);
  }

  static CallerRules ofPeers(ServerConfig config) {
    return new CallerRules(
        config.peerTls(),
        PortNames.ofPeers(UserForm.of(config)),
        config.listeners().peerUrls(),
        List.of(),
        /* verifiesMembers= */ true);
  }

  static CallerRules ofProxy(TlsConfig tls, URI url, List<URI> metricsUrls) {
    return new CallerRules(
        tls,
        PortNames.ofClients(UserForm.ofProxy(tls), Setting.LISTEN_ADDR),
        List.of(url),
        metricsUrls,
        /* verifiesMembers= */ false);
  }

  /** Returns why the port must not open; empty if it may. */
  Optional<String> refusal() {
    if (TlsSetup.hasSecret(tls)) {
      return Optional.empty(); // TlsSetup refuses its http URLs.
    }
    if (!usesTls()) {
      return refusalWithoutTls();
    }
    if (tls.identity().isEmpty()) {
      return tls.selfSignedValidity().isEmpty()
          ? Optional.empty() // TlsSetup reports the missing certificate.
          : refusal(
              concat(demands(), filters()),
              "a port with a self-signed certificate admits all callers",
              "set " + names.certificate());
    }
    if (demands().isEmpty()) {
      return refusal(filters(), "they need no certificate", "set " + names.ca());
    }
    if (!hasCa() && !hasAllowList()) {
      return Optional.of(
          "%s alone admits every certificate of the JVM's trust store: set %s, or an allow list with %s"
              .formatted(names.requiredCertificate(), names.ca(), names.allowedHosts()));
    }
    return Optional.empty();
  }

  private Optional<String> refusalWithoutTls() {
    final List<URI> exposed = urls.stream().filter(url -> !isLocal(url)).toList();
    if (exposed.isEmpty()) {
      return Optional.empty();
    }
    final List<String> rules = concat(demands(), filters());
    return refusal(
        rules.stream().filter(rule -> !(verifiesMembers && rule.equals(names.ca()))).toList(),
        "%s has no https URL, so anybody can call %s".formatted(names.urls(), text(exposed)),
        "serve https with " + names.certificate());
  }

  private static Optional<String> refusal(List<String> rules, String reason, String remedy) {
    final String all = rules.size() == 1 ? "it" : String.join(" and ", rules);
    return rules.stream()
        .findFirst()
        .map(rule -> "%s; %s, or remove %s".formatted(noEffect(rule, reason), remedy, all));
  }

  /** Returns the warnings for a port that has no {@link #refusal()}. */
  List<String> warnings() {
    if (TlsSetup.hasSecret(tls)) {
      return List.of(); // Its URLs without TLS can only be Unix sockets.
    }
    if (!usesTls()) {
      final String reason = "%s has no https URL: %s".formatted(names.urls(), urls);
      return concat(demands(), filters()).stream().map(rule -> noEffect(rule, reason)).toList();
    }
    final List<URI> plain = urls.stream().filter(url -> "http".equals(url.getScheme())).toList();
    return plain.isEmpty() || demands().isEmpty()
        ? List.of()
        : List.of(
            "%s has no effect on callers of %s, who need no certificate: use only https URLs"
                .formatted(demands().get(0), text(plain)));
  }

  /** Auto TLS verifies no caller, and a shared secret gives all callers the same certificate. */
  boolean verifiesCallers() {
    return urls.stream().anyMatch(TlsSetup::isHttps)
        && tls.identity().isPresent()
        && !TlsSetup.hasSecret(tls)
        && !demands().isEmpty();
  }

  /** Returns whether only this machine reaches the port. */
  boolean isLocal() {
    return urls.stream().allMatch(CallerRules::isLocal);
  }

  private static boolean isLocal(URI url) {
    return url.getScheme().startsWith("unix") || SeedLookup.isLoopback(Endpoints.requireHost(url));
  }

  public boolean hasCa() {
    return TlsSetup.trusted(tls) != null;
  }

  boolean hasAllowList() {
    return !tls.allowedNames().isEmpty() || !tls.allowedHosts().isEmpty();
  }

  private boolean usesTls() {
    return concat(urls, metricsUrls).stream().anyMatch(TlsSetup::isHttps);
  }

  /** Returns the rules that make the port ask for a certificate. */
  private List<String> demands() {
    final List<String> set = new ArrayList<>();
    if (hasCa()) {
      set.add(names.ca());
    }
    if (tls.requiresCertificate()) {
      set.add(names.requiredCertificate());
    }
    return set;
  }

  /** Returns the rules that only judge a certificate. */
  private List<String> filters() {
    final List<String> set = new ArrayList<>();
    if (tls.revocationList().isPresent()) {
      set.add(names.revocationList());
    }
    if (!tls.allowedHosts().isEmpty()) {
      set.add(names.allowedHosts());
    }
    if (!tls.allowedNames().isEmpty()) {
      set.add(names.allowedNames());
    }
    return set;
  }

  static String noEffect(String rule, String reason) {
    return rule + " has no effect on callers: " + reason;
  }

  private static String text(List<URI> urls) {
    return urls.stream().map(URI::toString).collect(Collectors.joining(" and "));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
