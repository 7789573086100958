package io.cornerstone.server.instance;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.cornerstone.server.backup.SnapshotContent;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.raft.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Defragments the store of an instance's member, and writes snapshot files while it leads. */
public final class Housekeeping {
  private static final ServerLog log = ServerLog.of(Housekeeping.class);
  private static final Duration LOOK_PAUSE = Duration.ofMinutes(1);
  private static final long WASTE_BYTES_MAX = 64L << 20;
  private static final int FILES_KEPT = 5;

  private final Supplier<Optional<RunningMember>> member;
  private final Clock clock;
  private final SerialExecutor thread;

  public Housekeeping(
      Supplier<Optional<RunningMember>> member, Clock clock, SerialExecutor thread) {
    this.member = member;
    this.clock = clock;
    this.thread = thread;
  }

  /** Starts to defragment the store whenever much of it is unused. */
  public void defragment() {
    thread.schedule(LOOK_PAUSE, this::defragment);
    member
        .get()
        .filter(
            own -> isWasteful(own.storeBytes(), own.storeBytesInUse(), own.limits().quotaBytes()))
        .ifPresent(own -> own.defragment().exceptionally(failure -> failed("defragment", failure)));
  }

  static boolean isWasteful(long bytes, long bytesInUse, long quotaBytes) {
    final long wasteMax =
        quotaBytes > 0 ? Math.min(WASTE_BYTES_MAX, quotaBytes / 8) : WASTE_BYTES_MAX;
    return bytes - bytesInUse > Math.max(wasteMax, bytesInUse / 2);
  }

  /** Starts to write a file whenever the cluster's newest one is older than the interval. */
  public void writeSnapshots(SnapshotFolder folder, Duration interval) {
    final Duration pause = interval.compareTo(LOOK_PAUSE) < 0 ? interval : LOOK_PAUSE;
    final Optional<RunningMember> leader =
        member.get().filter(own -> own.raftStatus().role() == Role.LEADER);
    CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
    try {
      if (leader.isPresent() && isDue(folder, leader.get().clusterId(), interval)) {
        final long clusterId = leader.get().clusterId();
        written =
            leader.get().view().thenAcceptAsync(view -> write(view, folder, clusterId), thread);
      }
    } catch (IOException e) {
      written = CompletableFuture.failedFuture(e);
    }
    var _ =
        written
            .exceptionally(failure -> failed("write a snapshot file to " + folder.path(), failure))
            .thenRun(() -> thread.schedule(pause, () -> writeSnapshots(folder, interval)));
  }

  /** Files from the future, written by a wrong clock, do not count. */
  private boolean isDue(SnapshotFolder folder, long clusterId, Duration interval)
      throws IOException {
    final String from = folder.name(clusterId, clock.wallMillis() - interval.toMillis());
    final String until = folder.name(clusterId, clock.wallMillis() + interval.toMillis());
    return folder.filesOf(clusterId, "").stream()
        .filter(folder.predecessors()::contains) // A new cluster name needs a file at once.
        .noneMatch(name -> name.compareTo(from) > 0 && name.compareTo(until) < 0);
  }

  /** Deletes only files of this cluster: those of another may be the last copy of its data. */
  private void write(Engine.View view, SnapshotFolder folder, long clusterId) {
    final Disk disk = folder.disk();
    final Path path = folder.path();
    final String name = folder.name(clusterId, clock.wallMillis());
    final Path unfinished = path.resolve(name + SnapshotFolder.UNFINISHED);
    try (view) {
      disk.createDirectories(path);
      for (String other : folder.filesOf(clusterId, SnapshotFolder.UNFINISHED)) {
        disk.delete(path.resolve(other));
      }
      try (DiskFile file = disk.create(unfinished)) {
        copy(new SnapshotContent(view), file);
      } catch (IOException e) {
        disk.delete(unfinished); // It may take the room that a member on this disk waits for.
        throw e;
      }
      disk.rename(unfinished, path.resolve(name));
      disk.syncDirectory(path);
      folder.prune(clusterId, FILES_KEPT, name);
      log.info("wrote a snapshot file: file={}", path.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void copy(SnapshotContent content, DiskFile file) throws IOException {
    while (content.measure()) {
      // Each call measures a part of the store.
    }
    final Hasher digest = Hashing.sha256().newHasher();
    long position = 0;
    for (ByteString piece = content.next(); !piece.isEmpty(); piece = content.next()) {
      final byte[] bytes = piece.toByteArray();
      digest.putBytes(bytes);
      file.write(ByteBuffer.wrap(bytes), position);
      position += bytes.length;
    }
    file.write(ByteBuffer.wrap(digest.hash().asBytes()), position);
    file.sync();
  }

  private static @Nullable Void failed(String what, Throwable failure) {
    log.warn("cannot {}: {}", what, failure.getMessage());
    return null;
  }
}
