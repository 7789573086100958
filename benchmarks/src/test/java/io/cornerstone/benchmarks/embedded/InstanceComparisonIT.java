package io.cornerstone.benchmarks.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.embedded.InstanceComparison.Contestant;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class InstanceComparisonIT {
  @Test
  @Tag("long")
  @EnabledOnOs(OS.LINUX)
  void theFloorHasARateCpuTimeAndSwitchesForEachKindOfWork() throws IOException {
    List<PeerResult> results = InstanceComparison.measure(Contestant.FLOOR, 0.3, false);
    assertThat(results)
        .filteredOn(result -> result.values().containsKey(Metric.PER_SECOND))
        .hasSize(3)
        .allSatisfy(result -> {
          assertThat(result.values().get(Metric.PER_SECOND)).isPositive();
          assertThat(result.values().get(Metric.ALL_CPU_MICROS)).isFinite();
          assertThat(result.values().get(Metric.THREAD_SWITCHES)).isPositive();
        });
  }
}
