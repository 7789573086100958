package io.cornerstone.server.datadir;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.snapshot.IncomingFile;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a member: {@code wal} (unless configured elsewhere), {@code snap} and {@code store}
 * in {@code <data-dir>/member/}.
 *
 * <p>New content is created beside the old one and then renamed, so a crash leaves either the old
 * or the new content. The log is created last: a directory without a log does not hold a member
 * yet, and is created again.
 *
 * <p>The store may be behind the log, which is then replayed. It may also be ahead of the log, if
 * the member crashed right after a snapshot had replaced the store. The log then restarts at the
 * position of the store. Every entry that this drops is contained in the store or conflicts with it
 * (Raft paper, section 7).
 */
public final class DataDirectory implements AutoCloseable {
  /** Start of the log of a restored member. */
  private static final LogPosition RESTORED = new LogPosition(1, 1);

  private final Disk disk;
  private final Path dataDir;
  private final Wal.Options walOptions;
  private final Path walPath;
  private final Path usualWalPath;
  private final Path snapPath;
  private final StoreDirectory stores;
  private final AutoCloseable lock;

  /** The opened files and the state in them. */
  public record Opened(
      Wal wal, Wal.Metadata identity, RaftCore.Restored restored, StateMachine stateMachine) {
    /** Whether the member was created with content, and has taken part in no term since. */
    public boolean isUnusedRestore() {
      return restored.snapshot().last().equals(RESTORED)
          && restored.tail().isEmpty()
          && restored.hardState().term() <= RESTORED.term();
    }

    /** Whether the member was created without content, and has taken part in no term since. */
    public boolean isUnusedEmpty() {
      return restored.snapshot().last().equals(LogPosition.ZERO)
          && restored.tail().isEmpty()
          && restored.hardState().term() == 0;
    }
  }

  private DataDirectory(
      Disk disk, Path dataDir, Path walPath, FileSizes sizes, AutoCloseable lock) {
    this.disk = disk;
    this.walOptions = sizes.log();
    this.dataDir = dataDir;
    this.walPath = walPath;
    this.usualWalPath = dataDir.resolve("member").resolve("wal");
    this.snapPath = dataDir.resolve("member").resolve("snap");
    this.stores =
        new StoreDirectory(disk, dataDir.resolve("member").resolve("store"), sizes.store());
    this.lock = lock;
  }

  /**
   * Locks a data directory for this member.
   *
   * @throws IOException if another process has locked it
   */
  public static DataDirectory lock(Disk disk, Path dataDir, FileSizes sizes) throws IOException {
    final Path memberPath = dataDir.resolve("member");
    // First, since a restore may have ended before its name was durable.
    disk.createDirectories(dataDir);
    disk.createDirectories(memberPath);
    final Path walPath = memberPath.resolve("wal");
    return new DataDirectory(disk, dataDir, walPath, sizes, disk.lock(memberPath.resolve("lock")));
  }

