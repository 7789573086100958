package io.cornerstone.cli.proxy;

import io.cornerstone.cli.proxy.call.KeepAlives;
import io.cornerstone.cli.proxy.call.OrderedReads;
import io.cornerstone.cli.proxy.call.RangeCache;
import io.cornerstone.cli.proxy.call.StreamRelay;
import io.cornerstone.cli.proxy.call.UnaryRelay;
import io.cornerstone.cli.proxy.port.ProxyMetrics;
import io.cornerstone.cli.proxy.upstream.NewestRevision;
import io.cornerstone.cli.proxy.upstream.Reply;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.cli.proxy.watch.SharedWatches;
import io.cornerstone.cli.proxy.watch.WatchCounts;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.HealthGrpc;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.rpc.budget.CallBudget;
import io.cornerstone.server.rpc.budget.LargeResponses;
import io.cornerstone.server.rpc.budget.RequestBudget;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides how each method is served, and connects the metrics. */
final class ProxyServices {
  /** Allowance on top of the maximum request size, as at a member. */
  static final int MESSAGE_OVERHEAD_BYTES = 512 << 10;

  private static final List<ServiceDescriptor> SERVICES =
      List.of(
          KVGrpc.getServiceDescriptor(),
          WatchGrpc.getServiceDescriptor(),
          LeaseGrpc.getServiceDescriptor(),
          ClusterGrpc.getServiceDescriptor(),
          MaintenanceGrpc.getServiceDescriptor(),
          AuthGrpc.getServiceDescriptor(),
          LockGrpc.getServiceDescriptor(),
          ElectionGrpc.getServiceDescriptor(),
          HealthGrpc.getServiceDescriptor());

  /** Methods that can change the answer to a read without creating a revision. */
  private static final Set<String> INVALIDATING =
      Set.of(
          "Compact",
          "AuthEnable",
          "AuthDisable",
          "UserAdd",
          "UserDelete",
          "UserChangePassword",
          "UserGrantRole",
          "UserRevokeRole",
          "RoleAdd",
          "RoleDelete",
          "RoleGrantPermission",
          "RoleRevokePermission");

  private final Upstreams members;
  private final NewestRevision newest = new NewestRevision();
  private final ProxyMetrics metrics;
  private final ClientMemory clients;
  private final CallBudget calls;
  private final RequestBudget requests;
  private final LargeResponses responses;
  private final RangeCache cache;
  private final OrderedReads reads;
  private final SharedWatches watches;
  private final KeepAlives keepAlives;

  /** Null if the member list shows the members. */
  private volatile @Nullable Supplier<CompletableFuture<List<Member>>> proxies;

  ProxyServices(
      ProxyConfig.Settings settings, Upstreams members, Scheduler scheduler, Clock clock) {
    MemoryBudget memory = settings.memory();
    this.members = members;
    this.clients = memory.clients();
    this.calls = new CallBudget(memory);
    this.requests =
        new RequestBudget(memory, settings.clientLimits.requestBytesMax() + MESSAGE_OVERHEAD_BYTES);
    this.responses = new LargeResponses(memory);
    this.metrics = new ProxyMetrics(clock);
    this.cache =
        new RangeCache(settings.cacheAgeMax, clock::monotonicNanos, memory.totalBytes() / 8);
    this.reads = new OrderedReads(members, newest, cache, settings.strictOrdering);
    this.watches =
        new SharedWatches(
            members,
            newest,
            scheduler.serial("proxy-watch"),
            new SharedWatches.Options(
                settings.clientLimits.requestBytesMax() + MESSAGE_OVERHEAD_BYTES,
                Math.min(settings.backlogBytesMax, memory.totalBytes() / 4),
                settings.progressInterval,
                clients));
    this.keepAlives = new KeepAlives(members, newest, scheduler.serial("proxy-lease"));
  }

