package io.cornerstone.server.rpc.lock;

import static io.cornerstone.server.rpc.RpcFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CampaignRequest;
import io.cornerstone.protocol.wire.CampaignResponse;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.UnlockRequest;
import io.cornerstone.protocol.wire.UnlockResponse;
import io.cornerstone.server.Waits;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.rpc.RpcFixture;
import io.cornerstone.server.rpc.StreamRecorder;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A failed lock call must not block the candidates behind it. */
class CandidacyIT {
  private final RpcFixture at = new RpcFixture();
  private final long lease =
      LeaseGrpc.newBlockingStub(at.channel)
          .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(1000).build())
          .getID();

  @AfterEach
  void close() {
    at.close();
  }

  /**
   * The next call with the same lease owns the lock with this key, so deleting it would release the
   * lock.
   */
  @Test
  void keepsAKeyWhoseCreationHasAnUnknownOutcome() throws InterruptedException {
    at.member.isNextLate.set(true);
    assertThat(lock().end().getDescription()).isEqualTo(EtcdError.TIMEOUT.message());
    assertThat(keys()).isEqualTo(1);
    assertThat(lock().end().isOk()).isTrue();
    assertThat(keys()).isEqualTo(1);
  }

  @Test
  void deletesTheKeyOfACallCancelledDuringItsCreation() {
    at.put("lock/1", "owner");
    at.member.calls.clear();
    CompletableFuture<Void> cancelled = new CompletableFuture<>();
    at.member.apply.execute(cancelled::join);
    Context.CancellableContext caller = Context.current().withCancellation();
    caller.run(this::lock);
    Waits.until("the key is proposed", () -> at.member.calls.contains("propose TXN"));
    caller.cancel(null);
    cancelled.complete(null);
    Waits.until("only the owner is left", () -> keys() == 1);
  }

  /** Both keys are deleted before the candidate reads its predecessor for the first time. */
  @Test
  void grantsNoLockToACandidateWhoseKeyIsGone() throws InterruptedException {
    at.put("lock/1", "owner");
    CompletableFuture<Void> queued = new CompletableFuture<>();
    at.member.apply.execute(queued::join);
    StreamRecorder<LockResponse> answer = lock();
    Waits.until("the key is proposed", () -> at.member.calls.contains("propose TXN"));
    DeleteRangeRequest all =
        DeleteRangeRequest.newBuilder().setKey(bytes("lock/")).setRangeEnd(bytes("lock0")).build();
    var _ = at.member.propose(CommandKind.DELETE_RANGE, all.toByteString(), Identity.NONE);
    queued.complete(null);

    assertThat(answer.end().getDescription()).isEqualTo(EtcdError.LOCK_SESSION_EXPIRED.message());
  }

  @Test
  void aRepeatedCallThatFailsKeepsTheLockOfItsLease() throws InterruptedException {
    assertThat(lock().end().isOk()).isTrue();
    at.member.calls.clear();
    CompletableFuture<Void> failing = new CompletableFuture<>();
    at.member.apply.execute(failing::join);
    Context.CancellableContext caller = Context.current().withCancellation();
    caller.run(this::lock);
    Waits.until("the key is proposed", () -> at.member.calls.contains("propose TXN"));
    caller.cancel(null);
    // The server handles the frames of a connection in order, so it knows of the cancellation.
    assertThat(invalidCall().end().isOk()).isFalse();
    failing.complete(null);
    Waits.until(
        "the call has left",
        () -> at.member.calls.stream().filter("propose TXN"::equals).count() == 2);

    assertThat(keys()).isEqualTo(1);
  }

  @Test
  void aLateCancellationKeepsTheLockThatAnOverlappingCallHasGot() throws InterruptedException {
    Runnable cancellation = slowCall(this::lock);
    assertThat(lock().end().isOk()).isTrue();
    cancellation.run();
    assertThat(keys()).isEqualTo(1);
  }

  @Test
  void aLateCancellationKeepsTheLeadershipThatAnOverlappingCallHasGot()
      throws InterruptedException {
    Runnable cancellation = slowCall(this::campaign);
    assertThat(campaign().end().isOk()).isTrue();
    cancellation.run();
    RangeRequest all =
        RangeRequest.newBuilder().setKey(bytes("lock/")).setRangeEnd(bytes("lock0")).build();
    assertThat(at.kv().range(all).getKvsList())
        .singleElement()
        .matches(kv -> kv.getValue().equals(bytes("me")) && kv.getLease() == lease);
  }

  @Test
  void aLateCancellationReleasesALockThatNoCallHasGot() {
    slowCall(this::lock).run();
    assertThat(keys()).isZero();
  }

  @Test
  void aFreeLockTakesOneRequest() throws InterruptedException {
    at.member.calls.clear();
    assertThat(lock().end().isOk()).isTrue();
    assertThat(at.member.calls).containsExactly("propose TXN");
  }

  /**
   * Starts a call that creates its key and does not learn of it. Returns a task that cancels the
   * call, and waits until it has left the queue.
   */
  private Runnable slowCall(Runnable call) {
    CompletableFuture<Void> hold = new CompletableFuture<>();
    at.member.nextHold.set(hold);
    Context.CancellableContext caller = Context.current().withCancellation();
    caller.run(call);
    Waits.until("the key exists", () -> keys() == 1);
    return () -> {
      caller.cancel(null);
      // The server handles the frames of a connection in order, so it knows of the cancellation.
      assertThat(keys()).isEqualTo(1);
      at.member.calls.clear();
      hold.complete(null);
      Waits.until("the call has left", () -> at.member.calls.contains("propose TXN"));
    };
  }

  @Test
  void aRepeatedCallThatFailsLeavesTheQueue() throws InterruptedException {
    at.put("lock/1", "owner");
    at.member.isNextLate.set(true);
    assertThat(lock().end().isOk()).isFalse();
    Context.CancellableContext caller = Context.current().withCancellation();
    caller.run(this::lock);
    Waits.until("the call waits", () -> at.member.calls.contains("range"));
    caller.cancel(null);

    Waits.until("only the owner is left", () -> keys() == 1);
  }

  @Test
  void electsNoCandidateWhoseKeyIsGone() throws InterruptedException {
    at.put("lock/1", "leader");
    StreamRecorder<CampaignResponse> answer = campaign();
    Waits.until("the candidate waits", () -> keys() == 2);
    DeleteRangeRequest all =
        DeleteRangeRequest.newBuilder().setKey(bytes("lock/")).setRangeEnd(bytes("lock0")).build();
    assertThat(at.kv().deleteRange(all).getDeleted()).isEqualTo(2);

    assertThat(answer.end().getDescription()).isEqualTo(EtcdError.ELECTION_NOT_LEADER.message());
  }

  /** Makes a call that is refused without the apply thread. */
  private StreamRecorder<UnlockResponse> invalidCall() {
    StreamRecorder<UnlockResponse> answer = new StreamRecorder<>();
    LockGrpc.newStub(at.channel).unlock(UnlockRequest.getDefaultInstance(), answer);
    return answer;
  }

  private StreamRecorder<LockResponse> lock() {
    StreamRecorder<LockResponse> answer = new StreamRecorder<>();
    LockGrpc.newStub(at.channel)
        .lock(LockRequest.newBuilder().setName(bytes("lock")).setLease(lease).build(), answer);
    return answer;
  }

  private StreamRecorder<CampaignResponse> campaign() {
    StreamRecorder<CampaignResponse> answer = new StreamRecorder<>();
    CampaignRequest.Builder request = CampaignRequest.newBuilder().setName(bytes("lock"));
    ElectionGrpc.newStub(at.channel)
        .campaign(request.setValue(bytes("me")).setLease(lease).build(), answer);
    return answer;
  }

  private long keys() {
    return at.kv()
        .range(
            RangeRequest.newBuilder()
                .setKey(bytes("lock/"))
                .setRangeEnd(bytes("lock0"))
                .setCountOnly(true)
                .build())
        .getCount();
  }
}
