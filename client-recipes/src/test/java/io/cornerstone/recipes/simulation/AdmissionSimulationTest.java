package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import io.cornerstone.testkit.simulation.internal.etcd.Difference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Processes contend for all kinds of holds at once, and their waiters give up at random. The store
 * must have had room for each admission, whichever differences of etcd the members show.
 */
class AdmissionSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 60 : 3;
  private static final Duration TTL = Duration.ofSeconds(9);
  private static final int CALLERS = 9; // Of one process.

  /**
   * @param rivals the prefix of the keys that it waits for
   * @param room how many of these may be older; 0 if it excludes all others of its kind
   */
  private record Kind(
      String name,
      String rivals,
      int room,
      Function<Session, CompletableFuture<? extends Hold>> acquire) {
    boolean isExclusive() {
      return room == 0 && !name.equals("reader");
    }
  }

  private record Waiter(Session session, CompletableFuture<?> request) {
    /** The session of a killed process runs out. */
    boolean isServed() {
      return request.isDone() || session.state().isFinal();
    }
  }

  private static final List<List<Kind>> QUEUES =
      List.of(
          List.of(new Kind("lock", "lock/", 0, s -> new Mutex(s, "lock").acquire())),
          List.of(
              new Kind(
                  "leader", "lead/", 0, s -> new Election(s.client(), "lead").campaign(s, "me"))),
          List.of(
              new Kind(
                  "reader",
                  "rw/" + KeyParts.WRITE,
                  0,
                  s -> new ReadWriteLock(s, "rw").acquireRead()),
              new Kind("writer", "rw/", 0, s -> new ReadWriteLock(s, "rw").acquireWrite())),
          List.of(new Kind("one of 2", "few/", 1, s -> new Semaphore(s, "few", 2).acquire())),
          List.of(
              new Kind("one of 10", "many/", 9, s -> new Semaphore(s, "many", 10).acquire()),
              new Kind("4 of 10", "many/", 6, s -> new Semaphore(s, "many", 10).acquire(4))));

  @Test
  void theStoreHasRoomForEachAdmission() {
    Simulation.run(SEEDS, world -> new Run(world, QUEUES).run());
  }

  /** Only a waiter behind more than eight others reads ahead, so all callers share one queue. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theStoreHasRoomForEachAdmissionFromALongQueue(int queue) {
    Simulation.run(SEEDS / 3, world -> new Run(world, List.of(QUEUES.get(queue))).run());
  }

  /** A waiter behind many holders counts deletions, and does not look at their keys. */
  @Test
  void deletionsUnderAnotherNameMakeNoRoom() {
    Simulation.run(
        2,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Session holding = world.await(Session.open(cluster.newClient()));
          Session waiting = world.await(Session.open(cluster.newClient()));
          Admissions admissions = new Admissions();
          List<String> names = List.of("a", "b", "c");
          List<Hold> holds = new ArrayList<>();
          for (int i = 0; i < 10 * names.size(); i++) {
            holds.add(world.await(new Semaphore(holding, names.get(i % 3), 10).acquire()));
          }
          for (String name : names) {
            var _ =
                new Semaphore(waiting, name, 10)
                    .acquire()
                    .thenAccept(hold -> admissions.add(hold, name + "/", 9));
            world.advance(Duration.ofMillis(100));
          }

          for (int i = 2; i >= 0; i--) {
            world.advance(Duration.ofMillis(500));
            world.await(holds.get(i).release());
          }
          world.advance(Duration.ofMillis(500));

          admissions.check(world, holding.client());
          assertThat(admissions.size()).isEqualTo(names.size());
        });
  }

  @Test
  void afterAnEarlyEndOnlyTheSuccessorCanWrite() {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(Difference.SESSIONS_END_EARLY);
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          Hold old = world.await(new Mutex(world.await(Session.open(client, TTL)), "x").acquire());
          Session lasting = world.await(Session.open(cluster.newClient(), Duration.ofHours(1)));

          Hold next = world.await(new Mutex(lasting, "x").acquire());

          assertThat(next.fencingToken()).isGreaterThan(old.fencingToken());
          Op put = Op.put("result", "");
          assertThat(world.await(client.txn().guardedBy(old).then(put).commit()).succeeded())
              .isFalse();
          assertThat(world.await(client.txn().guardedBy(next).then(put).commit()).succeeded())
              .isTrue();
        });
  }

  private static final class Run {
    private final World world;
    private final List<List<Kind>> queues;
    private final boolean endsEarly = SimulatedEtcd.allowEarlyEnds();
    private final Admissions admissions = new Admissions();
    private final Map<String, List<Hold>> holds = new HashMap<>();
    private final Map<String, TreeMap<Long, Long>> tokensByRevision = new HashMap<>();
    private final List<String> overlaps = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private boolean isOver; // No waiter comes or gives up any more.

    Run(World world, List<List<Kind>> queues) {
      this.world = world;
      this.queues = queues;
    }

    void run() {
      SimulatedCluster cluster = world.cluster(3);
      for (String name : List.of("anna", "bert", "carl")) {
        world.process(name, process -> open(process, process.connect(cluster)));
      }
      world.advance(Duration.ofSeconds(10));
      world.randomFaults();
      world.advance(Duration.ofSeconds(10));
      world.heal();
      int before = admissions.size();
      world.await("admissions after the faults", () -> admissions.size() > before + 10);
      isOver = true;

      world.await("the last waiters", () -> waiters.stream().allMatch(Waiter::isServed));

      admissions.check(world, cluster.newClient());
      tokensByRevision.forEach((name, tokens) ->
          assertThat(List.copyOf(tokens.values())).as("guarded writes: %s", name).isSorted());
      if (!endsEarly) {
        assertThat(overlaps).isEmpty();
      }
    }

    private void open(SimulatedProcess process, Client client) {
      var _ =
          Session.open(client, TTL)
              .thenCompose(session -> {
                for (int i = 0; i < CALLERS; i++) {
                  contend(process, session, queues.get(i % queues.size()));
                }
                return session.ended();
              })
              .whenComplete((end, failure) -> within(process, 100, () -> open(process, client)));
    }

    private void contend(SimulatedProcess process, Session session, List<Kind> queue) {
      if (isOver || session.state().isFinal()) {
        return;
      }
      Kind kind = queue.get(world.random().nextInt(queue.size()));
      CompletableFuture<? extends Hold> request = kind.acquire.apply(session);
      int patience = world.random().nextInt(4) == 0 ? 10_000 : 600;
      within(process, patience, () -> giveUp(request));
      waiters.removeIf(Waiter::isServed);
      waiters.add(new Waiter(session, request));
      var _ =
          request
              .thenCompose(hold -> work(process, session, kind, hold))
              .whenComplete(
                  (done, failure) -> within(process, 500, () -> contend(process, session, queue)));
    }

    private void giveUp(CompletableFuture<?> request) {
      if (!isOver) {
        request.cancel(true);
      }
    }

    private CompletableFuture<?> work(
        SimulatedProcess process, Session session, Kind kind, Hold hold) {
      admissions.add(hold, kind.rivals, kind.room);
      if (kind.isExclusive()) {
        List<Hold> held = holds.computeIfAbsent(kind.name, name -> new ArrayList<>());
        held.add(hold);
        held.removeIf(one -> !one.isHeld());
        if (held.size() > 1) {
          overlaps.add(kind.name + " at " + world.elapsed());
        }
      }
      CompletableFuture<Void> worked = new CompletableFuture<>();
      within(process, 3_000, () -> worked.complete(null));
      return worked
          .thenCompose(done -> write(session.client(), kind, hold))
          .handle((done, failure) -> hold.release())
          .thenCompose(released -> released);
    }

    private CompletableFuture<Void> write(Client client, Kind kind, Hold hold) {
      return client
          .txn()
          .guardedBy(hold)
          .then(Op.put("result", kind.name))
          .commit()
          .thenAccept(written -> {
            if (written.succeeded() && kind.isExclusive()) {
              tokensByRevision
                  .computeIfAbsent(kind.name, name -> new TreeMap<>())
                  .put(written.revision(), hold.fencingToken());
            }
          });
    }

    private void within(SimulatedProcess process, int millisMax, Runnable task) {
      long millis = world.random().nextInt(millisMax);
      var _ = process.executor().schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }
}
