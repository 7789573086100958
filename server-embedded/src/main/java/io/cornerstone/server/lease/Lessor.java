package io.cornerstone.server.lease;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The leases and their attached keys. Every member has all of them. Only the primary, which is the
 * leader's lessor, measures their time.
 *
 * <p>Grants, attached keys and revocations come from the log and are equal on all members. Time is
 * passed in by the caller on the primary, from its monotonic clock, and only determines which
 * leases that caller proposes to revoke. A lease lives at least for its TTL: its clock starts after
 * the grant was applied, at the next call of {@link #expired}, {@link #renew} or {@link
 * #timeToLive}, and restarts with a grace when another member becomes primary.
 *
 * <p>The primary regularly writes the remaining time of long leases to the log as checkpoints, from
 * which the next primary starts. After a renewal the checkpoint is wrong, because the lease lives
 * longer. Such a renewal is valid only when a reset of the checkpoint is in the log too; {@link
 * #renew} returns whether one is needed.
 *
 * <p>Apply thread only.
 */
public final class Lessor {
  /** The maximum TTL, as in etcd. */
  public static final long TTL_SECONDS_MAX = 9_000_000_000L;

  /**
   * The lifetime of a lease. {@code remainingSeconds} is -1 for a lease that does not exist, and
   * {@code grantedTtl} is then 0. It is 0 for an expired lease that is not revoked yet. The {@code
   * keys} are in ascending order.
   */
  public record TimeToLive(
      long leaseId, long remainingSeconds, long grantedTtl, List<ByteString> keys) {}

  /**
   * The remaining time of a lease, rounded up. If {@code remainingSeconds} is 0, it resets the
   * checkpoint.
   */
  public record Checkpoint(long leaseId, long remainingSeconds) {}

  /**
   * A renewal.
   *
   * @param ttlSeconds the granted ttl, 0 if the lease is unknown or expired
   * @param resetNumber 0 if the renewal is valid immediately. Otherwise a reset of the checkpoint
   *     must be applied first, and {@link #resetApplied} then returns whether the renewal is valid
   * @param primacy identifies the period in which this lessor was the primary
   */
  public record Renewal(long leaseId, long ttlSeconds, int resetNumber, Object primacy) {
    /** Whether the renewal is valid without a reset in the log. */
    public boolean holds() {
      return resetNumber == 0;
    }
  }

  private LeaseTable leases = new LeaseTable();
  // The lease of each attached key. Never iterated.
  private final Map<ByteString, Lease> byKey = new HashMap<>();
  // Leases that were granted on this primary, and whose clock has not started yet. Some may be
  // revoked.
  private final List<Lease> fresh = new ArrayList<>();
  // Null if this member is not the primary.
  private @Nullable ExpiryQueue queue;

  private Lessor() {}

  /** Creates a lessor without leases that is not the primary. */
  public static Lessor create() {
    return new Lessor();
  }

  /**
   * Adds a lease.
   *
   * @throws RefusedException LEASE_EXIST
   */
  public void grant(long leaseId, long ttlSeconds) {
    if (leases.get(leaseId) != null) {
      throw new RefusedException(EtcdError.LEASE_EXIST);
    }
    final Lease lease = new Lease(leaseId, ttlSeconds);
    leases.add(lease);
    if (queue != null) {
      fresh.add(lease);
    }
  }

  /**
   * Removes a lease.
   *
   * @return the keys attached to it, in ascending order
   * @throws RefusedException LEASE_NOT_FOUND
   */
  public List<ByteString> revoke(long leaseId) {
    final Lease lease = leases.remove(leaseId);
    if (lease == null) {
      throw new RefusedException(EtcdError.LEASE_NOT_FOUND);
    }
    if (queue != null) {
      queue.remove(lease);
    }
    final List<ByteString> keys = lease.keys();
    keys.forEach(byKey::remove);
    return keys;
  }

  public boolean exists(long leaseId) {
    return leases.get(leaseId) != null;
  }

  /** The keys that are attached to a lease, in ascending order; none if it does not exist. */
  public List<ByteString> keys(long leaseId) {
    final Lease lease = leases.get(leaseId);
    return lease == null ? List.of() : lease.keys();
  }

  /** Attaches a key, and detaches it from its previous lease. Lease 0 only detaches it. */
  public void attach(ByteString key, long leaseId) {
    final Lease lease = leaseId == 0 ? null : leases.get(leaseId);
    if (lease == null && leaseId != 0) {
      Invariant.check(false, "a key is attached to lease %x, which does not exist", leaseId);
    }
    final Lease before = lease == null ? byKey.remove(key) : byKey.put(key, lease);
    if (before != null) {
      before.detach(key);
    }
    if (lease != null) {
      lease.attach(key);
    }
  }

  /**
   * Applies a checkpoint or its reset from the log. Running clocks are not affected.
   *
   * @return whether the lease exists
   */
  public boolean checkpoint(long leaseId, long remainingSeconds) {
    final Lease lease = leases.get(leaseId);
    final long seconds =
        lease == null ? 0 : Math.max(0, Math.min(remainingSeconds, lease.ttlSeconds));
    if (lease != null && seconds != lease.checkpointSeconds()) {
      lease.needCheckpoint().seconds = seconds;
    }
    return lease != null;
  }

  /** The granted TTL of a lease; 0 if there is no such lease. */
  public long grantedSeconds(long leaseId) {
    final Lease lease = leases.get(leaseId);
    return lease == null ? 0 : lease.ttlSeconds;
  }

  /** The remaining seconds in the valid checkpoint of a lease; 0 if there is none. */
  public long checkpointSeconds(long leaseId) {
    final Lease lease = leases.get(leaseId);
    return lease == null ? 0 : lease.checkpointSeconds();
  }

  /** All leases, ascending. */
  public Collection<Long> leases() {
    return leases.ids();
  }

  /**
   * Makes this member the primary. The clock of each lease starts with the time of its checkpoint,
   * or with its TTL if there is none, plus a grace.
   */
  public void promote(long nowNanos, long graceNanos) {
    demote();
    final ExpiryQueue started = new ExpiryQueue(nowNanos);
    leases.forEach(lease -> started.restart(lease, lease.startSeconds(), nowNanos, graceNanos));
    queue = started;
  }

  /** Stops all clocks: nothing expires on this member. */
  public void demote() {
    queue = null;
    fresh.clear();
    leases.forEach(Lease::forgetClock);
  }

  /** Forgets all leases. */
  public void clear() {
    demote();
    leases = new LeaseTable();
    byKey.clear();
  }

  public boolean isPrimary() {
    return queue != null;
  }

  /**
   * Renews a lease that was alive when the renewal arrived, even if that was before this member
   * became the primary. The clock always restarts now. The result contains whether the renewal can
   * be confirmed to the client.
   *
   * @throws RefusedException NOT_PRIMARY_LESSOR
   */
  public Renewal renew(long leaseId, long arrivedNanos, long nowNanos) {
    final ExpiryQueue running = primary();
    startClocks(running, nowNanos);
    final Lease lease = leases.get(leaseId);
    if (lease == null || running.remainingNanos(lease, arrivedNanos) <= 0) {
      return new Renewal(leaseId, 0, 0, running);
    }
    running.restart(lease, lease.ttlSeconds, nowNanos, 0);
    // Numbers start at 1, because 0 is the number of a lease whose checkpoint an earlier primary
    // has proposed.
    final int reset = lease.mayBeCheckpointed() ? lease.needCheckpoint().proposedCount + 1 : 0;
    return new Renewal(leaseId, lease.ttlSeconds, reset, running);
  }

  /**
   * Called when the reset that a renewal needs was applied.
   *
   * @return whether the renewal is valid. If not, another primary may have started the clock from
   *     the checkpoint in the meantime, and the lease must be renewed again on the current primary
   */
  public boolean resetApplied(Renewal renewal) {
    if (renewal.primacy() != queue) {
      return false;
    }
    final Lease lease = leases.get(renewal.leaseId());
    final CheckpointState checkpoint = lease == null ? null : lease.checkpoint();
    if (checkpoint != null) {
      // Checkpoints that were proposed before the reset are in the log before it, or not at all.
      checkpoint.undoneCount = Math.max(checkpoint.undoneCount, renewal.resetNumber() - 1);
    }
    return true;
  }

  /**
   * Returns at most {@code max} checkpoints to propose now, and the same lease again only after an
   * interval. They must be in the log before any reset that a later renewal needs, or not at all.
   *
   * @throws RefusedException NOT_PRIMARY_LESSOR
   */
  public List<Checkpoint> dueCheckpoints(long nowNanos, int max) {
    final ExpiryQueue running = primary();
    startClocks(running, nowNanos);
    final List<Checkpoint> due = new ArrayList<>();
    for (Lease lease : running.takeDue(nowNanos, max)) {
      final long remaining = running.remainingNanos(lease, nowNanos);
      if (remaining > 0) {
        lease.needCheckpoint().proposedCount++;
        due.add(new Checkpoint(lease.id, TimeUnit.NANOSECONDS.toSeconds(remaining - 1) + 1));
      }
    }
    return due;
  }

  /**
   * Returns the remaining lifetime of a lease in seconds, and its keys if requested.
   *
   * @throws RefusedException NOT_PRIMARY_LESSOR
   */
  public TimeToLive timeToLive(long leaseId, boolean keys, long nowNanos) {
    final ExpiryQueue running = primary();
    startClocks(running, nowNanos);
    final Lease lease = leases.get(leaseId);
    if (lease == null) {
      return new TimeToLive(leaseId, -1, 0, List.of());
    }
    final long remaining = Math.max(0, running.remainingNanos(lease, nowNanos));
    return new TimeToLive(
        leaseId,
        TimeUnit.NANOSECONDS.toSeconds(remaining),
        lease.ttlSeconds,
        keys ? lease.keys() : List.of());
  }

  /**
   * Returns at most {@code max} expired leases in order of expiry, and the same lease again only
   * after {@code retryNanos}. Also starts the clocks of leases granted since the last call.
   *
   * @param judgedNanos all renewals that arrived before this time were passed to {@link #renew};
   *     leases that expire later are not returned yet
   * @throws RefusedException NOT_PRIMARY_LESSOR
   */
  public List<Long> expired(long judgedNanos, long nowNanos, int max, long retryNanos) {
    final ExpiryQueue running = primary();
    startClocks(running, nowNanos);
    return running.takeOver(judgedNanos, max, retryNanos);
  }

  private ExpiryQueue primary() {
    if (queue == null) {
      throw new RefusedException(EtcdError.NOT_PRIMARY_LESSOR);
    }
    return queue;
  }

  private void startClocks(ExpiryQueue running, long nowNanos) {
    for (Lease lease : fresh) {
      if (leases.get(lease.id) == lease) {
        running.restart(lease, lease.ttlSeconds, nowNanos, 0);
      }
    }
    fresh.clear();
  }
}
