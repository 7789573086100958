package io.cornerstone.server;

import java.time.Duration;

/**
 * Periodic work of a server: compaction of old revisions, comparison of the members' data, and
 * progress notifications of watches.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy. They
 * throw an {@link IllegalArgumentException} if a value is outside its limits.
 */
public final class MaintenanceConfig {
  /** Compacts only when the store is full, and makes no comparisons. */
  public static final MaintenanceConfig DEFAULT =
      new MaintenanceConfig(
          new Retention(Duration.ZERO, 0, true),
          Duration.ZERO,
          false,
          1000,
          Duration.ofMillis(10),
          Duration.ofMinutes(10));

  private record Retention(Duration history, long revisions, boolean compactsWhenFull) {}

  private final Retention retention;
  private final Duration corruptionCheckInterval;
  private final boolean checksCorruptionAtStart;
  private final int compactionBatchKeys;
  private final Duration compactionPause;
  private final Duration watchProgressInterval;

  private MaintenanceConfig(
      Retention retention,
      Duration corruptionCheckInterval,
      boolean checksCorruptionAtStart,
      int compactionBatchKeys,
      Duration compactionPause,
      Duration watchProgressInterval) {
    this.retention = retention;
    this.corruptionCheckInterval =
        Check.notNegative("corruptionCheckInterval", corruptionCheckInterval);
    this.checksCorruptionAtStart = checksCorruptionAtStart;
    this.compactionBatchKeys =
        Check.range("compactionBatchKeys", 1, Integer.MAX_VALUE, compactionBatchKeys);
    this.compactionPause = Check.notNegative("compactionPause", compactionPause);
    this.watchProgressInterval = Check.notNegative("watchProgressInterval", watchProgressInterval);
  }

  /**
   * Returns the age above which the leader compacts revisions; zero if it does not compact by age.
   * Default zero.
   */
  public Duration historyKept() {
    return retention.history();
  }

  /**
   * Returns the number of latest revisions that the leader keeps when it compacts; 0 if it does not
   * compact by number. Default 0.
   */
  public long revisionsKept() {
    return retention.revisions();
  }

  /**
   * Returns whether a member compacts the older half of the history when its quota or its memory
   * for keys is used up. Writes get "too many requests" until there is room, and the alarm NOSPACE
   * is raised only if history is not the cause. True unless the retention was set to zero.
   */
  public boolean compactsWhenFull() {
    return retention.compactsWhenFull();
  }

  /**
   * Returns the interval at which the leader compares the data of all members; zero disables this.
   * Default zero.
   */
  public Duration corruptionCheckInterval() {
    return corruptionCheckInterval;
  }

  /**
   * Returns whether a member compares its data with the other members before it serves clients.
   * Default false.
   */
  public boolean checksCorruptionAtStart() {
    return checksCorruptionAtStart;
  }

  /** Returns the number of keys that a compaction visits at a time; at least 1. Default 1000. */
  public int compactionBatchKeys() {
    return compactionBatchKeys;
  }

  /** Returns the pause between two batches of a compaction. Default 10 ms. */
  public Duration compactionPause() {
    return compactionPause;
  }

  /**
   * Returns the interval between the progress notifications of an idle watch that requests them;
   * values below 100 ms count as 100 ms. Default 10 min.
   */
  public Duration watchProgressInterval() {
    return watchProgressInterval;
  }

  /**
   * Compacts revisions above this age. Zero turns off all compaction by the server, also
   * {@linkplain #compactsWhenFull that of a full store}. Replaces {@link #withRevisionsKept}.
   */
  public MaintenanceConfig withHistoryKept(Duration history) {
    return new MaintenanceConfig(
        new Retention(Check.notNegative("historyKept", history), 0, !history.isZero()),
        corruptionCheckInterval,
        checksCorruptionAtStart,
        compactionBatchKeys,
        compactionPause,
        watchProgressInterval);
  }

  /**
   * Compacts all but this number of latest revisions. 0 turns off all compaction by the server,
   * also {@linkplain #compactsWhenFull that of a full store}. Replaces {@link #withHistoryKept}.
   */
  public MaintenanceConfig withRevisionsKept(long revisions) {
    return new MaintenanceConfig(
        new Retention(Duration.ZERO, Check.atLeast("revisionsKept", 0, revisions), revisions > 0),
        corruptionCheckInterval,
        checksCorruptionAtStart,
        compactionBatchKeys,
        compactionPause,
        watchProgressInterval);
  }

  /** Sets the interval at which the leader compares the data of all members. */
  public MaintenanceConfig withCorruptionCheckInterval(Duration interval) {
    return new MaintenanceConfig(
        retention,
        interval,
        checksCorruptionAtStart,
        compactionBatchKeys,
        compactionPause,
        watchProgressInterval);
  }

  /** Sets whether a member compares its data with the other members before it serves clients. */
  public MaintenanceConfig withCorruptionCheckAtStart(boolean isChecked) {
    return new MaintenanceConfig(
        retention,
        corruptionCheckInterval,
        isChecked,
        compactionBatchKeys,
        compactionPause,
        watchProgressInterval);
  }

  /**
   * Sets the number of keys that a compaction visits at a time, and the pause between two batches.
   */
  public MaintenanceConfig withCompactionBatches(int keys, Duration pause) {
    return new MaintenanceConfig(
        retention,
        corruptionCheckInterval,
        checksCorruptionAtStart,
        keys,
        pause,
        watchProgressInterval);
  }

  /** Sets the interval between the progress notifications of an idle watch. */
  public MaintenanceConfig withWatchProgressInterval(Duration interval) {
    return new MaintenanceConfig(
        retention,
        corruptionCheckInterval,
        checksCorruptionAtStart,
        compactionBatchKeys,
        compactionPause,
        interval);
  }
}