  /**
   * Like {@link #lock(Disk, Path, FileSizes)}, with the log in {@code walPath}, which is locked
   * too.
   */
  public static DataDirectory lock(Disk disk, Path dataDir, Path walPath, FileSizes sizes)
      throws IOException {
    final DataDirectory directory = lock(disk, dataDir, sizes);
    try {
      disk.createDirectories(walPath);
      final AutoCloseable walLock = disk.lock(walPath.resolve("lock"));
      return new DataDirectory(
          disk,
          dataDir,
          walPath,
          sizes,
          () -> {
            walLock.close();
            directory.lock.close();
          });
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  public VersionMark versionMark() {
    return stores.mark();
  }

  public RefusalRecord refusals() {
    return new RefusalRecord(disk, dataDir.resolve("member"));
  }

  public StoreDirectory stores() {
    return stores;
  }

  /**
   * Creates the file of an arriving snapshot.
   *
   * @param number distinguishes snapshots with the same index that arrive at the same time
   */
  IncomingFile createIncomingFile(long number) throws IOException {
    return IncomingFile.create(disk, snapPath.resolve(String.format("%016x.incoming", number)));
  }

  /** Whether no member was created here, or its creation was interrupted. */
  public boolean isFresh() throws IOException {
    return !Wal.exists(disk, walPath);
  }

  /**
   * Deletes the member if its id is in the {@link RefusalRecord} and it has never taken part, so
   * that a late refusal leaves what an early one leaves. The files must be closed.
   */
  public void discardIfRefused() throws IOException {
    if (!refusals().exists() || Wal.owner(disk, walPath).filter(refusals()::contains).isEmpty()) {
      return;
    }
    final Opened opened = open();
    opened.stateMachine().engine().abort();
    opened.wal().close();
    if (opened.isUnusedEmpty()) {
      for (String name : RestoredDirectory.logFiles(disk, walPath)) {
        disk.delete(walPath.resolve(name));
      }
      disk.syncDirectory(walPath); // First, since a log without a store counts as damage.
      deleteUnusedStore(LogPosition.ZERO);
      for (Path folder : List.of(usualWalPath, snapPath, dataDir.resolve("member/store"))) {
        if (disk.list(folder).isEmpty()) {
          disk.delete(folder);
        }
      }
    }
  }

  public void create(InitialCluster initial) throws IOException {
    create(initial, engine -> {});
  }

  /** Creates a member without keys. {@code marks} may write entries that no command reads. */
  public void create(InitialCluster initial, StoreContent marks) throws IOException {
    deleteUnusedStore(LogPosition.ZERO);
    stores.create(initial, LogPosition.ZERO, marks);
    final SnapshotMeta start =
        new SnapshotMeta(LogPosition.ZERO, StateMachine.config(initial.members()));
    Wal.create(disk, walPath, initial.identity(), start, walOptions).close();
  }

  /** Restores a member whose log is in the data directory; see {@link RestoredDirectory}. */
  public static void restore(Disk disk, Path dataDir, InitialCluster initial, StoreContent content)
      throws IOException {
    RestoredDirectory.create(disk, dataDir, null, initial, content);
  }

  /**
   * Creates an initial member with content in this empty directory. The content counts as the state
   * after a first entry that is not in the log, so members that join later get it in a snapshot.
   */
  public void fill(InitialCluster initial, StoreContent content) throws IOException {
    deleteUnusedStore(RESTORED);
    stores.create(initial, RESTORED, content);
    final SnapshotMeta start = new SnapshotMeta(RESTORED, StateMachine.config(initial.members()));
    final Wal wal = Wal.create(disk, walPath, initial.identity(), start, walOptions);
    try (wal) {
      wal.append(new HardState(RESTORED.term(), 0, RESTORED.index()), List.of());
      wal.sync();
    }
    disk.syncDirectory(dataDir.resolve("member"));
    disk.syncDirectory(dataDir);
  }

  /** Deletes what an interrupted creation of a store at the position {@code first} has left. */
  private void deleteUnusedStore(LogPosition first) throws IOException {
    checkNoLogLeftInside();
    final Optional<Path> store = stores.mostAdvanced();
    if (store.isPresent()) {
      checkNothingApplied(store.get(), first);
      stores.delete(store.get());
    }
  }

  /**
   * Refuses a store that has content but no log, since the log must have been removed. An
   * interrupted {@link #fill} that only raised the revision leaves nothing to lose.
   */
  private void checkNothingApplied(Path store, LogPosition first) throws IOException {
    final StateMachine stateMachine = stores.open(store);
    final LogPosition applied = stateMachine.engine().committed();
    final boolean isOnlyRaised =
        applied.equals(first) && RevisionRaise.isAllOf(stateMachine.engine());
    stateMachine.engine().abort();
    if (applied.index() > 0 && !isOnlyRaised) {
      throw new IOException(
          ("data directory %s has a store but no write-ahead log: it is damaged, unless its log is"
                  + " in another directory; then set --wal-dir")
              .formatted(dataDir));
    }
  }

  /** Refuses a log in the data directory if the log is configured elsewhere. */
  private void checkNoLogLeftInside() throws IOException {
    if (!usualWalPath.equals(walPath) && Wal.exists(disk, usualWalPath)) {
      throw new IOException(
          ("the write-ahead log is configured in %s, but %s has one, as after a restore: move its"
                  + " files to %1$s in place of any older log, or delete them if the log there"
                  + " continues them; a restore with --wal-dir writes the log there")
              .formatted(walPath, usualWalPath));
    }
  }

  public Opened open() throws IOException {
    disk.delete(snapPath);
    disk.createDirectories(snapPath);
    stores.deleteUnfinished();
    final Path store =
        stores
            .mostAdvanced()
            .orElseThrow(() ->
                new IOException(
                    "data directory "
                        + dataDir
                        + " has a write-ahead log but no store: it is damaged"));
    final Wal.Recovered recovered = Wal.open(disk, walPath, walOptions);
    try {
      return reconcile(recovered, stores.open(store));
    } catch (IOException | RuntimeException e) {
      recovered.wal().close();
      throw e;
    }
  }

  private Opened reconcile(Wal.Recovered log, StateMachine stateMachine) throws IOException {
    try {
      final LogPosition applied = stateMachine.engine().committed();
      if (applied.equals(RESTORED)) {
        checkNotFromBeforeRestore(log);
      }
      final RaftCore.Restored restored =
          reaches(log, applied)
              ? new RaftCore.Restored(
                  log.start(),
                  withCommitted(log.hardState(), applied.index()),
                  log.entries(),
                  stateMachine.config())
              : beginAnew(log, new SnapshotMeta(applied, stateMachine.config()));
      stores.deleteAllBut(stateMachine.directory()); // It fits the log: no other one is needed.
      return new Opened(log.wal(), log.metadata(), restored, stateMachine);
    } catch (IOException | RuntimeException e) {
      stateMachine.engine().abort();
      throw e;
    }
  }

  /** An older log would be replayed on the restored store, and undo the restore. */
  private void checkNotFromBeforeRestore(Wal.Recovered log) throws IOException {
    final boolean isUnused = log.start().last().equals(RESTORED) && log.entries().isEmpty();
    // The usual directory has our lock if it is the configured one, under whichever name.
    if (!isUnused && !disk.exists(usualWalPath.resolve("lock"))) {
      checkNoLogLeftInside();
    }
  }

  /**
   * Raises the recorded commit index to the applied index, since its last record may be lost. A
   * member that has applied its own removal must know that the removal is committed: it may be the
   * only member left that can prove it, and another one could be elected without it.
   */
  private static HardState withCommitted(HardState recorded, long applied) {
    return new HardState(
        recorded.term(), recorded.vote(), Math.max(recorded.commitIndex(), applied));
  }

  /** Whether the log and the store share a history that replay can continue. */
  private boolean reaches(Wal.Recovered log, LogPosition applied) throws IOException {
    final LogPosition start = log.start().last();
    if (applied.index() < start.index()) {
      throw new IOException(
          "data directory "
              + dataDir
              + " is damaged: its store ends at index "
              + applied.index()
              + ", its write-ahead log begins after "
              + start.index());
    }
    final long offset = applied.index() - start.index();
    if (offset == 0) {
      return applied.term() == start.term();
    }
    return offset <= log.entries().size()
        && log.entries().get((int) offset - 1).position().equals(applied);
  }

  private static RaftCore.Restored beginAnew(Wal.Recovered log, SnapshotMeta start)
      throws IOException {
    final HardState before = log.hardState();
    final long term = Math.max(before.term(), start.last().term());
    final HardState hardState =
        new HardState(term, term == before.term() ? before.vote() : 0, start.last().index());
    log.wal().reset(start, hardState);
    return new RaftCore.Restored(start, hardState, List.<Entry>of());
  }

  /** Unlocks the directory. */
  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException("cannot unlock " + dataDir, e);
    }
  }
}
