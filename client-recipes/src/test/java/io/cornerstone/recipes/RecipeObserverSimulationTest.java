package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What the recipes report to the observers of their client. */
class RecipeObserverSimulationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static final class Log implements RecipeObserver {
    final List<String> lines = new ArrayList<>();
    final List<QueueDepth> depths = new ArrayList<>();
    final List<String> measured = new ArrayList<>();

    @Override
    public void waitEnded(String kind, String name, Duration waited, String outcome) {
      lines.add("%s %s %s after %d min".formatted(kind, name, outcome, waited.toMinutes()));
    }

    @Override
    public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
      lines.add(
          "%s %s %s after %d min"
              .formatted(kind, name, lossCause.orElse("released"), held.toMinutes()));
    }

    @Override
    public void leaderChanged(String election) {
      lines.add("leads " + election);
    }

    @Override
    public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
      lines.add(kind + " " + name + (hasFailed ? " failed" : " ok"));
    }

    @Override
    public void queueMeasured(String name, QueueDepth depth) {
      depths.add(depth);
      measured.add(name);
    }
  }

  private static Client connect(World world) {
    SimulatedCluster cluster = world.cluster(1);
    CompletableFuture<Client> client = new CompletableFuture<>();
    world.process("app", process -> client.complete(process.connect(cluster)));
    return done(world, client);
  }

  private static <T> T done(World world, CompletableFuture<T> future) {
    for (int i = 0; i < 300 && !future.isDone(); i++) {
      world.advance(Duration.ofMillis(100));
    }
    assertThat(future).isCompleted();
    return future.join();
  }

  @Test
  void reportsWaitsHoldsLossesAndLeadersBesideAnObserverThatThrows() {
    Simulation.run(world -> {
      Client client = connect(world);
      Log log = new Log();
      client.observe(
          new RecipeObserver() {
            @Override
            public void leaderChanged(String election) {
              throw new AssertionError("thrown by the test");
            }
          });
      client.observe(log);
      Session session = done(world, Session.open(client));
      Mutex mutex = new Mutex(session, "a");

      Hold first = done(world, mutex.acquire());
      assertThat(done(world, mutex.tryAcquire())).isEmpty();
      var _ = mutex.acquire(MINUTE.plusSeconds(20));
      CompletableFuture<Hold> second = mutex.acquire();
      world.advance(MINUTE.multipliedBy(2).plusSeconds(20));
      done(world, first.release());
      done(world, client.kv().delete(done(world, second).key()));
      done(world, done(world, new Semaphore(session, "s", 3).acquire(2)).release());
      done(world, new Election(client, "e").campaign(session, "me"));
      world.advance(Duration.ofSeconds(1));

      assertThat(log.lines)
          .containsExactlyInAnyOrder(
              "lock a acquired after 0 min",
              "lock a busy after 0 min",
              "lock a abandoned after 1 min",
              "lock a released after 2 min",
              "lock a acquired after 2 min",
              "lock a KEY_DELETED after 0 min",
              "semaphore s acquired after 0 min",
              "semaphore s released after 0 min",
              "election e acquired after 0 min",
              "leads e");
    });
  }

  @Test
  void reportsLossesThatOnlyTheReleaseFinds() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          Log log = new Log();
          client.observe(log);
          Session session = done(world, Session.open(client));
          Hold brief = world.await(new Mutex(session, "brief").acquire());
          world.await(client.kv().delete(brief.key()));
          done(world, brief.release());
          Hold lock = done(world, new Mutex(session, "a").acquire());
          Hold leadership = done(world, new Election(client, "e").campaign(session, "me"));

          cluster.members().get(0).kill();
          var _ = lock.release();
          var _ = leadership.release();
          world.advance(MINUTE.multipliedBy(2));

          assertThat(log.lines)
              .map(line -> line.replaceAll(" after .*", ""))
              .contains(
                  "lock brief KEY_DELETED", "lock a SESSION_ENDED", "election e SESSION_ENDED");
        });
  }

  @Test
  void measuresAQueueOnlyWhileItIsObserved() {
    Simulation.run(world -> {
      Client client = connect(world);
      Log log = new Log();
      Registration observing = client.observe(log);
      WorkQueue<Bytes> queue =
          new WorkQueue<>(SessionKeeper.start(client, MINUTE), "jobs", Codec.BYTES);
      done(world, queue.put(Bytes.EMPTY));
      world.advance(Duration.ofSeconds(45));
      QueueDepth last = log.depths.getLast();
      assertThat(last.waiting()).isEqualTo(1);
      assertThat(last.oldestAge().orElseThrow()).isBetween(Duration.ofSeconds(30), MINUTE);

      Worker.start(queue, 1, item -> item.deliveries() == 1 ? failure() : List.of());
      world.advance(Duration.ofSeconds(30));
      assertThat(log.lines).containsExactly("queue jobs failed", "queue jobs ok");
      assertThat(log.depths).endsWith(new QueueDepth(0, 0, 0, 0, Optional.of(Duration.ZERO)));

      observing.close();
      world.advance(Duration.ofSeconds(15));
      AtomicInteger reads = countReads(client);
      world.advance(MINUTE);
      assertThat(client.recipeObserver()).isEmpty();
      assertThat(reads).hasValue(0);
    });
  }

  @Test
  void measuresAnOpenQueueUntilItIsIdleAndAgainAtItsNextUse() {
    Simulation.run(
        1,
        world -> {
          Client client = connect(world);
          Log log = new Log();
          client.observe(log);
          SessionKeeper sessions = SessionKeeper.start(client, MINUTE);
          WorkQueue<Bytes> idle = new WorkQueue<>(sessions, "idle", Codec.BYTES);
          done(world, idle.put(Bytes.EMPTY));
          var _ = new WorkQueue<>(sessions, "awaited", Codec.BYTES).take();
          world.advance(MINUTE.multipliedBy(11));
          log.measured.clear();

          world.advance(Duration.ofSeconds(15));
          assertThat(log.measured).containsOnly("awaited");
          done(world, idle.put(Bytes.EMPTY));
          world.advance(Duration.ofSeconds(1));
          assertThat(log.measured).contains("idle");

          done(world, sessions.closeAsync());
          world.advance(Duration.ofSeconds(1));
          log.measured.clear();
          world.advance(MINUTE);
          assertThat(log.measured).isEmpty();
        });
  }

  @Test
  void measuresEachNameOnceAndAtMostAHundredNames() {
    Simulation.run(
        1,
        world -> {
          Client client = connect(world);
          Log log = new Log();
          client.observe(log);
          SessionKeeper sessions = SessionKeeper.start(client, MINUTE);
          List<WorkQueue<Bytes>> queues = new ArrayList<>();
          for (int i = 0; i < 110; i++) {
            queues.add(new WorkQueue<>(sessions, i < 5 ? "same" : "q" + i, Codec.BYTES));
            var _ = queues.get(i).tryTake();
          }
          world.advance(Duration.ofSeconds(5));
          done(world, queues.get(0).closeAsync()); // Others with its name are open.
          log.measured.clear();

          world.advance(Duration.ofSeconds(10));

          assertThat(log.measured).hasSize(100).doesNotHaveDuplicates().contains("same");

          queues.subList(0, 109).forEach(WorkQueue::closeAsync);
          world.advance(Duration.ofSeconds(10));
          log.measured.clear();
          done(world, queues.get(109).tryTake());
          world.advance(Duration.ofSeconds(1));
          assertThat(log.measured).containsExactly("q109");
        });
  }

  private static <T> T failure() {
    throw new IllegalStateException("thrown by the test");
  }

  private static AtomicInteger countReads(Client client) {
    AtomicInteger count = new AtomicInteger();
    client.observe(
        new ClientObserver() {
          @Override
          public CallObserver callStarted(String method) {
            count.addAndGet(method.startsWith("etcdserverpb.KV/") ? 1 : 0);
            return CallObserver.NONE;
          }
        });
    return count;
  }
}
