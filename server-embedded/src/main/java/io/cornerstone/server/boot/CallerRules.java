package io.cornerstone.server.boot;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that are set for the callers of one port, by the names under which the user has set
 * them. Finds those that have no effect.
 *
 * <p>The warnings say "on callers", since the peer rules still apply to the members that this one
 * calls.
 *
 * @param demands the rules that make the port ask for a certificate
 * @param filters the rules that only judge a certificate: allow lists and revocation lists
 */
public record CallerRules(List<String> demands, List<String> filters) {
  /** Returns a warning for each rule. */
  public List<String> allWithoutEffect(String reason) {
    return Stream.concat(demands.stream(), filters.stream())
        .map(rule -> warning(rule, reason))
        .toList();
  }

  /**
   * Returns the warnings for settings that some {@code https} URL uses.
   *
   * @param urls the URLs of the port, without those for metrics
   * @param isSelfSigned whether the port has auto TLS, for which {@link TlsSetup} warns of demands
   * @param caSetting the name of the setting for the CA
   */
  public List<String> withoutEffectDespiteTls(
      List<URI> urls, boolean isSelfSigned, String caSetting) {
    if (demands.isEmpty()) {
      return allWithoutEffect("they need no certificate without " + caSetting);
    }
    final String open =
        urls.stream()
            .filter(url -> "http".equals(url.getScheme()))
            .map(URI::toString)
            .collect(Collectors.joining(" and "));
    return open.isEmpty() || isSelfSigned
        ? List.of()
        : List.of(
            "%s has no effect on callers of %s, who need no certificate: use only https URLs"
                .formatted(demands.get(0), open));
  }

  public static String warning(String rule, String reason) {
    return rule + " has no effect on callers: " + reason;
  }
}
