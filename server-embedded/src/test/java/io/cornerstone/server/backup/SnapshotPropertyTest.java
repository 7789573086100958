package io.cornerstone.server.backup;

import static io.cornerstone.server.mvcc.Ranges.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.Ranges;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.store.SegmentEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports random histories to snapshot files and imports them again. */
class SnapshotPropertyTest {
  private static final int RUNS = 60;
  private static final FileDisk DISK = new FileDisk();

  @TempDir private Path temp;

  @Test
  void importRestoresClientVisibleState() throws Exception {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + RUNS; seed++) {
      Random random = new Random(seed);
      HeapEngine engine = new HeapEngine();
      History history = new History(engine, random);
      history.run(random.nextInt(300));
      Path file = save(engine);
      Applier restored = restore(file, new HeapEngine(), 0);
      assertThat(History.visible(restored))
          .as("seed %d", seed)
          .isEqualTo(History.visible(history.applier()));
      assertThat(restored.members()).isEmpty();
    }
  }

  @Test
  void segmentEngineAndHeapEngineExportTheSameContent() throws Exception {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 8; seed++) {
      HeapEngine heap = new HeapEngine();
      new History(heap, new Random(seed)).run(200);
      Path directory = temp.resolve("store-" + seed);
      SegmentEngine disk = SegmentEngine.open(DISK, directory, SegmentEngine.Options.DEFAULT);
      try (disk) {
        new History(disk, new Random(seed)).run(200);
        Applier one = restore(save(heap), new HeapEngine(), 0);
        Applier other = restore(save(disk), new HeapEngine(), 0);
        assertThat(History.visible(one)).as("seed %d", seed).isEqualTo(History.visible(other));
      }
    }
  }

  @Test
  void bumpedRevisionCompactsOldRevisions() throws Exception {
    HeapEngine engine = new HeapEngine();
    History history = new History(engine, new Random(TestSeeds.vary(11)));
    history.run(150);
    long revision = history.applier().store().currentRevision();
    HeapEngine target = new HeapEngine();
    Applier restored = restore(save(engine), target, 1_000);
    assertThat(restored.store().currentRevision()).isEqualTo(revision + 1_000);
    assertThat(restored.store().compactRevision()).isEqualTo(revision + 1_000);
    assertThat(History.present(restored)).isEqualTo(History.present(history.applier()));
    assertThatThrownBy(() -> restored.store().history(revision, revision, 10, event -> {}))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.error()).isEqualTo(EtcdError.COMPACTED));
    assertThat(restored.store().history(revision + 1_000, Long.MAX_VALUE, 10, event -> {}))
        .isEqualTo(revision + 1_000);
    // Exporting and importing the result again changes nothing.
    target.commit(new LogPosition(1, 1));
    Applier again = restore(save(target), new HeapEngine(), 0);
    assertThat(History.visible(again)).isEqualTo(History.visible(restored));
  }

  /** Expected hashes were recorded from etcd 3.6.14 after the same writes and restore. */
  @Test
  void hashesAfterABumpedRevisionMatchEtcd() throws Exception {
    HeapEngine engine = new HeapEngine();
    MvccStore store = MvccStore.open(engine);
    put(store, "a", "1");
    put(store, "b", "2");
    put(store, "a", "3");
    MvccStore.WriteTxn delete = store.write();
    delete.delete(bytes("b"), ByteString.EMPTY);
    delete.commit();
    put(store, "c", "");
    assertThat(store.keys()).isEqualTo(2);
    engine.commit(new LogPosition(1, 1));
    HeapEngine target = new HeapEngine();
    MvccStore restored = restore(save(engine), target, 1_000).store();
    assertThat(Integer.toUnsignedLong(restored.hash(0).hash())).isEqualTo(2_454_202_031L);
    put(restored, "x", "y");
    assertThat(Integer.toUnsignedLong(restored.hash(0).hash())).isEqualTo(3_741_075_325L);
    assertThat(restored.range(Ranges.everything().build()).count()).isEqualTo(3);
    assertThat(restored.keys()).isEqualTo(4); // Includes the marker entry at the bumped revision.
    target.commit(new LogPosition(1, 2));
    MvccStore again = restore(save(target), new HeapEngine(), 0).store();
    assertThat(again.hash(0)).isEqualTo(restored.hash(0));
  }

  /** Otherwise a signed token from before a change of the password would administer again. */
  @Test
  void administratorsLogInAgainAfterARestore() throws Exception {
    HeapEngine engine = new HeapEngine();
    Applier applier = Applier.open(engine);
    apply(applier, CommandKind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName("root"));
    apply(
        applier,
        CommandKind.AUTH_USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    apply(applier, CommandKind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
    long old = applier.access().revision();
    apply(
        applier,
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("root"));
    applier.commit();
    AccessState restored = restore(save(engine), new HeapEngine(), 0).access();
    assertThat(restored.isEnabled()).isTrue();
    restored.checkRoot(new Identity("root", old + 1));
    assertThatThrownBy(() -> restored.checkRoot(new Identity("root", old)))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> assertThat(e.error()).isEqualTo(EtcdError.AUTH_OLD_REVISION));
  }

  private static void apply(Applier applier, CommandKind kind, Message.Builder request) {
    LogPosition next = new LogPosition(1, applier.applied().index() + 1);
    Command command = new Command(1, kind, Identity.SERVER, request.build().toByteString());
    assertThat(applier.apply(next, command).error()).isNull();
  }

  private static void put(MvccStore store, String key, String value) {
    MvccStore.WriteTxn txn = store.write();
    txn.set(bytes(key), bytes(value), 0);
    txn.commit();
  }

  @Test
  void digestDetectsAFlippedBit() throws Exception {
    HeapEngine engine = new HeapEngine();
    new History(engine, new Random(TestSeeds.vary(4))).run(100);
    Path file = save(engine);
    byte[] content = Files.readAllBytes(file);
    Random random = new Random(TestSeeds.vary(1));
    for (int i = 0; i < 50; i++) {
      byte[] damaged = content.clone();
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, damaged);
      assertThatThrownBy(() -> SnapshotFile.open(DISK, file, true))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("does not match its digest");
    }
  }

  @Test
  void fileWithoutDigestNeedsSkippedHashCheck() throws Exception {
    HeapEngine engine = new HeapEngine();
    History history = new History(engine, new Random(TestSeeds.vary(6)));
    history.run(100);
    Path file = temp.resolve("copy.db");
    Files.write(file, database(engine));
    assertThatThrownBy(() -> SnapshotFile.open(DISK, file, true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("has no digest at its end");
    try (SnapshotFile snapshot = SnapshotFile.open(DISK, file, false)) {
      assertThat(snapshot.status().revision())
          .isEqualTo(history.applier().store().currentRevision());
    }
  }

  private Path save(Engine engine) throws Exception {
    byte[] database = database(engine);
    Path file = temp.resolve("snapshot.db");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(database);
    out.write(MessageDigest.getInstance("SHA-256").digest(database));
    Files.write(file, out.toByteArray());
    return file;
  }

  private static byte[] database(Engine engine) throws IOException {
    try (Engine.View view = engine.view()) {
      SnapshotContent content = new SnapshotContent(view);
      while (content.measure()) {
        // Repeat until the layout is known.
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      for (var piece = content.next(); !piece.isEmpty(); piece = content.next()) {
        piece.writeTo(out);
      }
      assertThat((long) out.size()).isEqualTo(content.sizeBytes());
      return out.toByteArray();
    }
  }

  private static Applier restore(Path file, Engine target, long bump) throws IOException {
    try (SnapshotFile snapshot = SnapshotFile.open(DISK, file, true)) {
      Import.run(snapshot, target, bump);
    }
    target.commit(LogPosition.ZERO);
    return Applier.open(target);
  }
}
