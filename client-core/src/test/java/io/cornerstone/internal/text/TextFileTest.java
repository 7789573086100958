package io.cornerstone.internal.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "\uFEFF"})
  void readsTheLinesOfAStream(String mark) throws IOException {
    byte[] bytes = (mark + "\nü😀\r\nlast").getBytes(UTF_8);
    assertThat(TextFile.lines(new ByteArrayInputStream(bytes)).lines())
        .containsExactly("", "ü😀", "last");
  }

  @Test
  void refusesOtherEncodingsAndNul(@TempDir Path directory) throws IOException {
    for (byte[] bytes :
        List.of(
            "pw".getBytes(UTF_16),
            "pw".getBytes(UTF_16LE),
            "pw".getBytes(UTF_16BE),
            "pü".getBytes(ISO_8859_1),
            "pw\0".getBytes(UTF_8))) {
      Path file = Files.write(directory.resolve("password"), bytes);
      assertThatThrownBy(() -> TextFile.read(file))
          .hasMessage(file + " is not UTF-8: save it as UTF-8");
      assertThatThrownBy(() -> TextFile.lines(new ByteArrayInputStream(bytes)).readLine())
          .isInstanceOf(CharacterCodingException.class);
    }
  }

  @Test
  void theBytesAfterALineStayInTheStream() throws IOException {
    InputStream in = new ByteArrayInputStream(new byte[] {'p', '\n', (byte) 0xff, 0});
    assertThat(TextFile.lines(in).readLine()).isEqualTo("p");
    assertThat(in.readAllBytes()).containsExactly(0xff, 0);
  }

  @Test
  void everyReasonNamesTheFile(@TempDir Path directory) {
    for (Path file : List.of(directory, directory.resolve("none"))) {
      assertThatThrownBy(() -> TextFile.read(file))
          .isInstanceOfSatisfying(
              IOException.class,
              e -> assertThat(TextFile.reason(e)).contains(file.toString()).contains(": "));
    }
  }
}
