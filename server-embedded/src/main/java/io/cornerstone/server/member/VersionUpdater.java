package io.cornerstone.server.member;

import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.datadir.VersionMark;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.request.OpenCalls;
import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.version.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/**
 * Marks the data directory before it holds state of a later version. A failed write stops the
 * member.
 */
final class VersionUpdater {
  private static final ServerLog log = ServerLog.of(VersionUpdater.class);

  private final KnownVersions known;
  private final VersionMark mark;
  private final SerialExecutor snapshotThread;
  private final OpenCalls calls;
  private int applied = Program.FIRST; // Apply thread only.

  VersionUpdater(
      KnownVersions known,
      VersionMark mark,
      SerialExecutor snapshotThread,
      OpenCalls calls,
      FailStop failStop) {
    this.known = known;
    this.mark = mark;
    this.snapshotThread = failStop.guard(snapshotThread);
    this.calls = calls;
  }

  KnownVersions known() {
    return known;
  }

  /**
   * Brings the applied cluster version into effect. Apply thread, before the store's next
   * checkpoint.
   */
  void update(Applier applier) {
    final int version = applier.clusterVersion();
    if (version > applied) {
      write(version);
      if (version > known.program().version()) {
        throw new IllegalStateException(known.program().tooOldFor("the cluster", version));
      }
      applied = version;
      known.clusterHas(version);
      log.info("cluster has a raised version: version={}", version);
    }
  }

  /** Marks the directory before a snapshot that begins to arrive becomes a store. Any thread. */
  void snapshotArrives() {
    final int version = known.cluster(); // The sender has reported its version with the call.
    if (version > Program.FIRST) {
      snapshotThread.execute(() -> write(version));
    }
  }

  /** Marks the directory if the program has this version, and returns its version. Any thread. */
  CompletableFuture<Integer> markIfSupported(int version) {
    final int own = known.program().version();
    if (version <= Program.FIRST || version > own) {
      return CompletableFuture.completedFuture(own);
    }
    final CompletableFuture<Integer> result = calls.begin();
    if (!result.isDone()) {
      snapshotThread.execute(() -> {
        write(version);
        result.complete(own);
      });
    }
    return result;
  }

  private void write(int version) {
    try {
      mark.raise(version);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
