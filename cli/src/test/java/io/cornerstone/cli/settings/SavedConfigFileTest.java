package io.cornerstone.cli.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.TlsIdentity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files as editors and people write them. */
class SavedConfigFileTest {
  @TempDir private Path directory;

  private FlagValues read(String text) throws IOException {
    return read(text.getBytes(UTF_8));
  }

  private FlagValues read(byte[] bytes) throws IOException {
    return ConfigFile.read(
        ServerFlags.table(), Files.write(directory.resolve("etcd.yml"), bytes).toString());
  }

  @Test
  void aMergedSectionRequiresCertificatesToo() throws IOException {
    TlsConfig peers =
        TlsSettings.peers(
            read(
                """
                listen-peer-urls: https://127.0.0.1:1
                client-transport-security: &tls
                  trusted-ca-file: ca.pem
                  client-cert-auth: true
                  cert-file: a.crt
                  key-file: a.key
                peer-transport-security:
                  cert-file: b.crt
                  <<: *tls
                """));
    assertThat(peers.requiresCertificate()).isTrue();
    assertThat(peers.trustedCaFile()).contains(Path.of("ca.pem"));
    assertThat(peers.identity())
        .contains(new TlsIdentity.Files(Path.of("b.crt"), Path.of("a.key")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x: &x {name: one}\ny: &y {name: two}\n<<: [*x, *y]",
        "x: &x {name: one}\ny: &y {<<: *x}\n<<: *y",
        "&x {<<: *x, name: one}",
        "name:\tone\t# A comment.\n\t\n",
        "{\n\t\"name\": \"one\",\n\t\"log-outputs\": [\n\t\t\"stderr\"\n\t]\n}",
        "\uFEFFname: one\r\n"
      })
  void readsMergeKeysTabsAndMarks(String text) throws IOException {
    assertThat(read(text).get(MemberFlags.NAME)).isEqualTo("one");
  }

  @Test
  void anEmojiMayBeAnywhere() throws IOException {
    for (int length = 1018; length < 1030; length++) {
      assertThat(read("#".repeat(length) + "😀\nname: one").get(MemberFlags.NAME)).isEqualTo("one");
    }
  }

  @Test
  void anErrorNamesACauseThatIsHardToSee() {
    assertThatThrownBy(() -> read("name:\u00A0one\npre-vote: true\n"))
        .hasMessageEndingWith("a no-break space in place of a space at line 1, column 6");
  }

  @Test
  void latin1IsReportedWithTheFile() {
    assertThatThrownBy(() -> read("name: one\n# größe\n".getBytes(ISO_8859_1)))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining("etcd.yml is not UTF-8: save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\tclient-cert-auth: true", "\u00A0\u00A0client-cert-auth: true", "  <<: a"})
  void aKeyIsNeverDroppedFromItsSection(String line) {
    assertThatThrownBy(() -> read("peer-transport-security:\n" + line))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining("at line 2, column");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*4711", "@4711", "[4711]", "\"\\x-4711\""})
  void anErrorNeverContainsThePassword(String value) {
    assertThatThrownBy(
            () -> ConfigFile.parse(ServerFlags.table(), "name: a\ndiscovery-password: " + value))
        .isInstanceOf(BadUsageException.class)
        .hasMessageNotContaining("4711");
  }

  @Test
  void urlsMayHaveUnderscoresAndCapitalSchemes() throws IOException {
    ServerConfig config =
        ServerSettings.toConfig(
            read(
                """
                name: a
                advertise-client-urls: HTTP://etcd_1:2379
                initial-advertise-peer-urls: http://etcd_1:2380
                initial-cluster: a=http://etcd_1:2380, b=http://etcd_2:2380
                """));
    assertThat(config.listeners().advertisedClientUrls())
        .containsExactly(URI.create("http://etcd_1:2379"));
    assertThat(config.cluster().initialMembers()).containsOnlyKeys("a", "b");
  }
}
