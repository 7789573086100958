package io.cornerstone.it.durations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The table of {@link LargestDurationsIT}, by the signatures of the methods. */
final class Rows {
  /** The longest TTL of a lease, as messages name it. */
  static final String TTL_LIMIT = "at most 104166 d 16 h";

  private final Map<String, Row> rows = new LinkedHashMap<>();

  interface Row {
    void check(Duration time) throws Exception;
  }

  interface SimulatedRow {
    void check(Rig rig, Duration time) throws Exception;
  }

  Map<String, Row> all() {
    return rows;
  }

  void add(String method, Row row) {
    assertThat(rows.put(method, row)).as("another row for %s", method).isNull();
  }

  void simulated(String method, SimulatedRow row) {
    add(method, time -> Simulation.run(1, world -> row.check(new Rig(world), time)));
  }

  void refused(String method, String limit, Row call) {
    add(method, time -> assertRefused(limit, () -> call.check(time)));
  }

  void refusedInSimulation(String method, String limit, SimulatedRow call) {
    simulated(method, (rig, time) -> assertRefused(limit, () -> call.check(rig, time)));
  }

  static void assertRefused(String limit, ThrowingCallable call) {
    assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(limit);
  }
}
