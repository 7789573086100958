package io.cornerstone.server.boot;

import io.cornerstone.internal.input.MissingSettingException;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.instance.SeedLookup;
import java.util.Map;

/** Demands the settings without which an instance risks two holders of a lock, or its data. */
final class RequiredSettings {
  private static final Map<String, String> JAVA_CALLS =
      Map.of("cluster-name", "JoinConfig.withClusterName");

  private RequiredSettings() {}

  /**
   * @throws ServerStartException with a {@link MissingSettingException} as its cause
   */
  static void check(JoinConfig join, SeedLookup lookup) {
    if (lookup.isFromDns() && join.clusterName().isEmpty()) {
      throw refusal(
          "a cluster behind a DNS name needs a cluster name, or a split brain never ends: set %s"
              + " to a name for this application and environment",
          "cluster-name");
    }
  }

  private static ServerStartException refusal(String template, String... settings) {
    final MissingSettingException missing = new MissingSettingException(template, settings);
    return new ServerStartException(
        missing.message(setting -> JAVA_CALLS.getOrDefault(setting, setting)), missing);
  }
}
