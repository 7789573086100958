package io.cornerstone.server.rpc;

import static io.cornerstone.server.rpc.RpcFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CampaignRequest;
import io.cornerstone.protocol.wire.CampaignResponse;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.LeaderRequest;
import io.cornerstone.protocol.wire.LeaderResponse;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.Waits;
import io.cornerstone.server.rpc.lock.CallerKv;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Effects of a shutdown on long-running calls. */
class LongCallsIT {
  private final RpcFixture at = new RpcFixture();

  @AfterEach
  void close() {
    at.close();
  }

  @Test
  void shutdownEndsStreamsWithUnavailable() throws InterruptedException {
    StreamRecorder<WatchResponse> watch = watch();
    assertThat(watch.next().getCreated()).isTrue();
    StreamRecorder<LeaseKeepAliveResponse> keepAlive = new StreamRecorder<>();
    StreamObserver<LeaseKeepAliveRequest> renewals =
        RpcFixture.requiringLeader(LeaseGrpc.newStub(at.channel)).leaseKeepAlive(keepAlive);
    renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(5).build());
    keepAlive.next();
    at.put("election/1", "leader");
    StreamRecorder<LeaderResponse> observation = new StreamRecorder<>();
    ElectionGrpc.newStub(at.channel)
        .observe(LeaderRequest.newBuilder().setName(bytes("election")).build(), observation);
    observation.next();

    at.longCalls.stop();

    RpcFixture.assertIs(EtcdError.STOPPED, watch.end().asRuntimeException());
    RpcFixture.assertIs(EtcdError.STOPPED, keepAlive.end().asRuntimeException());
    RpcFixture.assertIs(EtcdError.STOPPED, observation.end().asRuntimeException());
    assertThat(EtcdError.STOPPED.wireCode().name()).isEqualTo("UNAVAILABLE");
    RpcFixture.assertIs(EtcdError.STOPPED, watch().end().asRuntimeException());
    at.put("a", "short calls go on");
  }

  @Test
  void shutdownEndsWaitingCandidatesAndDeletesTheirKeys() throws InterruptedException {
    at.put("lock/1", "owner");
    at.put("election/1", "leader");
    StreamRecorder<LockResponse> lock = new StreamRecorder<>();
    LockGrpc.newStub(at.channel)
        .lock(LockRequest.newBuilder().setName(bytes("lock")).build(), lock);
    StreamRecorder<CampaignResponse> campaign = new StreamRecorder<>();
    ElectionGrpc.newStub(at.channel)
        .campaign(CampaignRequest.newBuilder().setName(bytes("election")).build(), campaign);
    Waits.until("both queue up", () -> count("lock/") == 2 && count("election/") == 2);

    at.longCalls.stop();

    RpcFixture.assertIs(EtcdError.STOPPED, lock.end().asRuntimeException());
    RpcFixture.assertIs(EtcdError.STOPPED, campaign.end().asRuntimeException());
    assertThat(count("lock/") + count("election/")).isEqualTo(2);
  }

  private StreamRecorder<WatchResponse> watch() {
    StreamRecorder<WatchResponse> responses = new StreamRecorder<>();
    WatchGrpc.newStub(at.channel)
        .watch(responses)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("a")))
                .build());
    return responses;
  }

  private long count(String prefix) {
    ByteString from = bytes(prefix);
    return at.kv()
        .range(
            RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(CallerKv.prefixEnd(from))
                .setCountOnly(true)
                .build())
        .getCount();
  }
}
