package io.cornerstone.recipes.queue.internal.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.queue.internal.line.TurnRule.Claim;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Items;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Place;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Step;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Turn;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TurnRuleTest {
  private static final long NOW = 10_000;

  @SuppressWarnings("ImmutableEnumChecker") // A place is a record of booleans.
  enum Line {
    LAST(new Place(true, false, false)),
    SHORT(new Place(true, false, true)),
    CROWDED(new Place(true, true, true)),
    BEHIND_FRONT(new Place(false, true, false));

    final Place place;

    Line(Place place) {
      this.place = place;
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # rank, free, since, woken by the clock, turn
          0,  1,  10000, false, now
          0,  0,  10001, false, 10001
          0,  0,  10000, true,  overdue
          1,  1,  10000, false, 10250
          1,  2,  10000, false, now
          1,  1,  9751,  true,  10001
          1,  1,  9750,  true,  overdue
          1,  0,  5000,  false, now
          1,  0,  20000, true,  20250
          15, 15, 10000, false, 10950
          15, 16, 10000, false, now
          16, 1,  10000, false, 11000
          32, 1,  10000, false, 11000
          """)
  void theTurnFollowsFromTheRankAndTheItems(
      int rank, long free, long since, boolean isWokenByClock, String turn) {
    Turn expected =
        switch (turn) {
          case "now" -> new Turn.Now();
          case "overdue" -> new Turn.Overdue();
          default -> new Turn.At(Long.parseLong(turn));
        };
    assertThat(TurnRule.next(rank, new Items(free, since), NOW, isWokenByClock))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 15})
  void noTurnComesInAnEmptyQueue(int rank) {
    assertThat(TurnRule.next(rank, new Items(0, EmptyRead.NEVER), NOW, true))
        .isEqualTo(new Turn.At(EmptyRead.NEVER));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # line, overdue, backlog, has waited, overlaps, evicts, step
          LAST,         false, false, true,  true,  false, STAY
          LAST,         true,  false, true,  false, true,  STAY
          SHORT,        false, false, true,  false, false, STAY
          SHORT,        false, false, true,  true,  false, MOVE_TO_END
          SHORT,        true,  false, true,  false, true,  STAY
          SHORT,        false, true,  false, false, false, STAY
          CROWDED,      false, false, false, false, false, STAY
          CROWDED,      false, false, true,  true,  false, LEAVE
          CROWDED,      true,  false, true,  false, true,  STAY
          CROWDED,      false, true,  true,  false, false, LEAVE
          CROWDED,      false, true,  false, false, true,  LEAVE
          BEHIND_FRONT, false, false, true,  true,  false, STAY
          BEHIND_FRONT, true,  false, true,  false, true,  STAY
          BEHIND_FRONT, false, true,  false, false, false, LEAVE
          """)
  @SuppressWarnings("NullAway") // No cell is empty.
  void afterAClaim(ArgumentsAccessor row) {
    Place place = row.get(0, Line.class).place;
    Claim claim =
        new Claim(row.getBoolean(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4));
    assertThat(TurnRule.evictsAfter(claim, place)).isEqualTo(row.getBoolean(5));
    assertThat(TurnRule.afterClaim(claim, place)).isEqualTo(row.get(6, Step.class));
  }

  @ParameterizedTest
  @CsvSource({"LAST, STAY", "SHORT, MOVE_TO_END", "CROWDED, LEAVE", "BEHIND_FRONT, STAY"})
  void afterAFailure(Line line, Step step) {
    assertThat(TurnRule.afterFailure(line.place)).isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({"SHORT, true, STAY", "CROWDED, false, STAY", "CROWDED, true, LEAVE"})
  void afterAnEmptyRead(Line line, boolean holdsBackNewItem, Step step) {
    assertThat(TurnRule.afterEmptyRead(holdsBackNewItem, line.place)).isEqualTo(step);
  }
}
