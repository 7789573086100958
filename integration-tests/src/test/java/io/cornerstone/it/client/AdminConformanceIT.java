package io.cornerstone.it.client;

import io.cornerstone.client.LiveAdminContract;
import io.cornerstone.testkit.cluster.TestCluster;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/**
 * Runs the administration tests that also pass against a real etcd against three Cornerstone
 * members.
 */
class AdminConformanceIT extends LiveAdminContract {
  private static @Nullable TestCluster cluster;

  @BeforeAll
  static void start() {
    // The strict check would reject changes, since the connections of a new cluster are too young.
    cluster =
        TestCluster.start(
            3, config -> config.withCluster(config.cluster().withReconfigStrict(false)));
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Override
  protected List<String> endpoints() {
    return cluster().endpoints();
  }

  static TestCluster cluster() {
    TestCluster running = cluster;
    if (running == null) {
      throw new IllegalStateException("the cluster is not running");
    }
    return running;
  }
}
