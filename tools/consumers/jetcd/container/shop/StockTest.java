package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;

@WithCluster(members = 3, backend = "container")
class StockTest {
  @Test
  void storesApplesInContainers(TestCluster cluster) throws Exception {
    try (Client client = Stock.connect(cluster.endpoints())) {
      Stock.put(client, "apples", "7");
      assertEquals(1, Stock.count(client, "apples"));
    }
  }
}
