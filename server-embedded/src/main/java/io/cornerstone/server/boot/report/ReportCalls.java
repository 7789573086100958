package io.cornerstone.server.boot.report;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.cornerstone.internal.net.HostChannels;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.instance.Host;
import io.cornerstone.server.instance.ReportCodec;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.tls.HandshakeErrors;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The calls with which instances exchange reports on the peer port. Unlike the calls of members,
 * they name no cluster, since the caller may not have one. Thread-safe.
 *
 * <p>A report that waits for the leader's news goes over a {@link ReportStream}.
 */
public final class ReportCalls {
  private static final ServerLog log = ServerLog.of(ReportCalls.class);
  private static final String SERVICE = "cornerstone.peer.Instance";
  private static final MethodDescriptor<BytesValue, BytesValue> METHOD =
      MethodDescriptor.<BytesValue, BytesValue>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Report"))
          .setRequestMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .build();
  private static final MethodDescriptor<BytesValue, BytesValue> STREAM =
      METHOD.toBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Reports"))
          .build();

  /** More than this many addresses close the channel that was unused for longest. */
  private static final int CHANNELS_MAX = 256;

  private final EventLoops loops;
  private final Cache<String, Link> links =
      recent()
          .<String, Link>removalListener(
              gone -> Objects.requireNonNull(gone.getValue()).channel.shutdownNow())
          .build();
  // They outlast the channels, which are replaced after each failure.
  private final Cache<String, ConnectDeadline> deadlines = recent().build();
  private final Set<String> refusing = ConcurrentHashMap.newKeySet();

  public ReportCalls(EventLoops loops) {
    this.loops = loops;
  }

  private static CacheBuilder<Object, Object> recent() {
    return CacheBuilder.newBuilder()
        .maximumSize(CHANNELS_MAX)
        .expireAfterAccess(1, TimeUnit.MINUTES); // Guava for Android may lack the other form.
  }

  /**
   * @param handler answers a report, and may send pulses with its second argument until then
   */
  public static ServerServiceDefinition service(
      BiFunction<Report, Runnable, CompletableFuture<Report>> handler) {
    final BiFunction<BytesValue, Runnable, CompletableFuture<BytesValue>> onWire =
        (wire, pulse) ->
            decode(wire)
                .thenCompose(caller -> handler.apply(caller, pulse))
                .thenApply(ReportCalls::encode);
    final ServerCalls.UnaryMethod<BytesValue, BytesValue> single =
        (wire, answers) -> {
          var _ =
              onWire
                  .apply(wire, () -> {})
                  .whenComplete((answer, failure) -> answer(answers, answer, failure));
        };
    return ServerServiceDefinition.builder(SERVICE)
        .addMethod(METHOD, ServerCalls.asyncUnaryCall(single))
        .addMethod(
            STREAM, ServerCalls.asyncBidiStreamingCall(out -> new ServedReports(out, onWire)))
        .build();
  }

  private static void answer(
      StreamObserver<BytesValue> answers, BytesValue answer, @Nullable Throwable failure) {
    if (failure == null) {
      answers.onNext(answer);
      answers.onCompleted();
    } else {
      answers.onError(
          Status.FAILED_PRECONDITION.withDescription(failure.getMessage()).asRuntimeException());
    }
  }

