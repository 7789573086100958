package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;

@WithCluster(members = 3)
class StockTest {
  @Test
  void storesApples(TestCluster cluster) throws Exception {
    String[] endpoints = cluster.endpoints().toArray(String[]::new);
    try (Client client = Client.builder().endpoints(endpoints).build()) {
      Stock.put(client, "apples", "7");
      assertEquals(1, Stock.count(client, "apples"));
    }
  }
}
