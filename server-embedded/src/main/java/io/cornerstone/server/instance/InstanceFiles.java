package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.RestoredDirectory;
import io.cornerstone.server.datadir.SurvivorStore;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.TemporaryDisk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of an instance: its state in the file {@code instance}, and the data of its
 * member, if it has one. The file is {@link ReportCodec}'s bytes and their CRC-32C.
 *
 * @param walDir the directory of the member's log; null if it is in {@code dataDir}
 * @param temporary null if the files are synced; otherwise it keeps the state in place of the file
 */
public record InstanceFiles(
    Disk disk,
    Path dataDir,
    @Nullable Path walDir,
    FileSizes sizes,
    @Nullable TemporaryFiles temporary) {
  private static final ServerLog log = ServerLog.of(InstanceFiles.class);
  private static final String KEPT = "instance.kept";
  private static final int ROOM_BYTES_MIN = 1 << 20;

  public InstanceFiles(Disk disk, Path dataDir, @Nullable Path walDir, FileSizes sizes) {
    this(
        disk,
        dataDir,
        walDir,
        sizes,
        disk instanceof TemporaryDisk unsynced ? new TemporaryFiles(unsynced) : null);
  }

  /** Returns the same files, reached through a disk that wraps this one's. */
  public InstanceFiles on(Disk wrapper) {
    return new InstanceFiles(wrapper, dataDir, walDir, sizes, temporary);
  }

  /** Creates the directory, and keeps other instances out of it until the result is closed. */
  public AutoCloseable lock() throws IOException {
    disk.createDirectories(dataDir);
    return disk.lock(dataDir.resolve("instance.lock"));
  }

  /** Fails if a member that has run on temporary files cannot rely on them any more. */
  void checkWrites() throws IOException {
    if (temporary != null) {
      temporary.checkWrites();
    }
  }

  /** Fails unless a new file of some size can be written beside the store and the log. */
  void checkRoom() throws IOException {
    for (Path directory : walDir == null ? List.of(dataDir) : List.of(dataDir, walDir)) {
      if (disk.exists(directory)) { // Waiting would not bring it back.
        final Path probe = directory.resolve("instance.probe");
        disk.delete(probe);
        try (DiskFile file = disk.create(probe)) {
          file.write(ByteBuffer.allocate(ROOM_BYTES_MIN), 0);
        } finally {
          disk.delete(probe);
        }
      }
    }
  }

  /** Returns empty if no state was saved here. */
  public Optional<InstanceState> read() throws IOException {
    if (temporary != null) {
      return temporary.state();
    }
    final Optional<byte[]> bytes =
        readChecked(
            "instance",
            "if the cluster serves without this instance, move the data directory away and start again;"
                + " otherwise delete only this file, and the instance goes on with the data of its member");
    try {
      return bytes.isPresent() ? Optional.of(ReportCodec.state(bytes.get())) : Optional.empty();
    } catch (IOException e) {
      throw new IOException(
          "cannot read " + dataDir.resolve("instance") + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the content of a file that {@link #writeChecked} has written, if it exists.
   *
   * @param remedy what the operator should do if the file is damaged
   */
  Optional<byte[]> readChecked(String name, String remedy) throws IOException {
    if (temporary != null) {
      return Optional.ofNullable(temporary.smallFiles().get(name));
    }
    final Path path = dataDir.resolve(name);
    if (!disk.exists(path)) {
      return Optional.empty();
    }
    disk.syncDirectory(dataDir); // A killed process may not have synced the name.
    try (DiskFile file = disk.open(path, false)) {
      final ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
      file.read(bytes, 0);
      final int length = bytes.capacity() - Integer.BYTES;
      if (length < 0 || bytes.getInt(length) != checksum(bytes.array(), length)) {
        throw new IOException("it is damaged; " + remedy);
      }
      return Optional.of(Arrays.copyOf(bytes.array(), length));
    } catch (IOException e) {
      throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  /** Replaces the state; atomic, and durable on return. */
  void save(InstanceState state) throws IOException {
    if (temporary != null) {
      temporary.save(state);
      return;
    }
    writeChecked("instance", ReportCodec.encode(state));
  }

  /** Replaces a small file by this content and its checksum; atomic, and durable on return. */
  void writeChecked(String name, byte[] content) throws IOException {
    if (temporary != null) {
      temporary.smallFiles().put(name, content);
      return;
    }
    final ByteBuffer bytes = ByteBuffer.allocate(content.length + Integer.BYTES);
    bytes.put(content).putInt(checksum(content, content.length)).flip();
    final Path unfinished = dataDir.resolve(name + ".incoming");
    disk.delete(unfinished);
    try (DiskFile file = disk.create(unfinished)) {
      file.write(bytes, 0);
      file.sync();
    }
    disk.rename(unfinished, dataDir.resolve(name));
    disk.syncDirectory(dataDir);
  }

  /** Deletes a file that {@link #writeChecked} has written, if it exists. */
  void deleteChecked(String name) throws IOException {
    if (temporary != null) {
      temporary.smallFiles().remove(name);
    } else if (disk.exists(dataDir.resolve(name))) {
      disk.delete(dataDir.resolve(name));
      disk.syncDirectory(dataDir);
    }
  }

  private static int checksum(byte[] bytes, int length) {
    final CRC32C sum = new CRC32C();
    sum.update(bytes, 0, length);
    return (int) sum.getValue();
  }

  boolean hasMember() throws IOException {
    try (DataDirectory directory = lockMember()) {
      return !directory.isFresh();
    }
  }

  /** Whether there is a store, which may have lost its log. */
  boolean hasStore() throws IOException {
    return !disk.list(dataDir.resolve("member").resolve("store")).isEmpty();
  }

  /**
   * Refuses a member that the instance with this state has not created, such as a restored one or
   * that of a server that ran in this directory. The instance would delete it sooner or later.
   */
  void checkOwner(InstanceState state) throws IOException {
    final Optional<Wal.Metadata> found;
    try {
      found = Wal.owner(disk, walDir == null ? dataDir.resolve("member").resolve("wal") : walDir);
    } catch (Wal.DamagedException e) {
      if (state.isMember()) {
        return; // The member cannot start, and the leader replaces it.
      }
      throw e;
    }
    // A crash while a member is created or deleted can leave one of its own cluster behind.
    if (found.isPresent()
        && (found.get().clusterId() != state.cluster().clusterId()
            || (state.isMember() && found.get().memberId() != state.id()))) {
      throw new IOException(
          ("data directory %s holds member %x of cluster %x, which this instance did not create:"
                  + " delete the file \"instance\" to run that member, or the directory to drop it")
              .formatted(dataDir, found.get().memberId(), found.get().clusterId()));
    }
  }

  /** Creates the data of a member, in place of any that an earlier one has left. */
  void createMember(long memberId, BootstrapConfig bootstrap, Optional<SnapshotFolder> snapshots)
      throws IOException {
    deleteMember();
    final InitialCluster initial =
        new InitialCluster(
            new Wal.Metadata(bootstrap.clusterId(), memberId),
            bootstrap.founders().stream().map(MembershipAdapter::member).toList());
    try (DataDirectory directory = lockMember()) {
      if (bootstrap.origin().equals(Origin.NONE)) {
        directory.create(initial);
      } else {
        directory.fill(initial, engine -> fill(engine, bootstrap.origin(), snapshots));
      }
    }
  }

  private static void fill(Engine engine, Origin origin, Optional<SnapshotFolder> snapshots)
      throws IOException {
    final String name = origin.snapshot();
    if (!name.isEmpty()) {
      try (SnapshotFile file = SnapshotFolder.having(name, snapshots).open(name)) {
        Import.run(file, engine, 0);
      }
    }
    engine.commit(LogPosition.ZERO);
    RevisionRaise.write(engine, MvccStore.open(engine).currentRevision(), origin.revision());
  }

  /** Makes the stopped member the only one of its cluster, at this revision or above. */
  void recoverMember(MemberInfo survivor, long revision) throws IOException {
    try (DataDirectory directory = lockMember()) {
      SurvivorStore.recover(directory, MembershipAdapter.member(survivor), revision);
    }
  }

  /** Whether a forced start has had its effect, and no start without the setting has followed. */
  boolean isForceUsed() throws IOException {
    return disk.exists(dataDir.resolve("instance.forced"));
  }

  void setForceUsed(boolean isUsed) throws IOException {
    if (isUsed == isForceUsed()) {
      return;
    }
    final Path mark = dataDir.resolve("instance.forced");
    if (isUsed) {
      disk.create(mark).close();
    } else {
      disk.delete(mark);
    }
    disk.syncDirectory(dataDir);
  }

  /**
   * Makes the next {@link #deleteMember} move the member into a folder, in place of one that was
   * kept before. The empty folder is the request, so that it outlasts a crash.
   */
  void keepMember() throws IOException {
    if (walDir != null && disk.exists(walDir)) {
      disk.delete(walDir.resolve(KEPT));
      disk.syncDirectory(walDir);
    }
    disk.delete(dataDir.resolve(KEPT));
    disk.createDirectories(dataDir.resolve(KEPT));
  }

  private void moveMember(Path kept) throws IOException {
    if (walDir != null) { // It may be on another file system.
      disk.createDirectories(walDir.resolve(KEPT));
      for (String name : RestoredDirectory.logFiles(disk, walDir)) {
        disk.rename(walDir.resolve(name), walDir.resolve(KEPT).resolve(name));
      }
      disk.syncDirectory(walDir.resolve(KEPT));
      disk.syncDirectory(walDir);
    }
    disk.rename(dataDir.resolve("member"), kept.resolve("member"));
    disk.syncDirectory(kept);
    log.warn(
        "the data of the former member is kept in {} until other data is set aside there; move it away if you need its writes, and else delete it",
        walDir == null ? kept : kept + " and " + walDir.resolve(KEPT));
  }

  /** Deletes the member, or sets it aside after {@link #keepMember}. */
  void deleteMember() throws IOException {
    final Path kept = dataDir.resolve(KEPT);
    if (disk.exists(kept) && disk.list(kept).isEmpty() && disk.exists(dataDir.resolve("member"))) {
      moveMember(kept);
    }
    if (walDir != null && disk.exists(walDir)) {
      for (String name : RestoredDirectory.logFiles(disk, walDir)) {
        disk.delete(walDir.resolve(name));
      }
      disk.syncDirectory(walDir);
    }
    disk.delete(dataDir.resolve("member"));
    disk.syncDirectory(dataDir);
    if (temporary != null) {
      temporary.memberDeleted();
    }
  }

  private DataDirectory lockMember() throws IOException {
    return walDir == null
        ? DataDirectory.lock(disk, dataDir, sizes)
        : DataDirectory.lock(disk, dataDir, walDir, sizes);
  }
}
