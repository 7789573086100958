package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.Unstarted;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Restores snapshots in both directions: a file that etcdctl saved from one server becomes a new
 * cluster of the other kind, with the same keys, history and leases.
 */
class SnapshotFilesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int COMPACTED = 6;
  private static final String LARGE = "x".repeat(100_000);

  /** Length of the output of a watch that starts at the compact revision. */
  private static final int HISTORY_CHARACTERS = 100_094;

  @TempDir private Path temp;
  private final RealEtcd etcd = Target.etcdOrSkip();

  @ParameterizedTest
  @CsvSource({
    "CORNERSTONE, ETCD",
    "ETCD, CORNERSTONE",
  })
  void restoresASnapshotOfTheOtherServer(Target from, Target to) {
    Path file = temp.resolve("snapshot.db");
    List<String> before;
    try (ServerProcess source = from.startQuickly()) {
      before = fillAndSave(source, file);
    }
    try (ServerProcess target = Unstarted.member(to.binary(), Target.QUICK)) {
      restore(to, file, target);
      target.restart();
      Etcdctl ctl = new Etcdctl(etcd, target.clientUrl());
      assertThat(facts(ctl)).isEqualTo(before);
      assertThat(ctl.out("put", "new", "value")).isEqualTo("OK\n");
      assertThat(ctl.out("get", "new", "--print-value-only")).isEqualTo("value\n");
    }
  }

  @Test
  @Tag("long")
  void restoresItsOwnSnapshot() {
    restoresASnapshotOfTheOtherServer(Target.CORNERSTONE, Target.CORNERSTONE);
  }

  @Test
  void accessControlStaysOnInOurServer() {
    accessControlStaysOn(Target.ETCD, Target.CORNERSTONE);
  }

  @Test
  @Tag("long")
  void accessControlStaysOnInEtcd() {
    accessControlStaysOn(Target.CORNERSTONE, Target.ETCD);
  }

  private void accessControlStaysOn(Target from, Target to) {
    Path file = temp.resolve("users.db");
    List<String> before;
    try (ServerProcess source = from.startQuickly()) {
      Etcdctl ctl = new Etcdctl(etcd, source.clientUrl());
      addUsers(ctl);
      before = permissions(ctl);
      ctl.out("--user=root:secret", "snapshot", "save", file.toString());
    }
    try (ServerProcess target = Unstarted.member(to.binary(), Target.QUICK)) {
      restore(to, file, target);
      target.restart();
      Etcdctl ctl = new Etcdctl(etcd, target.clientUrl());
      assertThat(permissions(ctl)).isEqualTo(before);
      ctl.out("--user=root:secret", "user", "revoke-role", "anna", "app");
      assertThat(ctl.run("--user=anna:pass", "get", "app/1").err()).contains("permission denied");
    }
  }

  private static void addUsers(Etcdctl ctl) {
    ctl.out("put", "app/1", "value");
    ctl.out("user", "add", "root:secret");
    ctl.out("user", "grant-role", "root", "root");
    ctl.out("role", "add", "app");
    ctl.out("role", "grant-permission", "app", "readwrite", "app/", "--prefix");
    ctl.out("user", "add", "anna:pass");
    ctl.out("user", "grant-role", "anna", "app");
    ctl.out("user", "add", "robot", "--no-password");
    ctl.out("auth", "enable");
  }

  /** Returns what users see and may do. */
  private static List<String> permissions(Etcdctl ctl) {
    return List.of(
        ctl.out("--user=root:secret", "user", "list"),
        ctl.out("--user=anna:pass", "user", "get", "anna", "--detail"),
        ctl.out("--user=anna:pass", "get", "app/1"),
        ctl.out("--user=anna:pass", "put", "app/2", "value"),
        lastLine(ctl.run("--user=anna:pass", "put", "other", "value").err()),
        lastLine(ctl.run("--user=anna:wrong", "get", "app/1").err()),
        lastLine(ctl.run("get", "app/1").err()));
  }

  private static String lastLine(String text) {
    return text.substring(text.indexOf("Error:"));
  }

  @Test
  @Tag("long")
  void restoresThreeMembersFromOneFile() {
    Path file = temp.resolve("snapshot.db");
    List<String> before;
    try (ServerProcess source = Target.ETCD.startQuickly()) {
      before = fillAndSave(source, file);
    }
    try (ProcessCluster cluster = Unstarted.cluster(Target.checkoutJar(), 3, Target.CALM)) {
      for (ServerProcess member : cluster.members()) {
        restore(Target.CORNERSTONE, file, member);
      }
      cluster.startAll();
      Agreement.leader(cluster);
      for (ServerProcess member : cluster.members()) {
        assertThat(facts(new Etcdctl(etcd, member.clientUrl()))).isEqualTo(before);
      }
      new Etcdctl(etcd, cluster.endpoints().get(0)).out("put", "after", "restore");
      Agreement.assertEqualHistories(cluster.members());
    }
  }

  @Test
  void reportsTheSameStatusAsEtcdctl() throws IOException {
    Path file = temp.resolve("snapshot.db");
    try (ServerProcess source = Target.ETCD.startQuickly()) {
      fillAndSave(source, file);
      String ours = run(ours("status", file.toString(), "-w", "json")).out();
      String theirs =
          new Etcdctl(etcd, source.clientUrl())
              .out("snapshot", "status", file.toString(), "-w", "json");
      assertThat(withoutKeysAndVersion(ours)).isEqualTo(withoutKeysAndVersion(theirs));
    }
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
    CommandResult refused = run(ours("restore", file.toString(), "--data-dir=" + temp));
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err().lines()).hasSize(1);
  }

  /** Tools before 3.6 count the entries of all buckets as keys and report no version. */
  private static String withoutKeysAndVersion(String status) {
    return status.replaceAll("\"totalKey\":\\d+,|,\"version\":\"[^\"]*\"", "");
  }

  /**
   * Writes puts, deletions, a lease, a value of many pages and a compaction, then saves a snapshot.
   */
  private List<String> fillAndSave(ServerProcess source, Path file) {
    Etcdctl ctl = new Etcdctl(etcd, source.clientUrl());
    for (int i = 0; i < 6; i++) {
      ctl.out("put", "key-" + i % 3, "value-" + i);
    }
    ctl.out("del", "key-1");
    ctl.outOf(LARGE, "put", "large");
    String lease = ctl.out("lease", "grant", "1000").split(" ")[1];
    ctl.out("put", "leased", "value", "--lease=" + lease);
    ctl.out("compact", Integer.toString(COMPACTED));
    ctl.out("put", "key-1", "again");
    List<String> seen = facts(ctl);
    ctl.out("snapshot", "save", file.toString());
    String status = ctl.out("snapshot", "status", file.toString(), "-w", "json");
    assertThat(status).contains("\"revision\":11,");
    return seen;
  }

  /** Returns all observable data of a store, except for the ids of its cluster and times. */
  private static List<String> facts(Etcdctl ctl) {
    List<String> facts = new ArrayList<>();
    for (int revision = COMPACTED; revision <= 11; revision++) {
      String all = ctl.out("get", "", "--prefix", "-w", "json", "--rev=" + revision);
      facts.add(all.substring(all.indexOf("\"kvs\"")).replaceAll("(eHh4){9,}", "large"));
    }
    String refusal = ctl.run("get", "key-1", "--rev=" + (COMPACTED - 1)).err();
    facts.add(refusal.substring(refusal.indexOf("Error:"))); // It follows a log line.
    facts.add(history(ctl));
    for (String line : ctl.out("lease", "list").split("\n")) {
      if (!line.startsWith("found")) {
        String lease = ctl.out("lease", "timetolive", line, "--keys");
        facts.add(lease.replaceAll("remaining\\(\\d+s\\)", ""));
      }
    }
    facts.add(ctl.out("endpoint", "hashkv").replaceAll(".*, ", ""));
    return facts;
  }

  /** Returns the keys and values of all events from the compact revision on. */
  private static String history(Etcdctl ctl) {
    try (RunningCommand watch = ctl.start("watch", "", "--prefix", "--rev=" + COMPACTED)) {
      return watch.awaitOutput(HISTORY_CHARACTERS, PATIENCE).replace(LARGE, "large");
    }
  }

  private void restore(Target kind, Path file, ServerProcess member) {
    List<String> flags =
        member.flags().stream()
            .filter(flag -> flag.matches("--(name|data-dir|initial-(cluster|advertise)[^=]*)=.*"))
            .toList();
    List<String> command = new ArrayList<>();
    if (kind == Target.ETCD) {
      command.addAll(List.of(etcd.etcdctl().toString(), "snapshot", "restore", file.toString()));
    } else {
      command.addAll(ours("restore", file.toString(), "--bump-revision=0"));
    }
    command.addAll(flags);
    CommandResult result = run(command);
    assertThat(result.exitCode()).as(result.toString()).isZero();
  }

  private static List<String> ours(String... arguments) {
    List<String> words = new ArrayList<>(List.of("snapshot"));
    words.addAll(List.of(arguments));
    return Target.checkoutJar().with(words);
  }

  private static CommandResult run(List<String> command) {
    return RunningCommand.run(command, Map.of(), "", PATIENCE);
  }
}
