package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher in place of an etcd binary, as supervisors and test harnesses of etcd do. */
class LauncherIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String READY = "ready to serve client requests";

  private final Path dir;
  private final ServerBinary launcher = Target.launcher("off");

  LauncherIT(@TempDir Path dir) {
    this.dir = dir;
  }

  @Test
  void printsTheEtcdVersionFirst() {
    CommandResult result =
        RunningCommand.run(launcher.with(List.of("--version")), Map.of(), "", TIMEOUT);
    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).startsWith("etcd Version: 3.6.").contains("\nCornerstone Version: ");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void findsItsJarWhateverTheShellsSearchPathForDirectories() {
    String command = "cd \"$0\" && CDPATH=.:/ CORNERSTONE_CACHE=off exec bin/cornerstone --version";
    CommandResult result =
        RunningCommand.run(
            List.of("/bin/sh", "-c", command, System.getProperty("cornerstone.root")),
            Map.of(),
            "",
            TIMEOUT);
    assertThat(result.out()).as(result.err()).startsWith("etcd Version: ");
  }

  @ParameterizedTest
  @CsvSource({"a:b, colon", "\\303\\251, LC_ALL=C.UTF-8"})
  @EnabledOnOs(OS.LINUX)
  void namesWhatTheJvmCannotReadInThePathOfTheJar(String escapedName, String cause) {
    String script =
        """
        export LC_ALL=C CORNERSTONE_JAR="$0/$(printf '%s').jar"
        trap 'rm "$CORNERSTONE_JAR"' EXIT
        touch "$CORNERSTONE_JAR" && "$@"
        """
            .formatted(escapedName);
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, dir.toString()));
    command.addAll(launcher.command());
    CommandResult result = RunningCommand.run(command, Map.of(), "", TIMEOUT);
    assertThat(result.err()).contains(cause);
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "'', UseSerialGC, true",
    "-Xmx1g, UseSerialGC, true",
    "-Xmx48m, UseSerialGC, false",
    "-Xmx49152k, UseSerialGC, false",
    "-XX:MaxHeapSize=48m, UseSerialGC, false",
    "-XX:InitialHeapSize=16m, UseSerialGC, false",
    "-Xms200m, UseSerialGC, false",
    "-XX:+UseG1GC, UseG1GC, false"
  })
  void choosesASmallHeapUnlessTheUserHasChosen(String options, String collector, boolean isSized) {
    String flags = jvmFlags(launcher, options);
    assertThat(flags).contains("-XX:+" + collector);
    assertThat(flags.contains("-XX:MaxNewSize=50331648")).isEqualTo(isSized);
  }

  @ParameterizedTest
  @CsvSource({"@", "-XX:VMOptionsFile="})
  void aFileOfOptionsMayChooseTheCollector(String prefix) throws IOException {
    Path file = Files.writeString(dir.resolve("options"), "-XX:+UseG1GC");
    assertThat(jvmFlags(launcher, prefix + file)).contains("-XX:+UseG1GC");
  }

  /** Returns the flags with which the JVM runs if the user has set these options. */
  private static String jvmFlags(ServerBinary binary, String options) {
    List<String> command = new ArrayList<>(binary.with(List.of("--version")));
    command.replaceAll(word ->
        word.startsWith("CORNERSTONE_JAVA_OPTS=")
            ? "CORNERSTONE_JAVA_OPTS=-XX:+PrintCommandLineFlags " + options
            : word);
    CommandResult result = RunningCommand.run(command, Map.of(), "", TIMEOUT);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.out();
  }

  @Test
  void usesEtcdsDefaultsWithoutArguments() {
    assumeTrue(
        isFree(2379) && isFree(2380), "ports 2379 and 2380 are taken: skipped on this machine");
    try (RunningCommand server = RunningCommand.start(shell("cd " + dir), Map.of(), "")) {
      server.awaitText(READY, TIMEOUT);
      try (Wire wire = new Wire(URI.create("http://localhost:2379"))) {
        wire.put("a", "1");
      }
      assertThat(dir.resolve("default.etcd/member/wal")).isDirectory();
      CommandResult end = server.stop(TIMEOUT);
      assertThat(end.exitCode()).as(end.err()).isZero();
    }
  }

  /** Returns a shell command that runs {@code first} and then the launcher, without arguments. */
  private List<String> shell(String first) {
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", first + " && exec \"$@\"", "sh"));
    command.addAll(Target.launcher().command());
    return command;
  }

  @Test
  @Tag("long")
  void aClusterRestartsAndOneOfItsMembersContinuesAlone() {
    try (ProcessCluster cluster = ProcessCluster.start(Target.launcher(), 3, Target.CALM)) {
      assertThat(cluster.members())
          .allSatisfy(member -> assertThat(program(member.pid())).endsWith("/java"))
          .allSatisfy(member ->
              assertThat(member.output())
                  .contains("\"msg\":\"published ")
                  .contains("\"msg\":\"enabled capabilities for version\""));
      put(cluster.members().get(0), "a", "1");
      for (ServerProcess member : cluster.members()) {
        assertThat(member.stop()).as(member.output()).isZero();
      }
      cluster.startAll();
      put(cluster.members().get(1), "b", "2");
      cluster.members().forEach(ServerProcess::kill);

      ServerProcess last = cluster.members().get(2);
      last.restartWith("--force-new-cluster");
      put(last, "c", "3");
      assertThat(last.stop()).isZero();
    }
  }

  @Test
  void aMemberWaitsForThePreviousProcessToExit() {
    try (ServerProcess before = ServerProcess.start(Target.launcher())) {
      assertThat(program(before.pid())).endsWith("/java");
      put(before, "a", "1");
      before.pause();
      try (RunningCommand after =
          RunningCommand.start(Target.launcher().with(before.flags()), Map.of(), "")) {
        after.awaitText("data directory is in use", TIMEOUT);
        before.kill();
        after.awaitText(READY, TIMEOUT);
        try (Wire wire = new Wire(before.clientUrl())) {
          assertThat(wire.readAll(true)).isEqualTo(Map.of("a", "1"));
        }
        assertThat(after.stop(TIMEOUT).exitCode()).isZero();
      }
    }
  }

  @Test
  @Tag("long")
  void createsTheClassDataArchiveOnceAndDiscardsADamagedOne() throws IOException {
    ServerBinary caching = Target.launcher(dir.toString());
    List<String> prepare = caching.with(List.of("prepare"));
    try (RunningCommand one = RunningCommand.start(prepare, Map.of(), "");
        RunningCommand two = RunningCommand.start(prepare, Map.of(), "")) {
      List<CommandResult> results =
          List.of(one.awaitExit(Target.PREPARE_TIMEOUT), two.awaitExit(Target.PREPARE_TIMEOUT));
      assertThat(results).as(results.toString()).anyMatch(result -> result.exitCode() == 0);
    }
    Path archive;
    try (Stream<Path> files = Files.list(dir)) {
      List<Path> all = files.toList();
      assertThat(all).as("no lock file and no partial archive is left").hasSize(1);
      archive = all.get(0);
    }
    assertThat(archive).isNotEmptyFile().hasExtension("jsa");
    assertServes(caching);
    assertThat(jvmFlags(caching, "")).contains(archive.getFileName().toString());

    assertThat(archive.toFile().setWritable(true)).isTrue();
    try (FileChannel file = FileChannel.open(archive, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(1 << 20), file.size() / 2);
    }
    assertThat(jvmFlags(caching, "")).doesNotContain(archive.getFileName().toString());
    assertThat(archive).doesNotExist();
  }

  /** Machine code fits only the processor that has created it, and an image runs on others. */
  @Test
  void theClassDataArchiveHasNoMachineCode() throws IOException {
    Path log = dir.resolve("jvm.log");
    String flags = jvmFlags(Target.launcher(), "-Xlog:aot,aot+codecache*=debug:file=" + log);
    assertThat(flags).contains("-XX:AOTCache=");
    assertThat(Files.readString(log))
        .contains("Opened AOT cache")
        .doesNotContainPattern("Loaded [1-9]\\d* AOT code entries|Read blob");
  }

  private static void assertServes(ServerBinary binary) {
    try (ServerProcess server = ServerProcess.start(binary)) {
      put(server, "a", "1");
      assertThat(server.output().lines()).as("only log lines").allMatch(l -> l.startsWith("{"));
      assertThat(server.stop()).isZero();
    }
  }

  private static void put(ServerProcess server, String key, String value) {
    try (Wire wire = new Wire(server.clientUrl())) {
      wire.put(key, value);
    }
  }

  private static String program(long pid) {
    return ProcessHandle.of(pid).flatMap(handle -> handle.info().command()).orElse("");
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("localhost"))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
