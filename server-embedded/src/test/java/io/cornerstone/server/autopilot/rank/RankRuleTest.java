package io.cornerstone.server.autopilot.rank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.rank.RankRule.Decision;
import io.cornerstone.server.autopilot.rank.RankRule.Keep;
import io.cornerstone.server.autopilot.rank.RankRule.Resume;
import io.cornerstone.server.autopilot.rank.RankRule.Wait;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.state.Lineage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RankRuleTest {
  private static final long ELECTION = 1000;
  private static final Lineage EARLIER = new Lineage(0, 10);
  private static final Lineage LATER = new Lineage(0, 20);
  private static final Lineage RECOVERED = new Lineage(15, 10);
  private static final Rank BROKEN = rank(EARLIER, Rank.BROKEN);

  private static Rank rank(Lineage lineage, long served) {
    return new Rank(1, lineage, served, false, null);
  }

  private static Arguments row(
      String name, int voters, long ledFor, Decision expected, Rank... ranks) {
    return argumentSet(name, List.of(ranks), voters, ledFor, expected);
  }

  static Stream<Arguments> rows() {
    final Rank serving = rank(EARLIER, 50);
    return Stream.of(
        row("a minority", 3, 9 * ELECTION, new Wait(), serving),
        row("half of the voters", 4, 9 * ELECTION, new Wait(), serving, serving),
        row("one voter without a break", 3, 0, new Keep(EARLIER, 50), BROKEN, serving),
        row("the longest service", 3, 0, new Keep(EARLIER, 70), serving, rank(EARLIER, 70)),
        row("the latest lineage", 3, 0, new Keep(LATER, 5), serving, rank(LATER, 5)),
        row("a recovery", 3, 0, new Keep(RECOVERED, 5), rank(LATER, 50), rank(RECOVERED, 5)),
        row("no stored lineage", 1, 0, new Resume(Lineage.UNKNOWN, 5), rank(Lineage.UNKNOWN, 5)),
        row("a break, and a missing voter", 3, ELECTION - 1, new Wait(), BROKEN, BROKEN),
        row(
            "a break, and a silent voter",
            3,
            ELECTION,
            new Resume(EARLIER, ELECTION),
            BROKEN,
            BROKEN),
        row("a break of all voters", 3, 7, new Resume(EARLIER, 7), BROKEN, BROKEN, BROKEN),
        row(
            "a break of the latest lineage",
            2,
            7,
            new Resume(LATER, 7),
            serving,
            rank(LATER, Rank.BROKEN)));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void decides(List<Rank> ranks, int voters, long ledFor, Decision expected) {
    assertThat(RankRule.decide(ranks, voters, ledFor, new Timing(ELECTION))).isEqualTo(expected);
  }
}
