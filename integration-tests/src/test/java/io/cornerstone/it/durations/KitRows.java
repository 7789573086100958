package io.cornerstone.it.durations;

import static io.cornerstone.it.durations.Rig.YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.cluster.WatchedEvents;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.fault.Link;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Model;
import io.cornerstone.testkit.history.Verdict;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.nemesis.FaultKind;
import io.cornerstone.testkit.nemesis.Nemesis;
import io.cornerstone.testkit.nemesis.Step;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The rows of {@link LargestDurationsIT} for the test kit. */
@SuppressWarnings("try") // A fault is only closed.
record KitRows(Rows rows) {
  void add() {
    addSimulation();
    addWaits();
    addFaults();
    addNemesis();
  }

  private void addSimulation() {
    rows.refusedInSimulation(
        "World.advance(Duration)", "at most 106751 d", (rig, time) -> rig.world.advance(time));
    rows.refusedInSimulation(
        "SimulatedMember.jumpClock(Duration)",
        "at most 1067518",
        (rig, time) -> rig.member.jumpClock(time));
    rows.refusedInSimulation(
        "SimulatedProcess.jumpClock(Duration)",
        "at most 1067518",
        (rig, time) -> rig.process.jumpClock(time));
    lastsUntilHealed(
        "SimulatedMachine.pause(Duration)",
        (rig, time) -> List.of(rig.member, rig.process).forEach(machine -> machine.pause(time)));
    lastsUntilHealed("SimulatedMember.pause(Duration)", (rig, time) -> rig.member.pause(time));
    lastsUntilHealed("SimulatedProcess.pause(Duration)", (rig, time) -> rig.process.pause(time));
    lastsUntilHealed(
        "SimulatedMember.stallDisk(Duration)", (rig, time) -> rig.member.stallDisk(time));
  }

  private void addWaits() {
    rows.add(
        "Polling.await(Duration, String, BooleanSupplier)",
        time -> {
          AtomicInteger polls = new AtomicInteger();
          Polling.await(time, "polls", () -> polls.incrementAndGet() == 3);
          assertThat(polls).hasValue(3);
        });
    onCluster(
        "TestCluster.await(Duration, String, BooleanSupplier)",
        (cluster, time) -> {
          AtomicInteger polls = new AtomicInteger();
          cluster.await(time, "polls", (BooleanSupplier) () -> polls.incrementAndGet() == 3);
          assertThat(polls).hasValue(3);
        });
    onCluster(
        "TestCluster.await(Duration, String, ThrowingCondition)",
        (cluster, time) -> {
          AtomicInteger polls = new AtomicInteger();
          cluster.await(time, "polls", () -> polls.incrementAndGet() == 3);
          assertThat(polls).hasValue(3);
        });
    onCluster(
        "WatchedEvents.await(Duration, long)",
        (cluster, time) -> {
          Client client = cluster.newClient();
          WatchedEvents events = new WatchedEvents();
          long revision = client.kv().put("other", "value").join().revision();
          client.watch().key("key").listen(events).created().join();
          var _ = client.kv().put("key", "value");
          events.await(time, revision + 1);
          assertThat(events.events()).hasSize(1);
        });
    rows.add(
        "History.verdict(Duration)",
        time -> assertThat(history().verdict(time)).isInstanceOf(Verdict.Explained.class));
    rows.simulated(
        "ClientHistory.verdict(Duration)",
        (rig, time) -> {
          ClientHistory history = rig.world.newClientHistory();
          rig.await(history.record("app", rig.client).kv().put("new", "value"));
          assertThat(history.verdict(time)).isInstanceOf(Verdict.Explained.class);
        });
  }

