package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import java.util.List;

/**
 * Refuses a flag or variable beside a configuration file if it asks for a check of callers that the
 * file lacks. The file makes the program ignore it.
 */
final class IgnoredRules {
  private static final List<Flag<?>> SECRETS = List.of(JoinFlags.SECRET, JoinFlags.SECRET_FILE);

  private IgnoredRules() {}

  static void check(FlagValues values) {
    if (isAnySet(values, SECRETS)) {
      return; // The secret checks the callers of both ports.
    }
    for (TlsFlags.Side side : List.of(TlsFlags.CLIENTS, TlsFlags.PEERS)) {
      final List<Flag<?>> allowLists = List.of(side.allowedHosts(), side.allowedNames());
      require(values, side.trustedCa(), List.of(side.trustedCa()));
      require(
          values,
          side.requiresCertificate(),
          List.of(side.requiresCertificate(), side.trustedCa()));
      require(values, side.revocationList(), List.of(side.revocationList()));
      allowLists.forEach(list -> require(values, list, allowLists));
    }
    SECRETS.forEach(secret -> require(values, secret, List.of(TlsFlags.PEERS.trustedCa())));
  }

  /**
   * @param equivalents the settings of which the file must have one, if the rule is ignored
   */
  private static void require(FlagValues values, Flag<?> rule, List<Flag<?>> equivalents) {
    final FlagValues.Given ignored = values.ignored().get(rule.name());
    if (ignored != null
        && !isAnySet(values, equivalents)
        && rule.isAskedFor(ignored.text(), ignored.source())) {
      throw new BadUsageException(
          "%s has no effect on callers beside a configuration file: set %s in the file, or remove it"
              .formatted(ignored.source(), values.name(rule)));
    }
  }

  private static boolean isAnySet(FlagValues values, List<Flag<?>> flags) {
    return flags.stream().anyMatch(flag -> JoinSettings.isSet(values, flag));
  }
}
