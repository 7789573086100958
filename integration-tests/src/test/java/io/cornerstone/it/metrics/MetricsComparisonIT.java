package io.cornerstone.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.process.InstalledEtcd;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Compares the metrics of Cornerstone with those of a real etcd, except for some that are listed
 * here.
 */
class MetricsComparisonIT {
  /** Metrics that Cornerstone does not serve; docs/internals/etcd-compatibility.md says why. */
  private static final List<String> NOT_SERVED =
      List.of(
          "etcd_debugging_disk_backend_commit_rebalance_duration_seconds",
          "etcd_debugging_disk_backend_commit_spill_duration_seconds",
          "etcd_debugging_disk_backend_commit_write_duration_seconds",
          "etcd_debugging_snap_save_marshalling_duration_seconds",
          "etcd_mvcc_db_open_read_transactions",
          "etcd_server_go_version",
          "process_virtual_memory_max_bytes");

  private static final String OTHER_SOFTWARE =
      "(go|promhttp|etcd_grpc_proxy|etcd_debugging_store)_.*";

  @Test
  void hasNamesTypesLabelsAndBucketsOfEtcd() throws Exception {
    try (ServerProcess etcd =
            ServerProcess.start(ServerBinary.of(InstalledEtcd.version34OrSkip()));
        EmbeddedServer ours = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      ours.ready().join();
      Served there = Served.by(etcd.clientUrl());
      Served here = Served.by(ours.clientUrls().get(0));
      SortedSet<String> missing = new TreeSet<>(there.types().keySet());
      missing.removeAll(here.types().keySet());
      missing.removeIf(name -> name.matches(OTHER_SOFTWARE));
      assertThat(missing).containsExactlyElementsOf(NOT_SERVED);
      for (Map.Entry<String, String> metric : there.types().entrySet()) {
        String name = metric.getKey();
        if (here.types().containsKey(name)) {
          assertThat(here.types()).containsEntry(name, metric.getValue());
          assertThat(here.labels().get(name)).as(name).isEqualTo(there.labels().get(name));
        }
      }
    }
  }
}
