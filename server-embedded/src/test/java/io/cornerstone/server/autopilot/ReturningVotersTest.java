package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.ModelSite.Link;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.recovery.RecoveryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that return with their data after a restart, a recovery or the start of a backup. */
class ReturningVotersTest extends ModelClusters {
  @Test
  void theRecoveredClusterOutranksTheMajorityThatHasRunBesideIt() {
    final List<ModelHost> hosts = form("a");
    final ModelHost survivor = followers(hosts).get(0);
    final List<ModelHost> majority = hosts.stream().filter(host -> host != survivor).toList();
    cut((from, to) -> from.equals(survivor.url) || to.equals(survivor.url));
    recover(survivor);
    survivor.start(); // Not even a break takes the rank from it.
    site.pass(15);
    assertThat(site.serving()).hasSize(2);

    site.links = (from, to) -> Link.WORKS;
    site.pass(15);
    assertGoesOn(List.of(survivor), majority);
  }

  @Test
  void theLatestOfSeveralRecoveriesGoesOn() {
    final List<ModelHost> hosts = form("a");
    cut((from, to) -> true);
    hosts.forEach(this::recover);
    site.links = (from, to) -> Link.WORKS;
    site.pass(25);
    assertGoesOn(hosts.subList(2, 3), hosts.subList(0, 2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldVotersStopOnlyIfTheyHaveServedAgain(boolean serveAgain) {
    final List<ModelHost> hosts = form("a");
    final List<ModelHost> lost = hosts.subList(0, 2);
    lost.forEach(ModelHost::kill);
    recover(hosts.get(2));
    if (serveAgain) {
      cut((from, to) -> from.equals("a3") || to.equals("a3"));
      lost.forEach(ModelHost::start);
      site.pass(20);
      assertThat(site.serving()).hasSize(2);
      site.links = (from, to) -> Link.WORKS;
    }
    lost.forEach(ModelHost::start);
    site.pass(20);
    if (serveAgain) {
      assertGoesOn(hosts.subList(2, 3), lost);
    } else {
      assertThat(lost)
          .as(site.trace())
          .allMatch(host -> host.isReady() && !host.setAside.isEmpty());
    }
  }

  @Test
  void aMajorityThatHasRunBesideARecoveryKeepsItsWritesAcrossARestart() {
    final List<ModelHost> hosts = form("a");
    cut((from, to) -> from.equals("a3") || to.equals("a3"));
    recover(hosts.get(2));
    site.links = (from, to) -> Link.WORKS;
    hosts.subList(0, 2).forEach(ModelHost::start);
    site.pass(20);
    assertThat(hosts.subList(0, 2))
        .allMatch(host -> host.deleted.isEmpty() && host.setAside.size() == 1)
        .allMatch(host -> host.warnings.stream().anyMatch(line -> line.contains("set aside")));
  }

  @Test
  void votersThatARestoredBackupHasNeverHeardOfStopWithTheirData() {
    final List<ModelHost> first = form("a");
    final List<ModelHost> backups = backUp(first);
    final List<ModelHost> live = replace(first);
    live.forEach(ModelHost::kill);
    backups.forEach(ModelHost::start);
    site.pass(20);

    showAll();
    live.forEach(ModelHost::start);
    site.pass(40);
    assertGoesOn(backups, live);
  }

  @Test
  void aRestoredBackupStopsNoClusterThatIsOnlyBetweenTwoLeaders() {
    final List<ModelHost> first = form("a");
    final List<ModelHost> backups = backUp(first);
    final List<ModelHost> live = replace(first);
    backups.forEach(ModelHost::start);
    site.pass(20);
    final List<ModelHost> restarted = List.of(leader(live), followers(live).get(0));
    restarted.forEach(ModelHost::kill);

    showAll();
    site.pass(6);
    restarted.forEach(ModelHost::start);
    site.pass(40);
    assertGoesOn(live, backups);
  }

  @Test
  void aBackupGivesEachNewProcessOfAVoterTheTimeToFindItsOwnCluster() {
    final List<ModelHost> first = form("a");
    final List<ModelHost> backups = backUp(first);
    final List<ModelHost> live = replace(first);
    backups.forEach(ModelHost::start);
    site.pass(20);
    final List<ModelHost> left = followers(live);
    final ModelHost dead = leader(live);
    dead.kill();
    cut((from, to) -> from.startsWith("n") && to.startsWith("n"));
    showAll();
    site.pass(25);
    assertThat(left.get(0).warnings)
        .noneMatch(line -> line.contains("a recovery") || line.contains("delete their"));

    left.get(0).start();
    site.pass(2);
    site.links = (from, to) -> Link.WORKS;
    site.pass(40);
    assertGoesOn(left, backups);
  }

  /** Copies the directories of two voters to instances that do not run yet. */
  private List<ModelHost> backUp(List<ModelHost> voters) {
    final List<ModelHost> backups = new ArrayList<>();
    for (ModelHost voter : voters.subList(0, 2)) {
      final ModelMember data = Objects.requireNonNull(voter.data);
      final ModelHost backup = site.add("b" + voter.url, new Seeds(List.of("ba1", "ba2"), false));
      backup.lineage = voter.lineage;
      backups.add(backup.with(new ModelMember(data.clusterId, data.id, "backup", data.members)));
    }
    return backups;
  }

  /** Kills the voters one after the other, and returns the instances that take their votes. */
  private List<ModelHost> replace(List<ModelHost> voters) {
    final List<ModelHost> successors = start("n", "shop");
    show(successors, voters);
    successors.forEach(ModelHost::start);
    for (ModelHost voter : voters) {
      site.pass(10);
      voter.kill();
    }
    site.pass(10);
    return successors;
  }

  @Test
  void aVoterThatWasReplacedInAnUnbrokenClusterDeletesItsData() {
    final List<ModelHost> hosts = form("a");
    site.add("n", hosts.get(0).seeds).start();
    hosts.get(0).kill();
    site.pass(20);
    hosts.get(0).start();
    site.pass(5);
    assertThat(hosts.get(0).deleted).hasSize(1);
    assertThat(hosts.get(0).isReady()).isTrue();
  }

  @Test
  void theLogWarnsWhenTemporaryDataWithOtherWritesIsDeleted() {
    final List<ModelHost> hosts = form("a");
    hosts.forEach(host -> host.isTemporary = true);
    cut((from, to) -> from.equals("a3") || to.equals("a3"));
    recover(hosts.get(2));
    hosts.get(1).kill();
    site.pass(10);
    site.links = (from, to) -> Link.WORKS;
    site.pass(20);
    assertThat(hosts.get(0).deleted).as(site.trace()).hasSize(1);
    assertThat(hosts.get(0).warnings).anyMatch(line -> line.contains("may have held writes"));
  }

  @Test
  void aVoterWhoseClusterHasJustLostItsQuorumDoesNotWaitForADeadAddress() {
    final List<ModelHost> hosts = form("a");
    hosts.get(0).kill();
    site.pass(20);
    hosts.get(1).kill();
    site.pass(10);
    hosts.get(1).start();
    site.pass(3);
    assertThat(site.serving()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 40})
  void aRestartInWhichManyAddressesAnswerIsAboutAsQuickAsOneWithFew(int count) {
    assertThat(new ReturningVotersTest().millisToResume(count))
        .isLessThanOrEqualTo(new ReturningVotersTest().millisToResume(4) + 200);
  }

  private long millisToResume(int count) {
    final List<ModelHost> voters = form("a");
    for (int i = voters.size(); i < count; i++) {
      site.add("n" + i, voters.get(0).seeds).start();
    }
    showAll();
    site.pass(15);
    site.hosts().forEach(ModelHost::kill);
    voters.forEach(ModelHost::start);
    site.pass(1);
    final long start = site.now;
    site.hosts().stream().filter(host -> !voters.contains(host)).forEach(ModelHost::start);
    assertThat(site.passUntil(5, () -> !site.serving().isEmpty())).isTrue();
    return site.now - start;
  }

  private void recover(ModelHost survivor) {
    site.pass(6);
    survivor.autopilot().recover(RecoveryRequest.ofCommand(0), site.now);
    site.pass(15);
    assertThat(Objects.requireNonNull(survivor.data).history)
        .as(site.trace())
        .contains("recovered");
  }
}
