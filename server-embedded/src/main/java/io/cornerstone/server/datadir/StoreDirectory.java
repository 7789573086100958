package io.cornerstone.server.datadir;

import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.store.SegmentEngine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The stores of a member, each in its own directory. A snapshot creates a second store beside the
 * one in use, and one of the two is deleted when consensus has accepted or refused the snapshot. A
 * crash can leave both. The one with the higher applied index is then correct, since both contain
 * only committed entries, and the log starts no later than the end of the store in use.
 *
 * <p>Only complete stores have a valid name: a store gets it when all its files are durable, and
 * loses it before the first file is deleted.
 */
public final class StoreDirectory {
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}");
  private static final String UNFINISHED = ".incoming";
  private static final String DELETED = ".deleted";

  private final Disk disk;
  private final Path root;
  private final SegmentEngine.Options options;
  private final VersionMark mark;

  StoreDirectory(Disk disk, Path root, SegmentEngine.Options options) {
    this.disk = disk;
    this.root = root;
    this.options = options;
    this.mark = new VersionMark(disk, root);
  }

  VersionMark mark() {
    return mark;
  }

  /** The store with the highest applied index; empty if there is none. */
  Optional<Path> mostAdvanced() throws IOException {
    final List<Path> stores =
        disk.list(root).stream()
            .filter(name -> NAME.matcher(name).matches() && !name.equals(VersionMark.NAME))
            .map(root::resolve)
            .toList();
    if (stores.size() <= 1) {
      return stores.stream().findFirst();
    }
    Path most = stores.get(0);
    long mostApplied = -1;
    for (Path store : stores) {
      final Engine engine = SegmentEngine.open(disk, store, options);
      final long applied = engine.committed().index();
      engine.abort();
      if (applied > mostApplied) {
        most = store;
        mostApplied = applied;
      }
    }
    return Optional.of(most);
  }

  StateMachine open(Path directory) throws IOException {
    return open(directory, SegmentEngine.open(disk, directory, options));
  }

  private static StateMachine open(Path directory, Engine engine) throws IOException {
    try {
      final StateMachine stateMachine = new StateMachine(directory, engine);
      stateMachine.index();
      return stateMachine;
    } catch (UncheckedIOException e) { // Damage in a segment that only the index reads.
      engine.abort();
      throw e.getCause();
    } catch (RuntimeException e) {
      engine.abort();
      throw e;
    }
  }

  /**
   * Creates the first store of an initial member, with content.
   *
   * @param start the log position whose state the content represents
   */
  void create(InitialCluster initial, LogPosition start, StoreContent content) throws IOException {
    disk.createDirectories(root);
    final Path unfinished = root.resolve(name(start.index()) + UNFINISHED);
    disk.delete(unfinished);
    disk.createDirectories(unfinished);
    final Engine engine = SegmentEngine.open(disk, unfinished, options);
    try {
      content.fill(engine);
      engine.commit(LogPosition.ZERO);
      final Applier applier = Applier.open(engine); // Fails if the content makes no sense.
      applier.bootstrap(initial.members());
      mark.raise(applier.clusterVersion());
      engine.commit(start);
      engine.close();
    } finally {
      engine.abort(); // Nothing after close.
    }
    disk.rename(unfinished, root.resolve(name(start.index())));
    disk.syncDirectory(root);
  }

  /**
   * Creates a store from the content of a snapshot, makes it durable, and opens it.
   *
   * @param index names the directory; if that name is taken, the next free number is used
   */
  public StateMachine restore(long index, InputStream content) throws IOException {
    return restore(index, content, true);
  }

  /** Like the other {@code restore}; without an index, the store needs little memory. */
  StateMachine restore(long index, InputStream content, boolean isIndexed) throws IOException {
    long number = index;
    while (disk.exists(root.resolve(name(number)))) {
      number++;
    }
    final Path directory = root.resolve(name(number));
    final Engine engine = SegmentEngine.restore(disk, directory, content, options);
    try {
      return isIndexed ? open(directory, engine) : new StateMachine(directory, engine);
    } catch (IOException | RuntimeException e) {
      deleteAfter(e, directory);
      throw e;
    }
  }

  /**
   * Deletes a store that failed to open. Otherwise the next start would use it, since it has the
   * higher applied index.
   */
  private void deleteAfter(Exception cause, Path directory) {
    try {
      delete(directory);
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  /**
   * Deletes a store that is not in use. After a crash it is either complete or has no valid name.
   */
  public void delete(Path directory) throws IOException {
    final Path unnamed = directory.resolveSibling(directory.getFileName() + DELETED);
    disk.delete(unnamed);
    disk.rename(directory, unnamed);
    disk.syncDirectory(root);
    disk.delete(unnamed);
  }

  /** Deletes stores whose creation or deletion was interrupted by a crash. */
  void deleteUnfinished() throws IOException {
    if (disk.exists(root)) {
      disk.syncDirectory(root); // A killed process may have left a name that is not durable.
    }
    for (String name : disk.list(root)) {
      if (!NAME.matcher(name).matches()) {
        disk.delete(root.resolve(name));
      }
    }
  }

  /** Deletes all other stores. */
  void deleteAllBut(Path directory) throws IOException {
    for (String name : disk.list(root)) {
      if (!directory.equals(root.resolve(name)) && !name.equals(VersionMark.NAME)) {
        delete(root.resolve(name));
      }
    }
  }

  private static String name(long index) {
    return String.format("%016x", index);
  }
}
