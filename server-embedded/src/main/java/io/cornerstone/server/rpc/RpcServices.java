package io.cornerstone.server.rpc;

import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.protocol.TxnResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.budget.CallBudget;
import io.cornerstone.server.rpc.budget.LargeResponses;
import io.cornerstone.server.rpc.budget.Reply;
import io.cornerstone.server.rpc.budget.RequestBudget;
import io.cornerstone.server.rpc.budget.RequestFrames;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.lock.ElectionService;
import io.cornerstone.server.rpc.lock.LockService;
import io.grpc.BindableService;
import io.grpc.InternalServerInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Creates the gRPC services of a client port and configures its server. */
public final class RpcServices {
  /** Allowance on top of the maximum request size, as in etcd. */
  private static final int MESSAGE_OVERHEAD_BYTES = 524_288;

  private RpcServices() {}

  /**
   * Creates all services for one member.
   *
   * @param electionTimeout determines the minimum TTL of leases
   * @param observer the outermost interceptor, which sees every call
   * @param longCalls ends long-running calls on shutdown
   * @param logins how callers are identified
   */
  public static List<ServerServiceDefinition> all(
      MemberApi member,
      Duration electionTimeout,
      ServerInterceptor observer,
      LongCalls longCalls,
      LoginOptions logins) {
    AdmissionCheck admission = new AdmissionCheck(member);
    Stream<BindableService> services =
        Stream.of(
            new KvService(member, admission),
            new WatchService(member),
            new LeaseService(member, admission, electionTimeout),
            new ClusterService(member),
            new MaintenanceService(member, admission),
            new LockService(member, admission),
            new ElectionService(member, admission),
            new AuthService(member, admission, new Passwords(logins)),
            new HealthService());
    Callers callers = new Callers(member, logins.usesCertificates());
    RoleGuard roles = new RoleGuard(member);
    LargeResponses large = new LargeResponses(member.limits().memory());
    RequestBudget requests =
        new RequestBudget(
            member.limits().memory(), messageBytesMax(member.limits().requestBytesMax()));
    CallBudget calls = new CallBudget(member.limits().memory());
    return services
        .map(service -> ServerInterceptors.intercept(service, large))
        .map(
            service ->
                longCalls.track(ServerInterceptors.interceptForward(service, roles, callers)))
        .map(service -> ServerInterceptors.intercept(service, requests, calls, observer))
        .toList();
  }

  /**
   * Adapts a method for callers in this process, which pass and expect the generated message types.
   */
  public static ServerMethodDefinition<?, ?> withGeneratedTypes(
      ServerMethodDefinition<?, ?> method) {
    MethodDescriptor<?, ?> served = method.getMethodDescriptor();
    if (served.getResponseMarshaller() != Reply.MARSHALLER) {
      return method;
    }
    MethodDescriptor<TxnRequest, TxnResponse> txn = KVGrpc.getTxnMethod();
    if (served.getFullMethodName().equals(txn.getFullMethodName())) {
      // A response is nested deeper than its request, whose depth is limited already.
      MethodDescriptor.Marshaller<TxnResponse> anyDepth =
          ProtoUtils.marshallerWithRecursionLimit(
              TxnResponse.getDefaultInstance(), Integer.MAX_VALUE);
      return InternalServerInterceptors.wrapMethod(
          method, txn.toBuilder().setResponseMarshaller(anyDepth).build());
    }
    MethodDescriptor<?, ?> generated =
        KVGrpc.getServiceDescriptor().getMethods().stream()
            .filter(other -> other.getFullMethodName().equals(served.getFullMethodName()))
            .findAny()
            .orElseThrow();
    return InternalServerInterceptors.wrapMethod(method, generated);
  }

  /**
   * Configures a client port. Calls run directly on the event loop, since handlers only decode,
   * validate and enqueue.
   */
  public static NettyServerBuilder configure(NettyServerBuilder builder, int requestBytesMax) {
    return builder
        .directExecutor()
        .flowControlWindow(RequestFrames.WINDOW_BYTES)
        .addStreamTracerFactory(RequestBudget.TRACERS)
        .maxInboundMessageSize(messageBytesMax(requestBytesMax));
  }

  /** Returns the size above which the transport refuses a request. */
  public static int messageBytesMax(int requestBytesMax) {
    return requestBytesMax + MESSAGE_OVERHEAD_BYTES;
  }
}
