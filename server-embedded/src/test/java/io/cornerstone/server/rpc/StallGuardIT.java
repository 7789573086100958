package io.cornerstone.server.rpc;

import static io.cornerstone.server.rpc.RpcFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.Waits;
import io.cornerstone.server.env.Stall;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the clients of a stalled member see. */
class StallGuardIT {
  private static final EtcdError ENDED = EtcdError.TIMEOUT_WAIT_APPLIED_INDEX;

  private final RpcFixture at = new RpcFixture();

  @AfterEach
  void close() {
    at.close();
  }

  @Test
  void aMemberThatIsAsSlowAsTheOthersServesEverything() throws InterruptedException {
    stall(false);
    at.put("a", "1");
    assertThat(watch().next().getCreated()).isTrue();
  }

  @Test
  void aWithdrawnMemberRefusesWritesBeforeTheyAreProposed() {
    stall(true);
    RpcFixture.assertIs(
        EtcdError.NO_LEADER,
        catchThrowableOfType(StatusRuntimeException.class, () -> at.put("a", "1")));
    assertThat(count("a")).isZero();
  }

  @Test
  void aWithdrawnMemberEndsWatchesAndRefusesNewOnes() throws InterruptedException {
    final StreamRecorder<WatchResponse> watch = watch();
    assertThat(watch.next().getCreated()).isTrue();
    stall(true);
    RpcFixture.assertIs(ENDED, watch.end().asRuntimeException());
    RpcFixture.assertIs(ENDED, watch().end().asRuntimeException());
    Waits.until("no listener is left", at.member.withdrawalListeners::isEmpty);
  }

  /** Otherwise it would get the lock without learning of it, and block all later callers. */
  @Test
  void aCallerThatWaitsForALockLeavesTheQueue() throws InterruptedException {
    at.put("lock/1", "owner");
    final StreamRecorder<LockResponse> lock = new StreamRecorder<>();
    LockGrpc.newStub(at.channel)
        .lock(LockRequest.newBuilder().setName(bytes("lock")).build(), lock);
    Waits.until("it waits", () -> count("lock/") == 2 && !at.member.withdrawalListeners.isEmpty());
    stall(true);
    RpcFixture.assertIs(ENDED, lock.end().asRuntimeException());
    Waits.until("its key is gone", () -> count("lock/") == 1);
  }

  @Test
  void aWithdrawnMemberStillRenewsLeasesAndReportsItsStatus() throws InterruptedException {
    final StreamRecorder<LeaseKeepAliveResponse> answers = new StreamRecorder<>();
    final StreamObserver<LeaseKeepAliveRequest> renewals =
        RpcFixture.requiringLeader(LeaseGrpc.newStub(at.channel)).leaseKeepAlive(answers);
    renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(5).build());
    answers.next();
    stall(true);
    renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(6).build());
    assertThat(answers.next().getID()).isEqualTo(6);
    assertThat(
            MaintenanceGrpc.newBlockingStub(at.channel)
                .status(StatusRequest.getDefaultInstance())
                .getErrorsList())
        .containsExactly("member is stalled: the log waits for the disk");
  }

  private void stall(boolean isWithdrawn) {
    at.member.stall = Optional.of(new Stall(Stall.Cause.LOG, Duration.ofSeconds(3), isWithdrawn));
    if (isWithdrawn) {
      at.member.withdrawalListeners.forEach(Runnable::run);
    }
  }

  private long count(String prefix) {
    return at.kv()
        .range(
            RangeRequest.newBuilder()
                .setKey(bytes(prefix))
                .setRangeEnd(bytes(prefix + "~"))
                .setSerializable(true)
                .build())
        .getCount();
  }

  private StreamRecorder<WatchResponse> watch() {
    final StreamRecorder<WatchResponse> responses = new StreamRecorder<>();
    final WatchCreateRequest create = WatchCreateRequest.newBuilder().setKey(bytes("a")).build();
    WatchGrpc.newStub(at.channel)
        .watch(responses)
        .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    return responses;
  }
}
