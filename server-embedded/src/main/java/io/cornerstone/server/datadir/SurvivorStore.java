package io.cornerstone.server.datadir;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.SoleMember;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.util.function.Function;

/**
 * Turns a stopped member into a cluster of its own with a raised revision. As in {@link
 * NewCluster}, its whole log counts as committed, and it keeps its ids and its leases.
 *
 * <p>The log has no command that raises a revision, so this changes the store, in one commit at a
 * position after the end of the log. That is the state after a snapshot: the log begins anew at the
 * next start, and members that join get a snapshot. A crash leaves all of the change or none.
 */
public final class SurvivorStore {
  private SurvivorStore() {}

  /**
   * @param survivor the member of the directory, as it is to be registered
   * @param revision the revision rises to this one or above
   */
  public static void recover(DataDirectory directory, Member survivor, long revision)
      throws IOException {
    recover(directory, directory.open(), applier -> survivor, revision);
  }

  /**
   * Recovers files that are open, and closes them.
   *
   * @param survivor finds the member when its whole log is applied
   */
  static void recover(
      DataDirectory directory,
      DataDirectory.Opened opened,
      Function<Applier, Member> survivor,
      long revision)
      throws IOException {
    final Engine engine = opened.stateMachine().engine();
    try (Wal _ = opened.wal()) {
      final Applier applier = opened.stateMachine().applier();
      for (Entry entry : opened.restored().tail()) {
        if (entry.index() > applier.applied().index()) {
          apply(entry, applier);
        }
      }
      SoleMember.write(engine, survivor.apply(applier));
      RevisionRaise.write(engine, applier.store().currentRevision(), revision);
      directory.versionMark().raise(applier.clusterVersion());
      final LogPosition last = applier.applied();
      final long term = Math.max(opened.restored().hardState().term(), last.term());
      engine.commit(new LogPosition(term + 1, last.index() + 1));
      engine.close();
    } finally {
      engine.abort(); // Nothing after close.
    }
  }

  private static void apply(Entry entry, Applier applier) {
    if (entry.data().isEmpty()) {
      applier.skip(entry.position());
    } else {
      var _ = applier.apply(entry.position(), Command.decode(entry.data()), -1);
    }
  }
}
