package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordSettingsTest {
  private static final String PASSWORD = " \"sécret\" ";

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void write() throws IOException {
    file = Files.writeString(directory.resolve("password"), PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "#\n", "#\r\n", "\uFEFF#\r\n", "\n#\n  \n"})
  void lineBreaksAndAByteOrderMarkAreNoPartOfThePassword(String form) throws IOException {
    String text = form.replace("#", PASSWORD);
    Files.writeString(file, text);
    assertThat(config().credentials()).contains(new Credentials("anna", PASSWORD));
  }

  @Test
  void anotherLoginReplacesTheFile() {
    assertThat(config().withKeyPrefix("a/").passwordFile()).contains(file);
    assertThat(config().withCredentials(new Credentials("ben", "pw")).passwordFile()).isEmpty();
    assertThat(config().withToken("token").passwordFile()).isEmpty();
  }

  @Test
  void variablesReplaceTheLoginOfAFile() throws IOException {
    Path settings = directory.resolve("client.properties");
    Files.writeString(settings, "user=anna\npassword-file=" + file.toString().replace('\\', '/'));
    assertThat(with(settings, "KEY_PREFIX", "a/").passwordFile()).contains(file);
    assertThat(with(settings, "USER", "ben").credentials()).contains(new Credentials("ben", ""));
    assertThat(with(settings, "TOKEN", "token").passwordFile()).isEmpty();
    assertThat(with(settings, "PASSWORD", "pw").credentials())
        .contains(new Credentials("anna", "pw"));
    Files.writeString(settings, "user=anna\npassword=pw");
    assertThat(with(settings, "PASSWORD_FILE", file.toString()).passwordFile()).contains(file);
  }

  @Test
  void errorsNameTheSettingAndNotThePassword() throws IOException {
    String name = file.toString();
    assertRefused(Map.of("password-file", name), "password-file: a password needs a user");
    assertRefused(
        Map.of("user", "a", "password", PASSWORD, "password-file", name),
        "password excludes password-file");
    Map<String, String> settings = Map.of("user", "a", "password-file", name);
    Files.writeString(file, PASSWORD + "\n" + PASSWORD);
    assertRefused(settings, "password-file: " + name + " has several lines");
    Files.writeString(file, "\n");
    assertRefused(settings, "password-file: " + name + " is empty");
    Files.delete(file);
    assertRefused(settings, "password-file: no such file");
  }

  private ClientConfig config() {
    return ClientConfig.fromProperties(Map.of("user", "anna", "password-file", file.toString()));
  }

  private static ClientConfig with(Path settings, String variable, String value) {
    return ClientConfig.fromEnvironment(
        Map.of(
            "CORNERSTONE_CLIENT_CONFIG",
            settings.toString(),
            "CORNERSTONE_CLIENT_" + variable,
            value));
  }

  private static void assertRefused(Map<String, String> settings, String start) {
    assertThatThrownBy(() -> ClientConfig.fromProperties(settings))
        .hasMessageStartingWith(start)
        .hasMessageNotContaining("cret");
  }
}
