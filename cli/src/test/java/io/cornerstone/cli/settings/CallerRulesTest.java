package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for the certificates of callers that stop a process. A semicolon ends a line of a file. */
class CallerRulesTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CLIENTS=HTTP --trusted-ca-file=ca        | flag --trusted-ca-file  | flag --listen-client-urls
          CLIENTS=HTTP --client-cert-auth KEYS     | flag --client-cert-auth | flag --cert-file
          CLIENTS=LOCAL,HTTP --client-crl-file=crl | flag --client-crl-file  | call http://10.0.0.1:1;
          --listen-client-http-urls=HTTP --trusted-ca-file=ca | flag --trusted-ca-file | http://10.0.0.1:1
          PEERS=HTTP --peer-client-cert-auth --peer-trusted-ca-file=ca | flag --peer-client-cert-auth | flag --listen-peer-urls
          PEERS=HTTP --peer-cert-allowed-cn=a      | flag --peer-cert-allowed-cn | flag --peer-cert-file
          CLIENTS=TLS --auto-tls --client-cert-auth          | flag --client-cert-auth     | flag --cert-file
          CLIENTS=TLS --auto-tls --client-crl-file=crl       | flag --client-crl-file      | flag --cert-file
          PEERS=TLS --peer-auto-tls --peer-trusted-ca-file=c | flag --peer-trusted-ca-file | flag --peer-cert-file
          CLIENTS=TLS KEYS --client-crl-file=crl             | flag --client-crl-file      | flag --trusted-ca-file
          CLIENTS=TLS KEYS --client-cert-allowed-hostname=a  | flag --client-cert-allowed-hostname | flag --trusted-ca-file
          PEERS=TLS KEYS --peer-cert-allowed-cn=a            | flag --peer-cert-allowed-cn | flag --peer-trusted-ca-file
          CLIENTS=TLS KEYS --client-cert-auth                | flag --client-cert-auth     | flag --trusted-ca-file
          CLIENTS=TLS KEYS --client-cert-auth --client-crl-file=crl | flag --client-cert-auth | flag --client-cert-allowed-hostname
          PEERS=TLS KEYS --peer-client-cert-auth             | flag --peer-client-cert-auth | flag --peer-trusted-ca-file
          ETCD_LISTEN_PEER_URLS=TLS ETCD_PEER_AUTO_TLS=true ETCD_PEER_CRL_FILE=crl | environment variable ETCD_PEER_CRL_FILE | variable ETCD_PEER_CERT_FILE
          FILE listen-client-urls: HTTP;trusted-ca-file: ca | key 'trusted-ca-file' (line 2) | key 'client-transport-security.cert-file'
          FILE listen-client-urls: TLS;CLIENT_SECTION allowed-cn: [a]} | key 'client-transport-security.allowed-cn' | key 'client-transport-security.trusted-ca-file'
          FILE CLIENT_SECTION trusted-ca: ca}              | key 'client-transport-security.trusted-ca' (line 1) | trusted-ca-file
          FILE CLIENT_SECTION ca-file: ca}                 | key 'client-transport-security.ca-file'   | trusted-ca-file
          FILE CLIENT_SECTION ca-file: ca, trusted-ca-file: ''} | key 'client-transport-security.ca-file' | trusted-ca-file
          FILE CLIENT_SECTION trusted-ca-file: ca, crl-file: l} | key 'client-transport-security.crl-file' | client-crl-file
          FILE PEER_SECTION peer-client-cert-auth: true};trusted-ca-file: ca | key 'peer-transport-security.peer-client-cert-auth' | client-cert-auth
          FILE PEER_SECTION trusted-ca-file: ca, allowed-cns: [a]} | key 'peer-transport-security.allowed-cns' | allowed-cn,
          --trusted-ca-file=ca FILE name: a                | flag --trusted-ca-file | key 'client-transport-security.trusted-ca-file'
          ETCD_CLIENT_CERT_AUTH=true FILE peer-trusted-ca-file: ca | environment variable ETCD_CLIENT_CERT_AUTH | key 'client-transport-security.client-cert-auth'
          ETCD_CLIENT_CERT_AUTH=yes FILE name: a           | environment variable ETCD_CLIENT_CERT_AUTH has no effect | key 'client-transport-security.client-cert-auth'
          --peer-crl-file=crl FILE peer-trusted-ca-file: ca | flag --peer-crl-file | key 'peer-crl-file'
          --peer-cert-allowed-cn=a FILE peer-trusted-ca-file: ca | flag --peer-cert-allowed-cn | key 'peer-transport-security.allowed-cn'
          ETCD_JOIN_SECRET=0123456789abcdef FILE name: a   | environment variable ETCD_JOIN_SECRET | key 'join-secret'
          """)
  void theRefusalNamesTheRuleAndTheRemedyInTheFormOfTheUser(
      String settings, String rule, String remedy) {
    assertThatThrownBy(() -> read(settings))
        .isInstanceOfAny(BadUsageException.class, ServerStartException.class)
        .hasMessageStartingWith(rule)
        .hasMessageContaining(remedy)
        .hasMessageNotContainingAny("Tls.", "0123456789abcdef");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--trusted-ca-file=ca --client-cert-auth --peer-client-cert-auth --peer-cert-allowed-cn=a",
        "CLIENTS=LOCAL,http://[::1]:1,http://localhost:3 --client-cert-auth --client-crl-file=crl",
        "--listen-client-urls=unix:///socket --advertise-client-urls=LOCAL --trusted-ca-file=ca",
        "CLIENTS=HTTP,TLS KEYS --trusted-ca-file=ca --client-cert-auth",
        "CLIENTS=HTTP --listen-metrics-urls=TLS KEYS --trusted-ca-file=ca",
        "CLIENTS=TLS --listen-metrics-urls=HTTP KEYS --trusted-ca-file=ca",
        "PEERS=HTTP KEYS --peer-trusted-ca-file=ca",
        "CLIENTS=TLS PEERS=TLS --auto-tls --peer-auto-tls",
        "CLIENTS=TLS KEYS --auto-tls --trusted-ca-file=ca --client-cert-auth",
        "CLIENTS=TLS KEYS --client-cert-auth --client-cert-allowed-hostname=a",
        "PEERS=TLS KEYS --peer-client-cert-auth --peer-cert-allowed-cn=a",
        "CLIENTS=HTTP --client-cert-auth=false --trusted-ca-file= ETCD_CLIENT_CRL_FILE=",
        "FILE CLIENT_SECTION a: '', b: false, c: ~, d: [], e: {}, f: 'false', g: no}",
        "FILE CLIENT_SECTION ca-file: ca, trusted-ca-file: ca}",
        "FILE CLIENT_SECTION skip-client-san-verification: true}",
        "FILE PEER_SECTION peer-client-cert-auth: true, trusted-ca-file: ca}",
        "FILE unknown: true;socket-options: {unknown: true}",
        "--name=b --cert-file=c ETCD_AUTO_TLS=true ETCD_SNAPSHOT_COUNT=many FILE name: a",
        "--client-cert-auth=false ETCD_TRUSTED_CA_FILE= ETCD_PEER_CLIENT_CERT_AUTH=0 FILE name: a",
        "ETCD_CLIENT_CERT_AUTH=no ETCD_PEER_CLIENT_CERT_AUTH=Off FILE name: a",
        "--client-cert-auth --trusted-ca-file=other FILE CLIENT_SECTION trusted-ca-file: ca}",
        "--peer-cert-allowed-hostname=a FILE PEER_SECTION trusted-ca-file: ca, allowed-cn: [a]}",
        "--trusted-ca-file=ca ETCD_JOIN_SECRET=s FILE join: a:1;join-secret-file: s",
      })
  void theseStart(String settings) {
    assertThatCode(() -> read(settings)).doesNotThrowAnyException();
  }

  @Test
  void anOpenPeerPortNamesTheFlagThatClosesIt() throws Exception {
    final Path ca =
        Files.writeString(directory.resolve("ca"), Pem.text(new TestAuthority().certificate()));
    final String settings =
        "CLIENTS=TLS PEERS=TLS KEYS --client-crl-file=crl --trusted-ca-file=%s --peer-trusted-ca-file=%s"
            .formatted(ca, ca);
    assertThatThrownBy(() -> read(settings)).hasMessageContaining("set flag --peer-crl-file,");
    assertThatCode(() -> read(settings + " --peer-crl-file=crl")).doesNotThrowAnyException();
  }

  private void read(String settings) throws IOException {
    SetUp.read(
        settings
            .replaceAll("CLIENTS=(\\S+)", "--listen-client-urls=$1 --advertise-client-urls=$1")
            .replace("PEERS=", "--listen-peer-urls=")
            .replace("KEYS", "--cert-file=c --key-file=k --peer-cert-file=c --peer-key-file=k")
            .replace("CLIENT_SECTION", "client-transport-security: {cert-file: c, key-file: k,")
            .replace("PEER_SECTION", "peer-transport-security: {cert-file: c, key-file: k,")
            .replace("HTTP", "http://10.0.0.1:1")
            .replace("LOCAL", "http://127.0.0.1:1")
            .replaceAll("\\bTLS", "https://10.0.0.1:2")
            .replace(';', '\n'),
        directory);
  }
}