  void start() {
    watches.start();
    keepAlives.start();
    WatchCounts counts = watches.counts();
    metrics.counter("etcd_grpc_proxy_cache_hits_total", "Reads served by the cache.", cache::hits);
    metrics.counter(
        "etcd_grpc_proxy_cache_misses_total",
        "Serializable reads sent to a member.",
        cache::misses);
    metrics.gauge("etcd_grpc_proxy_cache_keys_total", "Responses in the cache.", cache::size);
    metrics.counter(
        "etcd_grpc_proxy_events_coalescing_total",
        "Events sent to clients from shared watches.",
        counts::sharedEvents);
    metrics.gauge(
        "etcd_grpc_proxy_watchers_coalescing_total",
        "Watchers that need no watch of their own at a member.",
        () -> Math.max(0, counts.watchers() - counts.feeds()));
    metrics.gauge("cornerstone_proxy_watchers", "Watchers of clients.", counts::watchers);
    metrics.gauge("cornerstone_proxy_upstream_watches", "Watches at the members.", counts::feeds);
    metrics.gauge(
        "cornerstone_proxy_watch_backlog_bytes", "Memory for recent events.", counts::backlogBytes);
  }

  ClientMemory clients() {
    return clients;
  }

  ProxyMetrics metrics() {
    return metrics;
  }

  /** Makes the member list show these proxies. */
  void listInsteadOfMembers(Supplier<CompletableFuture<List<Member>>> proxies) {
    this.proxies = proxies;
  }

  List<ServerServiceDefinition> definitions() {
    List<ServerServiceDefinition> definitions = new ArrayList<>();
    for (ServiceDescriptor service : SERVICES) {
      ServerServiceDefinition.Builder definition =
          ServerServiceDefinition.builder(service.getName());
      service.getMethods().stream()
          .map(method ->
              method.getType().clientSendsOneMessage() ? Wire.raw(method) : Wire.lenient(method))
          .forEach(method -> definition.addMethod(method, handler(method)));
      definitions.add(
          ServerInterceptors.intercept(
              definition.build(), responses, requests, calls, metrics.calls()));
    }
    return definitions;
  }

  private ServerCallHandler<byte[], byte[]> handler(MethodDescriptor<byte[], byte[]> method) {
    return switch (method.getFullMethodName()) {
      case "etcdserverpb.Watch/Watch" -> watches;
      case "etcdserverpb.Lease/LeaseKeepAlive" -> keepAlives;
      case "etcdserverpb.KV/Range" -> new UnaryRelay(newest, reads::range);
      case "etcdserverpb.KV/Txn" -> new UnaryRelay(newest, reads::txn);
      case "etcdserverpb.KV/RangeStream" ->
          new StreamRelay(members, reads::streamRequest, this::sawPart);
      case "etcdserverpb.Cluster/MemberList" ->
          new UnaryRelay(
              newest,
              (headers, request) ->
                  forward(method, headers, request).thenCompose(this::replaceMembers));
      default ->
          method.getType() == MethodDescriptor.MethodType.UNARY
              ? new UnaryRelay(newest, (headers, request) -> forward(method, headers, request))
              : new StreamRelay(
                  members,
                  request -> request,
                  response -> newest.raise(NewestRevision.of(response)));
    };
  }

  private CompletableFuture<Reply> forward(
      MethodDescriptor<byte[], byte[]> method, Metadata headers, byte[] request) {
    CompletableFuture<Reply> reply = members.call(method, headers, request, CallOptions.DEFAULT);
    return INVALIDATING.contains(method.getBareMethodName())
        ? reply.whenComplete((any, failure) -> cache.clear())
        : reply;
  }

  private void sawPart(byte[] part) {
    newest.raise(
        Wire.parse(RangeStreamResponse.parser(), part)
            .getRangeResponse()
            .getHeader()
            .getRevision());
  }

  /** The member has checked the caller, and supplies the header. */
  private CompletableFuture<Reply> replaceMembers(Reply real) {
    Supplier<CompletableFuture<List<Member>>> listed = proxies;
    if (listed == null || !real.isOk()) {
      return CompletableFuture.completedFuture(real);
    }
    MemberListResponse.Builder response =
        real.parse(MemberListResponse.parser()).toBuilder().clearMembers();
    return listed
        .get()
        .thenApply(list -> Reply.of(response.addAllMembers(list).build().toByteArray()));
  }
}
