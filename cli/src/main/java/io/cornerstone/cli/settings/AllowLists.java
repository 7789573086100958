package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.TlsConfig;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts and checks the common names and host names that a port allows. */
final class AllowLists {
  private AllowLists() {}

  /** Sets one of the two lists, since each replaces the other. The host names come first. */
  static TlsConfig apply(FlagValues values, TlsFlags.Side side, TlsConfig config) {
    final Set<String> hosts = values.get(side.allowedHosts());
    return hosts.isEmpty()
        ? config.withAllowedNames(values.get(side.allowedNames()))
        : config.withAllowedHosts(hosts);
  }

  static boolean hasBoth(FlagValues values, TlsFlags.Side side) {
    return !values.get(side.allowedNames()).isEmpty() && !values.get(side.allowedHosts()).isEmpty();
  }

  /** Throws etcd's error if both lists are set. */
  static void refuseBoth(FlagValues values, TlsFlags.Side side) {
    if (hasBoth(values, side)) {
      throw new BadUsageException(
          "AllowedCNs and AllowedHostnames are mutually exclusive (cns=[%s], hostnames=[%s])"
              .formatted(
                  quoted(values.get(side.allowedNames())),
                  quoted(values.get(side.allowedHosts()))));
    }
  }

  /**
   * For a port with an {@code https} URL. Throws if the port asks callers for certificates, and a
   * list has only empty entries: it would admit every caller of the CA, where etcd admits none.
   */
  static void refuseEmpty(FlagValues values, TlsFlags.Side side) {
    final boolean hasAutoTls = values.get(side.certificate()).isEmpty();
    final boolean demandsCertificate =
        !values.get(side.trustedCa()).isEmpty() || values.get(side.requiresCertificate());
    if (hasAutoTls || !demandsCertificate) {
      return;
    }
    refuseEmpty(values, side.allowedNames(), side.allowedHosts());
    refuseEmpty(values, side.allowedHosts(), side.allowedNames());
  }

  private static void refuseEmpty(
      FlagValues values, Flag<Set<String>> list, Flag<Set<String>> other) {
    if (!values.isGiven(list) || !values.get(list).isEmpty()) {
      return;
    }
    final String remedy =
        values.get(other).isEmpty()
            ? "name the callers that it allows, or remove it%s to admit all callers of the CA"
                .formatted(values.isGiven(other) ? " and " + values.source(other) : "")
            : "remove it, since " + values.source(other) + " names the allowed callers";
    throw new BadUsageException(values.source(list) + " has only empty entries: " + remedy);
  }

  private static String quoted(Set<String> words) {
    return words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(" "));
  }
}
