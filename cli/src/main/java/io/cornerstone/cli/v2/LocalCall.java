package io.cornerstone.cli.v2;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.refusal.RefusedException;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Calls a unary gRPC method of this server without a connection. The call passes the same checks as
 * that of a v3 client: permissions, quota, alarms and size limits.
 */
final class LocalCall<Q, R> extends ServerCall<Q, R> {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final MethodDescriptor<Q, R> method;
  private final CompletableFuture<R> result = new CompletableFuture<>();
  private volatile @Nullable R response;

  private LocalCall(MethodDescriptor<Q, R> method) {
    this.method = method;
  }

  /**
   * Starts a call. The result fails with a {@link RefusedException} for errors of etcd.
   *
   * @param token empty for a caller without credentials
   */
  static <Q, R> CompletableFuture<R> run(
      HttpExtension.Host host, MethodDescriptor<Q, R> method, Q request, String token) {
    @SuppressWarnings("unchecked") // The name of a method determines its types.
    ServerMethodDefinition<Q, R> definition =
        (ServerMethodDefinition<Q, R>)
            Objects.requireNonNull(host.methods().find(method.getFullMethodName()));
    Metadata headers = new Metadata();
    if (!token.isEmpty()) {
      headers.put(TOKEN, token);
    }
    LocalCall<Q, R> call = new LocalCall<>(definition.getMethodDescriptor());
    // The current thread may have the context, and hence the identity, of another call.
    Context.ROOT.run(() -> {
      Listener<Q> listener = definition.getServerCallHandler().startCall(call, headers);
      listener.onMessage(request);
      listener.onHalfClose();
      var _ = call.result.whenComplete((done, failure) -> listener.onComplete());
    });
    return call.result;
  }

  @Override
  public void request(int messages) {}

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R message) {
    response = message;
  }

  @Override
  public void close(Status status, Metadata trailers) {
    R received = response;
    if (status.isOk() && received != null) {
      result.complete(received);
    } else {
      Optional<EtcdError> error = EtcdError.fromMessage(String.valueOf(status.getDescription()));
      result.completeExceptionally(
          error.isPresent() ? new RefusedException(error.get()) : status.asRuntimeException());
    }
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
