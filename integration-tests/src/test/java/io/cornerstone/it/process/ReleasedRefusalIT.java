package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release beside a {@link LaterMember}, before and after the version is raised. */
class ReleasedRefusalIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String TOO_OLD = "has version 99, but this program supports only version 1";
  private static final String PEER_URL = "--listen-peer-urls=";

  private final ServerBinary released = Released.orSkip();

  @Test
  void refusesRaisedFilesAndLeavesThemUsable(@TempDir Path dir) throws IOException {
    Fixture.unpack(Fixture.RAISED, dir);
    for (String name : List.of("stopped", "killed")) {
      assertThatThrownBy(() -> ServerProcess.start(released, "--data-dir=" + dir.resolve(name)))
          .hasMessageContainingAll("exited with code 1", TOO_OLD);
    }
    assertThat(Released.run("utl", "defrag", "--data-dir=" + dir.resolve("stopped")).err())
        .contains(TOO_OLD);
    Path restored = dir.resolve("restored");
    CommandResult restore =
        Released.run("snapshot", "restore", dir + "/snapshot.db", "--data-dir=" + restored);
    assertThat(restore.err()).contains(TOO_OLD);
    assertThat(restored).doesNotExist();
    try (LaterMember later = LaterMember.start(ServerConfig.singleMember(dir.resolve("killed")))) {
      Fixture.assertServed(later.url());
    }
  }

  @Test
  @Tag("long")
  void preventsANewCommandAndCannotJoinAfterIt() {
    try (ProcessCluster cluster =
        ProcessCluster.start(released, 3, "--strict-reconfig-check=false")) {
      ServerProcess third = cluster.members().get(2);
      try (LaterMember first = upgrade(cluster.members().get(0));
          LaterMember second = upgrade(cluster.members().get(1))) {
        CtlInProcess ctl = new CtlInProcess(first.url());
        succeeds(new CtlInProcess(second.url()), "put", "a", "1");
        assertThat(ctl.run("", Map.of(), "compaction", "2").err())
            .containsPattern("not capable: .* member m3 \\(\\w+\\) has version 1");

        try (LaterMember upgraded = upgrade(third)) {
          succeeds(new CtlInProcess(upgraded.url()), "put", "a", "2");
        }
        Until.holds(
            "a member that knows the version of m3 raises the version",
            PATIENCE,
            () ->
                List.of(first, second).stream()
                    .map(member -> new CtlInProcess(member.url()))
                    .anyMatch(one -> one.run("", Map.of(), "compaction", "2").exitCode() == 0),
            () -> "all refuse");

        third.launch(); // Its directory has missed the raise.
        Until.holds(
            "m3 is refused",
            PATIENCE,
            () -> third.output().contains("the cluster has version 99"),
            third::output);
        third.kill();
        assertThatThrownBy(() ->
                cluster.addMember((name, url) ->
                    succeeds(ctl, "member", "add", name, "--learner", "--peer-urls=" + url)))
            .hasMessageContainingAll("exited with code 1", "the cluster has version 99");
        succeeds(ctl, "put", "a", "3");
      }
    }
  }

  private static LaterMember upgrade(ServerProcess member) {
    assertThat(member.stop()).isZero();
    List<URI> peerUrls =
        member.flags().stream()
            .filter(flag -> flag.startsWith(PEER_URL))
            .map(flag -> URI.create(flag.substring(PEER_URL.length())))
            .toList();
    ServerConfig config = ServerConfig.singleMember(member.dataDir());
    return LaterMember.start(
        config
            .withName(member.name())
            .withCluster(config.cluster().withReconfigStrict(false))
            .withListeners(ListenerConfig.DEFAULT.withPeerUrls(peerUrls)));
  }

  private static void succeeds(CtlInProcess ctl, String... arguments) {
    CommandResult[] last = new CommandResult[1];
    Until.holds(
        String.join(" ", arguments),
        PATIENCE,
        () -> {
          last[0] = ctl.run("", Map.of(), arguments); // Can fail while the leader changes.
          return last[0].exitCode() == 0;
        },
        () -> last[0]);
  }
}
