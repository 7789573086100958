package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyConfigFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", " \t\r\n\n", "\uFEFF", "\uFEFF\r\n", "\u00A0\u200B\n"})
  void aBlankFileIsRefused(String text) throws IOException {
    for (String name : List.of("a.properties", "a.yml", "a.YAML", "a.json")) {
      Path file = Files.writeString(directory.resolve(name), text);
      Map<String, String> variables =
          Map.of("CORNERSTONE_CLIENT_CONFIG", file.toString(), "ETCDCTL_ENDPOINTS", "a:1");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> ClientConfig.fromFile(file))
          .withMessageContainingAll(file.toString(), "is blank", "# defaults");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> ClientConfig.fromEnvironment(variables))
          .withMessageContainingAll(file.toString(), "is blank");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"# defaults", "# endpoints: a:1\n", "\uFEFF# a\n\n", "key-prefix:\n"})
  void aFileWithoutSettingsMeansTheDefaultsAndAWarning(String text) throws IOException {
    for (String name : List.of("a.properties", "a.yml", "a.YAML", "a.json")) {
      assertWarns(Files.writeString(directory.resolve(name), text));
    }
  }

  @Test
  void soDoesAnEmptyDocument() throws IOException {
    assertWarns(Files.writeString(directory.resolve("a.json"), "{}"));
    assertWarns(Files.writeString(directory.resolve("a.yml"), "---\n"));
  }

  @Test
  void oneSettingIsEnough() throws IOException {
    Path file = Files.writeString(directory.resolve("a.properties"), "call-timeout=3s");
    assertThat(logOf(() -> ClientConfig.fromFile(file))).doesNotContain(file.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "CORNERSTONE_CLIENT_ENDPOINTS, a:1, false",
    "ETCDCTL_ENDPOINTS, a:1, false",
    "ETCDCTL_DISCOVERY_SRV, example.test, false",
    "ETCDCTL_ENDPOINTS, '', true",
    "CORNERSTONE_CLIENT_CALL_TIMEOUT, 3s, true",
    "ETCDCTL_INSECURE_TRANSPORT, false, true"
  })
  void warnsOnlyIfNoVariableSetsTheEndpoints(String variable, String value, boolean warns)
      throws IOException {
    Path file = Files.writeString(directory.resolve("a.yml"), "# endpoints: a:1\n");
    Map<String, String> variables =
        Map.of("CORNERSTONE_CLIENT_CONFIG", file.toString(), variable, value);
    String log = CapturedLog.of(() -> ClientConfig.fromEnvironment(variables));
    assertThat(log.contains(file + " has no settings")).as(log).isEqualTo(warns);
  }

  private static void assertWarns(Path file) {
    Map<String, String> variables = Map.of("CORNERSTONE_CLIENT_CONFIG", file.toString());
    assertThat(logOf(() -> ClientConfig.fromFile(file)))
        .contains("WARN", file + " has no settings");
    assertThat(logOf(() -> ClientConfig.fromEnvironment(variables)))
        .containsOnlyOnce(file + " has no settings");
  }

  private static String logOf(Supplier<ClientConfig> read) {
    return CapturedLog.of(
        () -> assertThat(read.get().endpoints()).isEqualTo(ClientConfig.DEFAULT.endpoints()));
  }
}
