package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.TlsIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsSettingsTest {
  private static final List<String> URLS =
      List.of(
          "--listen-client-urls=https://127.0.0.1:1",
          "--advertise-client-urls=https://127.0.0.1:1",
          "--listen-peer-urls=https://127.0.0.1:2",
          "--initial-advertise-peer-urls=https://127.0.0.1:2",
          "--initial-cluster=default=https://127.0.0.1:2");

  private static ServerConfig config(String arguments) {
    List<String> all = new ArrayList<>(URLS);
    all.addAll(List.of(arguments.split(" ")));
    return ServerSettings.toConfig(CommandLine.read(ServerFlags.table(), all, Map.of()));
  }

  @Test
  void everyFlagReachesTheConfiguration() {
    ServerConfig config =
        config(
            "--cert-file=c --key-file=k --client-cert-file=cc --client-key-file=ck"
                + " --client-cert-auth --trusted-ca-file=ca --client-crl-file=crl"
                + " --client-cert-allowed-hostname=a,b --tls-max-version=TLS1.2"
                + " --cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
                + "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"
                + " --peer-auto-tls --self-signed-cert-validity=2"
                + " --peer-skip-client-san-verification");
    TlsConfig clients = config.clientTls();
    assertThat(clients.identity()).contains(new TlsIdentity.Files(Path.of("c"), Path.of("k")));
    assertThat(clients.clientIdentity())
        .contains(new TlsIdentity.Files(Path.of("cc"), Path.of("ck")));
    assertThat(clients.requiresCertificate()).isTrue();
    assertThat(clients.trustedCaFile()).contains(Path.of("ca"));
    assertThat(clients.revocationList()).contains(Path.of("crl"));
    assertThat(clients.allowedHosts()).containsExactlyInAnyOrder("a", "b");
    assertThat(clients.protocols()).containsExactly("TLSv1.2");
    assertThat(clients.cipherSuites())
        .containsExactly(
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
    assertThat(config.peerTls().selfSignedValidity()).contains(Duration.ofDays(730));
    assertThat(config.peerTls().checksAddress()).isFalse();
    String peers =
        "--peer-cert-file=c --peer-key-file=k --peer-client-cert-auth --peer-cert-allowed-cn=x";
    assertThat(config("--auto-tls " + peers).peerTls().allowedNames()).containsExactly("x");
  }

  @Test
  void anInstanceThatChoosesItsClientUrlKeepsTheRules() {
    List<String> flags =
        List.of("--join=127.0.0.1:1", "--cert-file=c", "--key-file=k", "--trusted-ca-file=ca");
    ServerConfig config =
        ServerSettings.toConfig(CommandLine.read(ServerFlags.table(), flags, Map.of()));
    assertThat(config.clientTls().trustedCaFile()).contains(Path.of("ca"));
  }

  @Test
  void anInstanceThatChoosesItsClientUrlNeedsNoAes128() {
    String suite = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    List<String> flags =
        List.of("--join=127.0.0.1:1", "--cert-file=c", "--key-file=k", "--cipher-suites=" + suite);
    ServerConfig config =
        ServerSettings.toConfig(CommandLine.read(ServerFlags.table(), flags, Map.of()));
    assertThat(config.clientTls().cipherSuites()).containsExactly(suite);
  }

  /** The texts are those of etcd 3.6. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--peer-auto-tls | TLS key/cert (--cert-file, --key-file) must be provided for client url"
            + " https://127.0.0.1:1 with HTTPS scheme",
        "--auto-tls | cannot listen on TLS for 127.0.0.1:2: KeyFile and CertFile are not presented",
        "--peer-auto-tls --cert-file=c | KeyFile and CertFile must both be present[key: , cert: c]",
        "--peer-auto-tls --cert-file=c --key-file=k --client-key-file=x | ClientKeyFile and"
            + " ClientCertFile must both be present or both absent: key: x, cert: ",
        "--auto-tls --self-signed-cert-validity=0 | selfSignedCertValidity is invalid,it should be"
            + " greater than 0",
        "--auto-tls --peer-auto-tls --peer-cert-allowed-cn=a --peer-cert-allowed-hostname=b"
            + " | AllowedCNs and AllowedHostnames are mutually exclusive (cns=[\"a\"],"
            + " hostnames=[\"b\"])",
        "--tls-min-version=TLS1.1 --auto-tls | unexpected TLS version \"TLS1.1\" (must be one of:"
            + " TLS1.2, TLS1.3)",
        "--tls-min-version=TLS1.3 --tls-max-version=TLS1.2 --auto-tls | min version (TLS1.3) is"
            + " greater than max version (TLS1.2)",
        "--cipher-suites=TLS_NOPE --auto-tls | unexpected TLS cipher suite \"TLS_NOPE\"",
        "--cipher-suites=TLS_RSA_WITH_AES_128_CBC_SHA --tls-min-version=TLS1.3 --auto-tls | cipher"
            + " suites cannot be configured when only TLS1.3 is enabled",
        "--cipher-suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 --auto-tls | http2:"
            + " TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher"
            + " (need at least one of TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 or"
            + " TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256)",
      })
  void contradictionsAreExplainedAsByEtcd(String arguments, String message) {
    assertThatThrownBy(() -> config(arguments))
        .isInstanceOfSatisfying(
            BadUsageException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.FAILED))
        .extracting(e -> String.valueOf(e.getMessage()).strip())
        .isEqualTo(message);
  }

  @Test
  void withoutHttpsTheFilesHaveNoEffect() {
    ServerConfig config =
        ServerSettings.toConfig(
            CommandLine.read(ServerFlags.table(), List.of("--cert-file=c"), Map.of()));
    assertThat(config.clientTls().identity()).isEmpty();
  }
}
