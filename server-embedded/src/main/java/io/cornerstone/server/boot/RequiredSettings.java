package io.cornerstone.server.boot;

import io.cornerstone.internal.input.MissingSettingException;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerStartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Demands the settings without which an instance risks two holders of a lock, or its data. */
final class RequiredSettings {
  private static final Map<String, String> JAVA_CALLS =
      Map.of(
          "cluster-name",
          "JoinConfig.withClusterName",
          "data-dir",
          "StorageConfig.withDataDir",
          "restore-snapshot",
          "JoinConfig.withRestoresSnapshot");

  private final List<String> problems = new ArrayList<>();
  private final List<String> settings = new ArrayList<>();

  private RequiredSettings() {}

  /**
   * Reports all missing settings at once, so that one deployment can add them.
   *
   * @throws ServerStartException with a {@link MissingSettingException} as its cause
   */
  static void check(JoinConfig join, InstancePlan plan) {
    final RequiredSettings missing = new RequiredSettings();
    if (plan.lookup().isFromDns() && join.clusterName().isEmpty()) {
      missing.add(
          "a cluster behind a DNS name needs a cluster name, or a split brain never ends: set %s"
              + " to a name for this application and environment",
          "cluster-name");
    } else if (hasFilesOfUnknownOwner(join)) {
      missing.add(
          "without a cluster name, a new cluster cannot tell whether the snapshot files are its own:"
              + " set %s so that it restores them, or set %s to true or false",
          "cluster-name", "restore-snapshot");
    }
    if (!plan.lookup().isLoopback() && plan.config().storage().dataDir().isEmpty()) {
      missing.add(
          "an instance needs a data directory unless all addresses are loopback, or the data is"
              + " lost when all instances stop: set %s to a directory on a persistent disk",
          "data-dir");
    }
    missing.refuse();
  }

  private static boolean hasFilesOfUnknownOwner(JoinConfig join) {
    return join.snapshotDir().isPresent()
        && join.clusterName().isEmpty()
        && !ServerAccess.config().isRestoreChosen(join);
  }

  private void add(String problem, String... names) {
    problems.add(problem);
    settings.addAll(List.of(names));
  }

  private void refuse() {
    if (!problems.isEmpty()) {
      final MissingSettingException cause =
          new MissingSettingException(String.join("; ", problems), settings.toArray(String[]::new));
      throw new ServerStartException(
          cause.message(name -> JAVA_CALLS.getOrDefault(name, name)), cause);
    }
  }
}
