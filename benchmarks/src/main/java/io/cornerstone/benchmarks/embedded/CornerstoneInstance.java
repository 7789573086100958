package io.cornerstone.benchmarks.embedded;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedCounter;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.Lock;

/** An instance of a self-forming cluster, which syncs each write to its disk. */
public final class CornerstoneInstance implements Instance {
  private final Client client;
  private final Lock lock;
  private final CoordinatedCounter counter;

  private CornerstoneInstance(Client client) {
    Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withSessionTtl(SESSION_TTL));
    this.client = client;
    this.lock = coordinator.lock("lock").asLock();
    this.counter = coordinator.counter("counter");
  }

  /** Takes the own address, all addresses, and a directory. */
  public static void main(String[] arguments) throws Exception {
    ListenerConfig listeners =
        ListenerConfig.DEFAULT.withPeerUrls(List.of(URI.create("http://" + arguments[0])));
    ClusterInstance instance =
        ClusterInstance.start(
            JoinConfig.of(arguments[1]),
            ServerConfig.singleMember(Path.of(arguments[2])).withListeners(listeners));
    new CornerstoneInstance(instance.newClient()).serve();
  }

  @Override
  public void lock() {
    lock.lock();
  }

  @Override
  public void unlock() {
    lock.unlock();
  }

  @Override
  public void increment() throws InterruptedException {
    counter.increment();
  }

  @Override
  public boolean isLeader() {
    return client.maintenance().status("local").join().isLeader();
  }
}
