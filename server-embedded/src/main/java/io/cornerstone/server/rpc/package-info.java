/**
 * gRPC services for clients: decode and validate requests, pass them to the member, encode
 * responses.
 *
 * <h2>A put</h2>
 *
 * <ol>
 *   <li>A gRPC thread calls {@code KvService}, which validates the request. The bytes that the
 *       client sent ({@code budget.Received}) become the command.
 *   <li>{@code check.AdmissionCheck} refuses it if the store would exceed its quota ({@code
 *       check.Quota}). {@code replica.RoomMaker} then compacts; if no history is left, the check
 *       raises a NOSPACE alarm.
 *   <li>{@code consensus.Proposer} registers the caller in {@code request.PendingCommands} and puts
 *       the command into the inbox.
 *   <li>On the raft thread, {@code consensus.RaftLoop} passes all waiting commands to {@code
 *       raft.RaftCore} together and sends the new entries to the followers. Meanwhile {@code
 *       consensus.LogWriter} appends them to the log ({@code wal.Wal}) on the disk thread, and
 *       syncs it once for all of them.
 *   <li>The entries are committed when a quorum of members has them on disk.
 *   <li>On the apply thread, {@code replica.ApplyLoop} passes each committed command to {@code
 *       apply.Applier}. While there is a NOSPACE alarm, {@code apply.AlarmRegistry} refuses puts
 *       here, on all members alike.
 *   <li>{@code mvcc.StoreWriteTxn} writes the key and publishes the new revision.
 *   <li>{@code ApplyLoop} passes the events to the watchers, then completes the caller's future in
 *       {@code PendingCommands}.
 *   <li>{@code ReplySender} takes a small response to the event loop of the connection. {@code
 *       budget.Reply} writes it into gRPC's buffer.
 * </ol>
 *
 * <p>A follower forwards the command to the leader and answers after it has applied the command
 * itself, so that its client can read its own write there.
 *
 * <h2>A linearizable get</h2>
 *
 * <ol>
 *   <li>{@code KvService} validates the request, and {@code consensus.ReadDispatcher} puts the read
 *       into the inbox.
 *   <li>{@code consensus.ReadIndexQueue} collects reads. All reads that wait when a round starts
 *       share it.
 *   <li>In a round, the leader's {@code raft.RaftCore} notes its commit index and confirms with a
 *       quorum that it still leads. Among three voters, a follower that asks is a quorum together
 *       with the leader, so the leader answers it at once.
 *   <li>{@code replica.AppliedWaiters} holds the reads until this member has applied that index.
 *   <li>{@code mvcc.MvccStore} reads at the current revision, without a lock: a short read on the
 *       apply thread, a long one on one of the threads of {@code replica.Readers}. A short read
 *       visits fewer than 160 keys, with up to about 128 kB of values that are in memory ({@code
 *       member.ShortRead}). Each read begins as a short one, and starts again on a reader if it
 *       needs more ({@code member.ReadMemory}).
 *   <li>The key-values go into the response as the store has encoded them ({@code
 *       mvcc.EncodedKeyValues}). Keys-only reads and compares of revisions need only the key index,
 *       unless the key has a lease or the read asks for an older version.
 * </ol>
 *
 * <p>A serializable get skips steps 2 to 4, and runs on the event loop if it is short. So does a
 * linearizable get at a leader that is the only voter and has applied all committed entries.
 *
 * <p>{@code budget.LargeResponses} keeps large responses within a budget ({@code
 * docs/internals/memory.md}) until their clients accept them.
 */
@NullMarked
package io.cornerstone.server.rpc;

import org.jspecify.annotations.NullMarked;
