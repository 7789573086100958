package io.cornerstone.server.consensus;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.request.Proposal;
import io.cornerstone.server.version.VersionGate;
import java.util.concurrent.CompletableFuture;

/** Proposes commands for callers that wait until this member has applied them. Any thread. */
public final class Proposer {
  private static final long APPLY_BACKLOG_MAX = 5000;

  private final RaftLoop raft;
  private final Replica replica;
  private final OpenRequests requests;
  private final VersionGate versions;
  private final VersionGate.Log log = this::append;
  private final Clock clock;

  public Proposer(
      RaftLoop raft, Replica replica, OpenRequests requests, VersionGate versions, Clock clock) {
    this.versions = versions;
    this.raft = raft;
    this.replica = replica;
    this.requests = requests;
    this.clock = clock;
  }

  /**
   * Proposes a command, or refuses it if too many committed entries are not applied yet.
   *
   * @return the outcome on this member; an error in it fails the future. Cancelling the future
   *     withdraws the command if it still waits for a leader.
   */
  public CompletableFuture<Outcome> propose(
      CommandKind kind, ByteString payload, Identity identity) {
    return hasBacklog() ? tooManyRequests() : proposeAnyway(kind, payload, identity);
  }

  /** Like {@link #propose}, also with a backlog: for commands that keep leases alive. */
  public CompletableFuture<Outcome> proposeAnyway(
      CommandKind kind, ByteString payload, Identity identity) {
    return versions.propose(kind, payload, identity, log);
  }

  private CompletableFuture<Outcome> append(
      CommandKind kind, ByteString payload, Identity identity) {
    final long requestId = requests.ids().next();
    return submit(requestId, kind, new Command(requestId, kind, identity, payload).encode());
  }

  private boolean hasBacklog() {
    return raft.status().commitIndex() - replica.appliedIndex() > APPLY_BACKLOG_MAX;
  }

  private static CompletableFuture<Outcome> tooManyRequests() {
    return CompletableFuture.failedFuture(
        new RefusedException(EtcdError.REQUEST_TOO_MANY_REQUESTS));
  }

  private CompletableFuture<Outcome> submit(long requestId, CommandKind kind, ByteString command) {
    final CompletableFuture<Outcome> result = requests.commands().result(requestId);
    final Proposal proposal =
        new Proposal(requestId, command, clock.monotonicNanos(), result, kind.isConfig());
    if (requests.commands().add(proposal)) {
      raft.propose(proposal);
    }
    return result;
  }
}
