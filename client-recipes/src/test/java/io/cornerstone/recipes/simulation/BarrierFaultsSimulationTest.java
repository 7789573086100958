package io.cornerstone.recipes.simulation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Rounds of a double barrier with random arrivals, timeouts, interrupts and faults. */
class BarrierFaultsSimulationTest {
  private static final int ROUNDS = 40;

  /** The last member arrives at about this time, and the others give up at about the same time. */
  private static final int CLIMAX_MILLIS = 1_200;

  @Test
  void allMembersWhoseSessionsLiveEnterOrNone() {
    Simulation.run(
        3,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          List<Member> members = new ArrayList<>();
          for (int i = world.random().nextInt(2, 6); i > 0; i--) {
            members.add(new Member(world.process("member-" + i), cluster));
          }
          world.await("the sessions", () -> members.stream().allMatch(Member::hasSession));
          for (int round = 0; round < ROUNDS; round++) {
            if (round == ROUNDS / 4) {
              world.randomFaults();
            }
            playRound(world, members, "step" + round);
          }
          world.heal();
          world.advance(Pair.WAIT);

          assertNoMemberIsLeft(world, cluster.newClient());
          members.stream()
              .map(member -> member.play("last", members.size(), new Plan(0, 60_000, -1)))
              .toList()
              .forEach(world::await);
          assertThat(members).allMatch(member -> member.hasEntered);
        });
  }

  private static void playRound(World world, List<Member> members, String name) {
    int last = world.random().nextInt(members.size());
    int spread = List.of(10, 40, 400).get(world.random().nextInt(3));
    List<CompletableFuture<Void>> calls = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      Plan plan = Plan.draw(world.random(), i == last, spread);
      calls.add(members.get(i).play(name, members.size(), plan));
    }
    calls.forEach(world::await);

    if (members.stream().anyMatch(member -> member.hasEntered)) {
      assertThat(members).as(name).filteredOn(Member::hasKeptSession).allMatch(m -> m.hasEntered);
    }
  }

  private static void assertNoMemberIsLeft(World world, Client admin) {
    assertThat(world.await(admin.kv().get(KeyRange.prefix("step"))).kvs())
        .noneMatch(
            kv -> ContenderNames.isContender(Bytes.of(kv.key().utf8().split("/", 2)[0] + "/"), kv));
  }

  /**
   * @param interruptMillis since the arrival; negative for no interrupt
   */
  private record Plan(int arrivalMillis, int timeoutMillis, int interruptMillis) {
    static Plan draw(RandomGenerator random, boolean isLast, int spread) {
      int arrival = isLast ? CLIMAX_MILLIS : random.nextInt(100);
      int end = CLIMAX_MILLIS - arrival + random.nextInt(spread);
      return switch (random.nextInt(3)) {
        case 0 -> new Plan(arrival, Math.max(1, end), -1);
        case 1 -> new Plan(arrival, 5_000, end);
        default -> new Plan(arrival, 5_000, -1);
      };
    }
  }

  private static final class Member {
    final SimulatedProcess process;
    final Coordinator coordinator;
    Optional<Session> sessionAtStart = Optional.empty();
    boolean hasEntered;

    Member(SimulatedProcess process, SimulatedCluster cluster) {
      this.process = process;
      this.coordinator = Coordinator.of(process.connect(cluster));
    }

    boolean hasSession() {
      return coordinator.sessions().current().isPresent();
    }

    boolean hasKeptSession() {
      return sessionAtStart.filter(Session::isAlive).isPresent();
    }

    CompletableFuture<Void> play(String name, int members, Plan plan) {
      sessionAtStart = coordinator.sessions().current();
      hasEntered = false;
      return Pair.onThread(
          coordinator,
          () -> {
            Pair.sleep(coordinator, Duration.ofMillis(plan.arrivalMillis()));
            CoordinatedDoubleBarrier step = coordinator.doubleBarrier(name, members);
            try {
              enter(step, plan);
              hasEntered = true;
              step.leave(Pair.SECOND);
            } catch (InterruptedException | TimeoutException | HoldLostException e) {
              Thread.interrupted(); // The thread may play the next round.
            }
          });
    }

    private void enter(CoordinatedDoubleBarrier step, Plan plan)
        throws InterruptedException, TimeoutException {
      Thread caller = Thread.currentThread();
      Future<?> interrupt =
          plan.interruptMillis() < 0
              ? new CompletableFuture<>()
              : process
                  .executor()
                  .schedule(
                      () -> Environment.of(coordinator.client()).interrupt(caller),
                      plan.interruptMillis(),
                      MILLISECONDS);
      try {
        step.enter(Duration.ofMillis(plan.timeoutMillis()));
      } finally {
        interrupt.cancel(false);
      }
    }

    @Override
    public String toString() {
      return process + (hasEntered ? " has entered" : " has not entered");
    }
  }
}
