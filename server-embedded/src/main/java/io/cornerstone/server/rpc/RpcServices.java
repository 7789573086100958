package io.cornerstone.server.rpc;

import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.HealthGrpc;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.server.env.MemoryBudget;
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

/** Creates the gRPC services of a client port and configures its server. */
public final class RpcServices {
  /** Allowance on top of the maximum request size, as in etcd. */
  private static final int MESSAGE_OVERHEAD_BYTES = 524_288;

  /** The full names of all services. */
  public static final List<String> NAMES =
      List.of(
          KVGrpc.SERVICE_NAME,
          WatchGrpc.SERVICE_NAME,
          LeaseGrpc.SERVICE_NAME,
          ClusterGrpc.SERVICE_NAME,
          MaintenanceGrpc.SERVICE_NAME,
          LockGrpc.SERVICE_NAME,
          ElectionGrpc.SERVICE_NAME,
          AuthGrpc.SERVICE_NAME,
          HealthGrpc.SERVICE_NAME);

  private final MemberApi member;
  private final Duration electionTimeout;
  private final LongCalls longCalls;
  private final LoginOptions logins;
  private final AdmissionCheck admission;
  // Each list begins with the innermost interceptor.
  private final List<ServerInterceptor> insideLongCalls;
  private final List<ServerInterceptor> outsideLongCalls;

  /**
   * Creates what the services of one member share.
   *
   * @param electionTimeout determines the minimum TTL of leases
   * @param observer the outermost interceptor, which sees every call
   * @param longCalls ends long-running calls on shutdown
   * @param logins how callers are identified
   */
  public RpcServices(
      MemberApi member,
      Duration electionTimeout,
      ServerInterceptor observer,
      LongCalls longCalls,
      LoginOptions logins) {
    this.member = member;
    this.electionTimeout = electionTimeout;
    this.longCalls = longCalls;
    this.logins = logins;
    this.admission = new AdmissionCheck(member);
    MemoryBudget memory = member.limits().memory();
    this.insideLongCalls =
        List.of(
            new LargeResponses(memory),
            new Callers(member, logins.usesCertificates()),
            new RoleGuard(member),
            new StallGuard(member));
    this.outsideLongCalls =
        List.of(
            new RequestBudget(memory, messageBytesMax(member.limits().requestBytesMax())),
            new CallBudget(memory),
            observer);
  }

  /** Creates all services for one member at once. */
  public static List<ServerServiceDefinition> all(
      MemberApi member,
      Duration electionTimeout,
      ServerInterceptor observer,
      LongCalls longCalls,
      LoginOptions logins) {
    RpcServices services = new RpcServices(member, electionTimeout, observer, longCalls, logins);
    return NAMES.stream().map(services::create).toList();
  }

  /** Creates one of {@link #NAMES} with all interceptors. Has no effect on the member. */
  public ServerServiceDefinition create(String name) {
    return ServerInterceptors.intercept(
        longCalls.track(ServerInterceptors.intercept(bare(name), insideLongCalls)),
        outsideLongCalls);
  }

  private BindableService bare(String name) {
    return switch (name) {
      case KVGrpc.SERVICE_NAME -> new KvService(member, admission);
      case WatchGrpc.SERVICE_NAME -> new WatchService(member);
      case LeaseGrpc.SERVICE_NAME -> new LeaseService(member, admission, electionTimeout);
      case ClusterGrpc.SERVICE_NAME -> new ClusterService(member);
      case MaintenanceGrpc.SERVICE_NAME -> new MaintenanceService(member, admission);
      case LockGrpc.SERVICE_NAME -> new LockService(member, admission);
      case ElectionGrpc.SERVICE_NAME -> new ElectionService(member, admission);
      case AuthGrpc.SERVICE_NAME -> new AuthService(member, admission, new Passwords(logins));
      case HealthGrpc.SERVICE_NAME -> new HealthService();
      default -> throw new IllegalArgumentException("unknown service " + name);
    };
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
