/**
 * An instance of a self-forming cluster without its sockets: feeds the autopilot and carries out
 * its decisions on the disk and on the member. The simulation runs all of it.
 *
 * <h2>A self-forming cluster</h2>
 *
 * <p>An instance outlives its members. {@code boot.instance.InstanceRun} owns the data directory
 * and the clients. Its {@code InstanceParts} own the threads and the peer port, and lend them to a
 * {@code ServerRun} whenever the instance has a member.
 *
 * <ol>
 *   <li>On the thread {@code autopilot-<instance>}, {@code AutopilotLoop} gives {@code
 *       autopilot.Autopilot} ten ticks per election timeout, and the state of the member.
 *   <li>Instances exchange one message, the {@code Report}, through {@code
 *       boot.report.ReportCalls}. Without a leader each calls all addresses; then it calls the
 *       leader.
 *   <li>Without a cluster, {@code Binding} joins the leader that the {@code Survey} of the
 *       configured addresses leads to, or {@code Forming} seeks agreement on the founders. The
 *       votes are in the {@code InstanceState}, which {@code InstanceFiles} keeps on disk; with a
 *       temporary directory it stays in memory. {@code Verdicts} judges each address, and {@code
 *       Resumption} decides whether a member may start on its data without a leader.
 *   <li>At the leader, {@code MembershipPlanner} gets a {@code LeaderView} after each read index
 *       round and decides on one {@code Change}, which {@code MembershipAdapter} proposes as an
 *       ordinary membership change. {@code LeaderReplies} tells each caller whether it is ready,
 *       may go, or was removed.
 *   <li>On the thread {@code keeper-<instance>}, {@code MemberKeeper} creates, starts and deletes
 *       the member. {@code Readdressed} lets it reach members at addresses that are not registered
 *       yet.
 *   <li>In the member, {@code consensus.FailOver} starts an election early when the connection to
 *       the leader is down, and fails the writes that were lost with it.
 *   <li>After a lost majority, {@code boot.instance.RecoveryCall} or a forced start asks {@code
 *       Recovery}, and {@code datadir.SurvivorStore} makes the best survivor the only voter.
 *   <li>When two clusters find each other, the {@code Meetings} of their leaders compare the {@code
 *       Rank} that {@code Seniority} keeps, and {@code Halt} stops the instances of one. {@code
 *       RankFiles} stores that. ADR 15 argues the order.
 *   <li>After an {@code Error}, {@code boot.instance.Supervisor} replaces the parts. {@code
 *       env.LentDisk} takes back the files and locks that they have left open. {@code
 *       env.TemporaryDisk} leaves out the syncs of a temporary directory, and checks its files
 *       before a member starts on them again.
 * </ol>
 */
@NullMarked
package io.cornerstone.server.instance;

import org.jspecify.annotations.NullMarked;
