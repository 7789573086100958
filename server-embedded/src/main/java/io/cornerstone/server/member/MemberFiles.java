package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.NewCluster;
import io.cornerstone.server.datadir.RefusedIdException;
import io.cornerstone.server.datadir.RestoredDirectory;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.membership.PeerUrls;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.version.Program;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a running member: opened at its start, closed at its end. */
final class MemberFiles {
  private static final ServerLog log = ServerLog.of(MemberFiles.class);

  private final DataDirectory directory;
  private final Wal wal;
  private final long self;
  private final Optional<InitialCluster> unconfirmed;
  private DataDirectory.@Nullable Opened opened;
  private volatile boolean isRefused;

  private MemberFiles(
      DataDirectory directory, DataDirectory.Opened opened, MemberStart.Origin origin) {
    this.unconfirmed = origin.needsConfirmation() ? unusedFounder(opened) : Optional.empty();
    this.directory = directory;
    this.opened = opened;
    this.wal = opened.wal();
    this.self = opened.identity().memberId();
  }

  /** Locks the data directory, creates the member if it is empty, and opens the files. */
  static MemberFiles open(MemberSeams seams, MemberStart start) throws IOException {
    final DataDirectory directory = lock(seams.disk(), start);
    try {
      directory.versionMark().check(seams.program(), start.dataDir());
      directory.discardIfRefused(); // A crash may have interrupted a late refusal.
      if (directory.isFresh()) {
        RestoredDirectory.checkNotBegun(seams.disk(), start.dataDir());
        create(directory, start.origin());
      }
      final DataDirectory.Opened opened = openChecked(directory, start, seams.clock());
      return new MemberFiles(directory, opened, start.origin());
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  private static void create(DataDirectory directory, MemberStart.Origin origin)
      throws IOException {
    final InitialCluster initial;
    try {
      initial = origin.find(); // The peers are asked first, since their advice is more exact.
    } catch (RefusedIdException e) {
      throw directory.refusals().add(e);
    }
    directory.refusals().check(initial);
    final long revision = origin.revision();
    if (revision == 0) {
      directory.create(initial, origin::mark);
    } else {
      directory.fill(
          initial,
          engine -> {
            origin.mark(engine);
            RevisionRaise.write(engine, 0, revision);
          });
    }
  }

  private static DataDirectory lock(Disk disk, MemberStart start) throws IOException {
    final Path walDir = start.walDir();
    return walDir == null
        ? DataDirectory.lock(disk, start.dataDir(), start.sizes())
        : DataDirectory.lock(disk, start.dataDir(), walDir, start.sizes());
  }

  private static DataDirectory.Opened openChecked(
      DataDirectory directory, MemberStart start, Clock clock) throws IOException {
    final DataDirectory.Opened found = directory.open();
    try {
      checkIdentity(found.identity(), start);
      if (start.forcesNewCluster()) {
        start.origin().checkForced(found.identity(), NewCluster.otherVoters(found));
        return NewCluster.force(directory, found, RevisionRaise.at(clock.wallMillis()));
      }
      if (found.isUnusedRestore()) {
        final List<Member> members = found.stateMachine().applier().members();
        start.origin().checkRestored(new InitialCluster(found.identity(), members));
      }
      return found;
    } catch (IOException | RuntimeException e) {
      found.stateMachine().engine().abort();
      found.wal().close();
      throw e;
    }
  }

  private static void checkIdentity(Wal.Metadata found, MemberStart start) throws IOException {
    final InitialCluster expected = start.expected();
    final Wal.Metadata wanted = expected == null ? found : expected.identity();
    if (!found.equals(wanted)) {
      throw new IOException(
          "data directory "
              + start.dataDir()
              + " belongs to member "
              + Long.toHexString(found.memberId())
              + " of cluster "
              + Long.toHexString(found.clusterId())
              + ", but the configuration describes member "
              + Long.toHexString(wanted.memberId())
              + " of cluster "
              + Long.toHexString(wanted.clusterId()));
    }
  }

  private static Optional<InitialCluster> unusedFounder(DataDirectory.Opened opened) {
    final List<Member> members = opened.stateMachine().applier().members();
    final boolean isOneOfSeveral =
        members.size() > 1
            && members.stream().anyMatch(one -> one.getID() == opened.identity().memberId());
    return isOneOfSeveral && (opened.isUnusedEmpty() || opened.isUnusedRestore())
        ? Optional.of(new InitialCluster(opened.identity(), members))
        : Optional.empty();
  }

  /** The initial members, if this is one of them and needs a {@link FounderCheck}. */
  Optional<InitialCluster> unconfirmed() {
    return unconfirmed;
  }

  /**
   * Records a refusal of the id that comes after the start. The member's files are then deleted
   * when they are closed. Returns the failure to report.
   */
  IOException refuse(IOException refusal) {
    if (refusal instanceof RefusedIdException ofId) {
      isRefused = true;
      return directory.refusals().add(ofId);
    }
    return refusal;
  }

  /** The member and its peers according to the state at the start. */
  PeerIdentity peerIdentity(MemberOptions options, Program program) {
    final Applier applier = opened().stateMachine().applier();
    final PeerUrls urls = PeerUrls.of(applier.members(), self, options.peerUrls());
    final KnownVersions versions = new KnownVersions(program);
    versions.clusterHas(applier.clusterVersion());
    return new PeerIdentity(
        options.name(), opened().identity().clusterId(), self, urls.own(), urls.others(), versions);
  }

  DataDirectory directory() {
    return directory;
  }

  /** The state at the start; a snapshot may replace its state machine later. */
  DataDirectory.Opened opened() {
    return Objects.requireNonNull(opened, "the member has started");
  }

  /** Drops the entries and the state of the start, which the log and snapshots will replace. */
  void started() {
    opened = null;
  }

  /** Makes all applied entries durable and unlocks the directory. */
  void close(Replica replica) {
    final Engine engine = replica.stateMachine().engine();
    try (wal) {
      try {
        replica.checkpoint();
        engine.close();
      } catch (RuntimeException | Error e) {
        engine.abort();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      unlock();
    }
  }

  /** Leaves the files as they are, as after a crash, and unlocks the directory. */
  void abort(Engine engine) {
    try {
      engine.abort();
      wal.close();
    } catch (IOException e) {
      log.warn("log not closed: member={}", Long.toHexString(self), e);
    } finally {
      unlock();
    }
  }

  private void unlock() {
    try (directory) {
      if (isRefused) {
        directory.discardIfRefused();
      }
    } catch (IOException e) {
      log.warn("files of a refused member not deleted: member={}", Long.toHexString(self), e);
    }
  }
}
