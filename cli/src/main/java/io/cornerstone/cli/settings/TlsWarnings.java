package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the rules for clients that another setting replaces, so that the server never sees them.
 */
public final class TlsWarnings {
  private TlsWarnings() {}

  /** Returns one warning for each such flag of a member or an instance. */
  public static List<String> ofMember(FlagValues values) {
    final TlsFlags.Side side = TlsFlags.CLIENTS;
    if (JoinSettings.hasSecret(values)) {
      return Stream.<Flag<?>>of(
              side.trustedCa(),
              side.requiresCertificate(),
              side.revocationList(),
              side.allowedHosts(),
              side.allowedNames())
          .filter(flag -> JoinSettings.isSet(values, flag))
          .map(flag -> warning(values.source(flag), "the shared secret replaces certificates"))
          .toList();
    }
    // With an https URL for clients or metrics, two lists stop the start instead.
    final String reason = values.source(side.allowedHosts()) + " is set too; remove one of them";
    return AllowLists.hasBoth(values, side)
        ? List.of(warning(values.source(side.allowedNames()), reason))
        : List.of();
  }

  private static String warning(String rule, String reason) {
    return rule + " has no effect on callers: " + reason;
  }
}
