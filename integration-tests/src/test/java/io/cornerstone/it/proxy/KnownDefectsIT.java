package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.PROGRESS;
import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.keys;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.it.view.LiveTarget;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.WatchCancelRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.fault.Direction;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One test for each known defect of etcd's proxy. The numbers are issues of etcd-io/etcd. */
class KnownDefectsIT extends ProxyFixture {
  @Test // 22065
  void theCacheDoesNotServeOneUsersReadToAnother() {
    Chain chain = chain(ONE.withAccessControl(), CACHING);
    RawClient anna = chain.user("anna", "a");
    RawClient bert = chain.user("bert", "b");
    anna.put("a", "secret");
    assertThat(anna.read("a", "")).containsExactly("secret").isEqualTo(anna.read("a", ""));
    assertThat(chain.cacheHits()).isOne();

    assertThatThrownBy(() -> bert.read("a", ""))
        .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
    assertThatThrownBy(() -> chain.client().read("a", ""))
        .hasMessageContaining("user name is empty");

    var _ =
        AuthGrpc.newBlockingStub(chain.client().as("root").channel())
            .roleDelete(AuthRoleDeleteRequest.newBuilder().setRole("anna").build());
    assertThatThrownBy(() -> anna.read("a", "")).hasMessageContaining("permission denied");
  }

  @Test // 14665, 10909
  void cachedReadsShowWritesThatBypassTheProxy() {
    Chain chain = chain(ONE, ProxyConfig.DEFAULT.withCacheAgeMax(Duration.ofMillis(200)));
    until("a cache hit", () -> chain.client().read("a", "").isEmpty() && chain.cacheHits() > 0);

    chain.direct().put("a", "new");

    until("the new value", () -> chain.client().read("a", "").contains("new"));
  }

  @Test // 22397
  void writesInvalidateRangesWithoutAnUpperBound() {
    RawClient client = chain().client();
    assertThat(client.read("a", "\0")).isEmpty();
    client.put("z", "1");
    assertThat(client.read("a", "\0")).containsExactly("1");
    assertThat(client.read("z", "")).containsExactly("1");

    var _ =
        client
            .kv()
            .deleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(bytes("b"))
                    .setRangeEnd(bytes("\0"))
                    .build());

