package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.internal.prefix.KeyPrefix;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lock.LockResult;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.UnlockRequest;
import io.cornerstone.protocol.wire.UnlockResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** {@link LockService} over gRPC. */
public record GrpcLockService(Transport transport, CallTimeout timeout, KeyPrefix prefix)
    implements LockService {
  private static final CallSpec<UnlockRequest, UnlockResponse, Header> UNLOCK =
      CallSpec.write(LockGrpc.getUnlockMethod(), a -> KvWire.header(a.getHeader()));

  @Override
  public CompletableFuture<LockResult> lock(Bytes name, LeaseId lease) {
    LockRequest request =
        LockRequest.newBuilder()
            .setName(ByteStrings.of(prefix.add(requireNonNull(name, "name"))))
            .setLease(requireNonNull(lease, "lease").value())
            .build();
    return transport.call(
        CallSpec.waitingWrite(LockGrpc.getLockMethod(), this::locked), request, timeout);
  }

  private LockResult locked(LockResponse answer) {
    return new LockResult(
        KvWire.header(answer.getHeader()), prefix.strip(ByteStrings.from(answer.getKey())));
  }

  @Override
  public CompletableFuture<Header> unlock(Bytes key) {
    return transport.call(
        UNLOCK,
        UnlockRequest.newBuilder()
            .setKey(ByteStrings.of(prefix.add(requireNonNull(key, "key"))))
            .build(),
        timeout);
  }

  @Override
  public LockService withTimeout(Duration timeout) {
    return new GrpcLockService(transport, CallTimeout.hard(timeout), prefix);
  }
}
