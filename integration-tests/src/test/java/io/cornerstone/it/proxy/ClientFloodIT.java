package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.it.connect.RoundRobinRelay;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.WatchCancelRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that open more than the smallest budget allows. Long keys and headers get there soon. */
class ClientFloodIT extends ProxyFixture {
  private static final LimitConfig SMALL = LimitConfig.DEFAULT.withMemoryBudgetBytes(16 << 20);
  private static final TestClusterConfig SMALL_MEMBER =
      ONE.withServer(server -> server.withLimits(SMALL));
  private static final String LIMIT = "bytes that memory-budget-bytes=16777216 allows";
  private static final WatchRequest LONG_KEY = create(range("k".repeat(50_000), ""));
  private static final int OPEN_MAX = 200;

  @ParameterizedTest
  @ValueSource(strings = {"member", "proxy"})
  void eachFloodIsRefusedWithItsLimitAndLeavesRoomForTheNextUse(String target) throws IOException {
    String endpoint =
        target.equals("proxy")
            ? chain(ONE, CACHING.withClientLimits(SMALL)).proxy().endpoint()
            : closing(TestCluster.start(SMALL_MEMBER)).endpoints().get(0);
    RawClient flooding = client(endpoint);
    RawClient padded = flooding.with("padding", "p".repeat(7000));

    int watchers = floodWatchers(flooding.watches());
    assertRefusal(flood(padded::keepAlives), Status.Code.UNAVAILABLE, "too many streams");
    RawClient other = client(endpoint);
    other.put("a", "a new connection fits");
    List<Socket> sockets = floodConnections(endpoint);
    until("a refusal of a gRPC connection", () -> isRefusedWithReason(endpoint));
    other.put("a", "a request fits");
    assertRefusal(
        flood(() -> new RawStream<>(padded.channel().newCall(withoutEnd(), CallOptions.DEFAULT))),
        Status.Code.RESOURCE_EXHAUSTED,
        "too many requests");

    flooding.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    until("room for as many watchers", () -> fitsWatchers(other, watchers - 1));
  }

  /** Further connections go to another server, so that a close of the first one frees no room. */
  @Test
  void aClientKeepsItsStalledConnectionIfNewOnesAreRefused() throws IOException {
    String full = closing(TestCluster.start(SMALL_MEMBER)).endpoints().get(0);
    FaultProxy link =
        closing(FaultProxy.before(closing(TestCluster.start(ONE)).endpoints().get(0)));
    List<String> targets = new ArrayList<>(Collections.nCopies(OPEN_MAX, full));
    targets.set(0, link.endpoint());
    RoundRobinRelay balancer = closing(new RoundRobinRelay(1, 0, targets));
    Client client = closing(Client.connect("127.0.0.1:" + balancer.port()));
    Kv patient = client.kv().withTimeout(Proxies.PATIENCE);
    patient.get("key").join();
    RawClient flooding = client(full);
    floodWatchers(flooding.watches());
    flood(flooding.with("padding", "p".repeat(7000))::keepAlives);
    floodConnections(full);
    until("a refusal of a gRPC connection", () -> isRefusedWithReason(full));

    link.stall(Direction.TO_SERVER);
    assertThat(client.kv().withTimeout(Duration.ofMillis(3100)).get("key"))
        .failsWithin(Proxies.PATIENCE);
    var write = patient.put("key", "once");
    until("a second try", () -> balancer.accepted() > 2);
    link.heal();

    write.join();
    assertThat(patient.get("key").join().first().orElseThrow().version()).isOne();
  }

  @Test
  void aWatcherOfTheJsonGatewayIsRefusedToo() throws IOException {
    String endpoint = closing(TestCluster.start(SMALL_MEMBER)).endpoints().get(0);
    floodWatchers(client(endpoint).watches());
    String body = "{\"create_request\":{\"key\":\"" + "AAAA".repeat(25_000) + "\"}}";
    String request =
        "POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(body.length(), body);
    assertThat(ask(connect(endpoint), request, "}}\n")).contains("too many watchers", "16777216");
  }

