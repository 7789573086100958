package io.cornerstone.it.process;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.DoubleBarrier;
import io.cornerstone.recipes.sync.ShardedCounter;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Writes the directory {@code instance} of a {@link Fixture}: an instance whose process died while
 * it used each recipe. It runs on the jar of a release, so it may use only the API of 0.4.0.
 */
final class InstanceFixture {
  static final Duration DAY = Duration.ofDays(1);
  static final QueueOptions QUEUE = QueueOptions.DEFAULT.withDeliveriesMax(2).withCapacity(100);
  static final ItemOptions UNIQUE = ItemOptions.DEFAULT.withDeduplicationKey("order 7");
  static final int SHARDS = 4;

  private InstanceFixture() {}

  /** The arguments are the data directory and a free port. */
  public static void main(String[] arguments) throws Exception {
    ClusterInstance instance = start(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
    instance.ready().join();
    Coordinator coordinator =
        Coordinator.of(
            instance.newClient(),
            CoordinatorOptions.DEFAULT
                .withSessionTtl(DAY)
                .withApplicationName("shop")
                .withInstanceName("shop-1"));
    fillQueue(new WorkQueue<>(coordinator.sessions(), "jobs", Codec.UTF8, QUEUE));
    Session session = coordinator.sessions().current().orElseThrow();
    takeLocks(session);
    askToRelease(Session.open(coordinator.client(), DAY).join());
    joinOthers(coordinator, session);
    SharedWorkFixture.write(coordinator);
    TimersFixture.write(coordinator.client());
    Runtime.getRuntime().halt(0); // Closing would delete the keys of the session.
  }

  static ClusterInstance start(Path dataDir, int port) {
    return ClusterInstance.start(
        JoinConfig.of("127.0.0.1:" + port).withVoters(1),
        ServerConfig.DEFAULT.withStorage(StorageConfig.DEFAULT.withDataDir(dataDir)));
  }

  private static void fillQueue(WorkQueue<String> queue) {
    for (int i = 0; i < 70; i++) { // Enough to raise the floor.
      queue.put("done").join();
      queue.take().join().ack().join();
    }
    queue.put("dead").join();
    queue.take().join().nack().join();
    queue.take().join().nack().join();
    queue.put("in flight").join();
    queue.take().join();
    queue.put("unique", UNIQUE).join();
    queue.put("urgent", ItemOptions.DEFAULT.withPriority(5)).join();
    queue.put("later", ItemOptions.DEFAULT.withDelay(DAY.multipliedBy(36_500))).join();
  }

  private static void takeLocks(Session session) {
    new Mutex(session, "lock", "the report").acquire().join();
    new CohortMutex(session, "cohort").acquire().join();
    new ReadWriteLock(session, "shared").acquireRead().join();
    new Semaphore(session, "permits", 3).acquire(2).join();
  }

  /** The holder of {@code stuck} is only a key, so it never acknowledges its forced release. */
  private static void askToRelease(Session session) {
    Client client = session.client();
    var unused = new Mutex(session, "lock").requestRelease("maintenance", DAY);
    awaitKey(client, "lock!release/");
    PutOptions leased = PutOptions.DEFAULT.withLease(client.leases().grant(DAY).join().id());
    String key = "stuck/" + Long.toHexString(leased.lease().value());
    client.kv().put(Bytes.of(key), Bytes.EMPTY, leased).join();
    unused = new Mutex(session, "stuck").requestRelease("it hangs", Duration.ofMillis(1));
    awaitKey(client, "stuck!force/");
  }

  private static void joinOthers(Coordinator coordinator, Session session) throws Exception {
    Client client = coordinator.client();
    coordinator.runEvery("nightly", DAY, hold -> {});
    awaitKey(client, "nightly/due");
    coordinator.service("orders", Codec.UTF8).register("orders-1:8080");
    coordinator.group("workers").join(Bytes.of("worker 1"));
    var unused = new DoubleBarrier(session, "round", 2).enter();
    awaitKey(client, "round/");
    for (int i = 0; i < 10; i++) {
      new ShardedCounter(client, "visits", SHARDS).add(i).join();
    }
  }

  static void awaitKey(Client client, String prefix) {
    KeyRange keys = KeyRange.prefix(prefix);
    Until.holds(
        prefix, Duration.ofMinutes(1), () -> client.kv().get(keys).join().count() > 0, () -> "");
  }
}
