package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.internal.text.GoDuration;
import io.cornerstone.server.MaintenanceConfig;
import java.time.Duration;
import java.util.Map;

/** Converts the flags for compaction, consistency checks and watch progress. */
final class MaintenanceSettings {
  private static final long HOURS_MAX = Duration.ofNanos(Long.MAX_VALUE).toHours();

  private MaintenanceSettings() {}

  /**
   * @throws BadUsageException if the retention does not fit its mode, or an interval or a feature
   *     is not allowed
   */
  static MaintenanceConfig of(FlagValues values) {
    Map<Feature, Boolean> features = Features.of(values);
    Duration progress = values.get(MaintenanceFlags.WATCH_PROGRESS_NOTIFY_INTERVAL);
    MaintenanceConfig config =
        inBatches(compaction(values), values)
            .withCorruptionCheckInterval(checkTime(values, features))
            .withCorruptionCheckAtStart(Features.isOn(features, Feature.INITIAL_CORRUPT_CHECK));
    return progress.isZero() ? config : config.withWatchProgressInterval(progress);
  }

  private static MaintenanceConfig inBatches(MaintenanceConfig config, FlagValues values) {
    long keys = values.get(MaintenanceFlags.COMPACTION_BATCH_LIMIT);
    Duration pause = values.get(MaintenanceFlags.COMPACTION_SLEEP_INTERVAL);
    return config.withCompactionBatches(
        keys == 0 ? config.compactionBatchKeys() : Math.toIntExact(keys),
        pause.isZero() ? config.compactionPause() : pause);
  }

  /** Both flags control the same comparison, so the shorter interval applies. */
  private static Duration checkTime(FlagValues values, Map<Feature, Boolean> features) {
    Duration full = values.get(MaintenanceFlags.CORRUPT_CHECK_TIME);
    Duration compact = values.get(MaintenanceFlags.COMPACT_HASH_CHECK_TIME);
    if (compact.isZero()) {
      throw new BadUsageException("--compact-hash-check-time must be >0 (set to 0s)");
    }
    if (!Features.isOn(features, Feature.COMPACT_HASH_CHECK)) {
      return full;
    }
    return full.isZero() || compact.compareTo(full) < 0 ? compact : full;
  }

  private static MaintenanceConfig compaction(FlagValues values) {
    String retention = values.get(MaintenanceFlags.AUTO_COMPACTION_RETENTION);
    if (retention.equals(MaintenanceFlags.WHEN_FULL)) {
      return MaintenanceConfig.DEFAULT;
    }
    return values.get(MaintenanceFlags.AUTO_COMPACTION_MODE).equals("revision")
        ? MaintenanceConfig.DEFAULT.withRevisionsKept(revisions(retention))
        : MaintenanceConfig.DEFAULT.withHistoryKept(history(retention));
  }

  /**
   * Rejects durations: etcd accepts them here and uses their nanoseconds as the number of
   * revisions.
   */
  private static long revisions(String text) {
    if (text.matches("[0-9]{1,18}")) {
      return Long.parseLong(text);
    }
    throw bad(text, "must be a number of revisions with --auto-compaction-mode=revision");
  }

  private static Duration history(String text) {
    if (text.matches("[0-9]{1,18}") && Long.parseLong(text) <= HOURS_MAX) {
      return Duration.ofHours(Long.parseLong(text));
    }
    return GoDuration.parse(text)
        .filter(length -> !length.isNegative())
        .orElseThrow(() ->
            bad(
                text,
                "must be a number of hours, or a duration like 1h30m or 5m"
                    + GoDuration.limitHint(text)));
  }

  private static BadUsageException bad(String text, String reason) {
    return new BadUsageException(
        "invalid value \"" + text + "\" for flag --auto-compaction-retention: " + reason);
  }
}
