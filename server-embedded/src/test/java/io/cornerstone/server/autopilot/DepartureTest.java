package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The only voter of a cluster is closed. */
class DepartureTest extends Instances {
  private static final List<MemberInfo> ALONE = List.of(voter(7, "a"));

  private final Instance voter = leader("a", 7);

  @Test
  void warnsIfItsSuccessorFallsSilent() {
    final Instance standby = standby("b", 7);
    pass(3);
    voter.autopilot.leave(now);
    final MemberInfo learner =
        new MemberInfo(standby.state.id(), "b", List.of("b"), List.of(), true);
    voter.leads(new LeaderView(1, 1, List.of(ALONE.get(0), learner), ALONE, Set.of(), Map.of()));
    reachable.remove("b");
    pass(15);

    assertThat(voter.autopilot.hasLeft()).isTrue();
    assertThat(voter.warnings).singleElement().asString().contains("vote was not passed on");
  }

  @Test
  void warnsIfItsOwnMemberCannotPassTheVoteOn() {
    standby("b", 7);
    pass(3);
    voter.autopilot.leave(now);
    voter.autopilot.memberIs(
        new MemberStatus(Report.Condition.BROKEN, false, ALONE, LogEnd.UNKNOWN, 0, false), now);
    voter.losesItsQuorum();
    pass(15);

    assertThat(voter.autopilot.hasLeft()).isTrue();
    assertThat(voter.warnings).singleElement().asString().contains("vote was not passed on");
  }

  @Test
  void isSilentWithoutAStandby() {
    pass(3);
    voter.autopilot.leave(now);
    pass(2);

    assertThat(voter.autopilot.hasLeft()).isTrue();
    assertThat(voter.warnings).isEmpty();
  }

  @Test
  void isSilentIfTheStandbyIsClosedToo() {
    final Instance standby = standby("b", 7);
    pass(3);
    voter.autopilot.leave(now);
    standby.autopilot.leave(now);
    pass(5);

    assertThat(voter.autopilot.hasLeft()).isTrue();
    assertThat(voter.warnings).isEmpty();
  }
}
