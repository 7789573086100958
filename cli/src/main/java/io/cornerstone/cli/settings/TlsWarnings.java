package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.CallerRules;
import io.cornerstone.server.boot.ServerAccess;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds flags that should restrict the callers of a port, but cannot with the other settings. */
public final class TlsWarnings {
  private static final String SECRET = "the shared secret replaces certificates";

  private final FlagValues values;

  private TlsWarnings(FlagValues values) {
    this.values = values;
  }

  /** Returns one warning for each such flag of a member or an instance. */
  public static List<String> ofMember(FlagValues values) {
    final TlsWarnings warnings = new TlsWarnings(values);
    return Stream.of(warnings.clients(), warnings.twoLists(), warnings.peers())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns one warning for each such flag of a gRPC proxy. */
  public static List<String> ofProxy(FlagValues values) {
    return new TlsWarnings(values).despiteTls(TlsFlags.CLIENTS, List.of());
  }

  /** Keeps the server or the proxy from repeating these warnings. */
  public static TlsConfig reported(TlsConfig tls) {
    return ServerAccess.config().withRulesReported(tls);
  }

  private List<String> clients() {
    if (JoinSettings.hasSecret(values)) {
      return rules(TlsFlags.CLIENTS).allWithoutEffect(SECRET);
    }
    final boolean choosesHttps = TlsSettings.choosesHttpsForClients(values);
    final List<URI> urls =
        new ArrayList<>(choosesHttps ? List.of() : values.get(MemberFlags.LISTEN_CLIENT_URLS));
    urls.addAll(values.get(MemberFlags.LISTEN_CLIENT_HTTP_URLS));
    return choosesHttps
            || hasHttps(urls)
            || hasHttps(values.get(MonitoringFlags.LISTEN_METRICS_URLS))
        ? despiteTls(TlsFlags.CLIENTS, urls)
        : rules(TlsFlags.CLIENTS).allWithoutEffect("--listen-client-urls has no https URL");
  }

  /** Where the client port has an {@code https} URL, two lists stop the start instead. */
  private List<String> twoLists() {
    final TlsFlags.Side side = TlsFlags.CLIENTS;
    final String reason = values.source(side.allowedHosts()) + " is set too; remove one of them";
    return AllowLists.hasBoth(values, side)
        ? List.of(CallerRules.warning(values.source(side.allowedNames()), reason))
        : List.of();
  }

  private List<String> peers() {
    if (JoinSettings.hasSecret(values)) { // It provides both https and a CA.
      return new CallerRules(set(TlsFlags.PEERS.trustedCa()), List.of()).allWithoutEffect(SECRET);
    }
    final boolean choosesHttps = TlsSettings.choosesHttpsForPeers(values);
    final List<URI> urls = choosesHttps ? List.of() : values.get(MemberFlags.LISTEN_PEER_URLS);
    return choosesHttps || hasHttps(urls)
        ? despiteTls(TlsFlags.PEERS, urls)
        : rules(TlsFlags.PEERS).allWithoutEffect("--listen-peer-urls has no https URL");
  }

  private List<String> despiteTls(TlsFlags.Side side, List<URI> urls) {
    final boolean isSelfSigned = values.get(side.certificate()).isEmpty();
    return rules(side).withoutEffectDespiteTls(urls, isSelfSigned, "--" + side.trustedCa().name());
  }

  private CallerRules rules(TlsFlags.Side side) {
    return new CallerRules(
        set(side.trustedCa(), side.requiresCertificate()),
        AllowLists.hasBoth(values, side)
            ? set(side.revocationList(), side.allowedHosts())
            : set(side.revocationList(), side.allowedHosts(), side.allowedNames()));
  }

  /** Returns the sources of those of the flags that are set. */
  private List<String> set(Flag<?>... flags) {
    return Stream.of(flags)
        .filter(flag -> JoinSettings.isSet(values, flag))
        .map(values::source)
        .toList();
  }

  private static boolean hasHttps(List<URI> urls) {
    return urls.stream().anyMatch(url -> "https".equals(url.getScheme()));
  }
}