  @Test
  void aLargeRequestThatWaitsForALockHoldsUpNoOther() {
    TestCluster cluster = closing(TestCluster.start(SMALL_MEMBER));
    RawClient remote = client(cluster.endpoints().get(0));
    Client local = closing(cluster.member(0).server().newClient());
    String large = "v".repeat(1_200_000);
    LockRequest.Builder lock = LockRequest.newBuilder().setName(bytes("lock"));
    var _ =
        LockGrpc.newBlockingStub(remote.channel())
            .lock(lock.setLease(remote.grant(1000).getID()).build());
    lock.setUnknownFields(
        UnknownFieldSet.newBuilder()
            .mergeLengthDelimitedField(99, ByteString.copyFromUtf8(large))
            .build());
    var waiting =
        LockGrpc.newFutureStub(remote.channel())
            .lock(lock.setLease(remote.grant(1000).getID()).build());
    until("the second candidate", () -> remote.read("lock/", "lock0").size() == 2);

    local.kv().put("k", large).join();

    assertThat(waiting).isNotDone();
  }

  /** Returns how many watchers fit. */
  private static int floodWatchers(RawStream<WatchRequest, WatchResponse> stream) {
    int count = 0;
    WatchResponse response = stream.send(LONG_KEY).take();
    for (; !response.getCanceled() && count < OPEN_MAX; count++) {
      response = stream.send(LONG_KEY).take();
    }
    assertThat(response.getCreated()).isTrue();
    assertThat(response.getCancelReason()).contains("too many watchers", LIMIT);
    stream
        .send(
            WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(0))
                .build())
        .take();
    until("the room of a cancelled watcher", () -> !stream.send(LONG_KEY).take().getCanceled());
    return count;
  }

  private static boolean fitsWatchers(RawClient client, int count) {
    var stream = client.watches();
    try {
      for (int i = 0; i < count; i++) {
        if (stream.send(LONG_KEY).take().getCanceled()) {
          return false;
        }
      }
      return true;
    } catch (AssertionError e) {
      return false; // The stream itself does not fit yet.
    } finally {
      stream.cancel();
    }
  }

  private static Status flood(Supplier<RawStream<?, ?>> opening) {
    List<RawStream<?, ?>> calls = new ArrayList<>();
    for (int i = 0; i < OPEN_MAX; i++) {
      calls.add(opening.get());
    }
    until("a refusal", () -> calls.stream().anyMatch(RawStream::hasEnded));
    return calls.stream().filter(RawStream::hasEnded).findFirst().orElseThrow().awaitEnd();
  }

  /** A put whose headers are sent at once, without a request. */
  private static MethodDescriptor<?, ?> withoutEnd() {
    return KVGrpc.getPutMethod().toBuilder()
        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
        .build();
  }

  private List<Socket> floodConnections(String endpoint) throws IOException {
    List<Socket> sockets = new ArrayList<>();
    String answer;
    do {
      Socket socket = connect(endpoint);
      sockets.add(socket);
      answer = ask(socket, "GET /none HTTP/1.1\r\nHost: localhost\r\n\r\n", "not found\n");
    } while (!answer.contains(" 503 ") && sockets.size() < OPEN_MAX);
    assertThat(answer).contains("too many connections", LIMIT);
    return sockets;
  }

  private boolean isRefusedWithReason(String endpoint) {
    try {
      client(endpoint).put("b", ""); // The connection stays, and takes the last room.
      return false;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() == Status.Code.UNAVAILABLE
          && String.valueOf(e.getMessage()).contains("too many connections");
    }
  }

  private Socket connect(String endpoint) throws IOException {
    URI url = URI.create(endpoint);
    Socket socket = closing(new Socket(url.getHost(), url.getPort()));
    socket.setSoTimeout((int) Proxies.PATIENCE.toMillis());
    return socket;
  }

  /** Reads until the answer has this ending, or the connection is closed. */
  private static String ask(Socket socket, String request, String ending) throws IOException {
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    StringBuilder answer = new StringBuilder();
    for (int next = 0; next >= 0 && !answer.toString().endsWith(ending); ) {
      next = socket.getInputStream().read();
      answer.append((char) next);
    }
    return answer.toString();
  }

  private static void assertRefusal(Status status, Status.Code code, String text) {
    assertThat(status.getDescription()).contains(text, LIMIT);
    assertThat(status.getCode()).isEqualTo(code);
  }
}
