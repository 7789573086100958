package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.election.CampaignResult;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.election.LeaderResult;
import io.cornerstone.client.internal.prefix.KeyPrefix;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.wire.CampaignRequest;
import io.cornerstone.protocol.wire.CampaignResponse;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.LeaderKey;
import io.cornerstone.protocol.wire.LeaderRequest;
import io.cornerstone.protocol.wire.LeaderResponse;
import io.cornerstone.protocol.wire.ProclaimRequest;
import io.cornerstone.protocol.wire.ProclaimResponse;
import io.cornerstone.protocol.wire.ResignRequest;
import io.cornerstone.protocol.wire.ResignResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@link ElectionService} over gRPC. */
public record GrpcElectionService(Transport transport, CallTimeout timeout, KeyPrefix prefix)
    implements ElectionService {
  private static final CallSpec<ProclaimRequest, ProclaimResponse, Header> PROCLAIM =
      CallSpec.write(ElectionGrpc.getProclaimMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<ResignRequest, ResignResponse, Header> RESIGN =
      CallSpec.write(ElectionGrpc.getResignMethod(), a -> KvWire.header(a.getHeader()));

  @Override
  public CompletableFuture<CampaignResult> campaign(Bytes name, LeaseId lease, Bytes value) {
    CampaignRequest request =
        CampaignRequest.newBuilder()
            .setName(ByteStrings.of(prefix.add(requireNonNull(name, "name"))))
            .setLease(requireNonNull(lease, "lease").value())
            .setValue(ByteStrings.of(requireNonNull(value, "value")))
            .build();
    return transport.call(
        CallSpec.waitingWrite(ElectionGrpc.getCampaignMethod(), this::won), request, timeout);
  }

  @Override
  public CompletableFuture<Header> proclaim(
      io.cornerstone.client.election.LeaderKey leader, Bytes value) {
    ProclaimRequest request =
        ProclaimRequest.newBuilder()
            .setLeader(key(requireNonNull(leader, "leader")))
            .setValue(ByteStrings.of(requireNonNull(value, "value")))
            .build();
    return transport.call(PROCLAIM, request, timeout);
  }

  @Override
  public CompletableFuture<LeaderResult> leader(Bytes name) {
    return transport.call(
        CallSpec.read(ElectionGrpc.getLeaderMethod(), this::leads),
        leaderRequest(requireNonNull(name, "name")),
        timeout);
  }

  @Override
  public CompletableFuture<Void> observe(Bytes name, Consumer<? super LeaderResult> listener) {
    requireNonNull(listener, "listener");
    AtomicReference<@Nullable KeyValue> last = new AtomicReference<>();
    return transport.follow(
        ElectionGrpc.getObserveMethod(),
        leaderRequest(requireNonNull(name, "name")),
        () -> leader(name),
        message -> {
          LeaderResult leader = leads(message);
          // Each new stream begins with the current leader, which the listener may know.
          if (!leader.kv().equals(last.getAndSet(leader.kv()))) {
            listener.accept(leader);
          }
        });
  }

  @Override
  public CompletableFuture<Header> resign(io.cornerstone.client.election.LeaderKey leader) {
    return transport.call(
        RESIGN,
        ResignRequest.newBuilder().setLeader(key(requireNonNull(leader, "leader"))).build(),
        timeout);
  }

  @Override
  public ElectionService withTimeout(Duration timeout) {
    return new GrpcElectionService(transport, CallTimeout.hard(timeout), prefix);
  }

  private LeaderRequest leaderRequest(Bytes name) {
    return LeaderRequest.newBuilder().setName(ByteStrings.of(prefix.add(name))).build();
  }

  private CampaignResult won(CampaignResponse answer) {
    return new CampaignResult(KvWire.header(answer.getHeader()), leader(answer.getLeader()));
  }

  private LeaderResult leads(LeaderResponse answer) {
    KeyValue kv = KvWire.keyValue(answer.getKv());
    return new LeaderResult(
        KvWire.header(answer.getHeader()),
        new KeyValue(
            prefix.strip(kv.key()),
            kv.value(),
            kv.createRevision(),
            kv.modRevision(),
            kv.version(),
            kv.lease()));
  }

  private LeaderKey key(io.cornerstone.client.election.LeaderKey leader) {
    return LeaderKey.newBuilder()
        .setName(ByteStrings.of(prefix.add(leader.name())))
        .setKey(ByteStrings.of(prefix.add(leader.key())))
        .setRev(leader.revision())
        .setLease(leader.lease().value())
        .build();
  }

  private io.cornerstone.client.election.LeaderKey leader(LeaderKey won) {
    return new io.cornerstone.client.election.LeaderKey(
        prefix.strip(ByteStrings.from(won.getName())),
        prefix.strip(ByteStrings.from(won.getKey())),
        won.getRev(),
        KvWire.leaseId(won.getLease()));
  }
}
