package io.cornerstone.server.metrics;

/**
 * Measures compactions. This server compacts the index and the store in the same steps, so both of
 * etcd's pause metrics have the same values.
 */
final class CompactionMeter {
  private final Histogram total;
  private final Histogram pause;
  private final Histogram indexPause;
  private final Counter keys;
  private final Gauge last;

  CompactionMeter(Instruments make) {
    total =
        make.doubling(
            "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
            "Total duration of a compaction in milliseconds.",
            100,
            14);
    pause =
        make.doubling(
            "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
            "Pauses of the apply thread for steps of a compaction, in milliseconds.",
            1,
            13);
    indexPause =
        make.doubling(
            "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
            "Pauses of the apply thread for steps of a compaction, in milliseconds.",
            0.5,
            14);
    keys =
        make.counter(
            "etcd_debugging_mvcc_db_compaction_keys_total",
            "Key revisions removed by compactions.");
    last =
        make.gauge(
            "etcd_debugging_mvcc_db_compaction_last",
            "Unix time at which the last compaction ended.");
  }

  void step(long revisions, long nanos) {
    keys.inc(revisions);
    pause.observe(Instruments.toMillis(nanos));
    indexPause.observe(Instruments.toMillis(nanos));
  }

  void ended(long nanos, double wallSeconds) {
    total.observe(Instruments.toMillis(nanos));
    last.set(wallSeconds);
  }
}
