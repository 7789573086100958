package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.keys;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.UnlockRequest;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the proxy shares, and what it keeps apart. */
class ProxyIT extends ProxyFixture {
  @Test
  void earlyLateAndNarrowWatchersShareOneWatchAtTheMember() {
    Chain chain = chain();
    var narrow = chain.client().watch(range("a/1", ""));
    var wide =
        IntStream.range(0, 40).mapToObj(i -> chain.client().watch(range("a/", "a0"))).toList();
    long first = chain.direct().put("a/1", "");
    chain.direct().put("a/2", "");
    chain.direct().put("elsewhere", "");
    var late = chain.client().watch(range("a/", "a0").setStartRevision(first));

    Proxies.awaitUpstreamWatches(chain.proxy(), 1);
    until("one watcher", () -> chain.memberMetric("etcd_debugging_mvcc_watcher_total") == 1);
    long last = chain.direct().put("a/1", "");

    List<Event> all = eventsUntil(late, last);
    assertThat(all).hasSize(3);
    assertThat(wide).allSatisfy(stream -> assertThat(eventsUntil(stream, last)).isEqualTo(all));
    assertThat(eventsUntil(narrow, last)).containsExactly(all.get(0), all.get(2));
    assertThat(
            Proxies.metric(chain.proxy().endpoint(), "etcd_grpc_proxy_watchers_coalescing_total"))
        .isEqualTo(41);
    chain.client().close();
    until("no watcher", () -> chain.memberMetric("etcd_debugging_mvcc_watcher_total") == 0);
  }

  @Test
  void aLargeCrowdGetsEventsThatFitIntoTheBacklogAndEventsThatDoNot() {
    Chain chain = chain(ONE, CACHING.withBacklogBytesMax(1000));
    var streams = Stream.generate(chain.client()::watches).limit(1000).toList();
    streams.forEach(stream -> stream.send(create(range("a", ""))));
    streams.forEach(RawStream::take);

    for (int size : List.of(1, 1000)) {
      long revision = chain.direct().put("a", "x".repeat(size));
      streams.forEach(stream -> assertThat(eventsUntil(stream, revision)).hasSize(1));
    }
  }

  @Test
  void aWatchThatHasBecomeTooWideIsReplaced() {
    Chain chain = chain();
    var wide = chain.client().watch(range("", "\0"));
    var narrow = chain.client().watch(range("a", ""));
    chain.client().watch(range("b", ""));
    wide.cancel();
    until(
        "two watchers",
        () -> Proxies.metric(chain.proxy().endpoint(), "cornerstone_proxy_watchers") == 2);
    TxnRequest.Builder noise = TxnRequest.newBuilder();
    IntStream.range(0, 128)
        .forEach(i -> noise.addSuccessBuilder().getRequestPutBuilder().setKey(bytes("z" + i)));
    for (int i = 0; i < 8; i++) {
      var _ = chain.direct().kv().txn(noise.build());
    }

    Proxies.awaitUpstreamWatches(chain.proxy(), 2);
    assertThat(eventsUntil(narrow, chain.direct().put("a", ""))).hasSize(1);
  }

  @Test
  void aSharedWatchShowsEachUserOnlyWhatItMayRead() {
    Chain chain = chain(ONE.withAccessControl(), CACHING);
    RawClient anna = chain.user("anna", "a");
    RawClient root = chain.client().as("root");
    root.watch(range("", "\0"));

    var permitted = anna.watch(range("a", "b"));
    assertThat(anna.watches().send(create(range("", "\0"))).take().getCancelReason())
        .contains("permission denied");
    assertThat(chain.client().watches().send(create(range("a", "b"))).take().getCancelReason())
        .contains("user name is empty");

    Proxies.awaitUpstreamWatches(chain.proxy(), 1);
    root.put("b", "secret");
    root.put("a", "");
    assertThat(keys(permitted.take())).containsExactly("a");
  }

  @Test
  void idleWatchersGetTheNotificationsOfTheMemberAndOfTheProxy() {
    Duration often = Duration.ofMillis(100);
    Chain byMember =
        chain(
            ONE.withServer(server ->
                server.withMaintenance(server.maintenance().withWatchProgressInterval(often))),
            CACHING);
    for (Chain chain : List.of(byMember, chain(ONE, CACHING.withProgressInterval(often)))) {
      var silent = chain.client().watch(range("a", "c"));
      var notified = chain.client().watch(range("a", "").setProgressNotify(true));
      long revision = chain.direct().put("b", "");

      until("a notification", () -> notified.take().getHeader().getRevision() == revision);
      assertThat(eventsUntil(silent, chain.direct().put("b", ""))).hasSize(2);
    }
  }

  @Test
  void aCachedReadIsNotOlderThanAnEventOrACompaction() {
    Chain chain = chain();
    var stream = chain.client().watch(range("a", ""));
    assertThat(chain.client().read("a", "")).isEmpty();
    eventsUntil(stream, chain.direct().put("a", "1"));
    assertThat(chain.client().read("a", "")).containsExactly("1");

    RangeRequest past =
        RangeRequest.newBuilder().setKey(bytes("a")).setRevision(1).setSerializable(true).build();
    assertThat(chain.client().kv().range(past).getCount()).isZero();
    chain.client().compact(2);
    assertThatThrownBy(() -> chain.client().kv().range(past)).hasMessageContaining("compacted");
  }

