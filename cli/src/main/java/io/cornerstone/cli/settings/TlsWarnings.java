package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Finds flags that should restrict the callers of a port, but cannot with the other settings. */
public final class TlsWarnings {
  private final FlagValues values;

  private TlsWarnings(FlagValues values) {
    this.values = values;
  }

  /** Returns one warning for each such flag of a member or an instance. */
  public static List<String> ofMember(FlagValues values) {
    final TlsWarnings warnings = new TlsWarnings(values);
    return Stream.concat(warnings.clients(), warnings.peers()).toList();
  }

  /** Returns one warning for each such flag of a gRPC proxy. */
  public static List<String> ofProxy(FlagValues values) {
    return new TlsWarnings(values).ifUnverified(TlsFlags.CLIENTS).toList();
  }

  private Stream<String> clients() {
    if (JoinSettings.hasSecret(values)) {
      return warnings(rules(TlsFlags.CLIENTS), "the shared secret replaces certificates");
    }
    final boolean isEncrypted =
        hasHttps(MemberFlags.LISTEN_CLIENT_URLS)
            || hasHttps(MemberFlags.LISTEN_CLIENT_HTTP_URLS)
            || hasHttps(MonitoringFlags.LISTEN_METRICS_URLS)
            || TlsSettings.choosesHttpsForClients(values);
    return isEncrypted
        ? ifUnverified(TlsFlags.CLIENTS)
        : warnings(rules(TlsFlags.CLIENTS), "--listen-client-urls has no https URL");
  }

  private Stream<String> peers() {
    if (JoinSettings.hasSecret(values)) {
      return Stream.empty(); // The secret provides both https and a CA.
    }
    final boolean choosesUrl =
        JoinSettings.isOn(values) && !values.isGiven(MemberFlags.LISTEN_PEER_URLS);
    final boolean isEncrypted =
        choosesUrl ? isSet(TlsFlags.PEERS.certificate()) : hasHttps(MemberFlags.LISTEN_PEER_URLS);
    return isEncrypted
        ? ifUnverified(TlsFlags.PEERS)
        : warnings(rules(TlsFlags.PEERS), "--listen-peer-urls has no https URL");
  }

  private Stream<String> ifUnverified(TlsFlags.Side side) {
    return isSet(side.trustedCa()) || isSet(side.requiresCertificate())
        ? Stream.empty()
        : warnings(rules(side), "they need no certificate without --" + side.trustedCa().name());
  }

  private static Stream<Flag<?>> rules(TlsFlags.Side side) {
    final Stream<Flag<?>> common =
        Stream.of(
            side.trustedCa(),
            side.requiresCertificate(),
            side.revocationList(),
            side.allowedHosts());
    return side.equals(TlsFlags.PEERS)
        ? Stream.concat(common, Stream.of(TlsFlags.PEER_CERT_ALLOWED_CN))
        : common;
  }

  /** Says "on callers", since the peer flags still apply to the members that this one calls. */
  private Stream<String> warnings(Stream<Flag<?>> flags, String reason) {
    return flags
        .filter(this::isSet)
        .map(flag -> values.source(flag) + " has no effect on callers: " + reason);
  }

  private boolean hasHttps(Flag<List<URI>> urls) {
    return values.get(urls).stream().anyMatch(url -> "https".equals(url.getScheme()));
  }

  private boolean isSet(Flag<?> flag) {
    return JoinSettings.isSet(values, flag);
  }
}
