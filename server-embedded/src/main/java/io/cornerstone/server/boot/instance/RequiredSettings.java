package io.cornerstone.server.boot.instance;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.UserForm;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.env.SettingNames;
import java.util.ArrayList;
import java.util.List;

/** Demands the settings without which an instance risks two holders of a lock, or its data. */
final class RequiredSettings {
  private RequiredSettings() {}

  /**
   * Reports all missing settings at once, so that one deployment can add them.
   *
   * @throws ServerStartException with the remedy
   */
  static void check(JoinConfig join, InstancePlan plan) {
    final SettingNames names = UserForm.of(plan.config());
    final List<String> problems = new ArrayList<>();
    if (plan.lookup().isFromDns() && join.clusterName().isEmpty()) {
      problems.add(
          ("a cluster behind a DNS name needs a cluster name, or a split brain never ends: set %s"
                  + " to a name for this application and environment")
              .formatted(names.of(Setting.CLUSTER_NAME)));
    } else if (hasFilesOfUnknownOwner(join)) {
      problems.add(
          ("without a cluster name, a new cluster cannot tell whether the snapshot files are its own:"
                  + " set %s so that it restores them, or set %s to true or false")
              .formatted(names.of(Setting.CLUSTER_NAME), names.of(Setting.RESTORE_SNAPSHOT)));
    }
    if (!plan.lookup().isLoopback() && plan.config().storage().dataDir().isEmpty()) {
      problems.add(
          ("an instance needs a data directory unless all addresses are loopback, or the data is"
                  + " lost when all instances stop: set %s to a directory on a persistent disk")
              .formatted(names.of(Setting.DATA_DIR)));
    }
    if (!problems.isEmpty()) {
      throw new ServerStartException(String.join("; ", problems));
    }
  }

  private static boolean hasFilesOfUnknownOwner(JoinConfig join) {
    return join.snapshotDir().isPresent()
        && join.clusterName().isEmpty()
        && !ServerAccess.get().isRestoreChosen(join);
  }
}
