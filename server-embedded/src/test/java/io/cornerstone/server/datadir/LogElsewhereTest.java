package io.cornerstone.server.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log in a directory of its own, beside one that a restore has put into the data directory. */
class LogElsewhereTest {
  private static final Path DATA = Path.of("/data");
  private static final Path INSIDE = DATA.resolve("member/wal");
  private static final Path ELSEWHERE = Path.of("/log");
  private static final String REMEDY = "move its files to " + ELSEWHERE;
  private static final InitialCluster FOUNDING =
      InitialCluster.of("a", Map.of("a", List.of("http://a:1")), "token");

  private final SimDisk disk = new SimDisk();

  @Test
  void theOldLogIsNotReplayedOnRestoredData() throws IOException {
    startAndWrite(ELSEWHERE, 1);
    startAndWrite(ELSEWHERE, 2);
    disk.delete(DATA);
    restore(DATA);

    assertThatThrownBy(() -> startAndWrite(ELSEWHERE, 3)).hasMessageContaining(REMEDY);

    disk.delete(ELSEWHERE);
    disk.rename(INSIDE, ELSEWHERE);
    assertThat(startAndWrite(ELSEWHERE, 2)).isEmpty();
  }

  @Test
  void anEmptyDirectoryDoesNotReplaceRestoredData() throws IOException {
    restore(DATA);

    assertThatThrownBy(() -> startAndWrite(ELSEWHERE, 1)).hasMessageContaining(REMEDY);
  }

  @Test
  void anEmptyDirectoryDoesNotReplaceWritesThatAreOnlyInTheLog() throws IOException {
    startAndWrite(INSIDE, 1);

    assertThatThrownBy(() -> startAndWrite(ELSEWHERE, 1)).hasMessageContaining(REMEDY);
  }

  @Test
  void theRestoredLogMayBeCopied() throws IOException {
    Path twin = Path.of("/twin");
    restore(DATA);
    restore(twin);
    disk.rename(twin.resolve("member/wal"), ELSEWHERE);

    assertThat(startAndWrite(ELSEWHERE, 2)).isEmpty();
  }

  @Test
  void theDirectoryMayBeTheUsualOne() throws IOException {
    restore(DATA);
    startAndWrite(INSIDE, 2);

    assertThat(startAndWrite(INSIDE, 3)).hasSize(1);
  }

  @Test
  void aRestoredStoreWithoutKeysIsNotTakenForUnused() throws IOException {
    restore(DATA);
    disk.delete(INSIDE);

    assertThatThrownBy(() -> startAndWrite(ELSEWHERE, 1)).hasMessageContaining("damaged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/log", "/empty", "/data/log", "/data/member/wal"})
  void aRestoreWritesItsLogWhereTheMemberExpectsIt(String log) throws IOException {
    disk.createDirectories(Path.of("/empty/lost+found"));
    RestoredDirectory.create(disk, DATA, Path.of(log), FOUNDING, engine -> {});

    assertThat(startAndWrite(Path.of(log), 2)).isEmpty();
    assertThat(startAndWrite(Path.of(log), 3)).hasSize(1);
  }

  @Test
  void aRestoreRefusesADirectoryWithALogAndChangesNothing() throws IOException {
    startAndWrite(ELSEWHERE, 1);
    Path other = Path.of("/other");

    assertThatThrownBy(() -> RestoredDirectory.create(disk, other, ELSEWHERE, FOUNDING, any -> {}))
        .hasMessageContaining("already has a log");

    assertThat(disk.exists(other)).isFalse();
    assertThat(startAndWrite(ELSEWHERE, 2)).hasSize(1);
  }

  @Test
  void aRestoreThatFailsInItsLastStepLeavesNoLog() throws IOException {
    disk.faults()
        .setHook((kind, path) -> {
          if (kind == SimFaults.Kind.RENAME && path.endsWith("member")) {
            throw new IOException("on purpose");
          }
        });

    assertThatThrownBy(() -> RestoredDirectory.create(disk, DATA, ELSEWHERE, FOUNDING, any -> {}))
        .hasMessage("on purpose");

    assertThat(disk.list(Path.of("/"))).isEmpty();
  }

  @Test
  void aMemberThatWasRestoredWithItsLogElsewhereDoesNotStartWithoutIt() throws IOException {
    ByteString user = ByteString.copyFromUtf8("root");
    RestoredDirectory.create(
        disk, DATA, ELSEWHERE, FOUNDING, engine -> engine.putState("users", user, user));

    assertThatThrownBy(() -> startAndWrite(INSIDE, 1)).hasMessageContaining("set --wal-dir");
  }

  /** The store has no key, like one that has only users. */
  private void restore(Path dataDir) throws IOException {
    ByteString user = ByteString.copyFromUtf8("root");
    DataDirectory.restore(disk, dataDir, FOUNDING, engine -> engine.putState("users", user, user));
  }

  /** Logs an entry that the store does not get. Returns the entries that the start has found. */
  private List<Entry> startAndWrite(Path log, long index) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, log, FileSizes.DEFAULT)) {
      if (directory.isFresh()) {
        directory.create(FOUNDING);
      }
      DataDirectory.Opened opened = directory.open();
      Entry entry = new Entry(1, index, Entry.Type.COMMAND, ByteString.EMPTY);
      opened.wal().append(new HardState(1, 1, index), List.of(entry));
      opened.wal().sync();
      opened.wal().close();
      opened.stateMachine().engine().close();
      return opened.restored().tail();
    }
  }
}
