package io.cornerstone.recipes.queue.internal.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.queue.internal.line.TurnRule.Claim;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Items;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Place;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Step;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Turn;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TurnRuleTest {
  private static final long NOW = 10_000;

  @SuppressWarnings("ImmutableEnumChecker") // A place is a record of booleans.
  enum Line {
    SHORT(new Place(false)),
    CROWDED(new Place(true));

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
          # line, overdue, backlog, has waited, evicts, step
          SHORT,   false, false, true,  false, STAY
          SHORT,   true,  false, true,  false, STAY
          SHORT,   false, true,  false, false, STAY
          CROWDED, false, false, false, false, STAY
          CROWDED, true,  false, true,  true,  STAY
          CROWDED, false, true,  true,  false, LEAVE
          CROWDED, false, true,  false, true,  LEAVE
          """)
  void afterAClaim(
      Line line, boolean overdue, boolean backlog, boolean hasWaited, boolean evicts, Step step) {
    Claim claim = new Claim(overdue, backlog, hasWaited);
    assertThat(TurnRule.evictsAfter(claim, line.place)).isEqualTo(evicts);
    assertThat(TurnRule.afterClaim(claim, line.place)).isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({"SHORT, STAY", "CROWDED, LEAVE"})
  void afterAFailure(Line line, Step step) {
    assertThat(TurnRule.afterFailure(line.place)).isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({"SHORT, true, STAY", "CROWDED, false, STAY", "CROWDED, true, LEAVE"})
  void afterAnEmptyRead(Line line, boolean holdsBackNewItem, Step step) {
    assertThat(TurnRule.afterEmptyRead(holdsBackNewItem, line.place)).isEqualTo(step);
  }
}
