package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.CommandLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsWarningsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --trusted-ca-file=ca | --listen-client-urls has no https URL
          --client-cert-auth --listen-peer-urls=HTTPS | --listen-client-urls has no https URL
          --client-crl-file=crl | --listen-client-urls has no https URL
          --peer-trusted-ca-file=ca --listen-client-urls=HTTPS | --listen-peer-urls has no https URL
          --peer-client-cert-auth --join=a:1 | --listen-peer-urls has no https URL
          --client-crl-file=crl --listen-client-urls=HTTPS | without --trusted-ca-file
          --client-cert-allowed-hostname=a --listen-client-urls=HTTPS | without --trusted-ca-file
          --peer-crl-file=crl --listen-peer-urls=HTTPS | without --peer-trusted-ca-file
          --peer-cert-allowed-cn=a --listen-peer-urls=HTTPS | without --peer-trusted-ca-file
          --peer-cert-allowed-hostname=a --listen-peer-urls=HTTPS | without --peer-trusted-ca-file
          --client-crl-file=crl --join=a:1 --join-secret-file=s | secret replaces certificates
          --peer-trusted-ca-file=ca --join=a:1 --join-secret-file=s | secret replaces certificates
          """)
  void namesTheFlagAndTheReason(String line, String reason) {
    assertThat(warnings(line))
        .singleElement()
        .asString()
        .startsWith("flag " + line.split("[= ]", 2)[0] + " has no effect on callers: ")
        .endsWith(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--trusted-ca-file=ca --client-cert-auth --listen-client-urls=PLAIN,HTTPS",
        "--client-cert-auth --client-crl-file=crl --listen-client-urls=PLAIN,HTTPS",
        "--trusted-ca-file=ca --listen-client-urls=PLAIN --listen-client-http-urls=HTTPS",
        "--trusted-ca-file=ca --listen-client-urls=HTTPS --listen-client-http-urls=PLAIN",
        "--trusted-ca-file=ca --listen-client-urls=PLAIN --listen-metrics-urls=HTTPS",
        "--trusted-ca-file=ca --join=a:1 --listen-client-http-urls=PLAIN",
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
        "--peer-trusted-ca-file=ca --peer-cert-file=c --peer-key-file=k --join=a:1",
        "--trusted-ca-file=ca --cert-file=c --key-file=k --join=a:1",
        "--peer-crl-file=crl --join=a:1 --join-secret-file=s",
      })
  void correctSettingsGetNoWarning(String line) {
    assertThat(warnings(line)).isEmpty();
    assertThat(warnings(line + " --cert-file=c --key-file=k")).isEmpty();
  }

  private static List<String> warnings(String line) {
    List<String> flags = List.of(line.replace("HTTPS", "https://127.0.0.1:1").split(" "));
    return TlsWarnings.ofMember(CommandLine.read(ServerFlags.table(), flags, Map.of()));
  }
}
