package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Refusals that need no cluster. */
class RefusalTextTest {
  @Test
  void aHugeDurationGetsItsLimit() {
    assertThat(CtlRun.of("--dial-timeout=" + "1".repeat(100) + "s version").err())
        .contains("at most 100 characters");
    assertThat(CtlRun.of("--dial-timeout=9999999h version").err()).contains("at most 292 years");
    assertThat(CtlRun.of("--dial-timeout=soon version").err()).doesNotContain("at most");
  }

  @Test
  void aLineBreakInAnArgumentForgesNoLine() {
    assertThat(CtlRun.of("--dial-timeout=a\nFORGED version").err())
        .startsWith("Error: \"a\\nFORGED\" is not a duration");
  }
}
