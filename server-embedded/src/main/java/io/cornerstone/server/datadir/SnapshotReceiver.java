package io.cornerstone.server.datadir;

import com.google.protobuf.ByteString;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.snapshot.IncomingFile;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives snapshots from the leader. Each is written to a file, verified, and restored into a
 * second store beside the one in use. Only a complete and durable store is offered to consensus,
 * which decides whether it replaces the one in use. All file work runs on the snapshot thread.
 */
public final class SnapshotReceiver {
  private static final ServerLog log = ServerLog.of(SnapshotReceiver.class);

  private final DataDirectory directory;
  private final SerialExecutor executor;
  private final Supplier<Applier> current;
  private final MemoryBudget memory;
  private final Function<ReceivedSnapshot, CompletableFuture<Void>> consensus;
  private final StoreMeter meter;
  private final Clock clock;
  private long arrivals; // Snapshot thread only.

  /**
   * @param executor the snapshot thread
   * @param current the state of this member; older snapshots are not restored
   * @param consensus accepts or refuses a snapshot; its future completes after the decision
   */
  public SnapshotReceiver(
      DataDirectory directory,
      SerialExecutor executor,
      Supplier<Applier> current,
      MemoryBudget memory,
      Function<ReceivedSnapshot, CompletableFuture<Void>> consensus,
      StoreMeter meter,
      Clock clock) {
    this.directory = directory;
    this.executor = executor;
    this.current = current;
    this.memory = memory;
    this.consensus = consensus;
    this.meter = meter;
    this.clock = clock;
  }

  /** A snapshot begins to arrive. Any thread. */
  public IncomingSnapshot begin(long from, long term, SnapshotMeta meta) {
    return new Arriving(from, term, meta);
  }

  /** Closes a store that is not in use, and deletes its files. Any thread. */
  private void discard(StateMachine stateMachine) {
    stateMachine.engine().abort();
    executor.execute(() -> {
      try {
        directory.stores().delete(stateMachine.directory());
      } catch (IOException e) {
        // The files take space until the next start, which deletes them.
        log.warn("old store could not be deleted: {}", stateMachine.directory(), e);
      }
    });
  }

  /** A step of work on the snapshot thread. */
  private interface Step<T> {
    T run() throws IOException;
  }

  private <T> CompletableFuture<T> onExecutor(Step<T> step) {
    final CompletableFuture<T> result = new CompletableFuture<>();
    executor.execute(() -> {
      try {
        result.complete(step.run());
      } catch (IOException | RuntimeException e) {
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  /** One snapshot; its file belongs to the snapshot thread. */
  private final class Arriving implements IncomingSnapshot {
    private final long from;
    private final long term;
    private final SnapshotMeta meta;
    private @Nullable IncomingFile file;

    Arriving(long from, long term, SnapshotMeta meta) {
      this.from = from;
      this.term = term;
      this.meta = meta;
    }

    @Override
    public CompletableFuture<Long> chunk(ByteString data) {
      return onExecutor(() -> {
        opened().append(data);
        return opened().size();
      });
    }

    @Override
    public CompletableFuture<Void> finish(ByteString digest) {
      return onExecutor(() -> receive(digest)).thenCompose(consensus);
    }

    @Override
    public void abort() {
      executor.execute(() -> {
        try {
          close();
        } catch (IOException e) {
          log.warn("unfinished snapshot could not be deleted", e);
        }
      });
    }

    private IncomingFile opened() throws IOException {
      IncomingFile opened = file;
      if (opened == null) {
        opened = directory.createIncomingFile(++arrivals);
        file = opened;
      }
      return opened;
    }

    private ReceivedSnapshot receive(ByteString digest) throws IOException {
      try {
        opened().verify(digest);
        if (meta.last().index() <= current.get().applied().index()) {
          return received(null); // Consensus answers that this member has all of it.
        }
        try (InputStream content = opened().read()) {
          final long before = clock.monotonicNanos();
          final StateMachine restored = restore(content);
          meter.snapshotStored(clock.monotonicNanos() - before);
          return received(restored);
        }
      } finally {
        close();
      }
    }

    private ReceivedSnapshot received(@Nullable StateMachine stateMachine) {
      return new ReceivedSnapshot(from, term, meta, stateMachine, SnapshotReceiver.this::discard);
    }

    private StateMachine restore(InputStream content) throws IOException {
      // The new index may need its whole share. Otherwise it is built when the old one has gone.
      final boolean isIndexed = current.get().indexBytes() <= memory.totalBytes() / 8;
      final StateMachine restored =
          directory.stores().restore(meta.last().index(), content, isIndexed);
      if (!restored.engine().committed().equals(meta.last())) {
        discard(restored);
        throw new IOException(
            "snapshot at index "
                + meta.last().index()
                + " holds the state of index "
                + restored.engine().committed().index());
      }
      return restored;
    }

    private void close() throws IOException {
      final IncomingFile opened = file;
      file = null;
      if (opened != null) {
        opened.close();
      }
    }
  }
}
