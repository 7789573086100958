package shop;

import static org.junit.Assert.assertEquals;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.etcd.jetcd.Client;
import java.util.List;
import org.junit.Test;

public class StockTest {
  @Test
  public void storesApplesAtAFixedAddress() throws Exception {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT.withClientPort(32381));
        Client client = Stock.connect(List.of("http://127.0.0.1:32381"))) {
      Stock.put(client, "apples", "7");
      assertEquals(1, Stock.count(client, "apples"));
    }
  }
}
