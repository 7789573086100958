package io.cornerstone.client.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class CodecTest {
  @Test
  void textStripsWhatDecimalStripsAndUtf8StaysExact() {
    for (String edge : List.of("", "\n", "\r\n", " \t", "\u00A0", "\u200B", "\uFEFF")) {
      Bytes stored = Bytes.of(edge + "8" + edge);
      assertThat(Codec.TEXT.decode(stored)).isEqualTo("8");
      assertThat(Codec.DECIMAL.decode(stored)).isEqualTo(8);
      assertThat(Codec.UTF8.decode(stored)).isEqualTo(edge + "8" + edge);
    }
  }

  @Test
  void textKeepsInnerSpaceAndQuotesAndEncodesExactly() {
    assertThat(Codec.TEXT.decode(Bytes.of("'ä b\nc'\n"))).isEqualTo("'ä b\nc'");
    assertThat(Codec.TEXT.encode(" a\n")).isEqualTo(Bytes.of(" a\n"));
  }
}
