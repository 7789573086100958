package io.cornerstone.spring.internal;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The step {@code unsupported} of tools/spring/test starts an application on a real Boot 3.5. */
class BootVersionCheckTest {
  @Test
  void refusesOnlyVersionsBeforeTheOldestSupportedOne() {
    for (String old : List.of("2.7.18", "3.0.0", "3.5.16")) {
      assertThatThrownBy(() -> BootVersionCheck.require(old))
          .hasMessageContainingAll("Boot 4", old);
    }
    for (String supported : List.of("4.0.0-M1", "4.0.0", "4.2.1", "30.1.0")) {
      assertThatNoException().isThrownBy(() -> BootVersionCheck.require(supported));
    }
  }
}