    assertThat(client.read("z", "")).isEmpty();
  }

  @Test // 21870
  void aReadDuringAWriteDoesNotLeaveTheOldValueInTheCache() {
    RawClient client = chain().client();
    for (int i = 0; i < 15; i++) {
      var write =
          KVGrpc.newFutureStub(client.channel())
              .put(PutRequest.newBuilder().setKey(bytes("a")).setValue(bytes("v" + i)).build());
      while (!write.isDone()) {
        client.read("a", "");
      }
      assertThat(client.read("a", "")).containsExactly("v" + i);
    }
  }

  @Test // 19296, 16112
  void anInvalidTokenOfTheFirstWatcherDoesNotBlockOthers() {
    Chain chain = chain(ONE.withAccessControl(), CACHING);
    RawClient anna = chain.user("anna", "a");
    RawClient bert = chain.user("bert", "a");
    var first = anna.watch(range("a1", ""));
    LiveTarget.await(
        closing(chain.cluster().newClient()).auth().userChangePassword("anna", "other"));

    var sameKey = bert.watch(range("a1", ""));
    var otherKey = bert.watch(range("a2", ""));
    bert.put("a1", "");
    bert.put("a2", "");

    assertThat(keys(sameKey.take())).containsExactly("a1");
    assertThat(keys(otherKey.take())).containsExactly("a2");
    assertThat(anna.watches().send(create(range("a1", ""))).take().getCancelReason())
        .contains("invalid auth token");

    chain.link().cut();
    assertThat(first.awaitEnd().getCode())
        .as("asks for a new login")
        .isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test // 21813, 18231, 10650
  void anEndedUpstreamWatchCancelsItsWatchersAndGetsNoNewOnes() {
    Chain chain = chain();
    var old = List.of(chain.client().watch(range("a", "")), chain.client().watch(range("a", "")));
    var unaffected = chain.client().watch(range("a", "").setStartRevision(3));
    chain.link().refuse();
    chain.direct().put("a", "at 2");
    chain.direct().compact(chain.direct().put("a", "at 3"));
    chain.link().heal();

    assertThat(old)
        .allSatisfy(stream ->
            assertThat(stream.take())
                .matches(end -> end.getCanceled() && end.getCompactRevision() == 3));
    assertThat(eventsUntil(unaffected, 3)).hasSize(1);
    var newcomer = chain.client().watch(range("a", ""));
    assertThat(eventsUntil(newcomer, chain.direct().put("a", "at 4"))).hasSize(1);
  }

  @Test // 21881
  void aReconnectDoesNotSendASecondCreatedResponse() {
    Chain chain = chain();
    var stream = chain.client().watch(range("a", ""));

    chain.link().cut();
    chain.direct().put("a", "");

    assertThat(stream.take()).matches(next -> !next.getCreated() && next.getEventsCount() == 1);
  }

  @Test // 19710
  void progressRequestsAreAnsweredAfterAllEarlierEvents() {
    Chain chain = chain();
    chain.direct().put("a", "");
    var stream = chain.client().watch(range("quiet", ""));
    assertThat(stream.send(create(range("a", "").setStartRevision(1))).take().getCreated())
        .isTrue();
    long revision = chain.direct().put("elsewhere", "");

    stream.send(PROGRESS);

    assertThat(keys(stream.take())).containsExactly("a");
    WatchResponse progress = stream.take();
    // The member's late answer to an earlier request has a correct but older revision.
    for (int i = 0; i < 100 && progress.getHeader().getRevision() == revision - 1; i++) {
      progress = stream.send(PROGRESS).take();
    }
    assertThat(progress.getWatchId()).isEqualTo(-1);
    assertThat(progress.getHeader().getRevision()).isEqualTo(revision);
  }

  @Test // 21780
  void theRefusalOfAnEmptyRangeHasAHeader() {
    Chain chain = chain();
    WatchRequest empty = create(range("b", "a"));

    assertThat(chain.client().watches().send(empty).take())
        .matches(WatchResponse::hasHeader)
        .isEqualTo(chain.direct().watches().send(empty).take());
  }

  @Test // 12030
  void cancellingAnUpstreamWatchDoesNotDelayOtherWatchers() {
    Chain chain = chain();
    var leaving = chain.client().watch(range("a", ""));
    var staying = chain.client().watch(range("b", ""));
    chain.link().stall(Direction.TO_SERVER);

    leaving.send(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.getDefaultInstance())
            .build());

    assertThat(leaving.take().getCanceled()).isTrue();
    assertThat(eventsUntil(staying, chain.direct().put("b", ""))).hasSize(1);
  }

  @Test // 20247, 12897
  void withAccessControlTheProxyIsHealthyAndSendsNoRefusedRequests() {
    Chain chain = chain(ONE.withAccessControl(), CACHING);
    until("a probe", () -> chain.memberMetric("grpc_server_handled_total.*\"OK\".*\"Check\"") > 0);

    assertThat(chain.memberMetric("grpc_server_started_total.*\"Watch\"")).isZero();
    for (String path : List.of("/health", "/proxy/health")) {
      until(
          path,
          () ->
              Proxies.page(chain.proxy().endpoint() + path)
                  .equals("200 {\"health\":\"true\",\"reason\":\"\"}"));
    }
  }

  @Test // 19553, 15907
  void deadProxiesLeaveTheMemberListAndReturnWhenTheyRecover() {
    Chain chain =
        chain(
            ONE,
            CACHING.withRegistration("proxies", Duration.ofSeconds(1)).withAdvertisedUrl("one:1"));
    RawClient client =
        client(
            proxy(
                    CACHING
                        .withEndpoints(chain.cluster().endpoints())
                        .withRegistration("proxies", Duration.ofHours(1))
                        .withAdvertisedUrl("two:2"))
                .endpoint());
    chain.direct().compact(chain.direct().put("proxies/foreign", "{no json"));
    until("both proxies", () -> client.memberUrls().equals(List.of("one:1", "two:2")));

    chain.link().refuse();
    until("the live proxy", () -> client.memberUrls().equals(List.of("two:2")));

    chain.link().heal();
    until("both proxies", () -> client.memberUrls().equals(List.of("one:1", "two:2")));
  }

  @Test // 21339
  void theProxyServesWithoutWaitingForItsAdvertisedAddressOrAMember() {
    String nowhere = "127.0.0.1:" + TestPorts.some(1).get(0);
    GrpcProxy proxy =
        proxy(
            CACHING
                .withEndpoints(List.of(nowhere))
                .withAdvertisedUrl(nowhere)
                .withMetricsUrl("http://127.0.0.1:0"));

    assertThat(Proxies.page(proxy.metricsEndpoint().orElseThrow() + "/health"))
        .startsWith("503 {\"health\":\"false\",\"reason\":\"GET ERROR:");
    assertThatThrownBy(() -> client(proxy.endpoint()).put("a", ""))
        .hasMessage("UNAVAILABLE: etcdserver: no leader");
  }

  @Test // 19091, 22129
  void linearizableReadsAreNeverServedLocally() {
    Chain chain = chain();
    RangeRequest get = RangeRequest.newBuilder().setKey(bytes("a")).build();
    assertThat(chain.client().kv().range(get).getCount()).isZero();
    assertThat(chain.client().read("a", "")).isEmpty();

    chain.link().refuse();

    assertThat(chain.client().read("a", "")).isEmpty();
    assertThatThrownBy(() -> chain.client().kv().range(get)).hasMessageStartingWith("UNAVAILABLE");
  }

  @Test // 11970
  void aCertificateThatWouldMakeAllClientsOneUserIsRefused() {
    assertThatThrownBy(
            () -> GrpcProxy.start(CACHING.withMemberTls(TestCertificates.client("root"))))
        .hasMessageStartingWith("cert has non empty Common Name (root): ");
  }
}
