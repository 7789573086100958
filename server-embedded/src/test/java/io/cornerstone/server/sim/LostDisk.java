package io.cornerstone.server.sim;

import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.server.member.RunningMember;
import java.io.IOException;

/**
 * The lost disk of a run, within what static membership promises: one founder that has served loses
 * its disk. The others need not know that it has served. But one that does not know that the
 * cluster has served would count as a second lost disk. The {@link Nemesis} restarts it like any
 * member. The {@link Operator} replaces it when it has been refused, and makes no other change
 * until then, since the removal of a second voter could cost the quorum for good.
 */
final class LostDisk {
  private final SimWorld world;
  private final SimMember member;
  private final long dueNanos;

  /** Picks the founder, and a time within the next {@code nanosMax}. */
  LostDisk(SimWorld world, long nanosMax) {
    this.world = world;
    this.member = world.anyMember();
    this.dueNanos = world.events().now() + world.random().nextLong(nanosMax);
  }

  SimMember member() {
    return member;
  }

  /** Whether the disk may be lost now. */
  boolean isDue() {
    return !member.hasLostDisk()
        && world.events().now() >= dueNanos
        && world.oracles().members().stream()
            .anyMatch(one -> one.getID() == member.id() && one.getClientURLsCount() > 0)
        && world.members().stream().filter(other -> other != member).allMatch(this::hasSeenService);
  }

  private boolean hasSeenService(SimMember other) {
    final RunningMember opened;
    try {
      opened = other.open(other.disk().crash(world.random()));
    } catch (IOException e) {
      world.check(other.isDamaged(), "%s could not restart: %s", other.name(), e.getMessage());
      return false;
    }
    try {
      return new MemberProbe(opened)
          .members().stream().anyMatch(one -> one.getClientURLsCount() > 0);
    } finally {
      opened.kill();
    }
  }
}
