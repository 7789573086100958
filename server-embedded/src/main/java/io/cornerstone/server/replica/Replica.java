package io.cornerstone.server.replica;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.datadir.StateMachine;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.mvcc.MvccStore;
import java.util.List;

/**
 * The state machine in use on this member. A snapshot from the leader replaces it as a whole, so
 * callers look up its parts for each use and keep no reference. Any thread, where not said
 * otherwise.
 */
public final class Replica {
  private final StoreMeter meter;
  private final Clock clock;
  private volatile StateMachine stateMachine;

  public Replica(StateMachine stateMachine, StoreMeter meter, Clock clock) {
    this.stateMachine = stateMachine;
    this.meter = meter;
    this.clock = clock;
  }

  public StateMachine stateMachine() {
    return stateMachine;
  }

  public Applier applier() {
    return stateMachine.applier();
  }

  public MvccStore store() {
    return applier().store();
  }

  /** Apply thread only. */
  public Lessor lessor() {
    return applier().lessor();
  }

  public long appliedIndex() {
    return applier().applied().index();
  }

  public List<Member> members() {
    return applier().members();
  }

  /** Returns the old state machine. Apply thread only. */
  StateMachine replace(StateMachine next) {
    final StateMachine old = stateMachine;
    if (!next.isIndexed()) {
      old.applier().release();
      next.index();
    }
    stateMachine = next;
    return old;
  }

  /**
   * Writes the applied index to the store. After a crash the log replays the entries behind the
   * last checkpoint. Apply thread only.
   */
  public void checkpoint() {
    final long before = clock.monotonicNanos();
    applier().commit();
    meter.committed(clock.monotonicNanos() - before);
  }
}
