package io.cornerstone.benchmarks.curator;

import io.cornerstone.benchmarks.starts.TestServerStarts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.test.TestingCluster;
import org.apache.curator.test.TestingServer;

/** Adds Curator's test servers to the comparison of {@link TestServerStarts}. */
public final class CuratorTestServers {
  private static final int RETRY_MILLIS = 5;

  private CuratorTestServers() {}

  private record Server(String endpoints, AutoCloseable server) implements TestServerStarts.Server {
    @Override
    public void write() throws Exception {
      try (CuratorFramework client =
          CuratorFrameworkFactory.newClient(endpoints, new RetryForever(RETRY_MILLIS))) {
        client.start();
        client.create().forPath("/key");
      }
    }

    @Override
    public void close() throws Exception {
      server.close();
    }
  }

  /** Runs ten rounds, unless the argument sets another number. */
  public static void main(String[] arguments) throws Exception {
    TestServerStarts comparison = new TestServerStarts();
    comparison.add(
        "Curator's TestingServer",
        () -> {
          TestingServer server = new TestingServer();
          return new Server(server.getConnectString(), server);
        });
    comparison.add(
        "Curator's TestingCluster(3)",
        () -> {
          TestingCluster cluster = new TestingCluster(3);
          cluster.start();
          return new Server(cluster.getConnectString(), cluster);
        });
    comparison.run(arguments, System.out);
    System.exit(0); // Some threads of ZooKeeper are no daemons.
  }
}
