package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.PROGRESS;
import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.keys;
import static io.cornerstone.it.proxy.RawClient.range;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.it.view.LiveTarget;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests with a member whose answers the test decides: one that lags, was restored, or has no
 * quorum.
 */
class ScriptedMemberIT extends ProxyFixture {
  private static final Metadata.Key<String> NOTE =
      Metadata.Key.of("note", Metadata.ASCII_STRING_MARSHALLER);

  private volatile long applied = 10;

  /** 0 without a quorum. */
  private volatile long committed = 10;

  private volatile String version = "3.6.0";
  private volatile String announced = "";
  private final AtomicInteger memberLists = new AtomicInteger();
  private final CompletableFuture<Context> hangingPut = new CompletableFuture<>();
  private final List<ScriptedWatches> links = new CopyOnWriteArrayList<>();

  @Test
  void aReadFromALaggingMemberIsRepeated() throws IOException {
    RawClient client = start(CACHING);
    assertThat(revisionOfRead(client, "a")).isEqualTo(10);
    applied = 7;

    assertThat(revisionOfRead(client, "b")).isEqualTo(10);
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addSuccessBuilder().getRequestRangeBuilder().setSerializable(true);
    assertThat(client.kv().txn(txn.build()).getHeader().getRevision()).isEqualTo(10);
  }

  @Test
  void withoutAQuorumOnlyStrictOrderingRefusesAnOlderState() throws IOException {
    RawClient available = start(CACHING);
    RawClient strict = start(CACHING.withStrictOrdering(true));
    revisionOfRead(available, "a");
    revisionOfRead(strict, "a");
    applied = 7;
    committed = 0;

    assertThat(revisionOfRead(available, "b")).isEqualTo(7);
    assertThatThrownBy(() -> revisionOfRead(strict, "b"))
        .hasMessageContaining("no cluster members have a revision higher");
  }

  @Test
  void aRestoredClusterEmptiesTheCache() throws IOException {
    RawClient client = start(CACHING.withStrictOrdering(true));
    revisionOfRead(client, "a");
    applied = 3;
    committed = 3;

    assertThat(revisionOfRead(client, "b")).isEqualTo(3);
    committed = 0;
    assertThat(revisionOfRead(client, "a")).isEqualTo(3);
  }

  @Test
  void metadataStatusDeadlineAndCancellationPassThrough() throws IOException {
    RawClient client = start(CACHING);
    assertThatThrownBy(() -> client.with("note", "hello").compact(1))
        .hasMessage("DATA_LOSS: echo")
        .satisfies(failure ->
            assertThat(requireNonNull(Status.trailersFromThrowable(failure)).get(NOTE))
                .isEqualTo("hello"));

    Future<?> put =
        KVGrpc.newFutureStub(client.channel())
            .withDeadlineAfter(1, TimeUnit.HOURS)
            .put(PutRequest.getDefaultInstance());
    Context atMember = LiveTarget.await(hangingPut);
    assertThat(atMember.getDeadline()).isNotNull();
    put.cancel(true);
    until("the cancellation", atMember::isCancelled);
  }

  @Test
  void progressWaitsForAFeedThatIsBehindAnEventOfTheSameStream() throws IOException {
    RawClient client = start(CACHING);
    client.with("token", "other").watch(range("a", ""));
    var stream = client.watch(range("b", ""));
    stream.send(create(range("a", ""))).take();
    links.get(0).put("a", 12);
    eventsUntil(stream, 12);

    stream.send(PROGRESS);
    until("reports of revision 10", () -> links.get(1).asked.get() > 1);
    links.get(1).put("b", 12);

    assertThat(keys(stream.take())).containsExactly("b");
    assertThat(stream.send(PROGRESS).take().getHeader().getRevision()).isEqualTo(12);
  }

  @Test
  void anOldMemberIsNotAskedForProgress() throws IOException {
    version = "3.4.23";
    var stream = start(CACHING).watch(range("a", ""));

    assertThat(stream.send(PROGRESS).take().getHeader().getRevision()).isEqualTo(10);
    assertThat(links.get(0).asked).hasValue(0);
  }

  @Test
  void progressIncludesTheEventsThatALargeFeedHoldsBack() throws IOException {
    RawClient client = start(CACHING);
    var stream = client.watch(range("a", "c"));
    var crowd = client.watches();
    for (int i = 0; i < 1000; i++) {
      crowd.send(create(range("b", "")));
    }
    for (int i = 0; i < 1000; i++) {
      crowd.take();
    }

    links.get(0).putsBeforeProgress = true;

    for (long revision = 11; revision < 40; revision++) {
      WatchResponse response = stream.send(PROGRESS).take();
      while (response.getEventsCount() > 0) {
        response = stream.take();
      }
      assertThat(response.getHeader().getRevision()).isGreaterThanOrEqualTo(revision);
    }
  }

