package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.utl.UtlCommand;
import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators' scripts for etcdctl and etcdutl rely on. */
class CtlScriptsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Prints the process id of a child, and would go on after that child has ended. */
  private static final String SCRIPT =
      "sleep 60 >/dev/null & echo $ETCD_LOCK_KEY $!; wait; echo on";

  @AutoClose private static final TestCluster CLUSTER = TestCluster.start(1);
  @AutoClose private static final Client CLIENT = CLUSTER.newClient();

  private final String endpoint = CLUSTER.member(0).endpoint();
  private final CtlInProcess ctl = new CtlInProcess(endpoint);

  @Test
  void hasTwoAliasesAndMatchesNoPrefix() {
    long revision = CLIENT.kv().put("alias", "1").join().revision();
    assertThat(out("compact " + revision)).isEqualTo("compacted revision " + revision + "\n");
    out("user add old --no-password");
    assertThat(out("user del old")).isEqualTo("User old deleted\n");
    out("role add old");
    assertThat(out("role del old")).isEqualTo("Role old deleted\n");
    assertThat(run("compa 1").err()).contains("unknown command");
  }

  @Test
  void onlyHealthyEndpointsAreOnStandardOutput() throws IOException {
    assertThat(out("endpoint --cluster health")).startsWith(endpoint + " is healthy: ");
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandResult result =
          new CtlInProcess("127.0.0.1:" + silent.getLocalPort())
              .run("", Map.of(), "--command-timeout=200ms", "endpoint", "health");
      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.err()).contains(" is unhealthy: ");
    }
  }

  @Test
  void jsonHasTheQuotaAndHexadecimalIds() {
    assertThat(out("endpoint status -w json")).containsPattern("\"dbSizeQuota\":[1-9]");
    assertThat(out("endpoint hashkv -w json")).containsPattern("\"hash_revision\":[1-9]");
    long id = CLIENT.cluster().memberList().join().members().get(0).id();
    assertThat(out("member list -w json --hex"))
        .contains("\"member_id\":\"%x\"".formatted(id), "\"ID\":\"%x\"".formatted(id));
    assertThat(out("member list -w json")).contains("\"ID\":" + Long.toUnsignedString(id));
  }

  @Test
  void utlTakesFlagsBeforeItsCommands(@TempDir Path directory) {
    String file = directory.resolve("s.db").toString();
    String data = directory.resolve("restored").toString();
    assertThat(ctl.run("", Map.of(), "snapshot", "save", file).exitCode()).isZero();

    assertThat(utl("--write-out=table", "snapshot", "status", file)).contains("| REVISION |");
    assertThat(utl("snapshot", "-w", "json", "status", file)).startsWith("{");
    assertThat(utl("--data-dir", data, "snapshot", "--skip-hash-check", "restore", file))
        .contains(data);
    assertThat(utl("-w", "json", "hashkv", data)).startsWith("{");
    assertThat(utl("--data-dir", data, "defrag")).startsWith("Finished");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "watch piped --rev=%d",
        "watch -i",
        "lock piped",
        "elect piped a",
        "elect -l piped"
      })
  void anEndlessCommandEndsWhenItsOutputIsClosed(String line) {
    long revision = CLIENT.kv().put("piped", "1").join().revision();
    if (line.contains("-l")) {
      CLIENT.kv().put("piped/leader", "a").join();
    }
    try (CtlInProcess.Running command =
        ctl.startWithoutReader(line.formatted(revision).split(" "))) {
      command.type("watch piped --rev=%d\n".formatted(revision));
      assertThat(command.awaitExit()).isEqualTo(141);
      assertThat(command.complained()).isEmpty();
    }
    CLIENT.kv().delete("piped/leader").join();
    assertThat(out("get piped/ --prefix")).isEmpty();
  }

  @Test
  void otherCommandsKeepTheirExitCodeWhenTheirOutputIsClosed() {
    String lease = out("lease grant 60").split(" ")[1];
    try (CtlInProcess.Running once =
            ctl.startWithoutReader("lease", "keep-alive", lease, "--once");
        CtlInProcess.Running endless = ctl.startWithoutReader("lease", "keep-alive", lease)) {
      assertThat(once.awaitExit()).isZero();
      assertThat(endless.awaitExit()).isEqualTo(141);
    }
  }

  @Test
  void aPipeEndsWithItsReader() {
    List<String> shell =
        new ArrayList<>(List.of("bash", "-c", "set -o pipefail; \"$@\" | head -n 1", "bash"));
    shell.addAll(process("watch", "head"));
    try (RunningCommand pipe = RunningCommand.start(shell, Map.of(), "")) {
      Until.holds(
          "the pipe ends",
          PATIENCE,
          () -> CLIENT.kv().put("head", "1").join().revision() > 0 && !pipe.isAlive(),
          () -> "it runs");
      assertThat(pipe.awaitExit(PATIENCE)).isEqualTo(new CommandResult(141, "PUT\n", ""));
    }
  }

  @Test
  void aLostLeaseEndsTheCommandOfALockAndItsChildren() {
    try (CtlInProcess.Running holder =
        ctl.start("lock", "lost", "--ttl=2", "--", "sh", "-c", SCRIPT)) {
      String[] words = firstLine(holder);
      CLIENT.leases().revoke(new LeaseId(Long.parseUnsignedLong(words[0].substring(5), 16))).join();

      assertThat(holder.awaitExit()).isEqualTo(1);
      assertThat(holder.complained()).isEqualTo("Error: session expired\n");
      assertThat(holder.printed()).hasLineCount(1);
      assertThat(running(words[1])).isEmpty();
    }
  }

  @Test
  void aStopEndsTheChildrenOfAScript() {
    try (CtlInProcess.Running holder = ctl.start("lock", "stopped", "--", "sh", "-c", SCRIPT)) {
      String child = firstLine(holder)[1];

      assertThat(holder.stop()).isEqualTo(143);
      assertThat(running(child)).isEmpty();
    }
  }

  @Test
  void aCommandThatEndsByItselfKeepsItsChildren() {
    CommandResult result =
        ctl.run("", Map.of(), "lock", "kept", "--", "sh", "-c", "sleep 60 >/dev/null & echo $!");

    Optional<ProcessHandle> child = running(result.out().strip());
    child.ifPresent(ProcessHandle::destroy);
    assertThat(child).isPresent();
  }

  @Test
  @Tag("long")
  void aChildThatIgnoresTheSignalIsKilledBeforeTheLockIsReleased() {
    String script = "(trap '' TERM; exec sh -c 'echo $$; exec sleep 60') & wait";
    try (RunningCommand holder =
        RunningCommand.start(
            process("lock", "deaf", "--ttl=60", "--", "sh", "-c", script), Map.of(), "")) {
      String child = holder.awaitOutput(1, PATIENCE).strip();

      assertThat(holder.stop(PATIENCE).exitCode()).isEqualTo(143);
      assertThat(running(child)).isEmpty();
    }
    assertThat(out("get deaf/ --prefix")).isEmpty();
  }

  private static String[] firstLine(CtlInProcess.Running command) {
    Until.holds("a line", PATIENCE, () -> command.printed().endsWith("\n"), command::complained);
    return command.printed().strip().split(" ");
  }

  /** A process that has ended has no command, even before it is reaped. */
  private static Optional<ProcessHandle> running(String pid) {
    return ProcessHandle.of(Long.parseLong(pid)).filter(one -> one.info().command().isPresent());
  }

  private List<String> process(String... arguments) {
    List<String> all =
        new ArrayList<>(List.of("ctl", "--endpoints=" + endpoint, "--command-timeout=30s"));
    all.addAll(List.of(arguments));
    return Target.CORNERSTONE.binary().with(all);
  }

  private CommandResult run(String line) {
    return ctl.run("", Map.of(), line.split(" "));
  }

  private String out(String line) {
    CommandResult result = run(line);
    assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
    return result.out();
  }

  private static String utl(String... arguments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream both = new PrintStream(bytes, true, UTF_8);
    assertThat(UtlCommand.run(List.of(arguments), both, both)).as("%s", bytes).isZero();
    return bytes.toString(UTF_8);
  }
}
