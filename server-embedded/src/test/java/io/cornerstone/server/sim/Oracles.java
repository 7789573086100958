package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.raft.Message;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Checks the invariants on the internal state of the members after every event. Each check covers
 * only what has changed since the last one.
 */
final class Oracles {
  private static final int HISTORY_STEP = 1000;

  /** The state at an applied index, except for the keys, which the ledger compares. */
  private record State(
      long revision, long compactRevision, List<Long> leases, List<Member> members) {}

  /** The part of a member's state that was already checked. */
  private static final class Seen {
    long revision;
    long applied;
  }

  private final SimWorld world;
  private final Ledger ledger;
  private final RaftOracle raft;
  private final Map<Long, State> states = new HashMap<>();
  private final Map<String, Seen> seen = new HashMap<>();
  private final Set<Long> everMembers = new HashSet<>(); // Only used for lookups.
  private List<Member> members = List.of();
  private long membersIndex;

  Oracles(SimWorld world) {
    this.world = world;
    this.ledger = new Ledger(world);
    this.raft = new RaftOracle(world);
  }

  Ledger ledger() {
    return ledger;
  }

  /** Sets the initial members. */
  void founded(List<Member> founders) {
    members = List.copyOf(founders);
    founders.forEach(founder -> everMembers.add(founder.getID()));
  }

  /** The members according to the latest state that any member has applied. */
  List<Member> members() {
    return members;
  }

  /** Whether any member has applied the removal of this one. */
  boolean isRemoved(long member) {
    return everMembers.contains(member) && members.stream().noneMatch(m -> m.getID() == member);
  }

  /** Whether any member has applied the addition of this one. */
  boolean wasAdded(long member) {
    return everMembers.contains(member);
  }

  /** Called when a process has opened its data; checks all of it. */
  void started(SimMember member) {
    seen.put(member.name(), new Seen());
    raft.started(member);
    check(member);
  }

  /** The terms of the committed entries, by index. */
  SortedMap<Long, Long> committed() {
    return raft.committed();
  }

  /** Called when a member sends a message. */
  void sent(long member, Message message) {
    raft.sent(member, message);
  }

  void wiped(SimMember member) {
    raft.wiped(member);
  }

  void ended(SimMember member) {
    seen.remove(member.name());
  }

  /** Called when a process stops within an event; checks what the event has published so far. */
  void stops(SimMember member) {
    final SimMember.Life life = member.life();
    final Seen before = seen.get(member.name());
    if (life != null && before != null) {
      checkStore(member, life.probe().store(), before);
    }
  }

  /** Called after a process has run a task. */
  void check(SimMember member) {
    final SimMember.Life life = member.life();
    final Seen before = seen.get(member.name());
    if (life == null || before == null) {
      return;
    }
    raft.check(member, life.probe());
    final long applied = life.probe().appliedIndex();
    if (applied != before.applied) {
      world.check(
          applied > before.applied,
          "%s applied %d after %d",
          member.name(),
          applied,
          before.applied);
      before.applied = applied;
      checkStore(member, life.probe().store(), before);
      checkState(member.name(), applied, life.probe());
    }
  }

  /**
   * Checks a damaged copy of a member's disk. Opening it must either fail with a one-line message
   * that names the location, or yield the common history.
   */
  void checkDamaged(SimMember member, SimDisk copy, Path file) {
    final RunningMember opened;
    try {
      opened = member.open(copy);
    } catch (IOException e) {
      final String message = String.valueOf(e.getMessage());
      world.check(
          (message.contains("damage") || message.contains("/data")) && message.indexOf('\n') < 0,
          "unclear refusal: %s",
          message);
      return;
    } catch (RuntimeException e) {
      throw world.failure("a flipped bit in " + file + " is not reported clearly", e);
    }
    try {
      checkStore(member.name() + " damaged in " + file, opened);
    } finally {
      opened.kill();
    }
  }

  /**
   * Checks that a process could start from this disk after a crash, with the common history.
   *
   * @param isBeingForced whether a forced start is under way, which may have raised the revision
   */
  void checkOpens(SimMember member, SimDisk left, boolean isBeingForced) {
    final RunningMember opened;
    try {
      opened = member.open(left);
    } catch (IOException | RuntimeException e) {
      if (member.hasLostDisk() && String.valueOf(e.getMessage()).contains("its peers refused it")) {
        return;
      }
      throw world.failure(member.name() + " could not restart if it crashed now", e);
    }
    try {
      if (isBeingForced) {
        ledger.skipTo(opened.compactRevision());
      }
      checkStore(member.name() + " after a crash", new MemberProbe(opened).store(), new Seen());
    } finally {
      opened.kill();
    }
  }

  /** Ignores read errors of the oracle itself if the member's disk is damaged. */
  private void checkStore(SimMember member, MvccStore store, Seen before) {
    try {
      checkStore(member.name(), store, before);
    } catch (UncheckedIOException e) {
      if (!member.isDamaged()) {
        throw e;
      }
      before.revision = store.currentRevision();
    }
  }

  private void checkStore(String name, RunningMember opened) {
    try {
      checkStore(name, new MemberProbe(opened).store(), new Seen());
    } catch (RuntimeException e) {
      world.trace("%s: damage detected on read: %s", name, e.getMessage());
    }
  }

  private void checkStore(String name, MvccStore store, Seen before) {
    final long current = store.currentRevision();
    world.check(
        current >= before.revision, "%s: revision %d after %d", name, current, before.revision);
    long from = Math.max(before.revision + 1, Math.max(2, store.compactRevision()));
    while (from <= current) {
      from = checkRevisions(name, store, from, current) + 1;
    }
    before.revision = current;
  }

  private long checkRevisions(String name, MvccStore store, long from, long until) {
    final List<Event> events = new ArrayList<>();
    final long last = store.history(from, until, HISTORY_STEP, events::add);
    int next = 0;
    for (long revision = from; revision <= last; revision++) {
      final List<Event> ofRevision = new ArrayList<>();
      while (next < events.size() && events.get(next).getKv().getModRevision() == revision) {
        ofRevision.add(events.get(next++));
      }
      ledger.observe(name, revision, ofRevision);
    }
    world.check(next == events.size(), "%s: events out of order from %d", name, from);
    return last;
  }

  private void checkState(String name, long applied, MemberProbe probe) {
    final MvccStore store = probe.store();
    final State state =
        new State(
            store.currentRevision(), store.compactRevision(), probe.leases(), probe.members());
    if (applied > membersIndex) {
      membersIndex = applied;
      members = state.members();
      members.forEach(member -> everMembers.add(member.getID()));
    }
    final State known = states.putIfAbsent(applied, state);
    world.check(
        known == null || known.equals(state),
        "%s has at index %d\n%s, others have\n%s",
        name,
        applied,
        state,
        known);
  }
}
