package io.cornerstone.cli.flags;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An unknown key of a section for security, whose value is neither empty nor false. It may be a
 * misspelled rule for callers.
 *
 * @param source the key and its line, for messages
 */
record UnknownKey(String section, String key, String source) {
  /** Keys of old versions of etcd, and of their sample file. A CA file does their work. */
  private static final Set<String> REPLACED_BY_CA = Set.of("ca-file", "peer-client-cert-auth");

  /** etcd reads it in both sections. It asks for no check, and clients have no such check. */
  private static final String SKIPS_ADDRESS_CHECK = "skip-client-san-verification";

  /**
   * Throws unless the key is known to be harmless.
   *
   * @param given the values of the whole file
   */
  void check(Map<String, FlagValues.Given> given) {
    final Map<String, String> flags = ConfigSections.flags(section);
    final FlagValues.Given ca = given.get(flags.getOrDefault("trusted-ca-file", ""));
    final boolean hasCa = ca != null && !ca.text().isEmpty();
    if (key.equals(SKIPS_ADDRESS_CHECK) || (hasCa && REPLACED_BY_CA.contains(key))) {
      return;
    }
    throw new BadUsageException(
        source
            + " is unknown, so it has no effect on callers: correct or remove it. The section has "
            + String.join(", ", new TreeSet<>(flags.keySet()))
            + "; client-crl-file and peer-crl-file are top-level keys");
  }
}
