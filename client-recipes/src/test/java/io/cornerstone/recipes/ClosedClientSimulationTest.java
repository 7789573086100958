package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.CountDown;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.DoubleBarrier;
import io.cornerstone.recipes.sync.IdGenerator;
import io.cornerstone.recipes.sync.ShardedCounter;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** No call of a recipe hangs because its client is closed, whenever that happens. */
class ClosedClientSimulationTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int PERMITS = 12;

  @Test
  void callsEndWithTheClientAndLaterOnesFail() {
    for (Duration head : List.of(Duration.ZERO, Duration.ofMillis(3), SECOND)) {
      Simulation.run(1, world -> closeAfter(world, head));
    }
  }

  private static void closeAfter(World world, Duration head) {
    SimulatedCluster cluster = world.cluster(1);
    block(world, world.await(Session.open(cluster.newClient())));
    Client client = cluster.newClient();
    Session session = world.await(Session.open(client));
    SessionKeeper keeper = SessionKeeper.start(client, LONG);
    Map<String, CompletableFuture<?>> earlier = calls(session, keeper);
    world.advance(head);

    client.close();
    Map<String, CompletableFuture<?>> later = calls(session, keeper);
    world.advance(SECOND);

    assertThat(earlier).allSatisfy((name, call) -> assertThat(call).as(name).isDone());
    assertThat(later)
        .allSatisfy((name, call) -> assertThat(call).as(name).isCompletedExceptionally());
  }

  private static void block(World world, Session other) {
    world.await(new Mutex(other, "lock").acquire());
    world.await(new ReadWriteLock(other, "shared").acquireWrite());
    world.await(new Semaphore(other, "permits", PERMITS).acquire(PERMITS));
    world.await(new Election(other.client(), "election").campaign(other, "other"));
    world.await(new Barrier(other.client(), "barrier").raise());
  }

  private static Map<String, CompletableFuture<?>> calls(Session session, SessionKeeper keeper) {
    Client client = session.client();
    Mutex mutex = new Mutex(session, "lock");
    Election election = new Election(client, "election");
    Map<String, CompletableFuture<?>> calls = new LinkedHashMap<>();
    calls.put("acquire", mutex.acquire());
    calls.put("try", mutex.tryAcquire());
    calls.put("resume", mutex.resume());
    calls.put("minimum hold", mutex.withMinimumHold(LONG).acquire());
    calls.put("delay after loss", mutex.withDelayAfterLoss(LONG).acquire());
    calls.put("release request", mutex.requestRelease("test", LONG));
    calls.put("cohort", new CohortMutex(session, "lock").acquire());
    calls.put("several locks", new MultiLock(session, List.of("lock", "free")).acquire());
    calls.put("reader", new ReadWriteLock(session, "shared").acquireRead());
    calls.put("permit", new Semaphore(session, "permits", PERMITS).acquire());
    calls.put("campaign", election.campaign(session, "own"));
    calls.put("take-over", election.takeOver(session, Bytes.of("own"), LONG));
    calls.put("observation", election.observe(leader -> {}).ended());
    calls.put("barrier", new Barrier(client, "barrier").await());
    calls.put("double barrier", new DoubleBarrier(session, "round", 2).enter());
    calls.put("latch", new CountDown(client, "latch").await());
    calls.put("counter", new Counter(client, "counter").increment());
    calls.put("sharded counter", new ShardedCounter(client, "shards", 4).increment());
    calls.put("id", new IdGenerator(client, "ids", 10).next());
    calls.put("members", new Group(client, "group").members());
    calls.put("view", new Service<>(client, "service", Codec.UTF8).discover().ended());
    calls.put("configuration", LiveConfig.open(client, "config", Codec.UTF8).ready());
    calls.put("publish", new Topic<>(client, "topic", Codec.UTF8).publish("message"));
    calls.put("put", new WorkQueue<>(keeper, "jobs", Codec.UTF8).put("job"));
    calls.put("take", new WorkQueue<>(keeper, "empty", Codec.UTF8).take());
    calls.put("session", Session.open(client));
    return calls;
  }
}
