package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.time.Duration;

/** Flags for a cluster that forms and heals itself. etcd does not have them. */
final class JoinFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup GROUP = new FlagGroup(TABLE, Flag.Group.SELF_FORMING);

  static final Flag<String> JOIN =
      GROUP.works(
          "join",
          FlagType.TEXT,
          "",
          "Peer addresses of a cluster that forms and heals itself: host:port separated by commas,"
              + " one name:port with several records, or srv://name.");
  static final Flag<Long> BOOTSTRAP_EXPECT =
      GROUP.works(
          "bootstrap-expect",
          FlagType.number(1, 7, "voters"),
          "3",
          "Number of voters, and of the empty instances that forming needs.");
  static final Flag<Boolean> JOIN_ONLY =
      GROUP.works("join-only", FlagType.SWITCH, "false", "Join a cluster, but never form one.");
  static final Flag<String> CLUSTER_NAME =
      GROUP.works(
          "cluster-name",
          FlagType.TEXT,
          "",
          "Name of the cluster; instances with different names never mix. Required if --join is a DNS name.");
  static final Flag<String> HOST =
      GROUP.works(
          "instance-host",
          FlagType.TEXT,
          "",
          "Machine of this instance; voters spread over machines. By default the kernel's boot id.");
  static final Flag<String> ZONE =
      GROUP.works(
          "instance-zone", FlagType.TEXT, "", "Zone of this instance; voters spread over zones.");
  static final Flag<String> SECRET_FILE =
      GROUP.works(
          "join-secret-file",
          FlagType.TEXT,
          "",
          "File with the shared secret that encrypts and authenticates instances and clients.");
  static final Flag<String> SECRET =
      GROUP.works(
          "join-secret",
          FlagType.TEXT,
          "",
          "The shared secret itself; only as a variable or in a configuration file.");
  static final Flag<String> ACCEPTED_SECRET_FILE =
      GROUP.works(
          "join-accepted-secret-file",
          FlagType.TEXT,
          "",
          "File with a second secret that is accepted while the secret is changed.");
  static final Flag<String> ACCEPTED_SECRET =
      GROUP.works(
          "join-accepted-secret",
          FlagType.TEXT,
          "",
          "That second secret itself; only as a variable or in a configuration file.");
  static final Flag<String> SNAPSHOT_DIR =
      GROUP.works(
          "snapshot-dir",
          FlagType.TEXT,
          "",
          "Folder in which the leader keeps the latest five periodic snapshot files.");
  static final Flag<Duration> SNAPSHOT_INTERVAL =
      GROUP.works(
          "snapshot-interval", FlagType.duration(), "1h", "Time between two snapshot files.");
  static final Flag<Boolean> RESTORE_SNAPSHOT =
      GROUP.works(
          "restore-snapshot",
          FlagType.SWITCH,
          "false",
          "Start a new cluster from the newest file in --snapshot-dir. Unless it is given,"
              + " it is on with --cluster-name. Without a name, --snapshot-dir needs it.");
  static final Flag<Boolean> STAY_READY =
      GROUP.works(
          "stay-ready", FlagType.SWITCH, "false", "Stay ready while the cluster has no leader.");

  private JoinFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
