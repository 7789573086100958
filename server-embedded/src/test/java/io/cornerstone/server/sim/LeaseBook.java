package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the leases that clients hold with the fate of their keys. A lease must live for its TTL
 * after the last successful renewal was sent, as measured by the fastest possible clock, and all
 * its keys must be deleted in one revision.
 */
final class LeaseBook {
  /** One lease from the point of view of its client. */
  static final class Lease {
    final long id;
    final long ttlSeconds;
    private long validUntil;
    private boolean isRevoked;

    Lease(long id, long ttlSeconds, long sentNanos) {
      this.id = id;
      this.ttlSeconds = ttlSeconds;
      renewed(sentNanos);
    }

    /** A grant or renewal sent at that time has succeeded. */
    void renewed(long sentNanos) {
      final long trueTtl = (long) (ttlSeconds * SimWorld.SECOND / (1 + SimClock.DRIFT_MAX));
      validUntil = Math.max(validUntil, sentNanos + trueTtl);
    }

    /** The client has requested the revocation, so the lease may be gone from now on. */
    void revoked() {
      isRevoked = true;
    }
  }

  private final SimWorld world;
  private final Map<Long, Lease> leases = new TreeMap<>();
  private final Map<Long, Long> removals = new TreeMap<>();

  LeaseBook(SimWorld world) {
    this.world = world;
    world.ledger().listen(this::added);
  }

  void add(Lease lease) {
    leases.put(lease.id, lease);
  }

  static String prefix(long id) {
    return String.format("lease/%016x/", id);
  }

  private static String end(long id) {
    return String.format("lease/%016x0", id);
  }

  /** The number of leases whose keys were deleted. */
  int removed() {
    return removals.size();
  }

  /** Called when a client was told that its lease does not exist. */
  void checkMayBeGone(Lease lease) {
    world.check(
        lease.isRevoked || world.events().now() >= lease.validUntil,
        "lease %x is gone %.3f s too early",
        lease.id,
        (lease.validUntil - world.events().now()) / 1e9);
  }

  private void added(long revision, List<Event> events) {
    for (Event event : events) {
      final String key = event.getKv().getKey().toStringUtf8();
      if (event.getType() == Event.EventType.DELETE && key.startsWith("lease/")) {
        removed(Long.parseUnsignedLong(key.substring(6, 22), 16), revision);
      }
    }
  }

  private void removed(long id, long revision) {
    final Long known = removals.putIfAbsent(id, revision);
    world.check(
        known == null || known == revision,
        "the keys of lease %x were deleted at revisions %s and %d",
        id,
        known,
        revision);
    final List<KeyValue> left = world.ledger().range(prefix(id), end(id), revision);
    final List<Event> gone = new ArrayList<>(world.ledger().at(revision));
    world.check(
        left.stream()
            .allMatch(
                kv -> gone.stream().anyMatch(event -> event.getKv().getKey().equals(kv.getKey()))),
        "lease %x ended at revision %d but left %s",
        id,
        revision,
        left);
    final Lease lease = leases.get(id);
    if (lease != null) {
      checkMayBeGone(lease);
    }
  }

  /** Checks that no keys are left of leases that expired before {@code sinceNanos}. */
  void checkAbandonedAreGone(long sinceNanos) {
    for (Lease lease : leases.values()) {
      world.check(
          lease.validUntil > sinceNanos
              || world
                  .ledger()
                  .range(prefix(lease.id), end(lease.id), world.ledger().last())
                  .isEmpty(),
          "lease %x has expired, but its keys still exist",
          lease.id);
    }
  }
}
