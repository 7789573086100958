package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.boot.RuleWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The warnings of a process for rules without effect that do not stop the start. */
class TlsWarningsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --trusted-ca-file=ca | --listen-client-urls has no https URL
          --client-cert-auth --listen-peer-urls=HTTPS --peer-auto-tls | --listen-client-urls has no https URL
          --client-crl-file=crl | --listen-client-urls has no https URL
          --peer-trusted-ca-file=ca --listen-client-urls=HTTPS --auto-tls | --listen-peer-urls has no https URL
          --peer-client-cert-auth --join=a:1 | --listen-peer-urls has no https URL
          --client-crl-file=crl --join=a:1 --join-secret-file=s | secret replaces certificates
          """)
  void namesTheFlagAndTheReason(String line, String reason) {
    assertThat(warnings(line))
        .singleElement()
        .asString()
        .startsWith("flag " + line.split("[= ]", 2)[0] + " has no effect on callers: ")
        .contains(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--trusted-ca-file=ca --client-cert-auth --listen-client-urls=PLAIN,HTTPS",
        "--client-cert-auth --client-cert-allowed-hostname=a --listen-client-urls=PLAIN,HTTPS",
        "--trusted-ca-file=ca --listen-client-urls=PLAIN --listen-client-http-urls=HTTPS",
        "--trusted-ca-file=ca --listen-client-urls=HTTPS --listen-client-http-urls=PLAIN",
        "--trusted-ca-file=ca --listen-client-urls=PLAIN --listen-metrics-urls=HTTPS",
        "--peer-trusted-ca-file=ca --listen-peer-urls=HTTPS,PLAIN",
      })
  void namesThePlainUrlOfAPortThatAsksForCertificates(String line) {
    String keys = " --cert-file=c --key-file=k --peer-cert-file=c --peer-key-file=k";
    assertThat(warnings(line.replace("PLAIN", "http://127.0.0.1:2") + keys))
        .singleElement()
        .asString()
        .startsWith("flag " + line.split("[= ]", 2)[0])
        .contains("has no effect on callers of http://127.0.0.1:2,", "use only https");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--client-cert-auth=false --trusted-ca-file= --peer-cert-allowed-cn=",
        "--trusted-ca-file=ca --client-crl-file=crl --listen-client-urls=unix:///socket,HTTPS",
        "--client-cert-auth --client-cert-allowed-hostname=a --listen-client-urls=HTTPS",
        "--trusted-ca-file=ca --listen-client-urls=HTTPS --listen-metrics-urls=http://127.0.0.1:2",
        "--peer-trusted-ca-file=ca --peer-cert-allowed-cn=a --listen-peer-urls=HTTPS",
      })
  void correctSettingsGetNoWarning(String line) {
    String keys = " --cert-file=c --key-file=k --peer-cert-file=c --peer-key-file=k";
    assertThat(warnings(line + keys)).isEmpty();
  }

  private static List<String> warnings(String line) {
    String all = line + " --advertise-client-urls=HTTPS";
    List<String> flags = List.of(all.replace("HTTPS", "https://127.0.0.1:1").split(" "));
    FlagValues values = CommandLine.read(ServerFlags.table(), flags, Map.of());
    List<String> warnings = new ArrayList<>(TlsWarnings.ofMember(values));
    warnings.addAll(RuleWarnings.of(ServerSettings.toConfig(values)));
    return warnings;
  }
}
