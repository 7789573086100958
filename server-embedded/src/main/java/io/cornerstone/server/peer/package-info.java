/**
 * Network between members: Raft messages, snapshots and forwarded calls.
 *
 * <h2>Messages between members</h2>
 *
 * <p>Among three voters, a request takes these messages:
 *
 * <ul>
 *   <li>A write takes 6: for each follower an append, its acknowledgement, and the new commit
 *       index. A follower forwards its write with one more.
 *   <li>A linearizable read at a follower takes 2: the request for the read index, and the answer.
 *   <li>A linearizable read at the leader takes 4: a heartbeat for each follower, and its answer.
 * </ul>
 *
 * <p>Concurrent requests share these messages. {@code PeerLink} keeps one gRPC call open to each
 * member, and sends the messages as HTTP/2 frames of our own ({@code
 * docs/adr/0013-frames-between-members.md}) on the connection of that call. It sends them through
 * gRPC if the other member is behind an HTTP/2 proxy. All connections between members share one
 * event loop, so a message that answers another one needs no thread switch. That loop serves no
 * client, so their load cannot delay a heartbeat there. {@code BatchEncoder} and {@code
 * BatchDecoder} convert the messages to and from protobuf directly, so a new field in {@code
 * peer.proto} needs a line in both.
 *
 * <p>All outgoing gRPC connections of server and client have deadlines for each phase ({@code
 * docs/internals/client-connections.md}) ({@code protocol.library.ConnectDeadline}). When a peer
 * calls, {@code PeerLink} gives its own attempt ten more heartbeats, and then replaces it.
 */
@NullMarked
package io.cornerstone.server.peer;

import org.jspecify.annotations.NullMarked;
