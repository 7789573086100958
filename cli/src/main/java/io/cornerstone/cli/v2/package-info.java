/**
 * The HTTP API of etcd 2, translated to reads and transactions of the member's revision store.
 * {@link io.cornerstone.cli.v2.V2Api} is the entry point.
 *
 * <h2>A v2 write</h2>
 *
 * <ol>
 *   <li>{@code V2Api} admits the request, {@code BasicLogins} finds its v3 user, and {@code
 *       KeysRequest} validates it.
 *   <li>On the thread {@code v2-write-<member>}, {@code WriteLoop} takes the waiting writes of one
 *       user. {@code tree.Edit} computes the effect of each from the local state: nodes, deadlines,
 *       the event and the next index. {@code tree.Batch} merges them.
 *   <li>{@code LocalCall} passes one transaction to the gRPC handler, so permissions, quota and
 *       limits apply as for any client.
 *   <li>The transaction requires that the index is unchanged. If another member wrote first, this
 *       member joins the queue in {@code Head}, and repeats step 2 in its turn. The cluster thus
 *       commits one batch at a time, and indexes have no gaps.
 *   <li>On each member, a watch of the index wakes {@code LongPolls} ({@code v2-watch-<member>}).
 *       Events are keys, so a compaction does not remove them.
 * </ol>
 *
 * <p>Gets run on {@code v2-read-<member>}, in pieces. {@code v2-timer-<member>} starts the expiry,
 * which is a write of the leader.
 */
@NullMarked
package io.cornerstone.cli.v2;

import org.jspecify.annotations.NullMarked;