  @Test
  void autoSyncSkipsTheAddressOfTheProxy() throws IOException {
    RawClient client = start(CACHING.withEndpointSyncInterval(Duration.ofMillis(20)));
    announced = "http://" + client.connection().authority();
    int before = memberLists.get();
    until("several syncs", () -> memberLists.get() > before + 10);

    revisionOfRead(client, "a");
    assertThat(Proxies.metric(announced, "grpc_server_started_total")).isOne();
  }

  @Test
  void autoSyncWithTlsSettingsDoesNotLeaveLoopbackForAPlainUrl() throws IOException {
    try (ServerSocketChannel trap = ServerSocketChannel.open()) {
      trap.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
      // The host is 127.0.0.1 as one number, which the proxy takes for another machine.
      announced = "http://2130706433:" + trap.socket().getLocalPort();
      TlsFiles tls = TlsFiles.DEFAULT.withSharedSecret("0123456789abcdef");
      var _ = start(CACHING.withMemberTls(tls).withEndpointSyncInterval(Duration.ofMillis(20)));
      until("several syncs", () -> memberLists.get() > 20);

      assertThat(trap.accept()).isNull();
    }
  }

  private static long revisionOfRead(RawClient client, String key) {
    return client
        .kv()
        .range(RangeRequest.newBuilder().setKey(bytes(key)).setSerializable(true).build())
        .getHeader()
        .getRevision();
  }

  private RawClient start(ProxyConfig config) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(ServerInterceptors.intercept(new ScriptedKv(), new Echo()))
            .addService(new ScriptedCluster())
            .addService(
                new WatchGrpc.WatchImplBase() {
                  @Override
                  public StreamObserver<WatchRequest> watch(
                      StreamObserver<WatchResponse> responses) {
                    ScriptedWatches link = new ScriptedWatches(responses);
                    links.add(link);
                    return link;
                  }
                })
            .addService(
                new MaintenanceGrpc.MaintenanceImplBase() {
                  @Override
                  public void status(
                      StatusRequest request, StreamObserver<StatusResponse> response) {
                    response.onNext(StatusResponse.newBuilder().setVersion(version).build());
                    response.onCompleted();
                  }
                })
            .build()
            .start();
    closing(server::shutdownNow);
    return client(
        proxy(config.withEndpoints(List.of("http://127.0.0.1:" + server.getPort()))).endpoint());
  }

  /** Fails a call that has a note, and returns the note. */
  private static final class Echo implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      if (!headers.containsKey(NOTE)) {
        return next.startCall(call, headers);
      }
      Metadata trailers = new Metadata();
      trailers.merge(headers, Set.of(NOTE));
      call.close(Status.DATA_LOSS.withDescription("echo"), trailers);
      return new ServerCall.Listener<>() {};
    }
  }

  private final class ScriptedCluster extends ClusterGrpc.ClusterImplBase {
    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> response) {
      MemberListResponse.Builder list = MemberListResponse.newBuilder();
      list.addMembersBuilder().addClientURLs(announced);
      memberLists.incrementAndGet();
      response.onNext(list.build());
      response.onCompleted();
    }
  }

  private final class ScriptedKv extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
      answer(request, response, header -> RangeResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
      answer(
          request.getSuccess(0).getRequestRange(),
          response,
          header -> TxnResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> response) {
      hangingPut.complete(Context.current());
    }

    private <R> void answer(
        RangeRequest read, StreamObserver<R> response, Function<ResponseHeader, R> message) {
      long revision = read.getSerializable() ? applied : committed;
      if (revision == 0) {
        response.onError(Status.UNAVAILABLE.asRuntimeException());
      } else {
        response.onNext(message.apply(ResponseHeader.newBuilder().setRevision(revision).build()));
        response.onCompleted();
      }
    }
  }

  /** A watch stream with a revision of its own. */
  private static final class ScriptedWatches implements StreamObserver<WatchRequest> {
    final AtomicInteger asked = new AtomicInteger();
    private final StreamObserver<WatchResponse> responses;
    private final Map<ByteString, Long> ids = new HashMap<>();
    private long revision = 10;
    volatile boolean putsBeforeProgress;

    ScriptedWatches(StreamObserver<WatchResponse> responses) {
      this.responses = responses;
    }

    synchronized void put(String key, long at) {
      revision = at;
      WatchResponse.Builder response = response(requireNonNull(ids.get(bytes(key))));
      response.addEventsBuilder().getKvBuilder().setKey(bytes(key)).setModRevision(at);
      responses.onNext(response.build());
    }

    @Override
    public synchronized void onNext(WatchRequest request) {
      if (request.hasCreateRequest()) {
        ids.put(request.getCreateRequest().getKey(), request.getCreateRequest().getWatchId());
        responses.onNext(
            response(request.getCreateRequest().getWatchId()).setCreated(true).build());
      } else if (request.hasProgressRequest()) {
        asked.incrementAndGet();
        if (putsBeforeProgress) {
          put("a", revision + 1);
        }
        responses.onNext(response(-1).build());
      }
    }

    private WatchResponse.Builder response(long id) {
      return WatchResponse.newBuilder()
          .setWatchId(id)
          .setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
