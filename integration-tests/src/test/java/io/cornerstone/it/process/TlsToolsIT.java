package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Stock tools against our server, which requires client certificates. */
class TlsToolsIT {
  private static final Path CURL = Path.of("/usr/bin/curl");
  private static final TlsFiles CLIENT = TestCertificates.client("client");
  private static final TestCluster CLUSTER = start();

  private static TestCluster start() {
    return TestCluster.start(
        TestClusterConfig.DEFAULT
            .withBackend(new Backend.InJvm())
            .withTls()
            .withClient(client -> client.withTls(CLIENT))
            .withServer(config ->
                config.withClientTls(
                    config.clientTls().withTrustedCa(TestCertificates.trustedCa()))));
  }

  @AfterAll
  static void stop() {
    CLUSTER.close();
  }

  private static String run(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Process process = builder.start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  private static String etcdctl(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                RealEtcd.find().orElseThrow().etcdctl().toString(),
                "--endpoints=" + CLUSTER.endpoints().get(0),
                "--command-timeout=30s",
                "--dial-timeout=30s",
                "--cacert=" + TestCertificates.trustedCa()));
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  @Test
  void etcdctlConnectsWithItsCertificateOnly() throws IOException {
    assumeTrue(RealEtcd.isAvailable(), "etcdctl is not installed");
    String certificate = "--cert=" + CLIENT.certificate().orElseThrow();
    String key = "--key=" + CLIENT.key().orElseThrow();

    assertThat(etcdctl(certificate, key, "put", "tool", "etcdctl")).isEqualTo("OK\n");
    assertThat(etcdctl(certificate, key, "get", "tool")).isEqualTo("tool\netcdctl\n");
    assertThat(etcdctl("--command-timeout=1s", "--dial-timeout=1s", "get", "tool"))
        .contains("Error:")
        .doesNotContain("etcdctl\n");
  }

  @Test
  void curlUsesTheGateway() throws IOException {
    assumeTrue(Files.isExecutable(CURL), "curl is not installed");
    String answer =
        run(
            CURL.toString(),
            "--silent",
            "--show-error",
            "--cacert",
            TestCertificates.trustedCa().toString(),
            "--cert",
            CLIENT.certificate().orElseThrow().toString(),
            "--key",
            CLIENT.key().orElseThrow().toString(),
            "--data",
            "{\"key\":\"Y3VybA==\",\"value\":\"eA==\"}",
            CLUSTER.endpoints().get(0) + "/v3/kv/put");

    assertThat(answer).contains("\"revision\":");
  }
}
