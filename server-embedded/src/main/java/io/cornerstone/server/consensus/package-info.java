/**
 * Drives the Raft core: feeds it messages, proposals and ticks, writes its log and sends its
 * messages.
 *
 * <h2>A member that hangs</h2>
 *
 * <ol>
 *   <li>At each tick, {@code OwnWaits} reads counters of the log, the apply thread and the sync of
 *       the store, and derives how long their work has waited.
 *   <li>After 3 s, {@code StallWatch} reports a stall, which fails {@code /readyz}. {@code
 *       VoterPaces} then asks the other voters for their waits.
 *   <li>If a majority is much faster, the member withdraws: it transfers the leadership, does not
 *       campaign, and refuses linearizable reads.
 *   <li>{@code rpc.StallGuard} refuses writes and ends watch streams, so that clients go to another
 *       member. ADR 14 gives the reasons.
 * </ol>
 */
@NullMarked
package io.cornerstone.server.consensus;

import org.jspecify.annotations.NullMarked;
