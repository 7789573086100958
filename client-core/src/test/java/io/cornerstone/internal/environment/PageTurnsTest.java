package io.cornerstone.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageTurnsTest {
  /** Each turn ends at once after the client was closed. */
  @Test
  void manyTurnsThatEndAtOnceRunInOrderWithoutRecursion() {
    PageTurns turns = new PageTurns();
    List<Integer> numbers = IntStream.range(0, 100_000).boxed().toList();
    List<Integer> started = new ArrayList<>();
    turns.take(() -> {});
    for (Integer number : numbers) {
      turns.take(() -> {
        started.add(number);
        turns.end();
      });
    }
    assertThat(started).isEmpty();

    turns.end();

    assertThat(started).isEqualTo(numbers);
  }
}
