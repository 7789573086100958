package io.cornerstone.server.boot.instance;

import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.boot.report.ReportCalls;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.instance.SeedLookup;
import io.cornerstone.server.peer.EventLoops;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * The call on the peer port that asks an instance to recover from a lost majority. The request has
 * the cluster name, the TTL of the locks in seconds and the id of the command. The answer has the
 * fields of a {@link RecoveryResult}.
 */
public final class RecoveryCall {
  private static final String SERVICE = "cornerstone.peer.Recovery";
  private static final MethodDescriptor<ListValue, ListValue> METHOD =
      MethodDescriptor.<ListValue, ListValue>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Recover"))
          .setRequestMarshaller(ProtoUtils.marshaller(ListValue.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(ListValue.getDefaultInstance()))
          .build();
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);
  private static final int ATTEMPTS_MAX = 3;
  private static final int REFERRALS_MAX = 64;

  private final EventLoops loops;
  private final String clusterName;
  private final Duration lockTtl;
  private final String commandId = UUID.randomUUID().toString();

  private RecoveryCall(EventLoops loops, String clusterName, Duration lockTtl) {
    this.loops = loops;
    this.clusterName = clusterName;
    this.lockTtl = lockTtl;
  }

  static ServerServiceDefinition service(
      String ownName, BiFunction<String, Duration, CompletableFuture<RecoveryResult>> handler) {
    final ServerCalls.UnaryMethod<ListValue, ListValue> method =
        (fields, answers) -> {
          final String name = fields.getValues(0).getStringValue();
          if (ownName.isEmpty() || name.isEmpty() || ownName.equals(name)) {
            final CompletableFuture<RecoveryResult> request =
                handler.apply(
                    fields.getValues(2).getStringValue(),
                    Duration.ofSeconds((int) fields.getValues(1).getNumberValue()));
            ((ServerCallStreamObserver<ListValue>) answers)
                .setOnCancelHandler(() -> request.cancel(false));
            var _ =
                request.thenAccept(result -> {
                  answers.onNext(encode(result));
                  answers.onCompleted();
                });
          } else {
            answers.onError(
                Status.FAILED_PRECONDITION
                    .withDescription("its cluster has the name " + ownName)
                    .asRuntimeException());
          }
        };
    return ServerServiceDefinition.builder(SERVICE)
        .addMethod(METHOD, ServerCalls.asyncUnaryCall(method))
        .build();
  }

  private static ListValue encode(RecoveryResult result) {
    return ListValue.newBuilder()
        .addValues(Value.newBuilder().setBoolValue(result.isSuccess()))
        .addValues(Value.newBuilder().setStringValue(result.text()))
        .addValues(Value.newBuilder().setStringValue(result.nextUrl()))
        .build();
  }

  /**
   * Asks the first instance that answers, and those that it refers to. Blocks.
   *
   * @param lockTtl the longest TTL of a lock; zero to take it from the leases
   * @return the outcome in one line
   * @throws ServerStartException if no instance answers, or the recovery fails
   */
  public static String run(JoinConfig join, ServerConfig given, Duration lockTtl) {
    final InstancePlan plan = new InstancePlan(join, given, SeedLookup.Resolver.SYSTEM);
    final Scheduler scheduler = new ThreadScheduler((on, cause) -> {});
    try (EventLoops plain = EventLoops.start("recovery")) {
      // The plan admits no self-signed certificate, so nothing is written to the directory.
      final TlsSetup tls = new TlsSetup(plan.config(), Path.of(""), new SystemClock(), scheduler);
      return new RecoveryCall(tls.dialing(plain), join.clusterName().orElse(""), lockTtl)
          .askAny(plan.lookup().resolve().urls());
    } catch (IOException e) {
      throw new ServerStartException("cannot resolve the addresses: " + e.getMessage(), e);
    } finally {
      scheduler.close();
    }
  }

  private String askAny(List<String> urls) {
    final List<String> failures = new ArrayList<>();
    for (String url : urls) {
      try {
        return follow(url);
      } catch (IOException e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    throw new ServerStartException("no instance could be asked to recover: " + failures);
  }

  private String follow(String first) throws IOException {
    RecoveryResult result = ask(first);
    for (int i = 0; i < REFERRALS_MAX && !result.nextUrl().isEmpty(); i++) {
      result = ask(result.nextUrl());
    }
    if (!result.isSuccess()) {
      throw new ServerStartException(result.text());
    }
    return result.text();
  }

  /** The survivor drops its connections when it stops its member; the next call gets the result. */
  private RecoveryResult ask(String url) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return call(url);
      } catch (StatusRuntimeException e) {
        if (attempt == ATTEMPTS_MAX
            || e.getCause() instanceof ConnectException
            || e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
          throw new IOException(url + ": " + reason(e), e);
        }
      }
    }
  }

  private RecoveryResult call(String url) {
    final ManagedChannel channel = loops.channel(URI.create(url), CONNECT_TIMEOUT).build();
    try {
      final ListValue answer =
          ClientCalls.blockingUnaryCall(
              channel,
              METHOD,
              CallOptions.DEFAULT.withDeadlineAfter(
                  CALL_TIMEOUT.plus(lockTtl).toSeconds(), TimeUnit.SECONDS),
              ListValue.newBuilder()
                  .addValues(Value.newBuilder().setStringValue(clusterName))
                  .addValues(Value.newBuilder().setNumberValue(Math.ceil(lockTtl.toMillis() / 1e3)))
                  .addValues(Value.newBuilder().setStringValue(commandId))
                  .build());
      return new RecoveryResult(
          answer.getValues(0).getBoolValue(),
          answer.getValues(1).getStringValue(),
          answer.getValues(2).getStringValue());
    } finally {
      channel.shutdownNow();
    }
  }

  private static String reason(StatusRuntimeException failure) {
    return switch (failure.getStatus().getCode()) {
      case UNIMPLEMENTED -> "it is not the peer port of an instance";
      case DEADLINE_EXCEEDED ->
          throw new ServerStartException("the instance has not decided in time: see its log");
      default -> ReportCalls.reason(failure);
    };
  }
}
