package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Restarts members while etcdctl uses them, without any effect on its commands.
 *
 * <p>The long run restarts each member once; {@code -Dcornerstone.rounds=20} runs for longer, and
 * {@code -Dcornerstone.etcdctl=/path/of/etcdctl} adds a second version.
 */
class RestartIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int ROUNDS = Integer.getInteger("cornerstone.rounds", 1);
  private static final Pattern EVENT = Pattern.compile("PUT\\n(.+)\\nvalue\\n");

  @Test
  @Tag("long")
  void streamsSurviveARollingRestart() {
    List<Path> versions = new ArrayList<>(List.of(Target.etcdOrSkip().etcdctl()));
    String another = System.getProperty("cornerstone.etcdctl");
    if (another != null) {
      versions.add(Path.of(another));
    }
    List<RunningCommand> commands = new ArrayList<>();
    try (ProcessCluster cluster = ProcessCluster.start(Target.launcher(), 3, Target.CALM)) {
      List<Streams> all = new ArrayList<>();
      for (Path version : versions) {
        all.add(new Streams("v" + all.size(), version, cluster.endpoints(), commands));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (ServerProcess member : cluster.members()) {
          assertThat(member.stop()).isZero();
          all.forEach(Streams::check);
          member.restart();
          all.forEach(Streams::check);
        }
      }
      all.forEach(Streams::end);
    } finally {
      commands.forEach(RunningCommand::close);
    }
  }

  /** The commands of one version of etcdctl that run during the whole test. */
  private static final class Streams {
    private final String name;
    private final Etcdctl ctl;
    private final List<RunningCommand> commands;
    private final RunningCommand watch;
    private final RunningCommand leader;
    private final RunningCommand candidate;
    private final RunningCommand listener;
    private final RunningCommand keepAlive;
    private final String leaderKey;
    private final List<String> written = new ArrayList<>();
    private final Set<String> doubtful = new HashSet<>(); // Their put failed, or seemed to.

    Streams(String name, Path etcdctl, List<URI> endpoints, List<RunningCommand> commands) {
      this.name = name;
      this.ctl = new Etcdctl(etcdctl, endpoints);
      this.commands = commands;
      this.watch = start("watch", name + "/", "--prefix");
      this.leader = start("elect", "election-" + name, "rome");
      this.leaderKey = leader.awaitOutput("rome\n", PATIENCE);
      this.candidate = start("elect", "election-" + name, "oslo");
      this.listener = start("elect", "-l", "election-" + name);
      this.keepAlive = keepAlive(ctl.out("lease", "grant", "60").split(" ")[1]);
      listener.awaitOutput(leaderKey, PATIENCE);
      Until.holds(
          "the candidate has written its key",
          PATIENCE,
          () -> ctl.out("get", "election-" + name + "/", "--prefix").contains("oslo"),
          candidate::output);
      Until.holds(
          "the watch has begun",
          PATIENCE,
          () -> {
            put();
            return !watched().isEmpty();
          },
          watch::output);
      // Keys that were put before the watch began are not reported.
      written.subList(0, written.indexOf(watched().get(0))).clear();
    }

    private RunningCommand start(String... arguments) {
      RunningCommand command = ctl.start(arguments);
      commands.add(command);
      return command;
    }

    /**
     * Starts the command again if it exits: etcdctl gives up if the first response takes some
     * seconds.
     */
    private RunningCommand keepAlive(String lease) {
      RunningCommand[] last = {start("lease", "keep-alive", lease)};
      Until.holds(
          "the lease is kept alive",
          PATIENCE,
          () -> {
            if (!last[0].isAlive()) {
              commands.remove(last[0]);
              last[0].close();
              last[0] = start("lease", "keep-alive", lease);
            }
            return last[0].output().contains("keepalived");
          },
          () -> last[0].output());
      return last[0];
    }

    /** Writes a new key. Tries another key after a failure, which can happen on a busy machine. */
    private void put() {
      Until.holds(
          "a write succeeds",
          PATIENCE,
          () -> {
            String key = name + "/" + (written.size() + doubtful.size());
            boolean isWritten = ctl.run("put", key, "value").exitCode() == 0;
            return isWritten ? written.add(key) : !doubtful.add(key);
          },
          () -> doubtful);
    }

    /** Returns the keys that the watch has reported, without the doubtful ones. */
    private List<String> watched() {
      return EVENT
          .matcher(watch.output())
          .results()
          .map(event -> event.group(1))
          .filter(key -> !doubtful.contains(key))
          .toList();
    }

    /**
     * Checks that the watch reports each key once, and that nothing has changed for the other
     * commands.
     */
    void check() {
      put();
      Until.holds(
          "the watch reports all keys", PATIENCE, () -> watched().equals(written), watch::output);
      assertThat(leader.output()).isEqualTo(leaderKey);
      assertThat(listener.output()).isEqualTo(leaderKey);
      assertThat(candidate.output()).isEmpty();
      assertThat(keepAlive.output()).doesNotContain("expired");
      assertThat(commands).allMatch(RunningCommand::isAlive);
    }

    /** Stops the leader and waits until the candidate takes over. */
    void end() {
      assertThat(leader.stop(PATIENCE).exitCode()).isZero();
      candidate.awaitOutput("oslo\n", PATIENCE);
      listener.awaitOutput("oslo\n", PATIENCE);
    }
  }

  /** A put that begins while the member is down or starting is delayed, but does not fail. */
  @ParameterizedTest
  @EnumSource
  void putsThatBeginDuringARestartSucceed(Target target) {
    Path etcdctl = Target.etcdOrSkip().etcdctl();
    try (ServerProcess server = ServerProcess.start(target.binary())) {
      Etcdctl ctl = new Etcdctl(etcdctl, List.of(server.clientUrl()));
      for (int round = 0; round < ROUNDS; round++) {
        server.kill();
        List<RunningCommand> puts = new ArrayList<>();
        try {
          puts.add(ctl.start("--command-timeout=60s", "put", "a", "before the start"));
          server.launch();
          puts.add(ctl.start("--command-timeout=60s", "put", "b", "with the start"));
          Until.holds("the port is bound", PATIENCE, server::isPortOpen, server::output);
          puts.add(ctl.start("--command-timeout=60s", "put", "c", "during the start"));
          for (RunningCommand put : puts) {
            assertThat(put.awaitExit(PATIENCE).out()).isEqualTo("OK\n");
          }
        } finally {
          puts.forEach(RunningCommand::close);
        }
      }
    }
  }
}
