package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Flags for the cluster that the member creates or joins. */
public final class ClusterFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_CLUSTERING = new FlagGroup(TABLE, Flag.Group.CLUSTERING);

  static final Flag<List<URI>> INITIAL_ADVERTISE_PEER_URLS =
      IN_CLUSTERING.works(
          "initial-advertise-peer-urls",
          FlagType.URLS,
          "http://localhost:2380",
          "Peer URLs that this member advertises to the other members.");

  static final Flag<Map<String, List<URI>>> INITIAL_CLUSTER =
      IN_CLUSTERING.works(
          "initial-cluster",
          FlagType.MEMBERS,
          "default=http://localhost:2380",
          "Initial cluster members as name=url, separated by commas; default: this member alone.");

  static final Flag<String> INITIAL_CLUSTER_STATE =
      IN_CLUSTERING.works(
          "initial-cluster-state",
          FlagType.choice("new", "existing"),
          "new",
          "Whether a member without data creates a cluster (new) or joins one (existing).");

  static final Flag<String> INITIAL_CLUSTER_TOKEN =
      IN_CLUSTERING.works(
          "initial-cluster-token",
          FlagType.TEXT,
          "etcd-cluster",
          "Token from which cluster and member ids are derived; use another one for each cluster.");

  static final Flag<List<URI>> ADVERTISE_CLIENT_URLS =
      IN_CLUSTERING.works(
          "advertise-client-urls",
          FlagType.CLIENT_URLS,
          "http://localhost:2379",
          "Client URLs that this member advertises in the member list.");

  static final Flag<Boolean> STRICT_RECONFIG_CHECK =
      IN_CLUSTERING.works(
          "strict-reconfig-check",
          FlagType.SWITCH,
          "true",
          "Reject membership changes that would put the quorum at risk.");

  public static final Flag<Boolean> PRE_VOTE =
      IN_CLUSTERING.works(
          "pre-vote",
          FlagType.SWITCH,
          "true",
          "Before an election, check that this member could win it.");

  static final Flag<Long> MAX_LEARNERS =
      IN_CLUSTERING.works(
          "max-learners",
          FlagType.number(1, Integer.MAX_VALUE, "learners"),
          "1",
          "Maximum number of learners in the cluster; must be the same on all members.");

  public static final Flag<Boolean> ENABLE_V2 =
      IN_CLUSTERING.works(
          "enable-v2",
          FlagType.SWITCH,
          "false",
          "Serve the HTTP API of etcd 2 below /v2/; set it on all members.");

  static {
    IN_CLUSTERING.accepts(
        "v2-deprecation",
        FlagType.choice("write-only", "write-only-drop-data", "write-only-skip-check", "gone"),
        "write-only",
        "Phase of the deprecation of the v2 store.",
        "v2 data is part of the v3 store");
  }

  private static final FlagGroup IN_UNSAFE = new FlagGroup(TABLE, Flag.Group.UNSAFE);

  static final Flag<Boolean> FORCE_NEW_CLUSTER =
      IN_UNSAFE.works(
          "force-new-cluster",
          FlagType.SWITCH,
          "false",
          "Create a one-member cluster from the data of this member, to recover from a lost"
              + " quorum.");

  static {
    IN_UNSAFE.accepts(
        "unsafe-no-fsync",
        FlagType.SWITCH,
        "false",
        "Do not sync files to disk.",
        "files are always synced");
  }

  private ClusterFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
