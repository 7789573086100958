package io.cornerstone.testkit.seam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MemberLogTest {
  @Test
  void keepsTheNewestLinesWithinItsBounds() {
    MemberLog log = new MemberLog();
    for (int i = 0; i < 200; i++) {
      log.accept("INFO", "x".repeat(5000), null);
    }
    log.accept("ERROR", "stops", new IOException("two\nlines"));

    assertThat(log.last(200))
        .hasSize(MemberLog.LINES_MAX)
        .allMatch(line -> line.length() <= MemberLog.LINE_CHARS_MAX);
    assertThat(log.last(1))
        .singleElement()
        .asString()
        .endsWith(" ERROR stops (java.io.IOException: two lines)");
  }
}
