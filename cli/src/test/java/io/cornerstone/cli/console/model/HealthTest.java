package io.cornerstone.cli.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Header;
import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.maintenance.StatusResult;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthTest {
  private static StatusResult member(long id, long leader, long term, String... errors) {
    return new StatusResult(
        new Header(1, id, 1, term),
        "3.7.0",
        leader,
        false,
        new StatusResult.RaftProgress(term, 1, 1),
        new StatusResult.Storage(0, 0, 0, ""),
        List.of(errors));
  }

  private static Health.Survey ofThree(
      boolean hasFailedEndpoint, boolean hasRoute, StatusResult... statuses) {
    return new Health.Survey(3, 3, List.of(statuses), hasFailedEndpoint, hasRoute, List.of());
  }

  /** Three voters, some of which have no encrypted URL. The others have a route. */
  private static Health withUnasked(
      int count, boolean hasFailedEndpoint, StatusResult... statuses) {
    Member plain = new Member(9, "plain", List.of(), List.of("http://plain:2379"), false);
    return Health.of(
        new Health.Survey(
            3, 3, List.of(statuses), hasFailedEndpoint, true, Collections.nCopies(count, plain)));
  }

  @Test
  void aMemberThatWasNotAskedIsNeverDown() {
    for (boolean hasFailedEndpoint : List.of(false, true)) {
      assertThat(withUnasked(1, hasFailedEndpoint, member(1, 2, 5), member(2, 2, 5)))
          .isEqualTo(Health.PARTLY_SEEN);
      assertThat(withUnasked(1, hasFailedEndpoint, member(1, 0, 5)))
          .isEqualTo(Health.NO_LEADER_SEEN);
    }
  }

  @Test
  void aMemberThatWasNotAskedDoesNotHideOneThatIsDown() {
    assertThat(withUnasked(1, false, member(1, 1, 5))).isEqualTo(Health.DEGRADED);
  }

  @Test
  void aFollowerBehindATunnelVouchesForItsLeader() {
    for (boolean hasRoute : List.of(false, true)) {
      Health.Survey tunnel = ofThree(false, hasRoute, member(1, 2, 5));
      assertThat(Health.of(tunnel)).isEqualTo(Health.PARTLY_SEEN);
      assertThat(tunnel.leaderId()).isEqualTo(2);
    }
    assertThat(Health.of(ofThree(false, false, member(1, 2, 5), member(2, 2, 5))))
        .isEqualTo(Health.PARTLY_SEEN);
  }

  @Test
  void aSilentMemberIsDownIfTheConsoleHasARoute() {
    StatusResult[] two = {member(1, 2, 5), member(2, 2, 5)};
    assertThat(Health.of(ofThree(false, true, two))).isEqualTo(Health.DEGRADED);
    assertThat(Health.of(ofThree(true, false, two))).isEqualTo(Health.DEGRADED);
  }

  @Test
  void theLossOfTheMajorityIsNotAnElection() {
    assertThat(Health.of(ofThree(true, true, member(1, 0, 5, "no leader"))))
        .isEqualTo(Health.NO_MAJORITY);
    assertThat(Health.of(ofThree(true, true, member(1, 0, 5), member(2, 0, 5))))
        .isEqualTo(Health.NO_LEADER);
    assertThat(Health.of(ofThree(true, false))).isEqualTo(Health.UNKNOWN);
  }

  @Test
  void aMemberThatIsCutOffDoesNotHideTheLeader() {
    Health.Survey split =
        ofThree(false, true, member(1, 0, 9, "no leader"), member(2, 2, 5), member(3, 2, 5));
    assertThat(split.leaderId()).isEqualTo(2);
    assertThat(Health.of(split)).isEqualTo(Health.DEGRADED);
    assertThat(ofThree(false, true, member(1, 1, 4), member(2, 2, 5)).leaderId()).isEqualTo(2);
  }

  @Test
  void oneMemberBehindATunnelCannotTellThatTheMajorityIsLost() {
    assertThat(Health.of(ofThree(false, false, member(1, 0, 5)))).isEqualTo(Health.NO_LEADER_SEEN);
  }

  @Test
  void aLearnerDoesNotVouchForItsLastLeader() {
    StatusResult voter = member(1, 2, 5);
    List<StatusResult> learner =
        List.of(
            new StatusResult(
                voter.header(), "3.7.0", 2, true, voter.raft(), voter.storage(), List.of()));
    assertThat(Health.of(new Health.Survey(2, 1, learner, true, true, List.of())))
        .isEqualTo(Health.NO_MAJORITY);
    assertThat(Health.of(new Health.Survey(2, 1, learner, false, false, List.of())))
        .isEqualTo(Health.UNKNOWN);
  }
}
