package io.cornerstone.internal.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsTheLinesOfAStream(String charset) throws IOException {
    for (String mark : List.of("", "\uFEFF")) {
      byte[] bytes = (mark + "\nü😀\r\nlast").getBytes(Charset.forName(charset));
      assertThat(TextFile.lines(new ByteArrayInputStream(bytes)).lines())
          .containsExactly("", "ü😀", "last");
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
