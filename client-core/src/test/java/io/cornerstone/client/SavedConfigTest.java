package io.cornerstone.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.internal.address.EndpointSpec;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as editors, shells and people write them. */
class SavedConfigTest {
  @TempDir private Path directory;

  private ClientConfig read(String name, String text) throws IOException {
    return read(name, text.getBytes(UTF_8));
  }

  private ClientConfig read(String name, byte[] bytes) throws IOException {
    return ClientConfig.fromFile(Files.write(directory.resolve(name), bytes));
  }

  @Test
  void readsUtf8WithAndWithoutAMark() throws IOException {
    for (String name : List.of("a.properties", "a.yml", "a.YAML")) {
      for (String mark : List.of("", "\uFEFF")) {
        String text = mark + "endpoints: a:1\r\nuser: jürgen\r\n";
        ClientConfig config = read(name, text);
        assertThat(config.endpoints()).containsExactly("a:1");
        assertThat(config.credentials()).contains(new Credentials("jürgen", ""));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-16LE"})
  void refusesOtherEncodings(String charset) {
    byte[] text = "endpoints: a:1\nuser: jürgen\n".getBytes(Charset.forName(charset));
    for (String name : List.of("a.properties", "a.yml", "a.json")) {
      assertThatThrownBy(() -> read(name, text))
          .hasMessageEndingWith(name + " is not UTF-8: save it as UTF-8");
    }
  }

  @Test
  void trimsAllValuesButThePassword() throws IOException {
    ClientConfig config =
        read("a.conf", "user=anna \npassword=\"p\" \ntrusted-ca-file=\"a b.pem\" \n");
    assertThat(config.credentials()).contains(new Credentials("anna", "\"p\" "));
    assertThat(config.tls().trustedCa()).contains(Path.of("a b.pem"));
    assertThat(read("a.yml", "user: 'anna '").credentials()).contains(new Credentials("anna ", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"|", ">", "|+", ">+", "|-"})
  void aBlockGetsNoLineBreakThatTheFileLacks(String header) throws IOException {
    assertThat(read("a.yml", "user: anna\npassword: " + header + "\n  secret").credentials())
        .contains(new Credentials("anna", "secret"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r", "\n  ", "\n# The end.", "\ntoken-ttl: 5m"})
  void aBlockKeepsTheLineBreakThatTheFileHas(String rest) throws IOException {
    assertThat(read("a.yml", "user: anna\npassword: |\n  secret" + rest).credentials())
        .contains(new Credentials("anna", "secret\n"));
  }

  @Test
  void emptyValuesAreNotSet() throws IOException {
    assertThat(read("a.conf", "trusted-ca-file=\ncert-file=\nkey-file= \nuser=\ntoken-ttl=").tls())
        .isEqualTo(TlsFiles.DEFAULT);
    assertThat(read("a.yml", "trusted-ca-file:\ncert-file: ~\nkey-file: ''\n---\n").tls())
        .isEqualTo(TlsFiles.DEFAULT);
  }

  @Test
  void windowsPathsKeepTheirBackslashes() throws IOException {
    for (String path : List.of("C:\\users\\tls\\ca.pem", "C:\\\\users\\\\tls\\\\ca.pem")) {
      assertThat(read("a.properties", "trusted-ca-file=" + path + "\r\n").tls().trustedCa())
          .contains(Path.of("C:\\users\\tls\\ca.pem"));
    }
  }

  @Test
  void readsDurationsAsEtcdctlDoes() throws IOException {
    ClientConfig config = read("a.conf", "call-timeout=1.5s\nmember-sync-interval=0\n");
    assertThat(config.callTimeout()).isEqualTo(Duration.ofMillis(1500));
    assertThat(config.memberSyncInterval()).isZero();
    assertThatThrownBy(() -> read("a.conf", "call-timeout=5"))
        .hasMessageContaining("not a duration");
  }

  @Test
  void readsYamlListsMergeKeysTabsAndJson() throws IOException {
    for (String text :
        List.of(
            "endpoints:\n  - a:1\n  - b:2\n",
            "<<: {endpoints: [a:1, b:2]}\n",
            "endpoints:\ta:1, b:2\t# two\n",
            "endpoints: |\n  a:1\n  b:2\n",
            "{\n\t\"endpoints\": [\n\t\t\"a:1\",\n\t\t\"b:2\"\n\t]\n}")) {
      assertThat(read("a.YAML", text).endpoints()).as(text).containsExactly("a:1", "b:2");
    }
    assertThat(read("a.json", "{\t\"user\":\t\"😀\",\n\t\"password\": \"a\tb\"}").credentials())
        .contains(new Credentials("😀", "a\tb"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.json", "a.JSON"})
  void nullInJsonMeansNotSet(String name) throws IOException {
    assertThat(read(name, "{\"user\": null, \"password\": null}").credentials()).isEmpty();
    assertThat(read(name, "{\"user\":null,\"password\":null,\"token\":\"t\"}").tokenSupplier())
        .isPresent();
    assertThat(read(name, "{\"user\": \"anna\", \"password\": null}").credentials())
        .contains(new Credentials("anna", ""));
    assertThatThrownBy(() -> read(name, "{\"user\": null, \"password\": \"p\"}"))
        .hasMessageContaining("a password needs a user");
  }

  @Test
  void nullIsALoginInQuotesAndInYaml() throws IOException {
    Credentials literal = new Credentials("null", "null");
    assertThat(read("a.json", "{\"user\": \"null\", \"password\": \"null\"}").credentials())
        .contains(literal);
    assertThat(read("a.yml", "{\"user\": null, \"password\": null}").credentials())
        .contains(literal);
  }

  @Test
  void anEmojiMayBeAnywhere() throws IOException {
    for (int length = 1018; length < 1030; length++) {
      assertThat(read("a.yml", "#".repeat(length) + "😀\nendpoints: a:1").endpoints())
          .containsExactly("a:1");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "password: @hunter2 | 11",
        "password: *hunter2 | 11",
        "password: !hunter2 | 11",
        "password: 'hunter2 | 11",
        "password: {hunter2} | 11",
        "password: hunter2: x | 18",
        "password: \"\\hunter2\" | 13",
        "password:hunter2 | 1"
      })
  void aYamlErrorHasAPositionButNoPassword(String line, int column) {
    assertThatThrownBy(() -> read("a.yml", "user: anna\n" + line + "\ncall-timeout: 1s\n"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a.yml")
        .hasMessageContaining("line 2, column " + column)
        .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("hunter2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://root:hunter2@a",
        "root:hunter2@etcd_1:2379",
        "https://root:hunter2 x@a:1",
        "https://root:x@hunter2/y@a:1",
        "dns:///root:hunter2 x@a:1"
      })
  void aMalformedEndpointIsQuotedWithoutItsPassword(String endpoint) {
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("endpoints", endpoint)))
        .hasMessageContainingAll("malformed endpoint", "...@")
        .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("hunter2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.yml|call-timeout: 5s\n  password:hunter",
        "a.yml|watch-streams-max: 5\n  pasword:hunter",
        "a.yml|endpoints: http://a:1\n  password:hunter",
        "a.yml|endpoints: |\n  a:1\n  hunter",
        "a.yml|endpoints: https://root:hunter,x@a:1",
        "a.yml|user: anna\n  pasword:hunter",
        "a.yml|trusted-ca-file:\n  password:hunter",
        "a.yml|{user: anna, password: abc,hunter}",
        "a.yml|{user: anna, password: abc,hunter: x}",
        "a.yml|{user: anna, password hunter}",
        "a.conf|user=anna\npassword=\nhunter",
        "a.conf|user=anna\npassword=\nhunter=x",
        "a.conf|user=anna\nhunter and prey",
        "a.conf|user=anna\nhunter==",
        "a.conf|user=anna\npassword\u00A0hunter",
        "a.conf|user=anna\npassword\u00A0hunter=x",
        "a.conf|user=anna password=hunter",
        "a.conf|call-timeout=5s\\\npassword=hunter"
      })
  void aTypoPutsNoPasswordIntoTheError(String nameAndText) {
    String[] parts = nameAndText.split("\\|", 2);
    assertThatThrownBy(() -> read(parts[0], parts[1]))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(parts[0])
        .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("hunter"));
  }

  @Test
  void anUnknownSettingOfAFileHasItsNameOrItsLine() {
    assertThatThrownBy(() -> read("a.conf", "# a\\\nendpoints=a:1,\\\r\n b:2\nusername=a\nx1\n"))
        .hasMessageContainingAll(
            "username in ", "line 5 of ", "the known ones are accepted-secret-file");
    assertThatThrownBy(() -> read("a.yml", "password: a\ncallTimeout: 1s\nx1:\n"))
        .hasMessageContainingAll("callTimeout in ", "line 3 of ");
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("hunter", "")))
        .hasMessageContaining("unknown settings")
        .hasMessageNotContaining("hunter");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://%sa:1", "%sa:1", "dns://%sa/b:1", "dns:///%sa:1", "srv://%sa"})
  void aLoginInAnEndpointIsIgnoredAndNotPrinted(String form) {
    String endpoint = form.formatted("root:hunter@");
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of(endpoint));
    assertThat(config.credentials()).isEmpty();
    assertThat(config.toString()).doesNotContain("hunter");
    assertThat(EndpointSpec.parse(endpoint)).isEqualTo(EndpointSpec.parse(form.formatted("")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.json", "a.JSON", "a.YAML"})
  void propertiesMayHaveAnyNameButThoseOfYamlInLowerCase(String name) throws IOException {
    assertThat(read(name, "# {\n\nendpoints = a:1\nuser=anna\n").endpoints())
        .containsExactly("a:1");
  }

  @Test
  void anEmptyListOfEndpointsIsAnError() {
    List<ThrowingCallable> readers =
        List.of(
            () -> read("a.yml", "endpoints: []"),
            () -> read("a.yml", "endpoints:"),
            () -> read("a.conf", "endpoints="),
            () -> ClientConfig.fromProperties(Map.of("endpoints", "")),
            () -> ClientConfig.fromEnvironment(Map.of("ETCDCTL_ENDPOINTS", " ")),
            () -> ClientConfig.fromEnvironment(Map.of("CORNERSTONE_CLIENT_ENDPOINTS", "''")));
    readers.forEach(one -> assertThatThrownBy(one).hasMessageContaining("at least one endpoint"));
    Map<String, String> unset =
        Map.of("ETCDCTL_ENDPOINTS", "", "CORNERSTONE_CLIENT_ENDPOINTS", "\r");
    assertThat(ClientConfig.fromEnvironment(unset).endpoints())
        .isEqualTo(ClientConfig.DEFAULT.endpoints());
  }

  @Test
  void theDefaultEndpointUsesTlsIfFilesAreSet() {
    ClientConfig config = ClientConfig.fromEnvironment(Map.of("ETCDCTL_CACERT", "ca.pem"));
    assertThat(config.endpoints()).containsExactly("https://127.0.0.1:2379");
    assertThat(ClientConfig.fromEnvironment(Map.of()).endpoints())
        .containsExactly("http://127.0.0.1:2379");
  }

  @Test
  void anUnknownSettingListsTheKnownOnes() {
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("username", "a", "password", "b")))
        .hasMessageContainingAll("[username]", "backoff-first, ", "endpoints, ", "user, ");
  }

  @Test
  void variablesMayComeFromAFileWithQuotesAndWindowsLineEnds() {
    ClientConfig config =
        ClientConfig.fromEnvironment(
            Map.of(
                "ETCDCTL_ENDPOINTS", "\"HTTP://a:1, http://etcd_1:2\"\r",
                "ETCDCTL_USER", "anna\r",
                "ETCDCTL_PASSWORD", " p \r",
                "ETCDCTL_CACERT", "\r",
                "CORNERSTONE_CLIENT_CALL_TIMEOUT", "'2s'\r"));
    assertThat(config.endpoints()).containsExactly("http://a:1", "http://etcd_1:2");
    assertThat(config.credentials()).contains(new Credentials("anna", " p "));
    assertThat(config.tls()).isEqualTo(TlsFiles.DEFAULT);
    assertThat(config.callTimeout()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void oneTextMayListSeveralEndpoints() {
    assertThat(
            ClientConfig.DEFAULT.withEndpoints(List.of("a:1,b:2", "unix:///c,d,e:3,")).endpoints())
        .containsExactly("a:1", "b:2", "unix:///c,d", "e:3");
  }

  @Test
  void aNumberMayEndWithALineEnd() {
    for (String text : List.of("42\n", "42\r\n", "\uFEFF42", " 42 ")) {
      assertThat(Codec.DECIMAL.decode(Bytes.of(text))).isEqualTo(42);
    }
    assertThatThrownBy(() -> Codec.DECIMAL.decode(Bytes.of("4 2")))
        .isInstanceOf(NumberFormatException.class);
  }
}
