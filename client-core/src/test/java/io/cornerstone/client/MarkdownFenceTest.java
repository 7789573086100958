package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration files that were copied from a page with the lines around a block of code. */
class MarkdownFenceTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yaml       | ```yaml;user: anna;```      | 1
          a.yaml       | ~~~;user: anna;~~~          | 1
          a.yaml       | user: anna;```              | 2
          a.yaml       | '  ```;  user: anna;  ```'  | 1
          a.json       | ```json;{"user": "a"};```   | 1
          a.json       | {"user": "a"};```           | 2
          a.properties | ```properties;user=anna;``` | 1
          """)
  void theErrorNamesTheFence(String name, String lines, int line) throws IOException {
    Path file = Files.writeString(directory.resolve(name), lines.replace(';', '\n'));

    assertThatThrownBy(() -> ClientConfig.fromFile(file))
        .hasMessageContaining("a Markdown code fence")
        .hasMessageContaining("line " + line);
  }

  @Test
  void aValueCanLookLikeAFence() throws IOException {
    String text = "user: anna\npassword: |-\n  ```\n";
    Path file = Files.writeString(directory.resolve("a.yaml"), text);
    assertThat(ClientConfig.fromFile(file).credentials()).contains(new Credentials("anna", "```"));

    Files.writeString(file, text + "key-prefix: [");
    assertThatThrownBy(() -> ClientConfig.fromFile(file)).hasMessageContaining("invalid YAML");
  }
}
