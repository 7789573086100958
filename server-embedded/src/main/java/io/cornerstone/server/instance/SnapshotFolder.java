package io.cornerstone.server.instance;

import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder of periodic snapshot files, which several clusters may use one after the other or at
 * once. A file is {@code snapshot-TIME-CLUSTERID[-CLUSTERNAME].db}, but a folder can also hold
 * files {@code snapshot-TIME.db}. The time is that of the writer's clock, which may be wrong. So
 * the files of one cluster are ordered by the revisions in them.
 *
 * @param clusterName empty for none
 * @param isRestored whether a new cluster starts from the newest file
 */
public record SnapshotFolder(Disk disk, Path path, String clusterName, boolean isRestored) {
  static final String UNFINISHED = ".part";

  private static final long UNREADABLE = -1;
  private static final ServerLog log = ServerLog.of(SnapshotFolder.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("'snapshot-'uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile("snapshot-\\d{8}T\\d{6}Z(?:-([0-9a-f]{16})(?:-([\\w.-]+))?)?\\.db");

  String name(long clusterId, long wallMillis) {
    return "%s-%016x%s.db"
        .formatted(
            TIME.format(Instant.ofEpochMilli(wallMillis)),
            clusterId,
            clusterName.isEmpty() ? "" : "-" + clusterName);
  }

  /**
   * Returns the files of one cluster, in the order of their names, which names end with this
   * suffix.
   */
  List<String> filesOf(long clusterId, String suffix) throws IOException {
    final String id = "%016x".formatted(clusterId);
    return disk.list(path).stream()
        .filter(name -> name.endsWith(suffix))
        .filter(name -> {
          final Matcher parts = NAME.matcher(name.substring(0, name.length() - suffix.length()));
          return parts.matches() && id.equals(parts.group(1));
        })
        .toList();
  }

  /**
   * Returns the files with this cluster name, the latest name first. Others may be another
   * application's.
   */
  List<String> predecessors() throws IOException {
    final List<String> found = new ArrayList<>();
    for (String name : disk.list(path)) {
      final Matcher parts = NAME.matcher(name);
      if (parts.matches() && clusterName.equals(Objects.toString(parts.group(2), ""))) {
        found.add(name);
      }
    }
    Collections.reverse(found);
    return found;
  }

  /**
   * Returns the files that an operator may have put here to start from, but whose names prevent it.
   * Those of other cluster names count only if there is no predecessor, and come last.
   */
  List<String> ignored() throws IOException {
    final boolean hasPredecessor = !predecessors().isEmpty();
    return disk.list(path).stream()
        .filter(name -> !name.startsWith(".") && !name.equals("lost+found"))
        .filter(name -> !name.endsWith(UNFINISHED))
        .filter(name -> !hasPredecessor || !NAME.matcher(name).matches())
        .sorted(Comparator.comparing(name -> NAME.matcher(name).matches()))
        .toList();
  }

  /**
   * Returns the newest of the predecessors that is intact; empty if there is none. Reads whole
   * files.
   *
   * @throws IOException also if there are files and none can be read, since that may be mended
   */
  Optional<String> newestIntact() throws IOException {
    final List<String> problems = new ArrayList<>();
    for (String name : newestFirst()) {
      try (SnapshotFile _ = open(name)) {
        problems.forEach(problem -> log.warn("skipping a snapshot file: {}", problem));
        return Optional.of(name);
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      throw new IOException("no file is intact; mend or move them: " + problems.get(0));
    }
    return Optional.empty();
  }

  /**
   * Returns the predecessors, cluster by cluster. A cluster is as new as the name of its file with
   * the greatest revision. Files whose revision cannot be read come first, so that they are
   * reported.
   */
  private List<String> newestFirst() throws IOException {
    final List<String> names = new ArrayList<>();
    final Map<String, List<Stored>> byCluster = new HashMap<>();
    for (Stored file : byRevision(predecessors())) {
      if (file.revision() == UNREADABLE) {
        names.add(file.name());
      } else {
        byCluster.computeIfAbsent(file.cluster(), id -> new ArrayList<>()).add(file);
      }
    }
    byCluster.values().stream()
        .sorted(Comparator.comparing((List<Stored> files) -> files.get(0).name()).reversed())
        .forEach(files -> files.forEach(file -> names.add(file.name())));
    return names;
  }

  /**
   * Deletes the files of a cluster, except those with the greatest revisions and the given one. A
   * file that cannot be read now may still be intact, so it stays while its name is among the
   * latest.
   */
  void prune(long clusterId, int count, String written) throws IOException {
    final List<String> names = filesOf(clusterId, "");
    final List<String> latest = names.subList(Math.max(0, names.size() - count), names.size());
    final List<Stored> files = byRevision(names);
    for (Stored old : files.subList(Math.min(count, files.size()), files.size())) {
      final boolean mayBeRecent = old.revision() == UNREADABLE && latest.contains(old.name());
      if (!mayBeRecent && !old.name().equals(written)) {
        disk.delete(path.resolve(old.name()));
      }
    }
  }

  private record Stored(String name, long revision) {
    /** A file whose name has no cluster counts as a cluster of its own. */
    String cluster() {
      final Matcher parts = NAME.matcher(name);
      return parts.matches() && parts.group(1) != null ? parts.group(1) : name;
    }
  }

  /** The greatest revision comes first, and among equal ones the latest name. */
  private List<Stored> byRevision(List<String> names) {
    return names.stream()
        .map(name -> new Stored(name, revisionOf(name)))
        .sorted(Comparator.comparingLong(Stored::revision).thenComparing(Stored::name).reversed())
        .toList();
  }

  private long revisionOf(String name) {
    try (SnapshotFile file = SnapshotFile.open(disk, path.resolve(name), false)) {
      return file.revision();
    } catch (IOException e) {
      return UNREADABLE;
    }
  }

  /** Returns the folder of a founder, which must have the file that its cluster starts from. */
  static SnapshotFolder having(String name, Optional<SnapshotFolder> own) throws IOException {
    if (own.isPresent() && own.get().disk().list(own.get().path()).contains(name)) {
      return own.get();
    }
    final String place = own.map(folder -> " in " + folder.path()).orElse("");
    throw new RefusedStartException(names ->
        ("the new cluster starts from the snapshot file %s, which this instance lacks%s: share"
                + " the folder among all instances; or, to start without that data, set %s to"
                + " false, and start all instances with empty data directories")
            .formatted(name, place, names.of(Setting.RESTORE_SNAPSHOT)));
  }

  SnapshotFile open(String name) throws IOException {
    if (!NAME.matcher(name).matches()) {
      throw new IOException(name + " is not the name of a periodic snapshot file");
    }
    return SnapshotFile.open(disk, path.resolve(name), true);
  }
}
