package io.cornerstone.server.datadir;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.env.SettingNames;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code member/refused}, with the ids that peers have refused to this directory. It keeps
 * the refusal in force when no peer answers. Otherwise, members that have lost their disks could
 * form an empty cluster while the survivor is stopped. It only matters until a member of the
 * directory has taken part in a term. The caller must hold the lock of the directory.
 */
public final class RefusalRecord {
  private static final String HEADER = "cornerstone-refused 1";
  private static final String LINE = "cluster %016x member %016x\n";
  private static final Pattern IDS =
      Pattern.compile("cluster ([0-9a-f]{16}) member ([0-9a-f]{16})");
  private static final int BYTES_MAX = 1 << 20;

  private final Disk disk;
  private final Path folder;
  private final Path file;

  RefusalRecord(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
    this.file = folder.resolve("refused");
  }

  /** Records a refusal durably, and returns it with a message that also names the file. */
  public RefusedStartException add(RefusedIdException refusal) {
    try {
      final List<Wal.Metadata> all = read();
      final Wal.Metadata id = new Wal.Metadata(refusal.clusterId(), refusal.memberId());
      if (!all.contains(id)) {
        all.add(id);
        write(all);
      }
      disk.syncDirectory(folder); // Also for a known id: a killed process may not have synced.
      return new RefusedStartException(names -> refusal.message(names) + ". " + wayOut());
    } catch (IOException e) {
      return new RefusedStartException(names ->
          "%s. The refusal could not be recorded, so stop restarting this member: %s"
              .formatted(refusal.message(names), e.getMessage()));
    }
  }

  /**
   * Checks that a member may be created here.
   *
   * @throws IOException with the remedy, if its id was refused, or if it would found a cluster that
   *     has refused this directory
   */
  public void check(InitialCluster initial) throws IOException {
    final long self = initial.identity().memberId();
    final boolean isFounder = initial.members().stream().anyMatch(one -> one.getID() == self);
    final List<Wal.Metadata> ids = read();
    Collections.reverse(ids); // The latest id is the one to remove.
    for (Wal.Metadata refused : ids) {
      if (refused.memberId() == self || (isFounder && refused.clusterId() == initial.id())) {
        throw new RefusedStartException(names -> refusedEarlier(refused.memberId(), names));
      }
    }
  }

  private String refusedEarlier(long id, SettingNames names) {
    return ("member %x has already been bootstrapped, and its data is gone: its peers refused it"
            + " at an earlier start. To replace it, run \"cornerstone ctl member remove"
            + " %1$x\" and \"cornerstone ctl member add\" at another member unless you have"
            + " done so, and start it with %s. If the others have lost their majority for good,"
            + " first start one of them with %s. %s")
        .formatted(
            id, names.of(Setting.JOINS_EXISTING), names.of(Setting.FORCE_NEW_CLUSTER), wayOut());
  }

  boolean exists() throws IOException {
    return disk.exists(file);
  }

  /** An unreadable record counts as empty here, since it must not stop a member that has data. */
  boolean contains(Wal.Metadata id) {
    try {
      return read().contains(id);
    } catch (IOException e) {
      return false;
    }
  }

  private String wayOut() {
    return "Only if you want a new, empty cluster, stop all members and delete the file "
        + file.toAbsolutePath();
  }

  /** Returns the refused ids, the latest last. */
  private List<Wal.Metadata> read() throws IOException {
    final List<Wal.Metadata> ids = new ArrayList<>();
    if (!disk.exists(file)) {
      return ids;
    }
    final ByteBuffer bytes;
    try (DiskFile opened = disk.open(file, false)) {
      bytes = ByteBuffer.allocate((int) Math.min(opened.size(), BYTES_MAX));
      opened.read(bytes, 0);
    }
    final List<String> lines = new String(bytes.array(), US_ASCII).lines().toList();
    if (lines.size() < 2 || !lines.get(0).equals(HEADER)) {
      throw unreadable();
    }
    for (String line : lines.subList(1, lines.size())) {
      final Matcher parts = IDS.matcher(line);
      if (!parts.matches()) {
        throw unreadable();
      }
      ids.add(
          new Wal.Metadata(
              Long.parseUnsignedLong(parts.group(1), 16),
              Long.parseUnsignedLong(parts.group(2), 16)));
    }
    return ids;
  }

  private IOException unreadable() {
    return new IOException(
        ("the record of a refused start is damaged, or from a later release: if this member has"
                + " been added again, or you want a new, empty cluster, delete the file %s")
            .formatted(file.toAbsolutePath()));
  }

  private void write(List<Wal.Metadata> ids) throws IOException {
    final StringBuilder text = new StringBuilder(HEADER).append('\n');
    ids.forEach(id -> text.append(LINE.formatted(id.clusterId(), id.memberId())));
    final Path unfinished = folder.resolve("refused.tmp");
    disk.delete(unfinished);
    try (DiskFile created = disk.create(unfinished)) {
      created.write(ByteBuffer.wrap(text.toString().getBytes(US_ASCII)), 0);
      created.sync();
    }
    disk.rename(unfinished, file);
  }
}
