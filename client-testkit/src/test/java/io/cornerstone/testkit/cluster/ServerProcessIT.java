package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.cornerstone.testkit.host.HostSystem;
import io.cornerstone.testkit.host.MemberAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerProcessIT {
  private static final ServerBinary SLEEPING =
      new ServerBinary("sleep", List.of("sh", "-c", "exec sleep 60"));

  /** A test that is cancelled closes its cluster with the interrupt flag set. */
  @Test
  void closesOnAnInterruptedThread() {
    ServerProcess server =
        new ServerProcess(SLEEPING, MemberAddress.free("m1"), "m1=http://a:1", List.of());
    server.launch();
    Thread.currentThread().interrupt();

    server.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(server.isAlive()).isFalse();
    assertThat(server.dataDir().getParent()).doesNotExist();
  }

  /** The process runs in a directory of its own. */
  @Test
  void relativePathsStartAtTheDirectoryOfTheTest() throws IOException {
    Path program = Files.createTempDirectory(Path.of("target"), "relative").resolve("sh");
    Files.createSymbolicLink(program, Path.of("/bin/sh"));
    ServerBinary binary = new ServerBinary("relative", List.of(program.toString(), "-c", "exit 7"));
    try (ServerProcess server =
        new ServerProcess(binary, MemberAddress.free("m1"), "m1=http://a:1", List.of())) {
      server.launch();
      assertThat(server.awaitExit()).isEqualTo(7);
    }
    assertThat(ServerBinary.jar(Path.of("server.jar")).command())
        .endsWith(Path.of("server.jar").toAbsolutePath().toString());
  }

  /** Otherwise the next test would find a suspended member. */
  @Test
  void aMemberSuspendedOnAnInterruptedThreadCanRecover() {
    try (ServerProcess server =
        new ServerProcess(SLEEPING, MemberAddress.free("m1"), "m1=http://a:1", List.of())) {
      ProcessMember member = new ProcessMember(server);
      member.restart();
      Thread.currentThread().interrupt();

      member.pause();

      assertThat(Thread.interrupted()).isTrue();
      member.recover();
      assertThat(server.stop()).as("exit code after SIGTERM").isEqualTo(143);
    }
  }

  @Test
  void withoutSignalsAMemberIsStoppedByForceAndCannotBeSuspended() {
    try (ServerProcess server =
        new ServerProcess(
            HostSystem.WINDOWS, SLEEPING, MemberAddress.free("m1"), "m1=http://a:1", List.of())) {
      ProcessMember member = new ProcessMember(server);
      member.restart();

      assertThatThrownBy(member::pause)
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessage("Windows cannot send SIGSTOP to a process");
      member.resume();
      member.stop();

      assertThat(member.isRunning()).isFalse();
      assertThat(server.awaitExit()).as("exit code after SIGKILL").isEqualTo(137);
    }
  }

  @Test
  void recognizesATakenPortInTheWordsOfWindows() {
    String output =
        "listen tcp 127.0.0.1:20001: bind: Only one usage of each socket address"
            + " (protocol/network address/port) is normally permitted.";

    assertThat(ServerProcess.isPortInUse(new IllegalStateException(output))).isTrue();
  }
}
