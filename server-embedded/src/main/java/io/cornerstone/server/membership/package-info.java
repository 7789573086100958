/**
 * Changes of the cluster's members: checked, proposed, and brought into effect on this member.
 *
 * <h2>Membership</h2>
 *
 * <p>The members are part of the replicated state ({@code apply.MemberRegistry}). The configuration
 * of Raft is derived from them at the start, after each change and in each snapshot, so the two
 * cannot differ. A change takes these steps:
 *
 * <ol>
 *   <li>{@code rpc.ClusterService} receives it, and {@code PeerUrlCheck} validates the URLs of a
 *       new member.
 *   <li>{@code MembershipChanges} proposes it as an entry of the log, unless {@code ReconfigCheck}
 *       finds that the cluster could lose its quorum. One change is in progress at a time.
 *   <li>{@code MemberRegistry} decides whether it is possible when the entry is applied.
 *   <li>{@code MembershipUpdater} updates the links to the other members.
 *   <li>The change takes effect on the raft thread, and the caller gets the answer.
 * </ol>
 *
 * <p>Voters change one at a time. A member does not campaign while it has a committed change that
 * it has not applied. Any two configurations in use therefore share a voter in every two decisions.
 * Learners receive the log but do not vote.
 *
 * <p>{@code boot.firststart.FirstStart} decides whether a member with an empty or restored
 * directory may start, and {@code ServedCheck} refuses an id that has already served. The initial
 * members are written into the store before the first entry of the log. A member that joins later
 * asks the others for them and for its own id, and then follows like a member that is far behind. A
 * member accepts calls from unknown members of its cluster, since it may not have applied their
 * addition yet. It refuses calls from removed members with that reason, and they stop. A leader
 * that is removed steps down once the removal is committed, and asks the most advanced voter to
 * campaign.
 *
 * <p>To transfer the leadership, the leader accepts no proposals, waits until the other voter has
 * its whole log, and asks it to campaign at once.
 */
@NullMarked
package io.cornerstone.server.membership;

import org.jspecify.annotations.NullMarked;
