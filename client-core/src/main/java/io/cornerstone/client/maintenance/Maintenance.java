package io.cornerstone.client.maintenance;

import io.cornerstone.client.Header;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Status and upkeep of single members. See {@link io.cornerstone.client.Client} for threads,
 * deadlines and failures.
 *
 * <p>A call with an endpoint goes to the member at that endpoint only. It need not be one of the
 * client's endpoints. A malformed endpoint is refused with {@link IllegalArgumentException}.
 *
 * <pre>{@code
 * SnapshotResult saved = client.maintenance().snapshot(Path.of("backup.db")).join();
 * for (Diagnosis.Endpoint endpoint : client.diagnose().join().endpoints()) {
 *   client.maintenance().withTimeout(Duration.ofMinutes(1)).defragment(endpoint.address()).join();
 * }
 * }</pre>
 */
public interface Maintenance {
  /** Returns the status of any one member. */
  CompletableFuture<StatusResult> status();

  /** Returns the status of the member at an endpoint. */
  CompletableFuture<StatusResult> status(String endpoint);

  /** Returns the active alarms of the cluster. */
  CompletableFuture<AlarmsResult> alarms();

  /** Raises an alarm. {@link Alarm.Kind#OTHER} cannot be raised. */
  CompletableFuture<AlarmsResult> raise(Alarm alarm);

  /**
   * Clears an alarm. Free space first (compact, defragment) for {@link Alarm.Kind#NO_SPACE};
   * otherwise the next write raises it again.
   *
   * @return the alarms that were cleared
   */
  CompletableFuture<AlarmsResult> disarm(Alarm alarm);

  /** Returns free space of the member's database to its disk. The member is blocked meanwhile. */
  CompletableFuture<Header> defragment(String endpoint);

  /** Returns a hash of the member's whole database. Comparable between members of equal history. */
  CompletableFuture<HashResult> hash(String endpoint);

  /**
   * Returns a hash of the member's keys up to a revision.
   *
   * @param revision the last revision to include; 0 for the newest
   */
  CompletableFuture<HashResult> hashKv(String endpoint, long revision);

  /**
   * Transfers the leadership to another member. The client looks for the current leader among its
   * endpoints.
   *
   * <p>Refused with {@code NOT_LEADER} if none of them is the leader, and with {@code
   * BAD_LEADER_TRANSFEREE} if the target is unknown or a learner.
   *
   * @param memberId the new leader
   */
  CompletableFuture<Header> moveLeader(long memberId);

  /** Saves a snapshot of any one member; see {@link #snapshot(String, Path)}. */
  CompletableFuture<SnapshotResult> snapshot(Path file);

  /**
   * Saves a snapshot of the member at an endpoint, in the format of etcd's tools. An existing file
   * is replaced. On a POSIX file system, only its owner may read the new file (mode 0600).
   *
   * <p>The client writes a temporary file beside the target, with the suffix {@code .part}. It
   * verifies the checksum, syncs the file, and renames it: the target is either complete or
   * unchanged. Files are written on the callback executor.
   *
   * <p>Here the call timeout limits the time between two messages, not the whole download. The call
   * is not retried. It fails with {@link java.io.UncheckedIOException} if the file cannot be
   * written.
   */
  CompletableFuture<SnapshotResult> snapshot(String endpoint, Path file);

  /** Checks whether the cluster can be downgraded to a version such as {@code 3.5.0}. */
  CompletableFuture<DowngradeResult> downgradeValidate(String version);

  /** Starts a downgrade of the cluster to the previous minor version. */
  CompletableFuture<DowngradeResult> downgradeEnable(String version);

  /** Cancels a downgrade. */
  CompletableFuture<DowngradeResult> downgradeCancel();

  /** The same operations with another call timeout. */
  Maintenance withTimeout(Duration timeout);
}
