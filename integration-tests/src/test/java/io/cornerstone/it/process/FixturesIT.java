package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.v2.V2Api;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.version.Program;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.cluster.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the {@link Fixture fixtures} that are checked in. */
class FixturesIT {
  private static final String TOO_OLD = "has version 99, but this program supports only version";

  private final Path dir;

  FixturesIT(@TempDir Path dir) {
    this.dir = dir;
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0, stopped",
    "0.1.0, killed",
    "0.1.0, snapshot.db",
    "0.2.0, stopped",
    "0.2.0, killed",
    "0.2.0, snapshot.db",
    "0.3.0, stopped",
    "0.3.0, killed",
    "0.3.0, snapshot.db",
    "0.4.0, stopped",
    "0.4.0, killed",
    "0.4.0, snapshot.db",
    "0.5.0, stopped",
    "0.5.0, killed",
    "0.5.0, snapshot.db",
    "0.6.0, stopped",
    "0.6.0, killed",
    "0.6.0, snapshot.db",
    "0.7.0, stopped",
    "0.7.0, killed",
    "0.7.0, snapshot.db",
    "0.8.0, stopped",
    "0.8.0, killed",
    "0.8.0, snapshot.db",
    "0.9.0, stopped",
    "0.9.0, killed",
    "0.9.0, snapshot.db",
    "0.10.0, stopped",
    "0.10.0, killed",
    "0.10.0, snapshot.db",
    "0.11.0, stopped",
    "0.11.0, killed",
    "0.11.0, snapshot.db",
    "0.12.0, stopped",
    "0.12.0, killed",
    "0.12.0, snapshot.db",
    "0.13.0, stopped",
    "0.13.0, killed",
    "0.13.0, snapshot.db"
  })
  void opensWhatAReleaseWrote(String version, String name) throws Exception {
    Path data = dataDir(version + ".zip", name, Program.CURRENT);
    try (EmbeddedServer server = V2Api.start(ServerConfig.singleMember(data))) {
      server.ready().get(1, TimeUnit.MINUTES);
      String url = server.clientUrls().get(0).toString();
      Fixture.assertServed(url);
      Fixture.assertV2Served(url);
      assertThat(Fixture.asRoot(url, "get", "last"))
          .isEqualTo(name.equals("snapshot.db") ? "" : "last\nacknowledged\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0"})
  void readsTheRestoreMarksOfARelease(String version) throws Exception {
    Path restored = dataDir(version + "-restored.zip", "restored", Program.CURRENT);
    Path founded = dataDir(version + ".zip", "stopped", Program.CURRENT);
    Path snapshot = dir.resolve("snapshot.db");
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(snapshot));

    assertThat(restoreMark(founded)).isEqualTo("not restored");
    String mark = restoreMark(restored);
    assertThat(mark)
        .matches(
            "restored from file " + HexFormat.of().formatHex(hash, 0, 8) + " to revision \\d+");

    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(restored))) {
      server.ready().get(1, TimeUnit.MINUTES);
      Fixture.assertServed(server.clientUrls().get(0).toString());
    }
    assertThat(restoreMark(restored)).isEqualTo(mark);
  }

  private static String restoreMark(Path dataDir) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(new FileDisk(), dataDir, FileSizes.DEFAULT)) {
      DataDirectory.Opened opened = directory.open();
      try (Wal _ = opened.wal();
          Engine _ = opened.stateMachine().engine()) {
        opened.stateMachine().index();
        return opened.stateMachine().restoreMark().orElseThrow();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0"})
  void keepsRefusingTheMemberThatAReleaseHasRefused(String version) throws IOException {
    Path refused = dataDir(version + "-refused.zip", "refused", Program.CURRENT);
    InitialCluster same = RefusalFixture.cluster(dir, "etcd-cluster");

    try (DataDirectory directory = DataDirectory.lock(new FileDisk(), refused, FileSizes.DEFAULT)) {
      assertThatThrownBy(() -> directory.refusals().check(same))
          .hasMessageStartingWith(
              "member %x has already been bootstrapped", same.identity().memberId());
      directory.refusals().check(RefusalFixture.cluster(dir, "another cluster"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0"})
  void readsTheWaitNoteOfARelease(String version) throws Exception {
    Path data = dataDir(version + "-waiting.zip", "waiting", Program.CURRENT);
    try (ClusterInstance instance = InstanceFixture.start(data, TestPorts.some(1).get(0))) {
      instance.ready().get(1, TimeUnit.MINUTES);
      try (Client client = instance.newClient()) {
        assertThat(client.kv().get(KeyRange.prefix(WaitNote.prefix("inner"))).join().kvs())
            .extracting(note -> WaitNote.decode(note.value()).orElseThrow())
            .containsExactly(new WaitNote(List.of("outer"), 0));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stopped", "killed", "snapshot.db"})
  void onlyALaterProgramOpensARaisedDirectory(String name) throws IOException {
    ServerConfig config =
        ServerConfig.singleMember(dataDir(Fixture.RAISED, name, LaterMember.PROGRAM));
    assertThatThrownBy(() -> EmbeddedServer.start(config)).hasMessageContaining(TOO_OLD);
    try (LaterMember member = LaterMember.start(config)) {
      Fixture.assertServed(member.url());
    }
  }

  @Test
  void refusesARaisedSnapshotFile() {
    assertThatThrownBy(() -> dataDir(Fixture.RAISED, "snapshot.db", Program.CURRENT))
        .hasMessageContaining(TOO_OLD);
    assertThat(dir.resolve("restored")).doesNotExist();
  }

  /** Returns a directory of a fixture, or one that {@code program} restores from its snapshot. */
  private Path dataDir(String fixture, String name, Program program) throws IOException {
    Path found = Fixture.unpack(fixture, dir).resolve(name);
    if (!name.endsWith(".db")) {
      return found;
    }
    Disk disk = new FileDisk();
    Path restored = dir.resolve("restored");
    InitialCluster alone =
        InitialCluster.of("default", Map.of("default", List.of("http://127.0.0.1:1")), "");
    try (SnapshotFile file = SnapshotFile.open(disk, found, true)) {
      DataDirectory.restore(disk, restored, alone, engine -> Import.run(file, engine, 0, program));
    }
    return restored;
  }
}
