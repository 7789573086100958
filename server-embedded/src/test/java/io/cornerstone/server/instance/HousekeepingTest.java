package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HousekeepingTest {
  private static final long MIB = 1 << 20;

  @Test
  void aStoreIsDefragmentedIfThatGainsMuchForItsSizeOrItsQuota() {
    assertThat(Housekeeping.isWasteful(100 * MIB, MIB, 2048 * MIB)).isTrue();
    assertThat(Housekeeping.isWasteful(1100 * MIB, 1000 * MIB, 2048 * MIB)).isFalse();
    assertThat(Housekeeping.isWasteful(10 * MIB, MIB, 0)).isFalse();
    assertThat(Housekeeping.isWasteful(10 * MIB, MIB, 16 * MIB)).isTrue();
  }
}