  @Test
  void keepAlivesShareAStreamAndAreSentOnlyForAClient() {
    Chain chain = chain();
    for (long ttl = 1000; ttl < 1020; ttl++) {
      assertThat(chain.client().keepAlives().send(chain.client().grant(ttl)).take().getTTL())
          .isEqualTo(ttl);
    }
    LeaseKeepAliveRequest brief = chain.client().grant(1);
    var open = chain.client().keepAlives().send(brief);
    open.take();

    LeaseTimeToLiveRequest left = LeaseTimeToLiveRequest.newBuilder().setID(brief.getID()).build();
    until(
        "the expiry",
        () ->
            LeaseGrpc.newBlockingStub(chain.direct().channel()).leaseTimeToLive(left).getTTL() < 0);
    assertThat(chain.memberMetric("grpc_server_started_total.*LeaseKeepAlive")).isOne();
    assertThat(chain.memberMetric("grpc_server_msg_received_total.*LeaseKeepAlive")).isEqualTo(21);
    chain.link().cut();
    assertThat(open.send(brief).take().getTTL()).isZero();
  }

  @Test
  void aRefusedKeepAliveEndsOnlyTheStreamOfItsClient() {
    Chain chain = chain(ONE.withAccessControl(), CACHING);
    RawClient anna = chain.user("anna", "a");
    LeaseKeepAliveRequest own = anna.grant(1000);
    LeaseKeepAliveRequest foreign = anna.grant(1000);
    chain.client().as("root").attach("z", foreign);

    var innocent = anna.keepAlives().send(own);
    var refused = anna.keepAlives().send(foreign);
    innocent.send(own);

    assertThat(refused.awaitEnd().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    assertThat(List.of(innocent.take(), innocent.take()))
        .allMatch(answer -> answer.getTTL() == 1000);
  }

  @Test
  void aNamespaceConfinesKeysWatchesLeasesAndLocks() {
    Chain chain = chain(ONE, CACHING.withNamespace("in/"));
    RawClient client = chain.client();
    var all = client.watch(range("", "\0"));
    LeaseKeepAliveRequest lease = client.grant(1000);
    chain.direct().attach("out", lease);
    client.attach("a", lease);

    assertThat(keys(all.take())).containsExactly("a");
    assertThat(client.read("\0", "\0")).hasSize(1);
    assertThat(chain.direct().read("in/a", "")).hasSize(1);
    assertThat(
            LeaseGrpc.newBlockingStub(client.channel())
                .leaseTimeToLive(
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).setKeys(true).build())
                .getKeysList())
        .containsExactly(bytes("a"));

    var locks = LockGrpc.newBlockingStub(client.channel());
    ByteString held =
        locks
            .lock(LockRequest.newBuilder().setName(bytes("lock")).setLease(lease.getID()).build())
            .getKey();
    assertThat(chain.direct().read("in/" + held.toStringUtf8(), "")).hasSize(1);
    var _ = locks.unlock(UnlockRequest.newBuilder().setKey(bytes("out")).build());
    assertThat(chain.direct().read("out", "")).hasSize(1);
  }

  @Test
  void theProxysOwnUserRegistersItAndIsNotUsedForClients() {
    Chain chain =
        chain(
            ONE.withAccessControl(),
            CACHING
                .withCredentials(TestClusterConfig.ROOT)
                .withRegistration("proxies", Duration.ofHours(1))
                .withAdvertisedUrl("one:1"));
    RawClient root = chain.direct().as("root");
    until("the registration", () -> !root.read("proxies/one:1", "").isEmpty());

    assertThat(root.read("proxies/one:1", "").get(0))
        .startsWith("{\"Op\":0,\"Addr\":\"one:1\",\"Metadata\":\"{\\\"name\\\":");
    assertThat(chain.user("anna", "a").memberUrls()).containsExactly("one:1");
    assertThatThrownBy(chain.client()::memberUrls).hasMessageContaining("user name is empty");
  }

  @Test
  void bothSidesCanBeEncrypted(@TempDir Path dataDir) {
    TestCluster cluster = closing(TestCluster.start(ONE.withTls()));
    ProxyConfig config =
        CACHING.withEndpoints(List.of(URI.create(cluster.endpoints().get(0)).getAuthority()));
    GrpcProxy proxy =
        proxy(
            config
                .withMemberTls(TestCertificates.client(""))
                .withDataDir(dataDir)
                .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1))));
    TlsFiles trustsProxy =
        TlsFiles.DEFAULT.withTrustedCa(dataDir.resolve("fixtures/proxy/cert.pem"));
    Client client =
        closing(
            Client.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(proxy.endpoint()))
                    .withTls(trustsProxy)
                    .withCallTimeout(Proxies.PATIENCE)));

    assertThat(client.kv().put("a", "1").join().revision()).isEqualTo(2);
    assertThatThrownBy(() -> client(proxy.endpoint()).read("a", ""))
        .isInstanceOf(StatusRuntimeException.class);
    RawClient wrongCa = client(proxy(config.withMemberTls(trustsProxy)).endpoint());
    assertThatThrownBy(() -> wrongCa.read("a", "")).hasMessageStartingWith("UNAVAILABLE");
    assertThat(client(proxy(config.withMemberVerification(false)).endpoint()).read("a", ""))
        .containsExactly("1");
  }
}
