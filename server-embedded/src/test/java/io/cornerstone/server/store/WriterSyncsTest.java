package io.cornerstone.server.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.Engine.Change;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The writer never waits for a sync: another thread syncs the store when it is due. */
final class WriterSyncsTest {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final String VALUE = "v".repeat(1 << 20);

  private final SimDisk disk = new SimDisk();
  private final SegmentEngine engine =
      SegmentEngine.open(
          disk, Path.of("/store"), SegmentEngine.Options.DEFAULT.withSegmentBytes(SEGMENT_BYTES));
  private final List<Change> written = new ArrayList<>();
  private long index;
  private boolean isWriter;
  private int writerSyncs;

  WriterSyncsTest() throws IOException {
    disk.faults()
        .setHook((kind, path) -> {
          boolean isSync = kind == SimFaults.Kind.SYNC || kind == SimFaults.Kind.SYNC_DIRECTORY;
          writerSyncs += isWriter && isSync ? 1 : 0;
        });
  }

  private void commit() {
    isWriter = true;
    engine.commit(new LogPosition(1, ++index));
    isWriter = false;
    if (engine.isSyncDue()) {
      engine.sync();
    }
  }

  private void fillSegments() {
    for (int i = 0; i < 40; i++) {
      Change change = StoreModel.put(written.size() + 1L, 0, VALUE);
      engine.append(change.revision(), change.tombstone(), change.kv());
      written.add(change);
      commit();
    }
  }

  private void killMost() {
    for (int i = 0; i < 32; i++) {
      if (i % 3 != 0) {
        engine.markDead(written.get(i).revision());
      }
    }
    commit();
    engine.sync();
    commit();
    engine.sync();
  }

  @Test
  void endingASegmentCostsTheWriterNoSync() {
    fillSegments();
    assertThat(disk.files()).hasSize(3);
    assertThat(writerSyncs).isZero();
  }

  @Test
  void rewritingCostsTheWriterNoSync() {
    fillSegments();
    killMost();
    for (int i = 0; i < 60; i++) {
      commit();
    }
    assertThat(engine.sizeBytes()).isLessThan(30L << 20);
    assertThat(writerSyncs).isZero();
  }

  /** Two segments that are not sealed are the most, however long the disk takes. */
  @Test
  void aSegmentGoesOnWhileTheOneBeforeItIsNotSealed() throws IOException {
    for (int i = 0; i < 60; i++) {
      Change change = StoreModel.put(written.size() + 1L, 0, VALUE);
      engine.append(change.revision(), change.tombstone(), change.kv());
      written.add(change);
      engine.commit(new LogPosition(1, ++index));
    }
    assertThat(disk.files()).hasSize(2);
    assertThat(engine.isSyncOverdue()).isTrue();
    SegmentEngine left =
        SegmentEngine.open(disk.kill(), Path.of("/store"), SegmentEngine.Options.DEFAULT);
    assertThat(left.committed().index()).as("the end of the first segment").isEqualTo(16);
    engine.sync();
    assertThat(engine.isSyncOverdue()).isFalse();
    commit();
    assertThat(disk.files()).hasSize(3);
  }

  /** Each segment begins with a copy of the small maps, which a million leases make large. */
  @Test
  void aSegmentThatBeginsLargeIsNotOverdue() throws IOException {
    SegmentEngine.Options options = SegmentEngine.Options.DEFAULT.withSegmentBytes(10_000);
    SegmentEngine other = SegmentEngine.open(disk, Path.of("/other"), options);
    other.putState("lease", ByteString.copyFromUtf8("a"), ByteString.copyFrom(new byte[20_000]));
    other.commit(new LogPosition(1, 1));
    assertThat(disk.list(Path.of("/other"))).hasSize(2);
    assertThat(other.isSyncOverdue()).isFalse();
    for (int i = 2; i <= 7; i++) {
      append(other, i);
      other.commit(new LogPosition(1, i));
    }
    assertThat(other.isSyncOverdue()).isTrue();
  }

  /** A snapshot may replace the store at any moment. */
  @Test
  void reportsTheEngineAsClosedIfItIsAbortedDuringASync() throws IOException {
    for (int nth = 1; nth <= 5; nth++) { // Body, footer, directory, next segment, directory.
      SimDisk other = new SimDisk();
      SegmentEngine.Options options = SegmentEngine.Options.DEFAULT.withSegmentBytes(10_000);
      SegmentEngine aborted = SegmentEngine.open(other, Path.of("/other"), options);
      for (int i = 1; i <= 4; i++) {
        append(aborted, i);
        aborted.commit(new LogPosition(1, i));
      }
      int[] left = {nth};
      other
          .faults()
          .setHook((kind, path) -> {
            if (kind.toString().startsWith("SYNC") && --left[0] == 0) {
              aborted.abort();
              other.delete(Path.of("/other"));
            }
          });
      assertThatThrownBy(aborted::sync).isInstanceOf(Engine.ClosedEngineException.class);
    }
  }

  /** The system reports a failed sync once; a later one of the same file seems to succeed. */
  @Test
  void aSyncOfANewFileThatFailedElsewhereEndsTheRewrite() {
    fillSegments();
    killMost();
    final boolean[] hasFailed = new boolean[1];
    disk.faults()
        .setHook((kind, path) -> {
          if (kind == SimFaults.Kind.SYNC && path.toString().endsWith(".tmp") && !hasFailed[0]) {
            hasFailed[0] = true;
            throw new IOException("simulated");
          }
        });
    for (int i = 0; i < 60; i++) {
      commit();
    }
    assertThat(hasFailed[0]).isTrue();
    assertThat(disk.files()).allMatch(path -> path.toString().endsWith("-00000000.seg"));
    assertThat(engine.get(written.get(0).revision())).isEqualTo(written.get(0));
  }

  /** A segment whose sync failed must never be called whole. */
  @Test
  void aFullSegmentWhoseSyncFailedIsNotSealed() throws IOException {
    Path path = Path.of("/other");
    SegmentEngine.Options options = SegmentEngine.Options.DEFAULT.withSegmentBytes(10_000);
    SegmentEngine other = SegmentEngine.open(disk, path, options);
    for (int i = 1; i <= 3; i++) {
      append(other, i);
      other.commit(new LogPosition(1, i));
    }
    assertThat(disk.list(path)).hasSize(2);
    disk.faults().fail(SimFaults.Kind.SYNC, 1);
    assertThatThrownBy(other::sync).isInstanceOf(UncheckedIOException.class);
    assertThatThrownBy(other::sync).hasMessageContaining("stopped after");
    assertThatThrownBy(() -> other.commit(new LogPosition(1, 4)))
        .isInstanceOf(UncheckedIOException.class);
    other.abort();
    SegmentEngine again =
        SegmentEngine.open(disk.crash(new Random(TestSeeds.vary(1))), path, options);
    assertThat(again.committed().index()).isLessThan(3);
  }

  private static void append(SegmentEngine engine, long main) {
    Change change = StoreModel.put(main, 0, "v".repeat(4_000));
    engine.append(change.revision(), change.tombstone(), change.kv());
  }
}
