package io.cornerstone.cli.proxy.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Registers this proxy under a prefix, in the format of etcd's service naming, and lists the
 * proxies there. The key is attached to a lease, and is written again if the lease is lost.
 */
public final class ProxyRegistry {
  private static final Log log = Log.of(ProxyRegistry.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final long LEAVE_SECONDS = 2;

  private final OwnCalls calls;
  private final SerialExecutor executor;
  private final String directory;
  private final Duration ttl;
  private final Member self;

  /** 0 while there is no lease. */
  private volatile long leaseId;

  private volatile boolean isRegistered;
  private boolean isFailing;

  public ProxyRegistry(
      OwnCalls calls, SerialExecutor executor, String prefix, Duration ttl, Member self) {
    this.calls = calls;
    this.executor = executor;
    this.directory = prefix + "/";
    this.ttl = ttl;
    this.self = self;
  }

  /** Keeps the registration alive until the executor is closed. */
  public void start() {
    var _ =
        renew()
            .thenCompose(any -> register())
            .whenCompleteAsync(
                (any, failure) -> {
                  if (failure != null && !isFailing) {
                    log.warn(
                        "cannot register the proxy: error={}",
                        Status.fromThrowable(failure).getDescription());
                  }
                  isFailing = failure != null;
                  executor.schedule(isFailing ? RETRY_PAUSE : ttl.dividedBy(3), this::start);
                },
                executor);
  }

  private CompletableFuture<?> renew() {
    if (leaseId == 0) {
      return grant();
    }
    return calls
        .call(
            LeaseGrpc.getLeaseKeepAliveMethod(),
            LeaseKeepAliveRequest.newBuilder().setID(leaseId).build())
        .thenCompose(response -> response.getTTL() > 0 ? CompletableFuture.allOf() : grant());
  }

  private CompletableFuture<Void> grant() {
    isRegistered = false;
    return calls
        .call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build())
        .thenAccept(response -> leaseId = response.getID());
  }

  private CompletableFuture<Void> register() {
    if (isRegistered) {
      return CompletableFuture.allOf();
    }
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(directory + self.getClientURLs(0)))
            .setValue(ByteString.copyFromUtf8(encode(self)))
            .setLease(leaseId)
            .build();
    return calls
        .call(KVGrpc.getPutMethod(), put)
        .thenRun(() -> {
          isRegistered = true;
          log.info("registered the proxy: address={}", Endpoints.printable(self.getClientURLs(0)));
        });
  }

  /** Reads the registered proxies; this one if there are none. */
  public CompletableFuture<List<Member>> list() {
    Span span = Span.ofPrefix(ByteString.copyFromUtf8(directory));
    return calls
        .call(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder().setKey(span.key()).setRangeEnd(span.rangeEnd()).build())
        .thenApply(
            response -> response.getKvsList().stream().flatMap(kv -> decode(kv).stream()).toList())
        .thenApply(proxies -> proxies.isEmpty() ? List.of(self) : proxies);
  }

  /** Removes the registration, after the executor was closed. If that fails, the lease expires. */
  public void leave() {
    if (leaseId != 0) {
      calls
          .call(
              LeaseGrpc.getLeaseRevokeMethod(),
              LeaseRevokeRequest.newBuilder().setID(leaseId).build())
          .orTimeout(LEAVE_SECONDS, TimeUnit.SECONDS)
          .handle((response, failure) -> failure == null)
          .join();
    }
  }

  private static String encode(Member proxy) {
    JsonObject metadata = new JsonObject();
    metadata.addProperty("name", proxy.getName());
    JsonObject value = new JsonObject();
    value.addProperty("Op", 0);
    value.addProperty("Addr", proxy.getClientURLs(0));
    value.addProperty("Metadata", metadata.toString());
    return value.toString();
  }

  private static Optional<Member> decode(KeyValue kv) {
    String value = kv.getValue().toStringUtf8();
    String name = field(value, "Metadata").flatMap(metadata -> field(metadata, "name")).orElse("");
    return field(value, "Addr")
        .map(address -> Member.newBuilder().setName(name).addClientURLs(address).build());
  }

  private static Optional<String> field(String json, String name) {
    try {
      return JsonParser.parseString(json) instanceof JsonObject object
              && object.get(name) instanceof JsonPrimitive text
          ? Optional.of(text.getAsString())
          : Optional.empty();
    } catch (JsonParseException e) {
      return Optional.empty(); // Other programs may write below the prefix.
    }
  }
}
