package io.cornerstone.client.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReplacedClockTest {
  private static final ClientClock STOPPED = () -> 0;

  private static ClientClock clockOf(String... endpoints) {
    ClientSeams seams = SystemSeams.create(new OwnThreads(), List.of(endpoints));
    seams.loop().end();
    return seams.clock();
  }

  @Test
  void aClientHasTheClockOnlyIfAllItsServersHave() {
    SystemSeams.setClock("member", STOPPED);
    try {
      assertThat(clockOf("member")).isSameAs(STOPPED);
      assertThat(clockOf("other")).isNotSameAs(STOPPED);
      assertThat(clockOf("member", "other")).isNotSameAs(STOPPED);
    } finally {
      SystemSeams.setClock("member", null);
    }
    assertThat(clockOf("member")).isNotSameAs(STOPPED);
  }
}
