package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Comments in a JSON file, and quotes around the password in a properties file. */
class ConfigFileSlipsTest {
  @TempDir private Path directory;

  /** Writes a file in which {@code ~} stands for a line end. */
  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text.replace("~", "\r\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "// hush~{~\"user\": \"a\"~} | 1",
        "\uFEFF~  //hush~{\"user\": \"a\"} | 2",
        "/* hush~ */~{\"user\": \"a\"} | 1",
        "{~\"user\": \"a\",~\t// \"password\": \"hush\"~} | 3",
        "{\"user\": \"a\"}~// hush | 2"
      })
  void theErrorNamesTheLineOfAComment(String text, int line) throws IOException {
    Path file = file("a.json", text);
    assertThatThrownBy(() -> ClientConfig.fromFile(file))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("a.json", "line " + line + " is a comment")
        .hasMessageNotContaining("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# a~{\"key-prefix\":~\"//a\"}",
        "{\"key-prefix\":~  //a~}",
        "key-prefix=\\~  //a"
      })
  void slashesInAValueAreNoComment(String text) throws IOException {
    assertThat(ClientConfig.fromFile(file("a.json", text)).keyPrefix()).isEqualTo("//a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"hush\"", "'hush'", "\"hush\" ", "\"\""})
  void aPasswordKeepsItsQuotesWithAWarning(String password) throws IOException {
    Path file = file("a.properties", "user=\"shop\"~password=" + password);
    assertThat(CapturedLog.of(() -> ClientConfig.fromFile(file)))
        .contains("WARN", "line 2 of " + file)
        .containsOnlyOnce("is in quotes")
        .doesNotContain("hush");
    assertThat(ClientConfig.fromFile(file).credentials())
        .contains(new Credentials("shop", password));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.properties|user=\"shop\"~password=hush ",
        "a.properties|user=shop~password=\"hu\"sh",
        "a.yml|user: shop~password: '\"hush\"'",
        "a.json|{\"user\": \"shop\", \"password\": \"hush\"}"
      })
  void otherPasswordsGetNoWarning(String nameAndText) throws IOException {
    String[] parts = nameAndText.split("\\|", 2);
    Path file = file(parts[0], parts[1]);
    assertThat(CapturedLog.of(() -> ClientConfig.fromFile(file))).isEmpty();
  }
}
