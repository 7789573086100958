package io.cornerstone.testkit.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@WithCluster(members = 3)
class NemesisIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final FaultKind FAILS =
      new FaultKind(
          "fail",
          Capability.START,
          (faults, members) -> {
            throw new IllegalStateException("on purpose");
          });

  @Test
  void theSameSeedGivesTheSamePlan(TestCluster cluster) {
    List<Step> plan = Nemesis.random(7).plan(cluster, 100);

    assertThat(Nemesis.random(7).plan(cluster, 100)).isEqualTo(plan);
    assertThat(Nemesis.random(8).plan(cluster, 100)).isNotEqualTo(plan);
    assertThat(plan).allMatch(step -> step.members().size() == 1, "keeps a majority");
    assertThat(Nemesis.random(7).withMajority(false).plan(cluster, 100))
        .anyMatch(step -> step.members().size() == 3);
  }

  @Test
  void theHistoryOfAStormIsExplained(TestCluster cluster) {
    ClientHistory history = new ClientHistory();
    Duration shortly = Duration.ofMillis(200);
    try (Client anna = history.record("anna", cluster.newClient());
        Fault storm = Nemesis.random().withTimes(shortly, shortly).start(cluster)) {
      int[] done = {0};
      cluster.await(
          PATIENCE,
          "writes during five faults",
          () -> {
            anna.kv().put("a", "b" + done[0]++).handle((put, e) -> e == null).join();
            return done[0] > 20 && cluster.faults().log().size() > 5;
          });
    }
    history.check();
    assertThat(cluster.faults().log()).anyMatch(line -> line.contains("Nemesis.random("));
    cluster.awaitReady();
    assertThat(cluster.members()).allMatch(TestMember::isRunning);
  }

  @Test
  void aScriptRunsStepByStep(TestCluster cluster, Faults faults) {
    Duration moment = Duration.ofMillis(20);
    Step kill = new Step(moment, FaultKind.KILL, List.of(1), Duration.ofMinutes(5));
    TestMember member = cluster.member(1);
    try (Fault script = Nemesis.script(kill).start(cluster)) {
      cluster.await("the kill", () -> !member.isRunning());
    }
    assertThat(member.isRunning()).isTrue();
    assertThat(faults.log()).anyMatch(line -> line.contains("m2 is killed"));

    Step fail = new Step(Duration.ZERO, FAILS, List.of(0), moment);
    Fault failing = Nemesis.script(fail).start(cluster);
    cluster.await(
        "the failure", () -> faults.log().stream().anyMatch(line -> line.contains("on purpose")));
    assertThatThrownBy(failing::close).hasMessage("the nemesis failed: on purpose");
  }
}
