package io.cornerstone.server.sim;

/**
 * The lost disk of a run, within what static membership promises: one founder loses its disk, after
 * the cluster has served. The {@link Nemesis} restarts it like any member. The {@link Operator}
 * replaces it when it has been refused, and makes no other change until then, since the removal of
 * a second voter could cost the quorum for good.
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
    return !member.hasLostDisk() && world.events().now() >= dueNanos;
  }
}
