package io.cornerstone.server.metrics;

/** Measures the write-ahead log. */
final class LogMeter {
  private final Histogram sync;
  private final Histogram write;
  private final Gauge bytes;

  LogMeter(Instruments make) {
    sync = make.seconds("etcd_disk_wal_fsync_duration_seconds", "Latency of WAL syncs.", 0.001, 14);
    write =
        make.seconds("etcd_disk_wal_write_duration_seconds", "Latency of WAL writes.", 0.001, 14);
    bytes = make.gauge("etcd_disk_wal_write_bytes_total", "Bytes written to the WAL.");
  }

  void bytes(long written) {
    bytes.add(written);
  }

  void written(long nanos) {
    write.observe(Instruments.toSeconds(nanos));
  }

  void synced(long nanos) {
    sync.observe(Instruments.toSeconds(nanos));
  }
}