  private void addFaults() {
    onCluster(
        "ClusterTime.advance(Duration)",
        (cluster, time) ->
            Rows.assertRefused("at most 106751 d", () -> cluster.time().advance(time)));
    onCluster(
        "Faults.jumpClock(TestMember, Duration)",
        (cluster, time) ->
            Rows.assertRefused(
                "at most 106751 d", () -> cluster.faults().jumpClock(cluster.member(0), time)));
    onCluster(
        "Faults.slowDisk(TestMember, Duration)",
        (cluster, time) ->
            assertHoldsUpWrites(
                cluster.newClient(),
                () -> cluster.faults().slowDisk(cluster.member(0), time)::close));
    onCluster(
        "FaultProxy.delay(Direction, Duration)",
        (cluster, time) -> {
          try (FaultProxy proxy = FaultProxy.before(cluster.endpoints().get(0));
              Client client = Client.connect(proxy.endpoint())) {
            awaitWrite(client);
            proxy.delay(Direction.TO_SERVER, time);
            var put = client.kv().withTimeout(YEARS).put("key", "held");
            assertThatThrownBy(() -> put.get(100, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
            proxy.heal();
            assertThat(put).succeedsWithin(TestCluster.PATIENCE);
          }
        });
    rows.add(
        "Link.delay(Duration)",
        time -> {
          try (TestCluster cluster =
              TestCluster.start(TestClusterConfig.DEFAULT.withMembers(2).withLinkFaults())) {
            Link link = cluster.faults().between(cluster.member(0), cluster.member(1));
            assertHoldsUpWrites(cluster.newClient(), () -> link.delay(time)::close);
          }
        });
  }

  private void addNemesis() {
    onCluster(
        "Nemesis.withTimes(Duration, Duration)",
        (cluster, time) -> {
          Step step =
              Nemesis.random(1).withMajority(false).withTimes(time, time).plan(cluster, 1).get(0);
          assertThat(step.pause()).isGreaterThan(Duration.ofDays(1));
          assertThat(step.duration()).isGreaterThan(Duration.ofDays(1));
        });
    onCluster(
        "Step(Duration, FaultKind, List, Duration)",
        (cluster, time) -> {
          TestMember member = cluster.member(0);
          try (Fault never =
              Nemesis.script(new Step(time, FaultKind.KILL, List.of(0), time)).start(cluster)) {
            assertThat(member.isRunning()).isTrue();
          }
          try (Fault endless =
              Nemesis.script(new Step(Duration.ZERO, FaultKind.KILL, List.of(0), time))
                  .start(cluster)) {
            cluster.await("the fault", () -> !member.isRunning());
          }
          assertThat(member.isRunning()).isTrue();
        });
  }

  private void lastsUntilHealed(String method, Rows.SimulatedRow fault) {
    rows.simulated(
        method,
        (rig, time) -> {
          fault.check(rig, time);
          var put = rig.client.kv().withTimeout(YEARS).put("key", "next");
          rig.world.advance(Duration.ofSeconds(3));
          assertThat(put).isNotDone();
          rig.world.heal();
          rig.world.advance(Duration.ofSeconds(2));
          assertThat(put).isCompleted();
        });
  }

  private void onCluster(String method, BiConsumer<TestCluster, Duration> row) {
    rows.add(
        method,
        time -> {
          try (TestCluster cluster = TestCluster.start(1)) {
            row.accept(cluster, time);
          }
        });
  }

  /**
   * @param fault begins a fault, and returns its end
   */
  private static void assertHoldsUpWrites(Client client, Supplier<Runnable> fault) {
    awaitWrite(client);
    Runnable end = fault.get();
    assertThatThrownBy(client.kv().withTimeout(Duration.ofMillis(100)).put("key", "held")::join)
        .hasCauseInstanceOf(EtcdException.class);
    end.run();
    awaitWrite(client);
  }

  private static void awaitWrite(Client client) {
    Polling.await(
        TestCluster.PATIENCE,
        "a write",
        () -> client.kv().put("key", "value").handle((put, failure) -> failure == null).join());
  }

  private static Model<Integer, Integer> sum() {
    return Model.of(0, (sum, added) -> io.cornerstone.testkit.history.Step.to(sum + added));
  }

  private static History<Integer> history() {
    History<Integer> history = new History<>(sum());
    history.run("app", 1, () -> {});
    return history;
  }
}
