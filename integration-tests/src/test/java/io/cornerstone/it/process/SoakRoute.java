package io.cornerstone.it.process;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A way to the cluster: gRPC to a member or a proxy, or the JSON gateway of a member. */
final class SoakRoute implements AutoCloseable {
  static final Duration DEADLINE = Duration.ofSeconds(20);

  private static final Map<String, String> PATHS =
      Map.of(
          "Put", "kv/put",
          "Range", "kv/range",
          "Txn", "kv/txn",
          "DeleteRange", "kv/deleterange",
          "LeaseGrant", "lease/grant",
          "LeaseLeases", "lease/leases",
          "LeaseTimeToLive", "lease/timetolive");

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final URI url;
  private final boolean isJson;
  private final ManagedChannel channel;

  SoakRoute(URI url, boolean isJson) {
    this.url = url;
    this.isJson = isJson;
    this.channel = connect(url).build();
  }

  static NettyChannelBuilder connect(URI url) {
    return NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
        .usePlaintext()
        .disableRetry()
        .maxInboundMessageSize(Integer.MAX_VALUE);
  }

  URI url() {
    return url;
  }

  boolean isJson() {
    return isJson;
  }

  /** Sends a request and discards the response. The future never fails. */
  <Q extends Message, R> CompletableFuture<Status> send(MethodDescriptor<Q, R> method, Q request) {
    if (isJson) {
      return post(Objects.requireNonNull(PATHS.get(method.getBareMethodName())), request);
    }
    channel.resetConnectBackoff();
    CompletableFuture<Status> result = new CompletableFuture<>();
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    ClientCalls.asyncUnaryCall(
        channel.newCall(method, options),
        request,
        new StreamObserver<R>() {
          @Override
          public void onNext(R response) {
            // Only the status counts.
          }

          @Override
          public void onError(Throwable failure) {
            result.complete(Status.fromThrowable(failure));
          }

          @Override
          public void onCompleted() {
            result.complete(Status.OK);
          }
        });
    return result;
  }

  private CompletableFuture<Status> post(String path, Message request) {
    HttpRequest post =
        HttpRequest.newBuilder(url.resolve("/v3/" + path))
            .POST(HttpRequest.BodyPublishers.ofString(json(request)))
            .build();
    return HTTP.sendAsync(post, HttpResponse.BodyHandlers.ofString())
        .orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS)
        .handle((response, failure) ->
            failure == null ? status(response) : Status.UNAVAILABLE.withCause(failure));
  }

  static String json(Message request) {
    try {
      return JsonFormat.printer().omittingInsignificantWhitespace().print(request);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static Status status(HttpResponse<String> response) {
    return switch (response.statusCode()) {
      case 200 -> Status.OK;
      case 429 -> Status.RESOURCE_EXHAUSTED.withDescription(response.body());
      case 503 ->
          (response.body().contains("too many") ? Status.RESOURCE_EXHAUSTED : Status.UNAVAILABLE)
              .withDescription(response.body());
      default -> Status.INTERNAL.withDescription(response.statusCode() + " " + response.body());
    };
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
