package io.cornerstone.client.internal.transport;

import com.google.protobuf.ByteString;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.Members;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the requests that verify the history of the cluster. Runs on the client loop. */
final class HistoryProbes implements Members {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});

  private final Transport transport;

  HistoryProbes(Transport transport) {
    this.transport = transport;
  }

  @Override
  public List<String> endpoints() {
    return transport.pool().addresses().stream().map(Address::toString).toList();
  }

  @Override
  public void exclude(Set<String> endpoints) {
    transport.pool().exclude(endpoints);
  }

  @Override
  public void read(@Nullable String endpoint, ByteString key, Answer<ResponseHeader> then) {
    String at = endpoint == null ? anyEndpoint() : endpoint;
    CompletableFuture<ResponseHeader> result = limited(then);
    if (at == null) {
      return;
    }
    // A range, because etcd's leasing proxy answers reads of single keys from its cache.
    RangeRequest range =
        RangeRequest.newBuilder()
            .setKey(key)
            .setRangeEnd(key.concat(ZERO))
            .setCountOnly(true)
            .build();
    send(
        at,
        KVGrpc.getRangeMethod(),
        range,
        (RangeResponse response) -> result.complete(response.getHeader()),
        refusal -> {
          if (refusal.code() == StatusCode.PERMISSION_DENIED) {
            grant(at, result);
          }
        });
  }

  private @Nullable String anyEndpoint() {
    return transport.pool().isEmpty() ? null : transport.pool().pick().toString();
  }

  /** A grant is linearizable too, and needs no permission for any key. */
  private void grant(String endpoint, CompletableFuture<ResponseHeader> result) {
    send(
        endpoint,
        LeaseGrpc.getLeaseGrantMethod(),
        LeaseGrantRequest.newBuilder().setTTL(1).build(),
        (LeaseGrantResponse response) -> {
          LeaseRevokeRequest revoke =
              LeaseRevokeRequest.newBuilder().setID(response.getID()).build();
          // The lease expires if this fails.
          send(endpoint, LeaseGrpc.getLeaseRevokeMethod(), revoke, done -> true, refusal -> {});
          return result.complete(response.getHeader());
        },
        refusal -> {});
  }

  @Override
  public void status(String endpoint, Answer<StatusResponse> then) {
    CompletableFuture<StatusResponse> result = limited(then);
    send(
        endpoint,
        MaintenanceGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        result::complete,
        refusal -> result.complete(StatusResponse.getDefaultInstance()));
  }

  /** Returns a future whose result goes to the loop; null goes there when the time is over. */
  private <T> CompletableFuture<T> limited(Answer<T> then) {
    CompletableFuture<T> result = new ParkingFuture<>();
    Loop.Timer timer = transport.pauses().begin(timeout().toNanos(), () -> result.cancel(false));
    CompletableFuture<T> _ =
        result.whenComplete((value, late) ->
            transport
                .seams()
                .loop()
                .execute(() -> {
                  timer.cancel();
                  then.accept(value);
                }));
    return result;
  }

  /** The result does not wait for the callback executor, which user code may block. */
  private <Q, P> void send(
      String endpoint,
      MethodDescriptor<Q, P> method,
      Q request,
      Function<P, Boolean> onResponse,
      Consumer<EtcdException> onRefusal) {
    EndpointPool pool = transport.pool();
    Optional<Endpoint> member =
        pool.addresses().stream()
            .filter(address -> address.toString().equals(endpoint))
            .findFirst()
            .flatMap(pool::find);
    if (member.isEmpty()) {
      return;
    }
    CallSpec<Q, P, Boolean> spec = CallSpec.read(method, onResponse);
    CompletableFuture<Boolean> _ =
        new UnaryCall<>(transport, pool.only(member.get()), spec, request, 0)
            .onLoop()
            .start(timeout())
            .whenComplete((done, failure) -> {
              if (failure instanceof EtcdException e && !e.isTransient()) {
                onRefusal.accept(e);
              }
            });
  }

  /** Calls and watchers wait for these requests, so they get a part of the call timeout. */
  private Duration timeout() {
    Duration half = transport.config().callTimeout().dividedBy(2);
    Duration connect = transport.config().connectTimeout();
    return half.compareTo(connect) < 0 ? half : connect;
  }
}
