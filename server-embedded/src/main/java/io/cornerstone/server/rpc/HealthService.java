package io.cornerstone.server.rpc;

import io.cornerstone.protocol.wire.HealthCheckRequest;
import io.cornerstone.protocol.wire.HealthCheckResponse;
import io.cornerstone.protocol.wire.HealthCheckResponse.ServingStatus;
import io.cornerstone.protocol.wire.HealthGrpc;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * gRPC's standard health service. Supports only the empty service name, which means the whole
 * server.
 */
final class HealthService extends HealthGrpc.HealthImplBase {
  private static final Status UNKNOWN_SERVICE = Status.NOT_FOUND.withDescription("unknown service");

  @Override
  public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
    if (!request.getService().isEmpty()) {
      observer.onError(UNKNOWN_SERVICE.asRuntimeException());
      return;
    }
    observer.onNext(response(ServingStatus.SERVING));
    observer.onCompleted();
  }

  /**
   * Sends the status and keeps the stream open, since the status does not change while the server
   * runs.
   */
  @Override
  public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
    ((ServerCallStreamObserver<HealthCheckResponse>) observer).setOnCancelHandler(() -> {});
    observer.onNext(
        response(
            request.getService().isEmpty()
                ? ServingStatus.SERVING
                : ServingStatus.SERVICE_UNKNOWN));
  }

  private static HealthCheckResponse response(ServingStatus status) {
    return HealthCheckResponse.newBuilder().setStatus(status).build();
  }
}
