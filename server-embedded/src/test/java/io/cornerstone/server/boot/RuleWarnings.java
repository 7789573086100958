package io.cornerstone.server.boot;

import io.cornerstone.server.ServerConfig;
import java.util.List;
import java.util.stream.Stream;

/** Gives other packages the warnings of a member's rules for callers, without a start. */
public final class RuleWarnings {
  private RuleWarnings() {}

  public static List<String> of(ServerConfig config) {
    return Stream.of(CallerRules.ofClients(config), CallerRules.ofPeers(config))
        .flatMap(rules -> rules.warnings().stream())
        .toList();
  }
}
