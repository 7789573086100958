package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A dead process delays nobody beyond what it held or asked for. Processes ask, release and die at
 * random. After each event, exactly those requests must be admitted that a fair queue admits in
 * which the dead never release. After the TTL, the dead must have left that queue.
 */
class DeadProcessSimulationTest {
  private static final int SEEDS = 3;
  private static final Duration TTL = Duration.ofMinutes(5);
  private static final Duration SETTLING = Duration.ofMillis(300);
  private static final Duration SETTLING_WITH_RARE_DELAYS = Duration.ofSeconds(2);
  private static final String NAME = "job";

  /** Each lock as a number of units, of which a small or a large request takes some. */
  private enum Kind {
    MUTEX(1, 1),
    READ_WRITE(1_000, 1_000),
    SEMAPHORE(5, 2);

    final int units;
    final int unitsOfLarge;

    Kind(int units, int unitsOfLarge) {
      this.units = units;
      this.unitsOfLarge = unitsOfLarge;
    }

    CompletableFuture<? extends Hold> acquire(Session session, boolean isLarge) {
      return switch (this) {
        case MUTEX -> new Mutex(session, NAME).acquire();
        case READ_WRITE ->
            isLarge
                ? new ReadWriteLock(session, NAME).acquireWrite()
                : new ReadWriteLock(session, NAME).acquireRead();
        case SEMAPHORE -> new Semaphore(session, NAME, units).acquire(isLarge ? unitsOfLarge : 1);
      };
    }

    CompletableFuture<?> tryAcquire(Session session) {
      return switch (this) {
        case MUTEX -> new Mutex(session, NAME).tryAcquire();
        case READ_WRITE -> new ReadWriteLock(session, NAME).tryAcquireWrite();
        case SEMAPHORE -> new Semaphore(session, NAME, units).tryAcquire();
      };
    }
  }

  private record User(SimulatedProcess process, TappedClient tapped, Session session) {}

  private record Request(User user, int units, CompletableFuture<? extends Hold> hold) {
    boolean isAlive() {
      return user.process.isRunning();
    }
  }

  @Test
  void mutex() {
    play(Kind.MUTEX);
  }

  @Test
  void readWriteLock() {
    play(Kind.READ_WRITE);
  }

  @Test
  void semaphore() {
    play(Kind.SEMAPHORE);
  }

  /** With the rare delays, nobody is admitted too early. Without them, nobody is late either. */
  private static void play(Kind kind) {
    Simulation.run(SEEDS, world -> new Run(world, kind, SETTLING_WITH_RARE_DELAYS).play());
    Simulation.run(
        SEEDS,
        world -> {
          RareDelays.switchOff(world);
          new Run(world, kind, SETTLING).play();
        });
  }

  private static final class Run {
    private final World world;
    private final Kind kind;
    private final Duration settling;
    private final SimulatedCluster cluster;
    private final List<Request> queue = new ArrayList<>();
    private int users;

    Run(World world, Kind kind, Duration settling) {
      this.world = world;
      this.kind = kind;
      this.settling = settling;
      this.cluster = world.cluster(1);
    }

    void play() {
      cluster.awaitReady();
      List<User> survivors = List.of(newUser(), newUser());
      int requests = 16 + world.random().nextInt(20);
      for (int i = 0; i < requests; i++) {
        if (i == requests / 3) {
          dieInAFailedTry();
        }
        boolean isVictim = i == requests / 2 || world.random().nextInt(20) == 0;
        User user = isVictim ? newUser() : pick(survivors);
        ask(user);
        if (isVictim) {
          user.process.kill();
        }
      }
      releaseAll();
      world.advance(TTL.plusSeconds(5));
      queue.removeIf(request -> !request.isAlive());
      check();
      releaseAll();
      assertThat(queue).isEmpty();
    }

    private User newUser() {
      SimulatedProcess process = world.process("user-" + users++);
      TappedClient tapped = new TappedClient(process.connect(cluster));
      return new User(process, tapped, world.await(Session.open(tapped.client(), TTL)));
    }

    private <T> T pick(List<T> choices) {
      return choices.get(world.random().nextInt(choices.size()));
    }

    private void ask(User user) {
      boolean isLarge = world.random().nextInt(4) == 0;
      queue.add(
          new Request(user, isLarge ? kind.unitsOfLarge : 1, kind.acquire(user.session, isLarge)));
      check();
    }

    /** Dies when the cluster has executed its first request. The lock has no room by now. */
    private void dieInAFailedTry() {
      User poller = newUser();
      CompletableFuture<Void> executed = new CompletableFuture<>();
      var _ = poller.tapped.holdNextAnswer("commit", executed);
      var _ = kind.tryAcquire(poller.session);
      world.await(executed);
      poller.process.kill();
    }

    private void releaseAll() {
      for (List<Request> holders = holders(); !holders.isEmpty(); holders = holders()) {
        Request request = pick(holders);
        queue.remove(request);
        world.await(request.hold.join().release());
        check();
      }
    }

    private List<Request> holders() {
      return queue.stream().filter(request -> request.isAlive() && request.hold.isDone()).toList();
    }

    /** The oracle. */
    private void check() {
      world.advance(settling);
      int units = 0;
      for (Request request : queue) {
        units += request.units;
        if (request.isAlive()) {
          assertThat(request.hold.isDone())
              .as("admission of the request that ends at unit %d of %d", units, kind.units)
              .isEqualTo(units <= kind.units);
        }
      }
    }
  }
}
