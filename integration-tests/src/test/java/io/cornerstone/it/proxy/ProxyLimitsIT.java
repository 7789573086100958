package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.testkit.cluster.TestPorts;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input that the proxy must refuse, and resources that the proxy must release. */
class ProxyLimitsIT extends ProxyFixture {
  private static final int MESSAGE_BYTES_MAX = 2 << 20;
  private static final ByteString OVERSIZED = ByteString.copyFrom(new byte[MESSAGE_BYTES_MAX + 1]);

  @ParameterizedTest
  @CsvSource({"identity, CANCELLED", "gzip, INTERNAL"})
  void anOversizedWatchRequestEndsOnlyItsStream(String compression, Status.Code code) {
    Chain chain = chain();
    var innocent = chain.client().watch(range("a", ""));
    var stream = open(chain, WatchGrpc.getWatchMethod(), compression);
    stream.send(create(range("b", ""))).take();

    assertThat(stream.send(create(range("", "").setKey(OVERSIZED))).awaitEnd().getCode())
        .isEqualTo(code);

    Proxies.awaitUpstreamWatches(chain.proxy(), 1);
    assertThat(eventsUntil(innocent, chain.direct().put("a", ""))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity", "gzip"})
  void anOversizedKeepAliveReleasesTheStreamToTheMember(String compression) {
    Chain chain = chain();
    LeaseKeepAliveRequest lease = chain.client().grant(1000);
    var stream = open(chain, LeaseGrpc.getLeaseKeepAliveMethod(), compression);
    stream.send(lease).take();
    UnknownFieldSet padding =
        UnknownFieldSet.newBuilder().mergeLengthDelimitedField(99, OVERSIZED).build();

    stream.send(lease.toBuilder().setUnknownFields(padding).build()).awaitEnd();

    until("its end", () -> chain.memberMetric("grpc_server_handled_total.*LeaseKeepAlive") == 1);
  }

  @Test
  void anOversizedEventEndsOnlyTheStreamsThatNeedIt() {
    Chain chain = chain(ONE, CACHING.withResponseBytesMax(10_000));
    var affected = chain.client().watch(range("a", "c"));
    var sameFeed = chain.client().watch(range("b", ""));
    var sameLink = chain.client().watch(range("z", ""));

    chain.direct().put("a", "x".repeat(20_000));

    assertThat(eventsUntil(sameFeed, chain.direct().put("b", ""))).hasSize(1);
    assertThat(eventsUntil(sameLink, chain.direct().put("z", ""))).hasSize(1);
    assertThat(affected.awaitEnd().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
  }

  @Test
  void anOversizedFragmentCancelsOnlyItsWatcher() {
    Chain chain = chain(ONE, CACHING.withResponseBytesMax(10_000));
    var stream = chain.client().watch(range("a", "").setFragment(true));
    stream.send(create(range("z", "").setWatchId(1))).take();

    long revision = chain.direct().put("a", "x".repeat(20_000));

    assertThat(stream.take().getCancelReason())
        .startsWith("etcdserver: revision " + revision + " exceeds ");
    assertThat(eventsUntil(stream, chain.direct().put("z", ""))).hasSize(1);
  }

  @Test
  void theProxyKeepsToABudgetThatIsSmallerThanTheMembers() {
    LimitConfig limits = LimitConfig.DEFAULT.withMemoryBudgetBytes(MemoryBudget.BYTES_MIN);
    Chain chain = chain(ONE, CACHING.withClientLimits(limits));
    for (int i = 0; i < 4; i++) {
      chain.direct().put("a" + i, "x".repeat(1_200_000));
    }
    assertThatThrownBy(() -> chain.client().read("a", "b"))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "memory-budget-bytes=16777216");
    var plain = chain.client().watch(range("a", "b"));
    var previous = chain.client().watch(range("a", "b").setPrevKv(true));

    DeleteRangeRequest.Builder all =
        DeleteRangeRequest.newBuilder()
            .setKey(RawClient.bytes("a"))
            .setRangeEnd(RawClient.bytes("b"));
    long revision = chain.direct().kv().deleteRange(all.build()).getHeader().getRevision();

    assertThat(eventsUntil(plain, revision)).hasSize(4);
    assertThat(previous.awaitEnd().getDescription()).contains("memory-budget-bytes=16777216");
  }

  /** The limit of the member, or that of the proxy, is the smaller one. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLargeRevisionIsRelayedInFragmentsWithNothingInBetween(boolean isProxySmall) {
    Chain chain = chainWithLargeValues(isProxySmall);
    var large = range("a", "b").setPrevKv(true).setFragment(true);
    var stream = chain.client().watch(large);
    stream.send(create(large.setWatchId(1))).take();
    var puts = chain.client().watch(large.addFilters(WatchCreateRequest.FilterType.NODELETE));

    chain
        .direct()
        .kv()
        .deleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(RawClient.bytes("a"))
                .setRangeEnd(RawClient.bytes("b"))
                .build());
    long next = chain.direct().put("a", "");

    List<String> seen = new ArrayList<>(List.of("", ""));
    for (int i = 0; i < 4; i++) {
      WatchResponse part = stream.take();
      int id = (int) part.getWatchId();
      String keys = part.getEvents(0).getKv().getKey().toStringUtf8();
      while (part.getFragment()) {
        part = stream.take();
        assertThat(part.getWatchId()).isEqualTo(id);
        keys += part.getEvents(0).getPrevKv().getKey().toStringUtf8();
      }
      seen.set(id, seen.get(id) + keys + ";");
    }
    assertThat(seen).containsOnly("a0a1a2a3;a;");
    assertThat(eventsUntil(puts, next)).hasSize(1);
  }

  /** The proxy adds 14 bytes to the key for its check, and 2 more with the start revision. */
  @Test
  void aWatchThatOnlyTheMemberFindsTooLargeEndsItsStream() {
    Chain chain = chain();
    var innocent = chain.client().watch(range("a", ""));
    long start = chain.direct().put("z", "");

    var watch = range("k".repeat(MESSAGE_BYTES_MAX - 14), "").setPrevKv(true);
    var stream = chain.client().watch(watch.setStartRevision(start));

    assertThat(stream.awaitEnd().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(eventsUntil(innocent, chain.direct().put("a", ""))).hasSize(1);
  }

  @Test
  void anEndedWatchReleasesItsMemory() {
    Chain chain = chain();
    var staying = chain.client().watch(range("a", ""));
    var leaving = chain.client().watch(range("b", ""));
    eventsUntil(staying, chain.direct().put("a", ""));
    long before = backlogBytes(chain);
    eventsUntil(leaving, chain.direct().put("b", ""));
    assertThat(backlogBytes(chain)).isGreaterThan(before);

    leaving.cancel();

    until("the release", () -> backlogBytes(chain) == before);
  }

  /** The empty key gets no prefix, so the namespace depends on the member's refusal. */
  @Test
  void aRangeFromTheEmptyKeyDoesNotLeaveTheNamespace() {
    RawClient client = chain(ONE, CACHING.withNamespace("in/")).client();
    RangeRequest all = RangeRequest.newBuilder().setRangeEnd(bytes("\0")).build();
    TxnRequest.Builder compare = TxnRequest.newBuilder();
    compare.addCompareBuilder().setRangeEnd(bytes("\0"));
    TxnRequest.Builder nested = TxnRequest.newBuilder();
    nested.addSuccessBuilder().getRequestTxnBuilder().addSuccessBuilder().setRequestRange(all);

    assertThatThrownBy(() -> client.kv().rangeStream(all).next())
        .hasMessageContaining("key is not provided");
    for (TxnRequest.Builder txn : List.of(compare, nested)) {
      assertThatThrownBy(() -> client.kv().txn(txn.build()))
          .hasMessageContaining("key is not provided");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost", "0.0.0.0"})
  void theProxysOwnAddressIsRefusedAsAnEndpoint(String host) {
    int port = TestPorts.some(1).get(0);

    assertThatThrownBy(() ->
            proxy(
                CACHING
                    .withListenAddress("127.0.0.1:" + port)
                    .withEndpoints(List.of(host + ":" + port))))
        .hasMessageEndingWith(host + ":" + port + " is the address of the proxy itself");
  }

  private static long backlogBytes(Chain chain) {
    return Proxies.metric(chain.proxy().endpoint(), "cornerstone_proxy_watch_backlog_bytes");
  }

  private static <Q, R> RawStream<Q, R> open(
      Chain chain, MethodDescriptor<Q, R> method, String compression) {
    return new RawStream<>(
        chain.client().channel().newCall(method, CallOptions.DEFAULT.withCompression(compression)));
  }
}
