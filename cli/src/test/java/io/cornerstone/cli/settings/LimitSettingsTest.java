package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.MemoryBudget;
import org.junit.jupiter.api.Test;

class LimitSettingsTest {
  @Test
  void theMessageOfAFullIndexNamesAHeapThatHoldsIt() {
    final long used = 75L << 20;

    assertThat(new MemoryBudget(LimitSettings.defaultBudget(128L << 20)).describeFullIndex(used))
        .endsWith("112 MiB: the default with -Xmx184m, or with -Xmx224m for each embedded member");
    assertThat(new MemoryBudget(LimitSettings.defaultBudget(184L << 20)).indexBytes())
        .isGreaterThan(used / 4 * 5);
  }
}
