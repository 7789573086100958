package shop;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

/** Serves on the port in application.properties, and overrides no property. */
public class ClusterResource implements QuarkusTestResourceLifecycleManager {
  private TestCluster cluster;

  @Override
  public Map<String, String> start() {
    cluster = TestCluster.start(TestClusterConfig.DEFAULT.withClientPort(32_381));
    return Map.of();
  }

  @Override
  public void stop() {
    cluster.close();
  }
}
