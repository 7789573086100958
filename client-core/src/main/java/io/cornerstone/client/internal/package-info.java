/**
 * The implementation of the client. Packages below this one are not part of the public API.
 *
 * <h2>The parts</h2>
 *
 * <p>A client owns the connections to all endpoints, one watch stream (up to ten with hundreds of
 * watchers), one keep-alive stream, and a serial client loop, which owns the state of the streams.
 * User code runs on the callback executor; a thread that only waits for a call is woken directly.
 *
 * <ul>
 *   <li><b>Calls</b> have one deadline for all attempts, and share one timer ({@code
 *       transport.Deadlines}). A failure is classified once: refused, never sent, or indeterminate.
 *       Reads, and requests that were never sent, are retried at other endpoints. A write that may
 *       have been applied is never repeated. A failed member is avoided until it answers a probe.
 *   <li><b>Bursts.</b> A call needs a place in a {@code transport.CallWindow}, and otherwise waits
 *       in a {@code transport.CallLine}, so that the renewals of leases never wait behind it.
 *   <li><b>Connections.</b> {@code transport.ConnectionCheck} probes the member behind a silent
 *       stream. If no endpoint is healthy, the client connects again ({@code
 *       docs/internals/client-connections.md}), since an address may stand for several members.
 *   <li><b>Limits of a member.</b> After {@code too many requests}, {@code transport.UnaryCall}
 *       repeats a call with growing pauses. {@code scan.PagedRead} reads a result that is too large
 *       for one response in pages; for a write, {@code scan.AppliedTxn} chooses the reads. Caches
 *       and recipes need no code for either. {@code scan.JoinBudget} keeps the pages and the
 *       fragments of watchers within half of the heap.
 *   <li><b>Watches</b> ({@code watch.WatchMux}) are a pure state machine: requests and responses
 *       are input, requests and deliveries are output. Each watcher knows its next revision and
 *       resumes there on another stream, or with fragments if that revision is too large for one
 *       message. Behind etcd's proxy, {@code watch.WatchIds} translates the ids, and keeps the
 *       proxy from merging watchers.
 *   <li><b>Leases</b> are valid from when the confirmed request was sent, by the monotonic clock.
 *       That clock may stop while the machine is suspended: if the wall clock moves ahead of it,
 *       all leases are at risk until a server has confirmed them. The client chooses the id of a
 *       lease, so it can repeat a grant without creating a second lease. If {@code
 *       lease.ProxyProbe} finds etcd's proxy, each renewal is a call of its own.
 *   <li><b>Logins</b> ({@code transport.Tokens}) run one at a time for all waiting calls. A token
 *       with a known lifetime is renewed before it expires. A stream whose token is rejected is
 *       replaced. Old servers report that as a missing permission, so {@code transport.TokenGate}
 *       checks the token with a read.
 *   <li><b>A member in the same JVM</b> is the endpoint {@code local}. {@code local.LocalChannel}
 *       calls its services on the client loop, and begins a get on the caller's thread unless the
 *       user supplies the callback executor, with the same interceptors and marshallers as a
 *       socket. It gets all calls while it has a leader; {@code transport.LocalSync} keeps the
 *       other members as further endpoints.
 *   <li><b>Network threads</b> ({@code transport.EventLoops}) are shared by the open clients and
 *       end with the last one.
 *   <li><b>Publishers</b> ({@code Kv.scan}, {@code Watch.publish}) follow the demand of their
 *       subscribers. A scan reads a page with a get and the rest as parts of a stream, or as pages.
 *       A watch with a slow subscriber is cancelled at the server and resumed later, without losing
 *       events.
 *   <li><b>Resyncs</b> ({@code watch.ResyncingWatcher}) list the range after a compaction or a
 *       restore and start another watcher at the next revision. {@code watch.KnownKeys} computes
 *       the difference.
 *   <li><b>The choice of a cluster.</b> Before its first request, a client with several endpoints
 *       asks them all for their cluster ({@code transport.ClusterChoice}). {@code
 *       history.ClusterRule} decides, also for the gRPC proxy.
 *   <li><b>Histories</b> ({@code history.HistoryTracker}): the client keeps the cluster id and the
 *       highest revision that it has seen. A response that contradicts them is held back and
 *       verified. If the cluster was restored ({@code docs/operations/restore.md}), each stream's
 *       {@code history.HistoryGate} ends its leases or watchers.
 *   <li><b>Observers</b> ({@code observe.Observers}): JDK Flight Recorder events are written at
 *       once; each observer of the user has a bounded queue on the callback executor.
 *   <li><b>Callback threads</b> ({@code env.CallbackPool}): four, and more while tasks wait and
 *       none finishes, because user code blocks. Each place that calls such code catches {@code
 *       Throwable}, and has a row in {@code UserCodeIT}.
 *   <li><b>TLS files</b> are checked at each handshake and read again when they have changed.
 * </ul>
 *
 * <p>{@code env} is all that a client needs of the outside: clocks, the loop, randomness, and the
 * network. Code that has only the callback executor gets its time from {@code Environment}. The
 * simulation replaces both.
 *
 * <h2>On top of the API</h2>
 *
 * <p>These packages of {@code io.cornerstone.client} use the public API only, apart from a few
 * internal helpers:
 *
 * <ul>
 *   <li>{@code view} offers other key spaces than the whole store: a namespace, and reads that
 *       never return an older state. A namespace maps ranges to ranges; a read with an older
 *       revision than seen before is repeated at another member.
 *   <li>{@code stm} offers optimistic transactions with five isolation levels. A range that was
 *       read is protected by one condition against new keys and one per key against deletions. In
 *       {@code internal.stm}, {@code Mailbox} lets a waiting thread run the tasks of its
 *       transaction, {@code BodyStages} refuses a write after the end of a body, and {@code Turns}
 *       orders conflicting transactions. A nested call shares the reads of the outer attempt, and
 *       has a {@code WriteBuffer} of its own; {@code CallPosition} decides whether it joins.
 *   <li>{@code cache} offers a typed local copy of a range. It lists at one revision and watches
 *       from the next; the number of keys and their highest modRevision prove that the copy is
 *       current.
 * </ul>
 */
@NullMarked
package io.cornerstone.client.internal;

import org.jspecify.annotations.NullMarked;
