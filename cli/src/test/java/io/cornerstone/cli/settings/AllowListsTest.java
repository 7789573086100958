package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.ServerConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lists of allowed names and hosts. In a file, a semicolon stands for the end of a line. */
class AllowListsTest {
  private static final String KEYS =
      "--cert-file=c --key-file=k --peer-cert-file=c --peer-key-file=k";
  private static final String CAS = " --trusted-ca-file=ca --peer-trusted-ca-file=ca";
  private static final String URLS =
      " --listen-client-urls=HTTPS --advertise-client-urls=HTTPS --listen-peer-urls=HTTPS";
  private static final String CLIENTS =
      "client-transport-security:;  cert-file: c;  key-file: k;  trusted-ca-file: ca;  ";
  private static final String PEERS =
      "peer-transport-security:;  cert-file: c;  key-file: k;  trusted-ca-file: ca;  ";

  @ParameterizedTest
  @ValueSource(strings = {"listen-client-urls: HTTPS", "listen-metrics-urls: HTTPS", "join: a:1"})
  void theClientSectionHasAllowedNames(String urls) {
    FlagValues values = file(CLIENTS + "allowed-cn: [a, '', 'Acme, Inc.'];" + urls);
    assertThat(values.warnings()).isEmpty();
    assertThat(config(values).clientTls().allowedNames())
        .containsExactlyInAnyOrder("a", "Acme, Inc.");
    assertThat(config(values).peerTls().allowedNames()).isEmpty();
  }

  @Test
  void thoseNamesHaveNoOtherSetting() {
    String name = "client-transport-security.allowed-cn";
    assertThat(file(name + ": [a];allowed-cn: [a];client-cert-allowed-cn: [a]").warnings())
        .hasSize(3)
        .allMatch(line -> line.endsWith("is unknown: ignored"));
    assertThatThrownBy(() -> flags("--" + name + "=a")).hasMessageContaining("not defined");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "listen-client-urls: HTTPS",
        "listen-client-http-urls: HTTPS",
        "listen-metrics-urls: HTTPS",
        "join: a:1"
      })
  void namesAndHostsExcludeEachOther(String urls) {
    assertThatThrownBy(
            () -> config(file(CLIENTS + "allowed-cn: [a];  allowed-hostname: [b];" + urls)))
        .hasMessage(
            "AllowedCNs and AllowedHostnames are mutually exclusive (cns=[\"a\"],"
                + " hostnames=[\"b\"])");
  }

  @Test
  void withoutHttpsTheHostsStayAndTheNamesGetAWarning() {
    FlagValues values = file(CLIENTS + "allowed-cn: [a];  allowed-hostname: [b]");
    assertThat(config(values).clientTls().allowedHosts()).containsExactly("b");
    assertThat(TlsWarnings.ofMember(values))
        .filteredOn(line -> line.contains("allowed-cn"))
        .singleElement()
        .asString()
        .contains("has no effect", "allowed-hostname");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--peer-cert-allowed-cn=",
        "--peer-cert-allowed-hostname=,,",
        "--client-cert-allowed-hostname=,"
      })
  void aListOfEmptyEntriesIsRefusedOnlyWhereItWouldBeUsed(String flag) {
    for (String used : List.of(KEYS + CAS + URLS, KEYS + CAS + " --join=a:1")) {
      assertThatThrownBy(() -> config(flags(used + " " + flag)))
          .isInstanceOf(BadUsageException.class)
          .hasMessageStartingWith("flag " + flag.replaceAll("=.*", " has only empty entries"));
    }
    for (String unused :
        List.of(
            KEYS + CAS,
            KEYS + URLS,
            "--auto-tls --peer-auto-tls" + URLS,
            "--join=a:1 --join-secret-file=s" + CAS + URLS)) {
      ServerConfig config = config(flags(unused + " " + flag));
      assertThat(config.clientTls().allowedHosts()).isEmpty();
      assertThat(config.peerTls().allowedNames()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        CLIENTS + "allowed-cn: LIST;listen-client-urls: HTTPS | security.allowed-cn",
        CLIENTS + "allowed-hostname: LIST;listen-metrics-urls: HTTPS | security.allowed-hostname",
        PEERS + "allowed-cn: LIST;listen-peer-urls: HTTPS | security.allowed-cn",
        PEERS + ";peer-cert-allowed-hostname: LIST;listen-peer-urls: HTTPS | allowed-hostname"
      })
  void inAFileOnlyAListWithoutEntriesMeansNone(String text, String key) {
    for (String list : List.of("['']", "['', ' ']")) {
      assertThatThrownBy(() -> config(file(text.replace("LIST", list))))
          .hasMessageContainingAll(key, "has only empty entries");
    }
    for (String none : List.of("[]", "")) {
      assertThat(file(text.replace("LIST", none)).given())
          .isEqualTo(file(text.replace("LIST", "~")).given());
      assertThat(config(file(text.replace("LIST", none))).peerTls().allowedNames()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--peer-cert-allowed-cn= | or remove it to admit all callers of the CA",
        "--peer-cert-allowed-cn= --peer-cert-allowed-hostname=a"
            + " | remove it, since flag --peer-cert-allowed-hostname names the allowed callers",
        "--peer-cert-allowed-cn=a --peer-cert-allowed-hostname="
            + " | remove it, since flag --peer-cert-allowed-cn names the allowed callers",
        "--peer-cert-allowed-cn= --peer-cert-allowed-hostname="
            + " | remove it and flag --peer-cert-allowed-hostname to admit all callers of the CA",
      })
  void theRefusalSaysWhatRemovingTheListDoes(String lists, String remedy) {
    assertThatThrownBy(() -> config(flags(KEYS + CAS + URLS + " " + lists)))
        .hasMessageEndingWith(remedy);
  }

  @Test
  void anEmptyTextForTheNamesOfClientsIsAListOfOneEmptyEntry() {
    String text = CLIENTS + "allowed-cn: \"\"";
    assertThat(file(text).given()).isEqualTo(file(CLIENTS + "allowed-cn: ['']").given());
    assertThat(config(file(text)).clientTls().allowedNames()).isEmpty();
    assertThatThrownBy(() -> config(file(text + ";listen-client-urls: HTTPS")))
        .hasMessageContaining("has only empty entries");
  }

  @Test
  void anEmptyVariableMeansNoList() {
    String line = KEYS + CAS + URLS;
    String variable = "ETCD_PEER_CERT_ALLOWED_CN";
    assertThat(config(read(line, Map.of(variable, ""))).peerTls().allowedNames()).isEmpty();
    assertThat(config(read(line, Map.of(variable, ",a,"))).peerTls().allowedNames())
        .containsExactly("a");
    assertThatThrownBy(() -> config(read(line, Map.of(variable, ","))))
        .hasMessageContaining(variable + " has only empty entries");
  }

  private static ServerConfig config(FlagValues values) {
    return ServerSettings.toConfig(values);
  }

  private static FlagValues flags(String line) {
    return read(line, Map.of());
  }

  private static FlagValues read(String line, Map<String, String> variables) {
    return CommandLine.read(ServerFlags.table(), List.of(withUrls(line).split(" ")), variables);
  }

  private static FlagValues file(String text) {
    return ConfigFile.parse(ServerFlags.table(), withUrls(text).replace(';', '\n'));
  }

  private static String withUrls(String text) {
    return text.replace("HTTPS", "https://127.0.0.1:1");
  }
}
