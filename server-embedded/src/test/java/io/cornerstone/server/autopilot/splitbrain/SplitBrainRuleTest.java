package io.cornerstone.server.autopilot.splitbrain;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.state.Lineage;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables write a lineage as "recoveredAt/resumedAt", and a broken service as -1. */
class SplitBrainRuleTest {
  private static final Timing TIMING = new Timing(1000);

  private static Lineage lineage(String text) {
    final String[] times = text.split("/", 2);
    return new Lineage(Long.parseLong(times[0]), Long.parseLong(times[1]));
  }

  private static Rank rank(String lineage, long served, boolean hasBid) {
    return new Rank(
        1, lineage(lineage), served, false, hasBid ? new Rank.Bid(1, 1, Rank.Step.APART) : null);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the longer service,       0/10,  70, 0/20, 50, true,  true, false",
    "a tie,                    0/10,  50, 0/20, 50, true,  true, true",
    "a break,                  0/10,  0,  0/20, -1, false, true, false",
    "the later recovery,       30/40, 5,  0/10, 50, true,  true, false",
    "a recovery of another id, 30/40, 5,  0/10, 50, false, false, true"
  })
  void oneOfTwoClustersGoesOn(
      String name,
      String lineage,
      long served,
      String otherLineage,
      long otherServed,
      boolean haveSameId,
      boolean goesOn,
      boolean otherGoesOn) {
    final Rank one = rank(lineage, served, true);
    final Rank other = rank(otherLineage, otherServed, true);

    assertThat(SplitBrainRule.outranks(one, other, haveSameId)).as(name).isEqualTo(goesOn);
    assertThat(SplitBrainRule.outranks(other, one, haveSameId)).as(name).isEqualTo(otherGoesOn);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a leader just in time, 0/10,  0, 30/40, true",
    "a leader too long ago, 0/10,  1, 30/40, false",
    "no leader,             0/10,   , 30/40, false",
    "the same recovery,     30/35, 0, 30/40, false",
    "an earlier recovery,   30/40, 0, 0/10,  false"
  })
  void anInstanceWithALeaderServesBesideALaterRecovery(
      String name, String own, @Nullable Long beyondLimit, String leader, boolean expected) {
    final OptionalLong since =
        beyondLimit == null
            ? OptionalLong.empty()
            : OptionalLong.of(TIMING.leaderless() + beyondLimit);

    assertThat(SplitBrainRule.servesBesideRecovery(lineage(own), since, lineage(leader), TIMING))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "silent since the recovery,    0/10,  false, 30/40, true,  false",
    "seen beside the recovery,     0/10,  true,  30/40, true,  true",
    "resumed after the recovery,   0/35,  false, 30/40, true,  true",
    "resumed at the recovery,      0/30,  false, 30/40, true,  false",
    "resumed after the leader,     0/20,  false, 0/10,  true,  true",
    "resumed before the leader,    0/10,  false, 0/20,  true,  false",
    "the same lineage,             30/40, true,  30/40, true,  false",
    "a leader without its lineage, 0/35,  true,  30/40, false, false"
  })
  void aMemberThatHasServedBesideTheLeaderMayHoldWrites(
      String name, String own, boolean wasSeen, String leader, boolean hasBid, boolean expected) {
    assertThat(SplitBrainRule.hasServedBeside(lineage(own), wasSeen, rank(leader, 5, hasBid)))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the same lineage,            0/10, 0/10,  false",
    "a break,                     0/10, 0/20,  true",
    "a recovery,                  0/10, 30/40, true",
    "none stored,                 0/0,  0/20,  false",
    "none stored and a recovery,  0/0,  30/40, true"
  })
  void aBreakOrARecoverySeparatesLineages(
      String name, String own, String leader, boolean expected) {
    assertThat(SplitBrainRule.isOfAnotherLineage(lineage(own), lineage(leader)))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the instance itself, true,  0/20, -1, true",
    "a sibling,           false, 0/10, 5,  true",
    "a broken sibling,    false, 0/10, -1, false",
    "another lineage,     false, 0/20, 5,  false"
  })
  void aLineageHasServedLatelyIfOneOfItsInstancesHas(
      String name, boolean isUnbroken, String other, long served, boolean expected) {
    final List<Rank> others = List.of(rank(other, served, false));

    assertThat(SplitBrainRule.hasLineageServedLately(lineage("0/10"), isUnbroken, others))
        .as(name)
        .isEqualTo(expected);
  }
}
