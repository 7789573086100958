package shop;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.junit.WithCluster;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent.EventType;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class FeaturesTest {
  @Test
  @WithCluster
  void aWatcherSeesTheEndOfALease(TestCluster cluster) throws Exception {
    BlockingQueue<EventType> events = new LinkedBlockingQueue<>();
    try (Client client = Stock.connect(cluster.endpoints())) {
      Watch.Watcher watcher =
          client
              .getWatchClient()
              .watch(
                  Stock.bytes("host"),
                  WatchOption.newBuilder().withRevision(1).build(),
                  response ->
                      response.getEvents().forEach(event -> events.add(event.getEventType())));
      long lease = client.getLeaseClient().grant(60).get(30, SECONDS).getID();
      PutOption leased = PutOption.newBuilder().withLeaseId(lease).build();
      client.getKVClient().put(Stock.bytes("host"), Stock.bytes("up"), leased).get(30, SECONDS);
      client.getLeaseClient().revoke(lease).get(30, SECONDS);

      assertEquals(EventType.PUT, events.poll(30, SECONDS));
      assertEquals(EventType.DELETE, events.poll(30, SECONDS));
      watcher.close();
    }
  }

  @Test
  @WithCluster(members = 3)
  void theDataSurvivesTheLeader(TestCluster cluster) throws Exception {
    try (Client client = Stock.connect(cluster.endpoints())) {
      Stock.put(client, "apples", "7");

      cluster.awaitLeader().kill();
      cluster.awaitLeader();

      cluster.await("jetcd to use another member", () -> canPut(client));
      assertEquals(1, Stock.count(client, "apples"));
    }
  }

  private static boolean canPut(Client client) {
    try {
      Stock.put(client, "pears", "1");
      return true;
    } catch (Exception e) {
      return false;
    }
  }

  /** The kit's own client logs in over TLS, which needs the relocated libraries for both. */
  @Test
  @WithCluster(members = 3, tls = true, accessControl = true)
  void encryptsAndLogsIn(TestCluster cluster, io.cornerstone.client.Client admin) {
    assertEquals(0, admin.kv().withTimeout(TestCluster.PATIENCE).get("apples").join().count());
  }

  @Test
  void runsProcesses() throws Exception {
    Backend processes = Backend.parse("process:" + System.getProperty("shop.server"));
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT.withBackend(processes));
        Client client = Stock.connect(cluster.endpoints())) {
      Stock.put(client, "apples", "7");
      assertEquals(1, Stock.count(client, "apples"));
    }
  }

  /** Without an engine or the image, the kit must still have found the user's Testcontainers. */
  @Test
  void runsContainersWhereItCan() throws Exception {
    TestClusterConfig config = TestClusterConfig.DEFAULT.withBackend(Backend.parse("container"));
    String obstacle = config.obstacle(Set.of()).orElse("");
    if (!obstacle.isEmpty()) {
      assertTrue(obstacle.matches(".*(finds no container engine|is missing: run).*"), obstacle);
      return;
    }
    try (TestCluster cluster = TestCluster.start(config);
        Client client = Stock.connect(cluster.endpoints())) {
      Stock.put(client, "apples", "7");
    }
  }
}
