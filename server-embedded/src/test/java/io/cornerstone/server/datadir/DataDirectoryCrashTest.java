package io.cornerstone.server.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.replica.StateSnapshot;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.version.Program;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes between any two changes of the disk while a data directory is made or replaced. */
class DataDirectoryCrashTest {
  private static final Path DATA = Path.of("/data");
  private static final long RAISED = 5_000_000;
  private static final InitialCluster FOUNDING =
      InitialCluster.of(
          "a", Map.of("a", List.of("http://a:1"), "b", List.of("http://b:1")), "token");
  private static final FileSizes SIZES =
      new FileSizes(FileSizes.DEFAULT.log(), SegmentEngine.Options.DEFAULT.withSegmentBytes(300));
  private static final Set<SimFaults.Kind> CHANGES_OF_NAMES =
      EnumSet.of(
          SimFaults.Kind.CREATE,
          SimFaults.Kind.RENAME,
          SimFaults.Kind.DELETE,
          SimFaults.Kind.SYNC_DIRECTORY);

  @Test
  void creationIsWholeOrNotBegun() throws IOException {
    final long changes = changesOf(disk -> create(disk));
    assertThat(changes).isGreaterThan(10);
    for (int allowed = 0; allowed < changes; allowed++) {
      final SimDisk broken = new SimDisk();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> create(broken))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      final SimDisk disk = broken.crash(new Random(TestSeeds.vary(allowed)));
      create(disk);
      openAndCheck(disk, 0);
    }
  }

  @Test
  void creationWithARaisedRevisionIsWholeOrNotBegun() throws IOException {
    final long changes = changesOf(disk -> createRaised(disk));
    for (int allowed = 0; allowed < changes; allowed++) {
      final SimDisk broken = new SimDisk();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> createRaised(broken))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      final SimDisk disk = broken.crash(new Random(TestSeeds.vary(allowed)));
      createRaised(disk);
      openAndCheck(disk.kill(), 1);
      assertThat(open(disk).stateMachine().applier().store().currentRevision()).isEqualTo(RAISED);
    }
  }

  /** Such a store is at the same position as one that a restore has made. */
  @Test
  void aFirstStoreWithKeysButWithoutItsLogIsRefused() throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, 1);
    disk.delete(DATA.resolve("member/wal"));
    assertThatThrownBy(() -> createRaised(disk)).hasMessageContaining("damaged");
  }

  @Test
  void aSnapshotReplacesTheStoreOrDoesNot() throws IOException {
    final byte[] snapshot = snapshotAt(20);
    final SimDisk before = new SimDisk();
    create(before);
    write(before, 5);
    final long changes = changesOf(disk -> install(disk, snapshot), before.kill());
    for (int allowed = 0; allowed < changes; allowed++) {
      final SimDisk broken = before.kill();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> install(broken, snapshot))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      final long applied = openAndCheck(broken.crash(new Random(TestSeeds.vary(allowed))), 5);
      assertThat(applied).isIn(5L, 20L);
      crashWhileOpening(broken.kill(), 5);
    }
    final SimDisk whole = before.kill();
    install(whole, snapshot);
    assertThat(openAndCheck(whole.crash(new Random(TestSeeds.vary(1))), 5)).isEqualTo(20);
  }

  /** The snapshot is older than the log's beginning: its store alone would be useless. */
  @Test
  void aRefusedSnapshotNeverTakesThePlaceOfTheStore() throws IOException {
    final byte[] snapshot = snapshotAt(20);
    final SimDisk before = new SimDisk();
    create(before);
    write(before, 30);
    cutLog(before, 25);
    final long changes = changesOf(disk -> refuse(disk, snapshot), before.kill());
    for (int allowed = 0; allowed < changes; allowed++) {
      final SimDisk broken = before.kill();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> refuse(broken, snapshot))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      assertThat(openAndCheck(broken.kill(), 30)).isEqualTo(30);
      assertThat(openAndCheck(broken.crash(new Random(TestSeeds.vary(allowed))), 30)).isEqualTo(30);
      crashWhileOpening(broken.kill(), 30);
    }
  }

  @Test
  void aLeftoverDoesNotKeepTheNextSnapshotOut() throws IOException {
    final byte[] snapshot = snapshotAt(20);
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, 5);
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      for (int i = 0; i < 2; i++) {
        directory.stores().restore(20, new ByteArrayInputStream(snapshot)).engine().abort();
      }
    }
    assertThat(openAndCheck(disk, 5)).isEqualTo(20);
    assertThat(disk.list(DATA.resolve("member/store"))).hasSize(1);
  }

  /** It has applied more than the member's own store, which would be given up for it. */
  @Test
  void aSnapshotThatMakesNoSenseLeavesNoStore() throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, 5);
    final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    try (Engine engine =
        SegmentEngine.open(new SimDisk(), Path.of("/other"), SegmentEngine.Options.DEFAULT)) {
      engine.putState("members", ByteString.copyFromUtf8("a"), ByteString.copyFromUtf8("?"));
      engine.commit(new LogPosition(1, 20));
      try (Engine.View view = engine.view()) {
        view.writeTo(snapshot);
      }
    }
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      final InputStream content = new ByteArrayInputStream(snapshot.toByteArray());
      assertThatThrownBy(() -> directory.stores().restore(20, content))
          .isInstanceOf(IllegalStateException.class);
    }
    assertThat(disk.list(DATA.resolve("member/store"))).hasSize(1);
    assertThat(openAndCheck(disk, 5)).isEqualTo(5);
  }

  @Test
  void whatIsAppliedIsCommittedAlsoIfTheLogDoesNotSaySo() throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, 5, 3);
    assertThat(open(disk).restored().hardState()).isEqualTo(new HardState(1, 1, 5));
  }

  @Test
  void aLogWithoutItsStoreIsRefused() throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    disk.delete(DATA.resolve("member/store"));
    assertThatThrownBy(() -> open(disk))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("damaged");
  }

  @Test
  void aStoreWithoutItsLogIsRefused() throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, 5);
    disk.delete(DATA.resolve("member/wal"));
    assertThatThrownBy(() -> create(disk))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("damaged");
  }

  /** The first mark is a new directory; a later one replaces the file in it. */
  @ParameterizedTest
  @ValueSource(ints = {Program.FIRST, 2})
  void aVersionMarkIsTheOldOrTheNewOne(int old) throws IOException {
    final SimDisk before = new SimDisk();
    create(before);
    write(before, 5);
    mark(before, old);
    final long changes = changesOf(disk -> mark(disk, old + 1), before.kill());
    final Set<Integer> seen = new HashSet<>();
    for (int allowed = 0; allowed < changes; allowed++) {
      final SimDisk broken = before.kill();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> mark(broken, old + 1))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      for (int seed = 0; seed < 4; seed++) {
        final Random random = new Random(TestSeeds.vary(100L * allowed + seed));
        final SimDisk disk = seed == 0 ? broken.kill() : broken.crash(random);
        seen.add(markedVersion(disk));
        assertThat(openAndCheck(disk, 5)).isEqualTo(5);
        mark(disk, old + 1);
        assertThat(markedVersion(disk.crash(random))).isEqualTo(old + 1);
      }
    }
    assertThat(seen).containsExactlyInAnyOrder(old, old + 1);
  }

  private static void mark(SimDisk disk, int version) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      directory.versionMark().raise(version);
    }
  }

  /** The version of the oldest program that may open the directory. */
  private static int markedVersion(SimDisk disk) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      for (int version = Program.FIRST; ; version++) {
        try {
          directory.versionMark().check(new Program(version, kind -> Program.FIRST), DATA);
          return version;
        } catch (IOException e) {
          assertThat(e).hasMessageContaining("run a newer program");
        }
      }
    }
  }

  /** Something done to a disk. */
  private interface Action {
    void run(SimDisk disk) throws IOException;
  }

  private static long changesOf(Action action) throws IOException {
    return changesOf(action, new SimDisk());
  }

  private static long changesOf(Action action, SimDisk disk) throws IOException {
    action.run(disk);
    return disk.faults().changes();
  }

  private static void create(SimDisk disk) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      if (directory.isFresh()) {
        directory.create(FOUNDING);
      }
    }
  }

  private static void createRaised(SimDisk disk) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      if (directory.isFresh()) {
        directory.fill(FOUNDING, engine -> RevisionRaise.write(engine, 0, RAISED));
      }
    }
  }

  private static DataDirectory.Opened open(SimDisk disk) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      return directory.open();
    }
  }

  /** Writes and applies entries up to {@code last}, as a member does. */
  private static void write(SimDisk disk, long last) throws IOException {
    write(disk, last, last);
  }

  private static void write(SimDisk disk, long last, long recordedCommit) throws IOException {
    final DataDirectory.Opened opened = open(disk);
    final List<Entry> entries = new ArrayList<>();
    for (long index = 1; index <= last; index++) {
      entries.add(entry(index));
    }
    opened.wal().append(new HardState(1, 1, recordedCommit), entries);
    opened.wal().sync();
    opened.wal().close();
    apply(opened.stateMachine(), entries);
    opened.stateMachine().engine().close();
  }

  private static void apply(StateMachine stateMachine, List<Entry> entries) {
    for (Entry entry : entries) {
      stateMachine.applier().apply(entry.position(), Command.decode(entry.data()));
    }
    stateMachine.applier().commit();
  }

  private static Entry entry(long index) {
    final PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k" + index))
            .setValue(ByteString.copyFromUtf8("v"))
            .build();
    return new Entry(
        1,
        index,
        Entry.Type.COMMAND,
        new Command(index, CommandKind.PUT, Identity.NONE, put.toByteString()).encode());
  }

  private static byte[] snapshotAt(long index) throws IOException {
    final SimDisk disk = new SimDisk();
    create(disk);
    write(disk, index);
    final DataDirectory.Opened opened = open(disk);
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (StateSnapshot snapshot = StateSnapshot.take(opened.stateMachine())) {
      snapshot.writeTo(bytes);
    }
    return bytes.toByteArray();
  }

  /** Takes a snapshot as the loops do: the store first, then the log, then the old store goes. */
  private static void install(SimDisk disk, byte[] snapshot) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      final DataDirectory.Opened opened = directory.open();
      final StateMachine next = directory.stores().restore(20, new ByteArrayInputStream(snapshot));
      final SnapshotMeta meta = new SnapshotMeta(next.engine().committed(), next.config());
      assertThat(meta.last()).isEqualTo(new LogPosition(1, 20));
      opened.wal().reset(meta, new HardState(1, 1, 20));
      opened.stateMachine().engine().abort();
      directory.stores().delete(opened.stateMachine().directory());
      opened.wal().close();
      next.engine().abort();
    }
  }

  private static void cutLog(SimDisk disk, long index) throws IOException {
    final DataDirectory.Opened opened = open(disk);
    opened.wal().compact(new SnapshotMeta(new LogPosition(1, index), opened.restored().config()));
    opened.wal().close();
    opened.stateMachine().engine().abort();
  }

  /** Makes a store from a snapshot and deletes it again, as consensus does not want it. */
  private static void refuse(SimDisk disk, byte[] snapshot) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, SIZES)) {
      final StateMachine refused =
          directory.stores().restore(20, new ByteArrayInputStream(snapshot));
      refused.engine().abort();
      directory.stores().delete(refused.directory());
    }
  }

  /** The power goes at any moment of the start that follows the end of a process. */
  private static void crashWhileOpening(SimDisk killed, long acknowledged) throws IOException {
    final Random random = new Random(TestSeeds.vary(acknowledged));
    final List<SimDisk> images = new ArrayList<>();
    killed
        .faults()
        .setHook((kind, path) -> {
          for (int i = 0; i < 2 && CHANGES_OF_NAMES.contains(kind); i++) {
            images.add(killed.crash(random));
          }
        });
    openAndCheck(killed, acknowledged);
    for (SimDisk image : images) {
      openAndCheck(image, acknowledged);
    }
  }

  /** Opens what a crash has left; a log and a store must be there that fit each other. */
  private static long openAndCheck(SimDisk disk, long acknowledged) throws IOException {
    final DataDirectory.Opened opened = open(disk);
    final LogPosition applied = opened.stateMachine().applier().applied();
    final LogPosition start = opened.restored().snapshot().last();
    final List<Entry> tail = opened.restored().tail();
    assertThat(opened.identity()).isEqualTo(FOUNDING.identity());
    assertThat(opened.stateMachine().applier().members()).isEqualTo(FOUNDING.members());
    assertThat(applied.index()).isGreaterThanOrEqualTo(start.index());
    assertThat(start.index() + tail.size()).isGreaterThanOrEqualTo(applied.index());
    apply(
        opened.stateMachine(),
        tail.stream().filter(entry -> entry.index() > applied.index()).toList());
    assertThat(opened.stateMachine().applier().applied().index())
        .isGreaterThanOrEqualTo(acknowledged);
    return opened.stateMachine().applier().applied().index();
  }
}
