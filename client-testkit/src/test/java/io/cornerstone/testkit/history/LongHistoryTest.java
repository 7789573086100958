package io.cornerstone.testkit.history;

import static io.cornerstone.testkit.history.Verdicts.assertExplained;
import static io.cornerstone.testkit.history.Verdicts.assertUnexplained;

import io.cornerstone.client.fake.TestSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Thousands of operations of ten processes on a few registers. */
class LongHistoryTest {
  private static final int OPERATIONS = 10_000;
  private static final int REGISTERS = 20;

  /** Operations that took effect at their index; they began and ended at other times. */
  private static List<Call<Invocation>> calls(SplittableRandom random) {
    Map<String, Object> values = new HashMap<>();
    List<Call<Invocation>> calls = new ArrayList<>();
    for (int i = 0; i < OPERATIONS; i++) {
      String register = "x" + random.nextInt(REGISTERS);
      long begin = 100L * i - random.nextInt(500);
      long end = 100L * i + random.nextInt(500);
      if (random.nextInt(100) == 0) {
        Invocation write = Registers.write(register, i);
        calls.add(new Call<>("p", write, begin, Long.MAX_VALUE, Outcome.UNKNOWN));
        if (random.nextBoolean()) {
          values.put(register, i);
        }
      } else if (random.nextInt(3) == 0) {
        values.put(register, i);
        calls.add(new Call<>("p", Registers.write(register, i), begin, end, Outcome.DONE));
      } else {
        Outcome outcome = Outcome.returned(values.get(register));
        calls.add(new Call<>("p", Registers.read(register), begin, end, outcome));
      }
    }
    return calls;
  }

  @Test
  void isExplained() {
    List<Call<Invocation>> calls = calls(new SplittableRandom(TestSeeds.vary(1)));
    assertExplained(Linearizability.check(Registers.MODEL, calls, Duration.ofSeconds(60)));
  }

  @Test
  void oneStaleReadIsFound() {
    List<Call<Invocation>> calls = new ArrayList<>(calls(new SplittableRandom(TestSeeds.vary(2))));
    long now = 100L * OPERATIONS / 2;
    calls.add(new Call<>("p", Registers.write("y", "old"), now, now + 1, Outcome.DONE));
    calls.add(new Call<>("p", Registers.write("y", "new"), now + 2, now + 3, Outcome.DONE));
    calls.add(new Call<>("p", Registers.read("y"), now + 4, now + 5, Outcome.returned("old")));
    assertUnexplained(
        Linearizability.check(Registers.MODEL, calls, Duration.ofSeconds(60)),
        "it should return new",
        "y.write(old)",
        "y.write(new)",
        "y.read() → old");
  }
}
