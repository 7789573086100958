package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.datadir.OfflineStore;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.version.Program;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of this program and of a later one, in which a compaction is a new command. */
class VersionsIT {
  private static final int NOW = Program.CURRENT.version();
  private static final Program LATER =
      new Program(NOW + 1, kind -> kind == CommandKind.COMPACT ? NOW + 1 : Program.FIRST);

  private final Path root;
  private final Map<String, List<URI>> founders = new TreeMap<>();
  private final Map<String, ServerRun> members = new TreeMap<>();
  private final Map<String, KnownVersions> versions = new TreeMap<>();

  VersionsIT(@TempDir Path root) {
    this.root = root;
    for (int port : FreePorts.some(3)) {
      founders.put("m" + founders.size(), List.of(URI.create("http://127.0.0.1:" + port)));
    }
  }

  @AfterEach
  void stop() {
    members.values().forEach(ServerRun::kill);
  }

  @Test
  void aNewCommandWaitsForAllMembersAndThenPreventsGoingBack() {
    startAll(LATER, LATER, Program.CURRENT);
    assertThatThrownBy(this::compact)
        .hasMessageStartingWith("FAILED_PRECONDITION: etcdserver: not capable")
        .hasMessageMatching(".* member m2 \\(\\w+\\) has version " + NOW);
    restart("m1", Program.CURRENT);
    restart("m1", LATER);
    restart("m2", LATER);
    compact();
    for (String name : founders.keySet()) {
      member(name).kill();
      assertRefusesDirectory(name);
    }
    startAll(LATER, LATER, LATER);
    compact();
  }

  @Test
  void aMemberThatMissedTheRaiseIsRefusedUntilItIsUpgraded() {
    startAll(LATER, LATER, LATER);
    final KnownVersions known = Objects.requireNonNull(versions.get("m0"));
    Waits.until("m0 knows m2", () -> known.of(member("m2").memberId()).isPresent());
    final long missed = member("m2").member().currentRevision();
    member("m2").close();
    compact();

    start("m2", Program.CURRENT);
    for (int i = 0; i < 30; i++) {
      put(); // The log is cut, so that m2 gets the version with a snapshot.
    }
    assertThat(member("m2").leaderId()).isZero();
    assertThat(member("m2").member().currentRevision()).isEqualTo(missed);

    restart("m2", LATER);
    Waits.until("m2 catches up", () -> member("m2").member().compactRevision() > 0);
    member("m2").kill();
    assertRefusesDirectory("m2");
  }

  private void assertRefusesDirectory(String name) {
    final String reason =
        Program.CURRENT.tooOldFor("data directory " + root.resolve(name), NOW + 1);
    assertThatThrownBy(() -> start(name, Program.CURRENT)).hasMessageContaining(reason);
    assertThatThrownBy(() -> OfflineStore.open(new FileDisk(), root.resolve(name)))
        .hasMessage(reason);
  }

  private void compact() {
    final long revision = put();
    try (ClientStub client = new ClientStub(member("m0").clientUrls().get(0))) {
      client.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }
  }

  private long put() {
    try (ClientStub client = new ClientStub(member("m0").clientUrls().get(0))) {
      return client.put("key", "value").getHeader().getRevision();
    }
  }

  private void startAll(Program... programs) {
    for (int i = 0; i < programs.length; i++) {
      start("m" + i, programs[i]);
    }
    founders.keySet().forEach(this::awaitReady);
  }

  private void restart(String name, Program program) {
    member(name).close();
    start(name, program);
    awaitReady(name);
  }

  private void awaitReady(String name) {
    Waits.get(member(name).ready(), Duration.ofSeconds(30));
  }

  private void start(String name, Program program) {
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withStorage(
                StorageConfig.DEFAULT
                    .withDataDir(root.resolve(name))
                    .withSnapshotCount(10)
                    .withSnapshotCatchUpEntries(5))
            .withName(name)
            .withListeners(
                ListenerConfig.DEFAULT.withPeerUrls(founders.getOrDefault(name, List.of())))
            .withCluster(ClusterConfig.DEFAULT.withInitialMembers(founders));
    final ServerSeams seams =
        new ServerSeams() {
          @Override
          public Program program() {
            return program;
          }

          @Override
          public PeerNetwork network(PeerIdentity self, PeerNetwork network) {
            versions.put(name, self.versions());
            return network;
          }
        };
    members.put(name, ServerRun.start(config, seams));
  }

  private ServerRun member(String name) {
    return Objects.requireNonNull(members.get(name), name);
  }
}
