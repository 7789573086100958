package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades members whose CA may issue only server certificates, and then follows their warning. */
@Tag("long")
class ReleasedCaLimitsIT {
  /** Runs a member with its own program and certificate, and with TLS only between the members. */
  private static final String SCRIPT =
      """
      own=$0/${1#--name=}
      IFS='
      '
      exec $(cat "$own") $(echo "$*" | sed -E '/peer-urls=|initial-cluster=/s/http:/https:/g') \
        "--peer-cert-file=$own.pem" "--peer-key-file=$own.pem" "--peer-trusted-ca-file=$0/trusted"
      """;

  @Test
  void theQuorumLastsThroughTheUpgradeAndTheChangeOfCertificates(@TempDir Path files)
      throws Exception {
    CertificateTable table = new CertificateTable();
    table.writeCertificates(files.resolve("trusted"), List.of("web-root"));
    for (String name : List.of("m1", "m2", "m3")) {
      Files.write(files.resolve(name), Released.orSkip().command());
      table.writeIdentity(files.resolve(name + ".pem"), "web-member");
    }
    ServerBinary binary =
        new ServerBinary("selected", List.of("/bin/sh", "-c", SCRIPT, files.toString()));
    try (ProcessCluster cluster = ProcessCluster.start(binary, 3)) {
      for (ServerProcess member : cluster.members()) {
        Files.write(files.resolve(member.name()), Target.checkoutJar().command());
        restart(cluster, member);
        assertThat(member.output()).contains(CallerCertificatesIT.EXEMPT);
      }

      table.writeCertificates(files.resolve("trusted"), List.of("web-root", "root"));
      for (ServerProcess member : cluster.members()) {
        table.writeIdentity(files.resolve(member.name() + ".pem"), "member");
        assertThat(cluster.members())
            .allMatch(table.caller("web-member")::isAdmittedAsPeer)
            .allMatch(table.caller("member")::isAdmittedAsPeer);
      }

      for (ServerProcess member : cluster.members()) {
        restart(cluster, member);
        assertThat(table.caller("web-member").isAdmittedAsPeer(member)).isFalse();
      }
      Agreement.assertEqualHistories(cluster.members());
    }
  }

  /** The other two members must have a quorum meanwhile. */
  private static void restart(ProcessCluster cluster, ServerProcess member) {
    assertThat(member.stop()).as(member.output()).isZero();
    cluster.members().stream().filter(ServerProcess::isAlive).forEach(ReleasedCaLimitsIT::write);
    member.restart();
    write(member);
  }

  private static void write(ServerProcess member) {
    try (WritingClient client = WritingClient.start("k/", List.of(member.clientUrl()))) {
      client.awaitMore(3, ServerProcess.PATIENCE);
    }
  }
}
