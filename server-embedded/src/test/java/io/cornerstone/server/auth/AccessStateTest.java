package io.cornerstone.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessStateTest {
  /** In the order of their identity hashes, they would keep a simulation from repeating. */
  @Test
  void listenersRunInTheOrderOfTheirRegistration() {
    AccessState state = new AccessState(true, 1, Map.of(), Map.of());
    List<Integer> numbers = IntStream.range(0, 50).boxed().toList();
    List<Integer> called = new ArrayList<>();
    for (int number : numbers) {
      var _ = state.whenOutdated(() -> called.add(number));
    }

    state.outdate();

    assertThat(called).isEqualTo(numbers);
  }
}
