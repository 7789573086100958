package io.cornerstone.server.version;

import com.google.protobuf.ByteString;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.apply.VersionRaise;
import io.cornerstone.server.auth.Identity;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command out of the log until the cluster has the version that it needs. The first command
 * of a later version raises the cluster version, in three steps:
 *
 * <ol>
 *   <li>Check: all members, learners too, must run that version. A member that does not answer
 *       counts with its last known version, but a quorum must answer. A refusal changes nothing.
 *   <li>Mark: each member that has answered marks its data directory. It cannot go back afterwards,
 *       so a quorum can apply the new commands whatever happens until they are committed. A member
 *       that has gone back or stopped since the check ends the attempt.
 *   <li>Raise: a {@link VersionRaise} is proposed. It fails if the members have changed meanwhile.
 * </ol>
 *
 * <p>All steps are idempotent, so concurrent attempts need no coordination. Any thread.
 */
public final class VersionGate {
  /** Proposes a command, and completes when this member has applied it. */
  public interface Log {
    CompletableFuture<Outcome> propose(CommandKind kind, ByteString payload, Identity identity);
  }

  private final KnownVersions known;
  private final VersionedMember self;

  public VersionGate(KnownVersions known, VersionedMember self) {
    this.known = known;
    this.self = self;
  }

  /**
   * Passes a command to {@code log}, after raising the cluster version if the command needs that.
   * Fails with {@link NotCapableException} if a member prevents it.
   */
  public CompletableFuture<Outcome> propose(
      CommandKind kind, ByteString payload, Identity identity, Log log) {
    final int needed = known.program().needs(kind);
    if (needed <= self.clusterVersion()) {
      return log.propose(kind, payload, identity);
    }
    final CompletableFuture<Outcome> result = self.begin();
    if (!result.isDone()) {
      self.members()
          .thenCompose(members -> raise(needed, members, log))
          .whenComplete((raised, failure) -> {
            if (failure != null) {
              complete(result, raised, failure);
            } else if (!result.isDone()) {
              final CompletableFuture<Outcome> proposed = log.propose(kind, payload, identity);
              proposed.whenComplete((outcome, refusal) -> complete(result, outcome, refusal));
              result.whenComplete((outcome, refusal) -> proposed.cancel(false));
            }
          });
    }
    return result;
  }

  private static void complete(
      CompletableFuture<Outcome> result, Outcome outcome, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(outcome);
    } else {
      result.completeExceptionally(Completions.unwrap(failure));
    }
  }

  private CompletableFuture<Outcome> raise(int needed, List<Member> members, Log log) {
    final List<Member> peers = members.stream().filter(one -> !isSelf(one)).toList();
    final ByteString raise = new VersionRaise(needed, members).encode();
    return ask(peers, Program.FIRST)
        .thenApply(answers -> check(needed, members, answers))
        .thenCompose(reached -> mark(needed, reached))
        .thenCompose(done -> self.mark(needed))
        .thenCompose(done -> log.propose(CommandKind.VERSION_RAISE, raise, Identity.SERVER));
  }

  /** Returns the versions of the peers that answer, by their ids. */
  private CompletableFuture<Map<Long, Integer>> ask(List<Member> peers, int mark) {
    final Map<Long, Integer> answers = new ConcurrentHashMap<>();
    final CompletableFuture<?>[] calls = new CompletableFuture<?>[peers.size()];
    for (int i = 0; i < calls.length; i++) {
      final long id = peers.get(i).getID();
      calls[i] =
          self.ask(id, mark)
              .thenAccept(version -> {
                known.peerRuns(id, version);
                answers.put(id, version);
              });
    }
    return CompletableFuture.allOf(calls).handle((done, unreachable) -> answers);
  }

  /** Returns the peers that have answered, if nothing prevents the raise. */
  private List<Member> check(int needed, List<Member> members, Map<Long, Integer> answers) {
    for (Member member : members) {
      final OptionalInt version =
          isSelf(member) ? OptionalInt.of(known.program().version()) : known.of(member.getID());
      if (version.isEmpty()) {
        throw refusal(needed, member, "does not answer, and its version is unknown");
      }
      requireVersion(needed, member, version.getAsInt());
    }
    final List<Member> voters = members.stream().filter(one -> !one.getIsLearner()).toList();
    final List<Member> silent =
        voters.stream().filter(one -> !isSelf(one) && !answers.containsKey(one.getID())).toList();
    if (!silent.isEmpty() && 2 * silent.size() >= voters.size()) {
      throw refusal(needed, silent.get(0), "does not answer, and the others are no quorum");
    }
    return members.stream().filter(one -> answers.containsKey(one.getID())).toList();
  }

  private CompletableFuture<Void> mark(int needed, List<Member> peers) {
    return ask(peers, needed)
        .thenAccept(answers -> {
          for (Member peer : peers) {
            final Integer version = answers.get(peer.getID());
            if (version == null) {
              throw refusal(needed, peer, "has stopped answering");
            }
            requireVersion(needed, peer, version);
          }
        });
  }

  private boolean isSelf(Member member) {
    return member.getID() == self.memberId();
  }

  private static void requireVersion(int needed, Member member, int version) {
    if (version < needed) {
      throw refusal(needed, member, "has version " + version);
    }
  }

  /** A member that was never started has no name. */
  private static NotCapableException refusal(int needed, Member member, String reason) {
    final String name =
        member.getName().isEmpty()
            ? String.join(
                ",", member.getPeerURLsList().stream().map(Endpoints::withoutLogin).toList())
            : member.getName();
    return new NotCapableException(
        needed, "member %s (%s) %s".formatted(name, Long.toHexString(member.getID()), reason));
  }
}
