package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.utl.UtlCommand;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ctl} and {@code utl} as processes, from the executable jar. */
class CtlProcessIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The first command of a JVM on a busy machine may take longer than the default. */
  private static final Map<String, String> PATIENT = Map.of("ETCDCTL_COMMAND_TIMEOUT", "30s");

  private static final Pattern HASH = Pattern.compile("\"hash\":(\\d+)");

  @TempDir private Path temp;
  private final ServerProcess server = ServerProcess.start(Target.CORNERSTONE.binary());

  @BeforeEach
  void fill() {
    for (String word : new String[] {"put k 1", "put ü/x ä", "del k", "put last 4"}) {
      CommandResult result = ctlHere(word.split(" "));
      assertThat(result.exitCode()).as(word).isZero();
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void keysDoNotDependOnTheLocale() {
    // The shell creates the key, since this JVM may not be able to pass it as an argument.
    List<String> shell =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" \"$(printf '\\303\\274/x')\"", "sh"));
    shell.addAll(command("ctl", "get"));
    for (String locale : new String[] {"C", "C.UTF-8"}) {
      CommandResult got =
          RunningCommand.run(
              shell, with(Map.of("LC_ALL", locale, "ETCDCTL_ENDPOINTS", endpoint())), "", PATIENCE);
      assertThat(got).as(locale).isEqualTo(new CommandResult(0, "ü/x\nä\n", ""));
    }
    CommandResult refused = ctl("get", "k", "--rev=99");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err())
        .isEqualTo("Error: etcdserver: mvcc: required revision is a future revision\n");
  }

  @Test
  void aSignalReleasesTheLock() {
    try (RunningCommand holder =
        RunningCommand.start(
            command("ctl", "--endpoints=" + endpoint(), "lock", "held"), PATIENT, "")) {
      assertThat(holder.awaitOutput(1, PATIENCE)).startsWith("held/");
      assertThat(holder.stop(PATIENCE).exitCode()).isZero();
    }
    assertThat(ctlHere("get", "held/", "--prefix").out()).isEmpty();
  }

  @Test
  void hashesAreTheSameOnlineInASnapshotAndInTheDataDirectory() {
    assertThat(ctlHere("compaction", "3", "--physical").exitCode()).isZero();
    String online = hash(ctlHere("endpoint", "hashkv", "-w=json"));
    Path file = temp.resolve("snapshot.db");
    CommandResult saved = ctlHere("snapshot", "save", file.toString());
    assertThat(saved.out()).isEqualTo("Snapshot saved at " + file + "\n");
    assertThat(hash(utl("hashkv", file.toString(), "-w=json"))).isEqualTo(online);
    assertThat(utlHere("snapshot", "status", file.toString()).out()).matches("[0-9a-f]+, 5, .*\n");
    assertThat(utlHere("hashkv", server.dataDir().toString()).exitCode())
        .as("while the server is running")
        .isEqualTo(1);
    server.stop();
    CommandResult defragmented = utlHere("defrag", "--data-dir=" + server.dataDir());
    assertThat(defragmented.out()).startsWith("Finished defragmenting directory ");
    assertThat(hash(utlHere("hashkv", server.dataDir().toString(), "-w", "json")))
        .isEqualTo(online);
    server.restart();
    assertThat(ctlHere("get", "last", "--print-value-only").out()).isEqualTo("4\n");
  }

  private static String hash(CommandResult result) {
    Matcher matcher = HASH.matcher(result.out());
    assertThat(matcher.find()).as("%s", result).isTrue();
    return matcher.group(1);
  }

  private CommandResult ctl(String... arguments) {
    List<String> command = command("ctl", arguments);
    return RunningCommand.run(command, with(Map.of("ETCDCTL_ENDPOINTS", endpoint())), "", PATIENCE);
  }

  /** For steps that do not depend on a process of their own. */
  private CommandResult ctlHere(String... arguments) {
    return new CtlInProcess(endpoint()).run("", Map.of(), arguments);
  }

  private static CommandResult utlHere(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int exitCode =
        UtlCommand.run(
            List.of(arguments),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    return new CommandResult(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static Map<String, String> with(Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(PATIENT);
    all.putAll(environment);
    return all;
  }

  private CommandResult utl(String... arguments) {
    return RunningCommand.run(command("utl", arguments), Map.of(), "", PATIENCE);
  }

  private static List<String> command(String word, String... arguments) {
    List<String> all = new ArrayList<>(List.of(word));
    all.addAll(List.of(arguments));
    return Target.CORNERSTONE.binary().with(all);
  }

  private String endpoint() {
    return server.clientUrl().getAuthority();
  }
}