  public CompletableFuture<Report> ask(
      String url, Report report, Duration timeout, Runnable onPulse) {
    final Link link;
    try {
      final ConnectDeadline deadline =
          deadlines.asMap().computeIfAbsent(url, any -> new ConnectDeadline(timeout));
      link = links.asMap().computeIfAbsent(url, any -> new Link(url, deadline));
    } catch (IllegalArgumentException e) { // A member was registered with a malformed URL.
      logRefusal(url, e);
      return CompletableFuture.failedFuture(e);
    }
    final CompletableFuture<BytesValue> result = new CompletableFuture<>();
    if (report.awaitsNews()) {
      link.stream().ask(encode(report), timeout, onPulse, result);
    } else {
      ClientCalls.asyncUnaryCall(
          link.channel.newCall(
              METHOD,
              CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)),
          encode(report),
          new Answer(result));
    }
    return result
        .thenCompose(ReportCalls::decode)
        .whenComplete((answer, failure) -> ended(url, link, report, failure))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(classified(url, failure)));
  }

  private static Throwable classified(String url, Throwable failure) {
    if (HandshakeErrors.isRefusal(failure)) {
      return new Host.OtherSecretException(url);
    }
    // A timeout has the same type, so only the text tells. An unknown text counts as silence.
    final boolean isPortRefused =
        Throwables.getCausalChain(failure).stream()
            .anyMatch(cause ->
                cause instanceof ConnectException
                    && String.valueOf(cause.getMessage()).contains("refused"));
    return isPortRefused ? new Host.PortRefusedException(url) : failure;
  }

  private void ended(String url, Link link, Report report, @Nullable Throwable failure) {
    if (failure == null) {
      refusing.remove(url);
      return;
    }
    if (link.channel.isShutdown()) {
      return; // Closed here, as after the failure of another call. The address may have a new one.
    }
    if (!link.mayGoOnConnecting(Status.fromThrowable(failure))) {
      // A channel that has failed would fail the next calls without trying, as if nobody were
      // there.
      links.asMap().remove(url, link);
    }
    if (!report.awaitsNews()) { // Otherwise the address has just answered as the leader.
      logRefusal(url, failure);
    }
  }

  private void logRefusal(String url, Throwable failure) {
    final Status status = Status.fromThrowable(failure);
    final boolean isAbsent =
        status.getCode() == Status.Code.DEADLINE_EXCEEDED
            || status.getCause() instanceof SocketException
            || HostChannels.isUnresolved(status);
    if (!isAbsent && refusing.size() < CHANNELS_MAX && refusing.add(url)) {
      final String line = "an address does not answer as an instance with these settings";
      if (refusedCertificate(failure).isPresent()
          || status.getCode() == Status.Code.UNIMPLEMENTED) {
        log.warn("{}: url={} reason={}", line, url, reason(failure));
      } else { // An instance that stops, or that drops its member, also ends calls.
        log.info("{}: url={} reason={}", line, url, reason(failure));
      }
    }
  }

  /** A refused certificate has an explanation above the JDK's own cause. */
  public static String reason(Throwable failure) {
    return String.valueOf(
        refusedCertificate(failure).orElse(Throwables.getRootCause(failure)).getMessage());
  }

  private static Optional<Throwable> refusedCertificate(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .filter(CertificateException.class::isInstance)
        .findFirst();
  }

  public void close() {
    links.invalidateAll();
  }

  private static BytesValue encode(Report report) {
    return BytesValue.of(ByteString.copyFrom(ReportCodec.encode(report)));
  }

  private static CompletableFuture<Report> decode(BytesValue wire) {
    try {
      return CompletableFuture.completedFuture(ReportCodec.report(wire.getValue().toByteArray()));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(new IOException("unusable report: " + e));
    }
  }

  /** The channel to one address, and its stream. */
  private final class Link {
    private final ManagedChannel channel;
    private @Nullable ReportStream stream;

    /** With a fixed window, gRPC does not ping after each message to measure the bandwidth. */
    Link(String url, ConnectDeadline deadline) {
      channel =
          loops
              .channel(URI.create(url), deadline)
              .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
              .build();
    }

    /** On a busy machine, a TLS handshake can outlast a call. It has its own deadline. */
    boolean mayGoOnConnecting(Status status) {
      return status.getCode() == Status.Code.DEADLINE_EXCEEDED
          && channel.getState(false) == ConnectivityState.CONNECTING;
    }

    synchronized ReportStream stream() {
      if (stream == null || stream.hasEnded()) {
        stream = ReportStream.open(channel.newCall(STREAM, CallOptions.DEFAULT), loops.timers());
      }
      return stream;
    }
  }

  private record Answer(CompletableFuture<BytesValue> result)
      implements StreamObserver<BytesValue> {
    @Override
    public void onNext(BytesValue wire) {
      result.complete(wire);
    }

    @Override
    public void onError(Throwable failure) {
      result.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }
}
