package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.time.Duration;

/** Flags for compaction, consistency checks and watch progress. */
public final class MaintenanceFlags {
  /** The retention with which only a full store is compacted. */
  static final String WHEN_FULL = "when-full";

  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_MAINTENANCE = new FlagGroup(TABLE, Flag.Group.MAINTENANCE);

  static final Flag<String> AUTO_COMPACTION_MODE =
      IN_MAINTENANCE.works(
          "auto-compaction-mode",
          FlagType.setting("periodic", "revision"),
          "periodic",
          "Unit of auto-compaction-retention: time (periodic) or revisions (revision).");

  public static final Flag<String> AUTO_COMPACTION_RETENTION =
      IN_MAINTENANCE.works(
          "auto-compaction-retention",
          FlagType.nonEmpty(),
          WHEN_FULL,
          "History to keep: hours or a duration (periodic), or revisions; 0 never compacts.");

  static final Flag<Long> COMPACTION_BATCH_LIMIT =
      IN_MAINTENANCE.works(
          "compaction-batch-limit",
          FlagType.number(0, Integer.MAX_VALUE, "keys"),
          "0",
          "Number of keys per compaction batch; 0 means 1000.");

  static final Flag<Duration> COMPACTION_SLEEP_INTERVAL =
      IN_MAINTENANCE.works(
          "compaction-sleep-interval",
          FlagType.duration(),
          "0",
          "Pause between compaction batches; 0 means 10ms.");

  static final Flag<Duration> CORRUPT_CHECK_TIME =
      IN_MAINTENANCE.works(
          "corrupt-check-time",
          FlagType.duration(),
          "0s",
          "Interval at which the leader compares the data of all members; 0 disables it.");

  static final Flag<Duration> COMPACT_HASH_CHECK_TIME =
      IN_MAINTENANCE.works(
          "compact-hash-check-time",
          FlagType.duration(),
          "1m",
          "Interval of this comparison with feature CompactHashCheck; the shorter one applies.");

  static final Flag<Duration> WATCH_PROGRESS_NOTIFY_INTERVAL =
      IN_MAINTENANCE.works(
          "watch-progress-notify-interval",
          FlagType.duration(),
          "0",
          "Interval of progress notifications on idle watches; 0 means 10m.");

  static {
    IN_MAINTENANCE.accepts(
        "downgrade-check-time",
        FlagType.duration(),
        "5s",
        "Interval at which a running downgrade is checked.",
        "there is no older version to downgrade to");
    IN_MAINTENANCE.accepts(
        "bootstrap-defrag-threshold-megabytes",
        FlagType.number(0, Long.MAX_VALUE, "megabytes"),
        "0",
        "Defragment on startup if this frees at least this much.",
        "the store reclaims space by itself");
  }

  private MaintenanceFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
