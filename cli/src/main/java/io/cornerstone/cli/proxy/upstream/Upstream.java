package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.history.ClusterRule;
import io.cornerstone.client.internal.transport.SentMark;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.HealthGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** The connection to one member, and the health of that member. Thread-safe. */
public final class Upstream {
  private static final Log log = Log.of(Upstream.class);
  private static final MethodDescriptor<byte[], byte[]> CHECK =
      Wire.raw(HealthGrpc.getCheckMethod());
  private static final long PROBE_SECONDS = 2;

  /** One failed probe does not move streams, since an election may have caused it. */
  private static final int FAILURES_TO_LEAVE = 2;

  private final URI url;
  private final ManagedChannel connection;
  private final Channel channel;
  private final AtomicBoolean isProbing = new AtomicBoolean();
  private final AtomicInteger failures = new AtomicInteger();

  /** OK if calls may go to this member, and otherwise their refusal; see {@link Admission}. */
  private volatile CompletableFuture<Status> admission =
      CompletableFuture.completedFuture(Status.OK);

  /**
   * @param namespace prefix of all keys; empty for none
   */
  public Upstream(URI url, ManagedChannel connection, ByteString namespace) {
    this.url = url;
    this.connection = connection;
    Channel gated = ClientInterceptors.intercept(connection, new Gate());
    this.channel =
        namespace.isEmpty() ? gated : ClientInterceptors.intercept(gated, new KeyPrefix(namespace));
  }

  public URI url() {
    return url;
  }

  /** Creates a call that has the deadline of the current gRPC context and is cancelled with it. */
  public ClientCall<byte[], byte[]> newCall(MethodDescriptor<byte[], byte[]> method) {
    return channel.newCall(method, CallOptions.DEFAULT);
  }

  /**
   * Sends one request. The future never fails. A request that was never sent gets etcd's error "no
   * leader", which tells clients that it was not applied. Only a refusal that names several
   * clusters keeps its text.
   */
  public CompletableFuture<Reply> call(
      MethodDescriptor<byte[], byte[]> method,
      Metadata headers,
      byte[] request,
      CallOptions options) {
    return call(channel, method, headers, request, options);
  }

  private static CompletableFuture<Reply> call(
      Channel channel,
      MethodDescriptor<byte[], byte[]> method,
      Metadata headers,
      byte[] request,
      CallOptions options) {
    SentMark mark = new SentMark();
    Collector collector = new Collector(mark);
    ClientCall<byte[], byte[]> call =
        channel.newCall(method, options.withStreamTracerFactory(mark));
    call.start(collector, Wire.copy(headers));
    call.request(2);
    try {
      call.sendMessage(request);
      call.halfClose();
    } catch (StatusRuntimeException e) {
      collector.reply.complete(Reply.failed(e.getStatus()));
      call.cancel("malformed request", e);
    }
    return collector.reply;
  }

  /** Creates a call that does not wait for the admission. */
  ClientCall<byte[], byte[]> newOwnCall(
      MethodDescriptor<byte[], byte[]> method, CallOptions options) {
    return connection.newCall(method, options);
  }

  /** Lets further calls wait for {@link #decide}. One thread at a time calls these two methods. */
  void hold() {
    if (admission.isDone()) {
      admission = new CompletableFuture<>();
    }
  }

  /** Sends the waiting and all further calls if the verdict is OK, and otherwise refuses them. */
  void decide(Status verdict) {
    if (!admission.complete(verdict)) {
      admission = CompletableFuture.completedFuture(verdict);
    }
  }

  boolean isAdmitted() {
    return admission.getNow(Status.UNKNOWN).isOk();
  }

  boolean isRefused() {
    return !admission.getNow(Status.OK).isOk();
  }

  boolean isConnected() {
    return connection.getState(true) == ConnectivityState.READY;
  }

  boolean isHealthy() {
    return failures.get() == 0 && isConnected();
  }

  boolean keepsFailing() {
    return failures.get() >= FAILURES_TO_LEAVE || connection.isShutdown();
  }

  /** Asks whether the member has a leader. gRPC's health service answers that without a login. */
  void probe() {
    if (connection.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
      connection.resetConnectBackoff(); // gRPC's own pause grows to two minutes.
    }
    if (isProbing.compareAndSet(false, true)) {
      CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(PROBE_SECONDS, TimeUnit.SECONDS);
      var _ =
          call(connection, CHECK, new Caller(null, true).headers(), new byte[0], options)
              .thenAccept(reply -> probed(reply.status()));
    }
  }

  private void probed(Status status) {
    if (status.isOk() || status.getCode() == Status.Code.UNIMPLEMENTED) {
      if (failures.getAndSet(0) >= FAILURES_TO_LEAVE) {
        log.info("member is healthy again: endpoint={}", url);
      }
    } else if (failures.incrementAndGet() == FAILURES_TO_LEAVE && !connection.isShutdown()) {
      log.warn(
          "member is unhealthy: endpoint={} error={}",
          url,
          status.getCause() == null ? status.getDescription() : status.getCause().toString());
    }
    isProbing.set(false);
  }

  /** Accepts no new calls. Calls in progress continue. */
  void retire() {
    connection.shutdown();
  }

  boolean isRetired() {
    return connection.isShutdown();
  }

  void close() {
    connection.shutdownNow();
  }

  @Override
  public String toString() {
    return url.toString();
  }

  private final class Gate implements ClientInterceptor {
    @Override
    public <Q, P> ClientCall<Q, P> interceptCall(
        MethodDescriptor<Q, P> method, CallOptions options, Channel next) {
      ClientCall<Q, P> call = next.newCall(method, options);
      return isAdmitted() ? call : new HeldCall<>(call, admission);
    }
  }

  private static final class Collector extends ClientCall.Listener<byte[]> {
    final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private final SentMark mark;
    private Metadata headers = new Metadata();
    private byte[] message = new byte[0];

    Collector(SentMark mark) {
      this.mark = mark;
    }

    @Override
    public void onHeaders(Metadata headers) {
      this.headers = headers;
    }

    @Override
    public void onMessage(byte[] message) {
      this.message = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      boolean isUnsent =
          !mark.isSent()
              && status.getCode() == Status.Code.UNAVAILABLE
              && !String.valueOf(status.getDescription()).startsWith(ClusterRule.SPLIT);
      reply.complete(
          isUnsent
              ? Reply.failed(Wire.status(EtcdError.NO_LEADER).withCause(status.getCause()))
              : new Reply(Wire.forClient(status), headers, message, trailers));
    }
  }
}
