package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client has a bounded number of calls on the wire, and the others wait inside it. */
class BurstSimulationTest {
  private static final int WINDOW = 128;

  /** A silent cluster gets one more call each second, to find out whether it has recovered. */
  private static final int TESTS_OF_SILENCE = 4;

  private static final Duration SLOW = Duration.ofMillis(1500);

  @ParameterizedTest
  @ValueSource(ints = {300, 3_000})
  void aFrozenMemberLeavesOneWindowInDoubt(int puts) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          cluster.awaitLeader().pause(Duration.ofSeconds(8));
          Burst burst = Burst.ofPuts(client.kv(), puts);
          world.advance(Duration.ofMillis(5_200));

          assertThat(burst.isOver()).isTrue();
          assertThat(burst.unknown()).isBetween(WINDOW, WINDOW + TESTS_OF_SILENCE);
          assertThat(burst.notSent()).isEqualTo(puts - burst.unknown());
          world.advance(Duration.ofSeconds(5));
          assertThat(count(world, client)).isLessThanOrEqualTo(burst.unknown());
        });
  }

  @Test
  void largeRequestsTakeMorePlaces() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          cluster.awaitLeader().pause(Duration.ofSeconds(8));
          Bytes value = Bytes.of(new byte[512 << 10]);
          Burst burst = new Burst(40, i -> client.kv().put(Bytes.of("k/" + i), value));
          world.await("the end of the burst", burst::isOver);

          assertThat(burst.unknown()).isBetween(4, 4 + TESTS_OF_SILENCE);
          assertThat(burst.notSent()).isEqualTo(40 - burst.unknown());
        });
  }

  @Test
  void aFrozenFollowerHoldsOnlyItsOwnPlaces() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          Client client = connect(world, cluster);
          cluster.awaitFollower().pause(Duration.ofSeconds(20));
          Burst burst = Burst.ofPuts(client.kv(), 1_500);
          world.advance(Duration.ofSeconds(4));

          assertThat(burst.succeeded()).isBetween(1_500 - WINDOW - TESTS_OF_SILENCE, 1_500 - 1);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theWaitingCallsOutlastTheFailureOfTheLeader(boolean isKilled) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          Client client = connect(world, cluster);
          SimulatedMember leader = cluster.awaitLeader();
          Burst burst = Burst.ofPuts(client.kv(), 2_000);
          world.await("the first answer", () -> burst.ended.get() > 0);
          if (isKilled) {
            leader.kill();
          } else {
            leader.pause(Duration.ofSeconds(30));
          }
          // Answers come in batches of up to hundreds, and each adds a place to a window.
          world.advance(Duration.ofMillis(100));
          int addedPlaces = burst.succeeded();
          world.await("the end of the burst", burst::isOver);

          // Each member has one window, and some get another while the leader is replaced.
          // A leader can be killed between two batches, with no write under way.
          assertThat(burst.unknown()).isBetween(isKilled ? 0 : 1, 5 * WINDOW + addedPlaces);
          assertThat(burst.succeeded()).isEqualTo(2_000 - burst.unknown());
        });
  }

  @Test
  void theDefaultTimeoutWaitsWhileTheClusterAnswers() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Burst burst = Burst.ofPuts(connect(world, cluster).kv(), 4_000);

          int rounds = answerSlowly(world, cluster, burst, SLOW);

          assertThat(burst.succeeded()).isEqualTo(4_000);
          assertThat(SLOW.multipliedBy(rounds)).isGreaterThan(Duration.ofSeconds(5));
        });
  }

  @Test
  void aTimeoutOfTheCallerIsAHardDeadline() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          Burst burst = Burst.ofPuts(client.kv().withTimeout(Duration.ofSeconds(5)), 4_000);

          assertThat(answerSlowly(world, cluster, burst, SLOW)).isLessThanOrEqualTo(4);

          assertThat(burst.unknown()).isLessThanOrEqualTo(4 * WINDOW);
          assertThat(burst.notSent())
              .isPositive()
              .isEqualTo(4_000 - burst.succeeded() - burst.unknown());
          assertThat(count(world, client))
              .isPositive()
              .isLessThanOrEqualTo(4_000 - burst.notSent());
        });
  }

  @Test
  void aBurstUsesWhatAnOutageHasLeftOfItsTimeout() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Kv kv = connect(world, cluster).kv().withTimeout(Duration.ofSeconds(2));
          cluster.awaitLeader().pause(Duration.ofMillis(1_100));
          Burst burst = new Burst(600, i -> i % 2 == 0 ? kv.put("k", "") : kv.get("k"));
          world.await("the end of the burst", burst::isOver);

          assertThat(burst.succeeded()).isEqualTo(600);
        });
  }

  @Test
  void aShortTimeoutEndsInTimeBehindLongOnes() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Kv kv = connect(world, cluster).kv();
          cluster.awaitLeader().pause(Duration.ofSeconds(8));
          Burst patient = Burst.ofPuts(kv.withTimeout(Duration.ofMinutes(1)), 300);
          world.advance(Duration.ofMillis(100));
          Burst hasty = Burst.ofPuts(kv.withTimeout(Duration.ofMillis(200)), 20);
          world.advance(Duration.ofMillis(250));

          assertThat(hasty.isOver()).isTrue();
          world.await("the end of the burst", patient::isOver);
          assertThat(patient.succeeded()).isEqualTo(300);
        });
  }

  @Test
  void callsLeaveInTheirOrderAndOtherKindsOvertakeThem() {
    Simulation.run(
        1,
        world -> {
          Client client = connect(world, world.cluster(1));
          Burst burst = Burst.ofPuts(client.kv(), 3_000);
          var txn = client.txn().then(Op.put("lock", "")).commit();
          world.await("the end of the burst", burst::isOver);

          List<Long> revisions =
              burst.calls.stream().map(put -> ((PutResult) put.join()).revision()).toList();
          assertThat(revisions).isSorted();
          assertThat(txn.join().revision()).isLessThan(revisions.get(2 * WINDOW));
        });
  }

  @Test
  void aCancelledCallIsNeverSentAndClosingFailsTheOthers() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          cluster.awaitLeader().pause(Duration.ofMillis(500));
          Burst burst = Burst.ofPuts(client.kv(), 400);
          burst.calls.subList(200, 300).forEach(call -> call.cancel(false));
          world.await("the end of the burst", burst::isOver);
          assertThat(count(world, client)).isEqualTo(300);

          cluster.awaitLeader().pause(Duration.ofSeconds(3));
          Burst cutOff = Burst.ofPuts(client.kv(), 400);
          client.close();
          world.advance(Duration.ofMillis(100));
          assertThat(cutOff.isOver()).isTrue();
          assertThat(cutOff.notSent()).isEqualTo(400 - WINDOW);
        });
  }

  @Test
  void aCallBeyondTheLimitIsRefusedAtOnce() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          cluster.awaitLeader().pause(Duration.ofSeconds(8));
          Bytes value = Bytes.of(new byte[1 << 20]);
          // Two are sent, and 1,023 fit into 1 GiB with their keys.
          Burst burst = new Burst(1_030, i -> client.kv().put(Bytes.of("k"), value));
          world.advance(Duration.ofMillis(100));

          assertThat(burst.calls.stream().filter(CompletableFuture::isDone))
              .hasSize(5)
              .allSatisfy(call -> {
                EtcdException refusal = (EtcdException) call.exceptionNow();
                assertThat(refusal.code()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
                assertThat(refusal).hasMessageContainingAll("not sent", "1 GiB");
              });

          burst.calls.forEach(call -> call.cancel(false));
          Burst next = new Burst(10, i -> client.kv().put(Bytes.of("k"), value));
          world.advance(Duration.ofMillis(100));
          assertThat(next.ended).hasValue(0);
        });
  }

  @Test
  void aLeaseIsValidFromWhenItsGrantWasSent() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = connect(world, cluster);
          Duration ttl = Duration.ofSeconds(4);
          // A grant can wait for three of these, and is repeated after half of its timeout.
          Duration sync = Duration.ofMillis(700);
          Burst ahead = new Burst(2_500, i -> client.leases().grant(Duration.ofMinutes(1)));
          Burst last = new Burst(1, i -> client.leases().grantAndKeepAlive(ttl, _ -> {}));

          int rounds = answerSlowly(world, cluster, last, sync);

          assertThat(sync.multipliedBy(rounds)).isGreaterThan(ttl);
          world.advance(ttl.multipliedBy(2));
          assertThat(ahead.succeeded()).isEqualTo(2_500);
          assertThat(((KeepAlive) last.calls.getFirst().join()).state().isFinal()).isFalse();
        });
  }

  private static Client connect(World world, SimulatedCluster cluster) {
    cluster.awaitReady();
    Client client = world.process("importer").connect(cluster);
    cluster.members().forEach(_ -> world.await(client.kv().get("connects")));
    return client;
  }

  private static long count(World world, Client client) {
    GetOptions count = GetOptions.DEFAULT.withCountOnly();
    return world.await(client.kv().get(KeyRange.prefix("k/"), count)).count();
  }

  /** Lets each sync of the member take long, until the burst is over. Returns the syncs. */
  private static int answerSlowly(
      World world, SimulatedCluster cluster, Burst burst, Duration sync) {
    SimulatedMember member = cluster.members().getFirst();
    int rounds = 0;
    for (; !burst.isOver(); rounds++) {
      member.stallDisk(sync);
      world.advance(sync.plusMillis(1));
    }
    return rounds;
  }

  private static final class Burst {
    final List<CompletableFuture<?>> calls = new ArrayList<>();
    final AtomicInteger ended = new AtomicInteger();

    Burst(int size, IntFunction<CompletableFuture<?>> call) {
      for (int i = 0; i < size; i++) {
        calls.add(call.apply(i));
        var _ = calls.getLast().whenComplete((_, _) -> ended.incrementAndGet());
      }
    }

    static Burst ofPuts(Kv kv, int size) {
      return new Burst(size, i -> kv.put("k/" + i, ""));
    }

    boolean isOver() {
      return ended.get() == calls.size();
    }

    int succeeded() {
      return (int) calls.stream().filter(c -> c.isDone() && !c.isCompletedExceptionally()).count();
    }

    int unknown() {
      return (int) failures().stream().filter(IndeterminateException.class::isInstance).count();
    }

    int notSent() {
      return (int)
          failures().stream()
              .filter(failure -> !(failure instanceof IndeterminateException))
              .filter(failure -> String.valueOf(failure.getMessage()).startsWith("not sent: "))
              .count();
    }

    private List<Throwable> failures() {
      return calls.stream()
          .filter(call -> call.isCompletedExceptionally() && !call.isCancelled())
          .map(CompletableFuture::exceptionNow)
          .toList();
    }
  }
}
