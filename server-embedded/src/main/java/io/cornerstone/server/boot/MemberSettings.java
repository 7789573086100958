package io.cornerstone.server.boot;

import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.firststart.FoundingPlan;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberMaintenance;
import io.cornerstone.server.member.MemberOptions;
import io.cornerstone.server.member.MemberTuning;
import java.net.URI;
import java.util.List;

/** Converts a configuration to the options of a member, and to its periodic work. */
final class MemberSettings {
  private MemberSettings() {}

  /**
   * Returns the options of a member.
   *
   * @param clientUrls URLs that the member advertises to clients
   * @param peerUrls URLs that the member advertises to other members
   */
  static MemberOptions options(ServerConfig config, List<URI> clientUrls, List<URI> peerUrls) {
    return new MemberOptions(
        config.name(),
        FoundingPlan.texts(clientUrls),
        config.raft().heartbeatInterval(),
        config.raft().electionTimeout(),
        config.storage().snapshotCount(),
        config.storage().snapshotCatchUpEntries(),
        limits(config),
        FoundingPlan.texts(peerUrls),
        config.cluster().isReconfigStrict(),
        tuning(config));
  }

  /** Starts the periodic work that the configuration asks for. */
  static void beginMaintenance(MaintenanceConfig wanted, MemberMaintenance maintenance) {
    if (!wanted.historyKept().isZero()) {
      maintenance.compactByTime(wanted.historyKept());
    } else if (wanted.revisionsKept() > 0) {
      maintenance.compactByRevisions(wanted.revisionsKept());
    }
    if (!wanted.corruptionCheckInterval().isZero()) {
      maintenance.checkForCorruption(wanted.corruptionCheckInterval());
    }
  }

  private static MemberLimits limits(ServerConfig config) {
    return new MemberLimits(
        config.limits().requestBytesMax(),
        config.limits().txnOpsMax(),
        config.storage().quotaBytes(),
        new MemoryBudget(config.limits().memoryBudgetBytes()),
        config.maintenance().compactsWhenFull());
  }

  private static MemberTuning tuning(ServerConfig config) {
    return new MemberTuning(
        config.cluster().learnersMax(),
        config.raft().isPreVote(),
        config.raft().isFirstElectionFast(),
        config.limits().slowApplyThreshold(),
        config.maintenance().watchProgressInterval(),
        config.maintenance().compactionBatchKeys(),
        config.maintenance().compactionPause());
  }
}
