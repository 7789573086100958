package io.cornerstone.server.rpc.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.Compare.CompareTarget;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.cornerstone.server.rpc.check.Quota;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads and writes the store on behalf of one caller, for services that need several steps per
 * call. Every step, on any thread, passes the same checks as a separate call by that caller.
 */
public final class CallerKv {
  private final MemberApi member;
  private final AdmissionCheck admission;
  private final Context caller;

  private CallerKv(MemberApi member, AdmissionCheck admission, Context caller) {
    this.member = member;
    this.admission = admission;
    this.caller = caller;
  }

  /**
   * Creates an instance for the call that the current thread handles. The call continues when the
   * caller's token expires.
   */
  static CallerKv current(MemberApi member, AdmissionCheck admission) {
    return new CallerKv(member, admission, Callers.keepCaller());
  }

  /**
   * Returns an instance for the same caller whose operations are not cancelled when the call ends.
   */
  CallerKv detached() {
    return new CallerKv(member, admission, caller.fork());
  }

  /** Runs the task when the call ends, whether completed or cancelled. */
  void onCallerGone(Runnable task) {
    caller.addListener(context -> task.run(), Runnable::run);
  }

  /** Proposes a command with the identity of the caller. */
  CompletableFuture<Outcome> propose(CommandKind kind, Message request, long cost) {
    return asCaller(() -> admission.propose(kind, request, cost));
  }

  /** Throws a RefusedException unless the caller may read the keys of a {@link #prefixOf}. */
  void checkRead(AccessState access, ByteString prefix) {
    access.rights(Callers.in(caller, Callers::current)).checkRead(prefix, prefixEnd(prefix));
  }

  /** Executes a linearizable read. */
  CompletableFuture<RangeResult> range(RangeRequest request) {
    return asCaller(() -> {
      KvValidation.check(request);
      return Callers.act(identity -> member.range(request, identity));
    });
  }

  CompletableFuture<Outcome> txn(TxnRequest request) {
    return propose(CommandKind.TXN, request, Quota.cost(request));
  }

  CompletableFuture<Outcome> delete(ByteString key) {
    KvValidation.checkKey(key);
    return propose(
        CommandKind.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(key).build(), 0);
  }

  /** Applies a change to a key if the key still has the given create revision. */
  CompletableFuture<Outcome> ifCreatedAt(ByteString key, long createRevision, RequestOp change) {
    KvValidation.checkKey(key);
    return txn(
        TxnRequest.newBuilder()
            .addCompare(createdAt(key, createRevision))
            .addSuccess(change)
            .build());
  }

  static Compare createdAt(ByteString key, long createRevision) {
    return Compare.newBuilder()
        .setTarget(CompareTarget.CREATE)
        .setKey(key)
        .setCreateRevision(createRevision)
        .build();
  }

  static RequestOp put(ByteString key, ByteString value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
        .build();
  }

  /** Writes a key again with its value and its lease. */
  static RequestOp touch(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder().setKey(key).setIgnoreValue(true).setIgnoreLease(true))
        .build();
  }

  static RequestOp remove(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
        .build();
  }

  /** Selects the key with this prefix and the lowest create revision. */
  static RangeRequest oldest(ByteString prefix) {
    return byCreation(prefix, SortOrder.ASCEND).build();
  }

  /**
   * Selects the key with this prefix and the highest create revision below {@code createRevision}.
   */
  static RangeRequest youngestBefore(ByteString prefix, long createRevision) {
    return byCreation(prefix, SortOrder.DESCEND).setMaxCreateRevision(createRevision - 1).build();
  }

  private static RangeRequest.Builder byCreation(ByteString prefix, SortOrder order) {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(prefixEnd(prefix))
        .setSortTarget(SortTarget.CREATE)
        .setSortOrder(order)
        .setLimit(1);
  }

  /** Returns {@code name/}, the common prefix of the keys of all candidates. */
  static ByteString prefixOf(ByteString name) {
    return name.concat(ByteString.copyFromUtf8("/"));
  }

  /** Returns the end of the key range for a {@link #prefixOf}: '0' is the successor of '/'. */
  public static ByteString prefixEnd(ByteString prefix) {
    return prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"));
  }

  static TxnResponse response(Outcome outcome) {
    return AdmissionCheck.response(outcome, TxnResponse.class);
  }

  private <T> CompletableFuture<T> asCaller(Supplier<CompletableFuture<T>> step) {
    return Callers.in(caller, step);
  }
}
