package io.cornerstone.server.metrics;

/** Measures store checkpoints and snapshots received from other members. */
final class SnapshotMeter {
  private final Histogram checkpointSync;
  private final Histogram checkpoint;
  private final Histogram storeSync;
  private final Histogram storeSave;
  private final Gauge applying;

  SnapshotMeter(Instruments make) {
    checkpointSync =
        make.seconds(
            "etcd_snap_fsync_duration_seconds",
            "Time to sync the store before the log is truncated.",
            0.001,
            14);
    checkpoint =
        make.seconds(
            "etcd_debugging_snap_save_total_duration_seconds",
            "Time to sync the store before the log is truncated.",
            0.001,
            14);
    storeSync =
        make.seconds(
            "etcd_snap_db_fsync_duration_seconds",
            "Time to write and sync a store from a received snapshot.",
            0.001,
            14);
    storeSave =
        make.seconds(
            "etcd_snap_db_save_total_duration_seconds",
            "Time to write and sync a store from a received snapshot.",
            0.1,
            10);
    applying =
        make.gauge(
            "etcd_server_snapshot_apply_in_progress_total",
            "1 while the store is being replaced by a snapshot, otherwise 0.");
  }

  void checkpointed(long nanos) {
    checkpointSync.observe(Instruments.toSeconds(nanos));
    checkpoint.observe(Instruments.toSeconds(nanos));
  }

  /** The store syncs while it is being written, so that both metrics have the same value. */
  void stored(long nanos) {
    storeSync.observe(Instruments.toSeconds(nanos));
    storeSave.observe(Instruments.toSeconds(nanos));
  }

  void applying(boolean isApplying) {
    applying.set(isApplying ? 1 : 0);
  }
}
