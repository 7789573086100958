package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.lease.LeaseKeeper;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.lease.GrantResult;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseListResult;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.lease.TimeToLiveResult;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseLeasesRequest;
import io.cornerstone.protocol.wire.LeaseLeasesResponse;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.LeaseRevokeResponse;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@link Leases} over gRPC. */
public record GrpcLeases(Transport transport, LeaseKeeper keeper, CallTimeout timeout)
    implements Leases {
  private static final CallSpec<LeaseGrantRequest, LeaseGrantResponse, GrantResult> GRANT =
      CallSpec.write(LeaseGrpc.getLeaseGrantMethod(), GrpcLeases::granted);
  private static final CallSpec<LeaseRevokeRequest, LeaseRevokeResponse, Header> REVOKE =
      CallSpec.write(LeaseGrpc.getLeaseRevokeMethod(), answer -> KvWire.header(answer.getHeader()));

  @Override
  public CompletableFuture<GrantResult> grant(LeaseId id, Duration ttl) {
    requireNonNull(id, "id");
    if (requireNonNull(ttl, "ttl").compareTo(TimeLimits.TTL_MAX) > 0) {
      return tooLong(ttl);
    }
    if (id.equals(LeaseId.NONE)) {
      LeaseGrantRequest request = grantRequest(randomId(), ttl);
      return transport.call(repeatable(request, grant -> grant), request, timeout);
    }
    return transport.call(GRANT, grantRequest(id, ttl), timeout);
  }

  @Override
  public CompletableFuture<Header> revoke(LeaseId id) {
    return transport.call(
        REVOKE,
        LeaseRevokeRequest.newBuilder().setID(requireNonNull(id, "id").value()).build(),
        timeout);
  }

  @Override
  public CompletableFuture<TimeToLiveResult> timeToLive(LeaseId id, boolean withKeys) {
    LeaseTimeToLiveRequest request =
        LeaseTimeToLiveRequest.newBuilder()
            .setID(requireNonNull(id, "id").value())
            .setKeys(withKeys)
            .build();
    return transport.call(
        CallSpec.read(LeaseGrpc.getLeaseTimeToLiveMethod(), GrpcLeases::timeToLiveResult),
        request,
        timeout);
  }

  @Override
  public CompletableFuture<KeepAliveResult> keepAliveOnce(LeaseId id) {
    LeaseKeepAliveRequest request =
        LeaseKeepAliveRequest.newBuilder().setID(requireNonNull(id, "id").value()).build();
    return transport.call(
        CallSpec.read(LeaseGrpc.getLeaseKeepAliveMethod(), GrpcLeases::keepAliveResult),
        request,
        timeout);
  }

  @Override
  public CompletableFuture<LeaseListResult> list() {
    return transport.call(
        CallSpec.read(LeaseGrpc.getLeaseLeasesMethod(), GrpcLeases::listResult),
        LeaseLeasesRequest.getDefaultInstance(),
        timeout);
  }

  @Override
  public KeepAlive keepAlive(LeaseId id, KeepAlive.Listener listener) {
    return keeper.keep(requireNonNull(id, "id"), requireNonNull(listener, "listener"));
  }

  @Override
  public CompletableFuture<KeepAlive> grantAndKeepAlive(Duration ttl, KeepAlive.Listener listener) {
    requireNonNull(listener, "listener");
    if (requireNonNull(ttl, "ttl").compareTo(TimeLimits.TTL_MAX) > 0) {
      return tooLong(ttl);
    }
    AtomicLong sentAt = new AtomicLong();
    Claim claim = new Claim();
    LeaseGrantRequest request = grantRequest(randomId(), ttl);
    CallSpec<LeaseGrantRequest, LeaseGrantResponse, KeepAlive> spec =
        repeatable(
            request,
            grant ->
                claim.made(
                    keeper.keepGranted(grant.id(), sentAt.get(), grant.ttl().toNanos(), listener)));
    ClientFuture<KeepAlive> future =
        transport.call(spec, request, timeout, () -> sentAt.set(keeper.now()));
    CompletableFuture<KeepAlive> _ =
        future.whenComplete((handle, failure) -> claim.settled(handle));
    return future;
  }

  @Override
  public Leases withTimeout(Duration timeout) {
    return new GrpcLeases(transport, keeper, CallTimeout.hard(timeout));
  }

  /** Closes a handle that was created while the caller cancelled the future. */
  private static final class Claim {
    private final AtomicReference<KeepAlive> unclaimed = new AtomicReference<>();
    private volatile boolean givenUp;

    KeepAlive made(KeepAlive handle) {
      unclaimed.set(handle);
      closeIfGivenUp();
      return handle;
    }

    void settled(@Nullable KeepAlive handle) {
      givenUp = handle == null;
      closeIfGivenUp();
    }

    private void closeIfGivenUp() {
      KeepAlive handle = givenUp ? unclaimed.get() : null;
      if (handle != null) {
        handle.close();
      }
    }
  }

  /** Fails with the error of a server, and adds the limit, which a server does not name. */
  private <R> CompletableFuture<R> tooLong(Duration ttl) {
    EtcdError error = EtcdError.LEASE_TTL_TOO_LARGE;
    String message =
        error.message() + " (" + TimeLimits.refusal(ttl, TimeLimits.TTL_MAX, "ttl") + ")";
    ClientFuture<R> refused = new ClientFuture<>(transport.callbacks());
    refused.fail(new EtcdException(error.declaredCode(), error, message));
    return refused;
  }

  private LeaseId randomId() {
    return new LeaseId(transport.seams().leaseIds().getAsLong());
  }

  /**
   * A grant with a random id. If its answer is lost, the client repeats it, which creates no second
   * lease: the server answers that the lease exists. The granted TTL is then unknown, but at least
   * the requested one, because servers never lower a TTL.
   */
  private static <R> CallSpec<LeaseGrantRequest, LeaseGrantResponse, R> repeatable(
      LeaseGrantRequest request, Function<GrantResult, R> result) {
    GrantResult again =
        new GrantResult(
            Header.NONE, KvWire.leaseId(request.getID()), Duration.ofSeconds(request.getTTL()));
    return CallSpec.repeatableWrite(
        LeaseGrpc.getLeaseGrantMethod(),
        answer -> result.apply(granted(answer)),
        new CallSpec.Repeat<>(EtcdError.LEASE_EXIST, () -> result.apply(again)));
  }

  private static LeaseGrantRequest grantRequest(LeaseId id, Duration ttl) {
    long seconds = ttl.getNano() == 0 ? ttl.getSeconds() : ttl.getSeconds() + 1;
    return LeaseGrantRequest.newBuilder().setID(id.value()).setTTL(seconds).build();
  }

  private static GrantResult granted(LeaseGrantResponse answer) {
    return new GrantResult(
        KvWire.header(answer.getHeader()),
        KvWire.leaseId(answer.getID()),
        Duration.ofSeconds(answer.getTTL()));
  }

  private static TimeToLiveResult timeToLiveResult(LeaseTimeToLiveResponse answer) {
    return new TimeToLiveResult(
        KvWire.header(answer.getHeader()),
        KvWire.leaseId(answer.getID()),
        answer.getTTL() < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(answer.getTTL())),
        Duration.ofSeconds(answer.getGrantedTTL()),
        answer.getKeysList().stream().map(ByteStrings::from).toList());
  }

  private static KeepAliveResult keepAliveResult(LeaseKeepAliveResponse answer) {
    return new KeepAliveResult(
        KvWire.header(answer.getHeader()),
        KvWire.leaseId(answer.getID()),
        answer.getTTL() <= 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(answer.getTTL())));
  }

  private static LeaseListResult listResult(LeaseLeasesResponse answer) {
    return new LeaseListResult(
        KvWire.header(answer.getHeader()),
        answer.getLeasesList().stream().map(lease -> KvWire.leaseId(lease.getID())).toList());
  }
}
