package io.cornerstone.server.instance;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.RevisionRaise;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Finds what a new cluster starts from. One thread calls it; files are read on another. */
final class OriginSearch {
  private static final ServerLog log = ServerLog.of(OriginSearch.class);
  private static final int NAMES_MAX = 8;

  private final Optional<SnapshotFolder> snapshots;
  private final Clock clock;
  private final Executor reader;
  private @Nullable CompletableFuture<Optional<String>> search;
  private String lastFailure = ""; // Used by the reader.

  OriginSearch(Optional<SnapshotFolder> snapshots, Clock clock, Executor reader) {
    this.snapshots = snapshots;
    this.clock = clock;
    this.reader = reader;
  }

  /** Returns a revision above those of all earlier clusters. */
  long revision() {
    return RevisionRaise.at(clock.wallMillis());
  }

  /** Returns empty until the folder has been read, if that is needed. */
  Optional<Origin> poll() {
    final Optional<SnapshotFolder> folder = snapshots.filter(SnapshotFolder::isRestored);
    if (folder.isEmpty()) {
      return Optional.of(new Origin(revision(), ""));
    }
    final CompletableFuture<Optional<String>> begun = search;
    if (begun == null) {
      search = CompletableFuture.supplyAsync(() -> newest(folder.get()), reader);
    } else if (begun.isDone()) {
      search = null;
      return Waiting.join(begun).map(name -> new Origin(revision(), name));
    }
    return Optional.empty();
  }

  /** Returns the name of the file, "" to start empty, or nothing if the folder cannot be used. */
  private Optional<String> newest(SnapshotFolder folder) {
    try {
      return Optional.of(folder.newestIntact().orElse(""));
    } catch (IOException e) {
      if (!e.toString().equals(lastFailure)) {
        lastFailure = e.toString();
        log.error("cannot form a cluster from {}: {}", folder.path(), e.getMessage());
      }
      return Optional.empty();
    }
  }

  /** Tells the operator what a founder starts from, if there are snapshot files. */
  void announce(Origin origin) {
    if (!origin.snapshot().isEmpty()) {
      log.info("the new cluster starts from a snapshot file: file={}", origin.snapshot());
    }
    snapshots
        .filter(folder -> folder.isRestored() && !origin.equals(Origin.NONE))
        .ifPresent(folder -> reader.execute(() -> warnOfUnused(folder, origin)));
  }

  private void warnOfUnused(SnapshotFolder folder, Origin origin) {
    if (origin.snapshot().isEmpty()) {
      warnOfPredecessors(folder);
    }
    warnOfIgnored(folder);
  }

  private void warnOfIgnored(SnapshotFolder folder) {
    try {
      final List<String> files = folder.ignored();
      if (!files.isEmpty()) {
        log.warn(
            "the new cluster ignores {}{} in {} because of their names; to start from one, stop all"
                + " instances, rename it to {}, move the newer files away, and start all instances empty",
            files.subList(0, Math.min(NAMES_MAX, files.size())),
            files.size() > NAMES_MAX ? " and more" : "",
            folder.path(),
            folder.name(0, clock.wallMillis()));
      }
    } catch (IOException e) {
      log.warn("cannot read {}: {}", folder.path(), e.getMessage());
    }
  }

  private static void warnOfPredecessors(SnapshotFolder folder) {
    try {
      final List<String> files = folder.predecessors();
      if (!files.isEmpty()) {
        log.warn(
            "the new cluster starts empty, because the instance that formed it lacks the snapshot"
                + " files or does not restore; to start from them, share the folder among all"
                + " instances, move the newer files away, and start all instances empty: newest={}",
            folder.path().resolve(files.get(0)));
      }
    } catch (IOException e) {
      log.warn("cannot read {}: {}", folder.path(), e.getMessage());
    }
  }
}
