package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three members of the release one at a time while a client works. */
class ReleasedUpgradeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final int GOING_BACK = Boolean.getBoolean("cornerstone.long") ? 3 : 1;

  /** Runs the command in the file that has the name of the member. */
  private static final String SELECT =
      """
      for flag; do case $flag in --name=*) name=${flag#*=} ;; esac; done
      IFS='
      '
      exec $(cat "$0/$name") "$@"
      """;

  private final Path programs;

  ReleasedUpgradeIT(@TempDir Path programs) {
    this.programs = programs;
  }

  @Test
  void noWriteIsLostOnTheWayUpAndBack() throws IOException {
    ServerBinary released = Released.orSkip();
    ServerBinary selected = selecting(released);
    // With this short log, each restarted member needs a snapshot.
    try (ProcessCluster cluster =
            ProcessCluster.start(
                selected, 3, "--snapshot-count=20", "--snapshot-catchup-entries=10");
        WritingClient client = WritingClient.start("k/", cluster.endpoints())) {
      for (ServerProcess member : cluster.members()) {
        replace(member, Target.checkoutJar(), client);
      }
      Agreement.assertEqualHistories(cluster.members());
      for (ServerProcess member : cluster.members().subList(0, GOING_BACK)) {
        replace(member, released, client);
      }
      Agreement.assertEqualHistories(cluster.members());
      client.close();
      Agreement.assertEveryMemberHas(cluster, client.acknowledged());
      assertThat(cluster.members())
          .anyMatch(member -> member.output().contains("sending snapshot"));
    }
  }

  @Test
  @Tag("long")
  void noLockIsLostUnderLoad() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.start(selecting(Released.orSkip()), 3);
        WritingClient client = WritingClient.start("k/", cluster.endpoints());
        HeldLock lock =
            new HeldLock(
                ClientConfig.DEFAULT.withEndpoints(
                    cluster.endpoints().stream().map(URI::toString).toList()))) {
      for (ServerProcess member : cluster.members()) {
        replace(member, Target.checkoutJar(), client);
        lock.assertHeldAt(member.clientUrl().toString());
      }
      lock.assertPassesOn();
      client.close();
      Agreement.assertEveryMemberHas(cluster, client.acknowledged());
    }
  }

  @Test
  @Tag("long")
  void noLockIsLostWithMutualTls() throws IOException {
    ClientConfig config = ClientConfig.DEFAULT.withTls(TestCertificates.client("application"));
    try (ProcessCluster cluster =
            ProcessCluster.start(
                selecting(Released.orSkip()).withTls(),
                3,
                "--client-cert-auth",
                "--trusted-ca-file=" + TestCertificates.trustedCa());
        HeldLock lock =
            new HeldLock(
                config.withEndpoints(cluster.endpoints().stream().map(URI::toString).toList()))) {
      for (ServerProcess member : cluster.members()) {
        assertRequiresCertificates(member);
        assertThat(member.stop()).as(member.output()).isZero();
        restartAs(member, Target.checkoutJar());
        assertRequiresCertificates(member);
        lock.assertHeldAt(member.clientUrl().toString());
      }
      lock.assertPassesOn();
    }
  }

  private static void assertRequiresCertificates(ServerProcess member) {
    assertThat(TlsCaller.anonymous().isAdmittedAsClient(member)).isFalse();
    assertThat(TlsCaller.anonymous().isAdmittedAsPeer(member)).isFalse();
  }

  /** Returns a program that runs {@code first} until {@link #restartAs} selects another one. */
  private ServerBinary selecting(ServerBinary first) throws IOException {
    for (String name : List.of("m1", "m2", "m3")) {
      Files.write(programs.resolve(name), first.command());
    }
    return new ServerBinary("selected", List.of("/bin/sh", "-c", SELECT, programs.toString()));
  }

  private void replace(ServerProcess member, ServerBinary program, WritingClient client)
      throws IOException {
    assertThat(member.stop()).as(member.output()).isZero();
    client.awaitMore(50, PATIENCE);
    restartAs(member, program);
    try (WritingClient here =
        WritingClient.start("via/" + member.pid(), List.of(member.clientUrl()))) {
      here.awaitMore(10, PATIENCE);
    }
  }

  private void restartAs(ServerProcess member, ServerBinary program) throws IOException {
    Files.write(programs.resolve(member.name()), program.command());
    member.restart();
    assertThat(ProcessHandle.of(member.pid()).flatMap(process -> process.info().commandLine()))
        .hasValueSatisfying(line -> assertThat(line).contains(program.command().getLast()));
  }
}
