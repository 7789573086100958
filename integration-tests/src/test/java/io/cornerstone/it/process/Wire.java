package io.cornerstone.it.process;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.HashKVRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.net.URI;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A plain gRPC client for a single member, which does not retry. */
final class Wire implements AutoCloseable {
  private static final long DEADLINE_MILLIS = 10_000;

  private final ManagedChannel channel;

  Wire(URI member) {
    this.channel =
        Grpc.newChannelBuilder(member.getAuthority(), InsecureChannelCredentials.create())
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
  }

  void put(String key, String value) {
    put(key, value, DEADLINE_MILLIS);
  }

  /** Puts a key. @throws io.grpc.StatusRuntimeException if the put is not acknowledged */
  void put(String key, String value, long deadlineMillis) {
    KVGrpc.newBlockingStub(channel)
        .withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS)
        .put(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build());
  }

  /**
   * Returns all keys that this member has applied, or that the cluster has if {@code linearizable}.
   */
  SortedMap<String, String> readAll(boolean linearizable) {
    ByteString zero = ByteString.copyFrom(new byte[1]);
    RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(zero)
            .setRangeEnd(zero)
            .setSerializable(!linearizable)
            .build();
    SortedMap<String, String> found = new TreeMap<>();
    KVGrpc.newBlockingStub(channel)
        .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
        .range(all)
        .getKvsList()
        .forEach(kv -> found.put(kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8()));
    return found;
  }

  /** Sends a linearizable read of one key without waiting for the response. */
  ListenableFuture<RangeResponse> readLater(String key, long deadlineMillis) {
    return KVGrpc.newFutureStub(channel)
        .withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS)
        .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  /** Sends a put without waiting for the response. */
  ListenableFuture<PutResponse> putLater(String key, String value, long deadlineMillis) {
    return KVGrpc.newFutureStub(channel)
        .withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS)
        .put(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build());
  }

  /** Returns the hash of this member's history up to {@code revision}. */
  int hashOfHistory(long revision) {
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build())
        .getHash();
  }

  StatusResponse status() {
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  /** Connects again now, instead of after gRPC's backoff, which grows to many seconds. */
  void reconnect() {
    channel.resetConnectBackoff();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
