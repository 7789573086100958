package io.cornerstone.cli.proxy.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.client.Credentials;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls that the proxy makes for itself. Their token is never used for the call of a client.
 * Thread-safe.
 */
public final class OwnCalls {
  private static final long TIMEOUT_SECONDS = 5;
  private static final List<EtcdError> NEEDS_LOGIN =
      List.of(EtcdError.USER_EMPTY, EtcdError.INVALID_AUTH_TOKEN, EtcdError.AUTH_OLD_REVISION);

  private final Upstreams members;
  private final Optional<Credentials> user;
  private volatile @Nullable String token;

  public OwnCalls(Upstreams members, Optional<Credentials> user) {
    this.members = members;
    this.user = user;
  }

  /** Sends a request, and logs in if the member demands it. Fails with the status of the call. */
  <Q extends MessageLite, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
    return send(method, request, token)
        .exceptionallyCompose(failure -> {
          if (user.isEmpty() || !needsLogin(Status.fromThrowable(failure))) {
            return CompletableFuture.failedFuture(failure);
          }
          token = null;
          AuthenticateRequest login =
              AuthenticateRequest.newBuilder()
                  .setName(user.get().user())
                  .setPassword(user.get().password())
                  .build();
          return send(AuthGrpc.getAuthenticateMethod(), login, null)
              .thenCompose(response -> {
                token = response.getToken();
                return send(method, request, response.getToken());
              });
        });
  }

  /**
   * Returns why a linearizable read fails; empty if it succeeds, or if only access control refuses
   * it.
   */
  public CompletableFuture<String> checkHealth() {
    RangeRequest read =
        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setCountOnly(true).build();
    return send(KVGrpc.getRangeMethod(), read, null)
        .thenApply(response -> "")
        .exceptionally(failure -> {
          Status status = Status.fromThrowable(failure);
          return needsLogin(status) || Wire.is(status, EtcdError.PERMISSION_DENIED)
              ? ""
              : "GET ERROR:" + status.getDescription();
        });
  }

  private static boolean needsLogin(Status status) {
    return NEEDS_LOGIN.stream().anyMatch(error -> Wire.is(status, error));
  }

  private <Q extends MessageLite, R> CompletableFuture<R> send(
      MethodDescriptor<Q, R> method, Q request, @Nullable String token) {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    return members
        .call(Wire.raw(method), new Caller(token, true).headers(), request.toByteArray(), options)
        .thenApply(reply -> {
          if (!reply.isOk()) {
            throw reply.status().asRuntimeException();
          }
          return method.parseResponse(new ByteArrayInputStream(reply.message()));
        });
  }
}
