/**
 * Leases: grants, order of expiry, attached keys. Pure.
 *
 * <h2>A lease</h2>
 *
 * <ol>
 *   <li>{@code Lessor} holds the leases and their keys. All members have the same ones, because
 *       grants and revocations are commands.
 *   <li>{@code replica.LeaseExpirer} looks for expired leases on the leader, twice a second, and
 *       proposes to revoke them.
 *   <li>When the command is applied, {@code apply.Applier} deletes the lease and its keys in one
 *       revision.
 * </ol>
 *
 * <p>A renewal only changes the {@code Lessor} of the leader. The leader writes the remaining time
 * of long leases to the log as checkpoints; a renewal that makes a checkpoint invalid is written to
 * the log, too.
 */
@NullMarked
package io.cornerstone.server.lease;

import org.jspecify.annotations.NullMarked;
