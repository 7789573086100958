package shop;

import io.cornerstone.testkit.cluster.TestCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class ClusterResource implements QuarkusTestResourceLifecycleManager {
  private TestCluster cluster;

  @Override
  public Map<String, String> start() {
    cluster = TestCluster.start(1);
    return Map.of("cornerstone.endpoints", cluster.endpoints().get(0));
  }

  @Override
  public void stop() {
    cluster.close();
  }
}
