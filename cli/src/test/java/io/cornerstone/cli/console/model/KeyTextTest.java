package io.cornerstone.cli.console.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.Bytes;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyTextTest {
  @Test
  void escapesWhatCannotBeSeen() {
    assertThat(KeyText.format(Bytes.of("größe/ a\\b"))).isEqualTo("größe/ a\\\\b");
    assertThat(KeyText.format(Bytes.fromHex("61ff0ae280aec3")))
        .isEqualTo("a\\xff\\x0a\\xe2\\x80\\xae\\xc3");
  }

  @Test
  void everyKeySurvivesItsText() {
    Random random = new Random(Long.getLong("cornerstone.seed", 1));
    for (int i = 0; i < 2000; i++) {
      byte[] bytes = new byte[random.nextInt(8)];
      random.nextBytes(bytes);
      assertThat(KeyText.parse(KeyText.format(Bytes.of(bytes)))).isEqualTo(Bytes.of(bytes));
    }
  }

  @Test
  void refusesBrokenEscapes() {
    for (String text : new String[] {"a\\", "\\n", "\\x1", "\\xzz"}) {
      assertThatIllegalArgumentException().isThrownBy(() -> KeyText.parse(text));
    }
  }
}
