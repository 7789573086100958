package io.cornerstone.server.rpc.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.RefusalLog;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.caller.Callers;
import io.grpc.Context;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Checks the storage quota, the memory of the index and the size of requests before they are
 * proposed.
 */
public final class AdmissionCheck {
  /**
   * Maximum size of the command envelope around a request, without user names: id, kind and
   * lengths.
   */
  private static final int ENVELOPE_BYTES = 24;

  /** The quota counts 256 bytes for each put, about three times what the index needs. */
  private static final int COST_PER_INDEX_BYTE = 3;

  private static final int SMALL_GROWTH_BYTES = 1024;

  private static final ServerLog log = ServerLog.of(AdmissionCheck.class);

  private final MemberApi member;
  private final RefusalLog refusals;
  private final AtomicLong growingBytes = new AtomicLong(); // Of the index, by open transactions.

  public AdmissionCheck(MemberApi member) {
    this.member = member;
    this.refusals = new RefusalLog(member.limits().memory(), "the keys of open transactions");
  }

  /**
   * Proposes a request with the identity of the current caller. Stops waiting when the call ends.
   *
   * @param cost estimated bytes that the request adds to the store; requests with cost 0 are
   *     accepted even if the store is full
   */
  public CompletableFuture<Outcome> propose(CommandKind kind, Message request, long cost) {
    return propose(kind, request.toByteString(), cost);
  }

  /** Like the other {@code propose}, for a request that is already encoded. */
  public CompletableFuture<Outcome> propose(CommandKind kind, ByteString request, long cost) {
    if (hasRoom(cost)) {
      return admit(kind, request, cost);
    }
    member.access().checkLogin(Callers.current()); // The alarm stops all writers.
    // A member that is behind may not have applied the commands that have made room.
    final Context call = Context.current();
    return Callers.cancelWithCall(member.makeRoom(cost))
        .exceptionallyCompose(AdmissionCheck::notProposed)
        .thenCompose(isMakingRoom ->
            hasRoom(cost)
                ? Callers.in(call, () -> admit(kind, request, cost))
                : refuse(isMakingRoom));
  }

  /**
   * Clients would take the failure of the read for a write of unknown outcome. After "no leader",
   * our client and the proxy repeat the write on another member.
   */
  private static CompletableFuture<Boolean> notProposed(Throwable failure) {
    final Throwable cause = Completions.unwrap(failure);
    return CompletableFuture.failedFuture(
        cause instanceof RefusedException refused
                && refused.error() != EtcdError.REQUEST_TOO_MANY_REQUESTS
            ? new RefusedException(EtcdError.NO_LEADER)
            : failure);
  }

  private boolean hasRoom(long cost) {
    return cost == 0 || (Quota.allows(member, cost) && !isIndexFull());
  }

  private CompletableFuture<Outcome> admit(CommandKind kind, ByteString request, long cost) {
    if ((long) request.size() + ENVELOPE_BYTES > member.limits().requestBytesMax()) {
      throw new RefusedException(EtcdError.REQUEST_TOO_LARGE);
    }
    return Callers.act(caller -> {
      member.access().checkLogin(caller);
      final long growth = (cost - request.size()) / COST_PER_INDEX_BYTE;
      return growth <= SMALL_GROWTH_BYTES
          ? member.propose(kind, request, caller)
          : whileGrowing(growth, () -> member.propose(kind, request, caller));
    });
  }

  /**
   * Many small puts need far more of the index than their commands' size. Without a limit, those in
   * progress could exceed it by much before the alarm takes effect.
   */
  private CompletableFuture<Outcome> whileGrowing(
      long bytes, Supplier<CompletableFuture<Outcome>> proposal) {
    final MemoryBudget memory = member.limits().memory();
    final long bytesMax =
        Math.max(memory.pendingBytes(), (memory.indexBytes() - member.indexBytes()) / 4);
    final long open = growingBytes.get();
    if (open > 0 && open + bytes > bytesMax) {
      refusals.refused(bytesMax);
      throw new RefusedException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
    }
    final CompletableFuture<Outcome> result = proposal.get();
    growingBytes.addAndGet(bytes);
    var _ = result.whenComplete((outcome, failure) -> growingBytes.addAndGet(-bytes));
    return result;
  }

  private boolean isIndexFull() {
    return member.indexBytes() >= member.limits().memory().indexBytes();
  }

  /** Refuses a request that finds no room. Raises NOSPACE first, unless room is being made. */
  private CompletableFuture<Outcome> refuse(boolean isMakingRoom) {
    AlarmMember alarm =
        AlarmMember.newBuilder()
            .setMemberID(member.raftStatus().memberId())
            .setAlarm(AlarmType.NOSPACE)
            .build();
    if (member.alarms().contains(alarm)) {
      throw new RefusedException(EtcdError.NO_SPACE);
    }
    if (isMakingRoom) {
      throw new RefusedException(whileMakingRoom());
    }
    log.warn(
        "raising NOSPACE: {}",
        isIndexFull()
            ? member.limits().memory().describeFullIndex(member.indexBytes())
            : member.limits().describeFullStore(member.storeBytes()));
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .setMemberID(alarm.getMemberID())
            .setAlarm(alarm.getAlarm())
            .build();
    return member
        .propose(CommandKind.ALARM, request, Identity.SERVER)
        .handle((outcome, failure) -> {
          // Refuse the request even if raising the alarm failed; the next request tries again.
          throw new RefusedException(EtcdError.NO_SPACE);
        });
  }

  /** Clients repeat the request after "too many requests", which is in vain during an alarm. */
  private EtcdError whileMakingRoom() {
    final List<AlarmType> active = member.alarms().stream().map(AlarmMember::getAlarm).toList();
    if (active.contains(AlarmType.CORRUPT)) {
      return EtcdError.CORRUPT;
    }
    return active.contains(AlarmType.NOSPACE)
        ? EtcdError.NO_SPACE
        : EtcdError.REQUEST_TOO_MANY_REQUESTS;
  }

  /** Returns the response of an outcome, or throws if the request was refused. */
  public static <T extends Message> T response(Outcome outcome, Class<T> type) {
    if (outcome.error() != null) {
      throw new RefusedException(outcome.error());
    }
    return type.cast(Objects.requireNonNull(outcome.response(), "neither response nor error"));
  }
}
