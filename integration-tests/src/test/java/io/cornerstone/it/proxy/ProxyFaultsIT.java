package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.client.Client;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Faults between the proxy and its members, and clients that do not read. */
class ProxyFaultsIT extends ProxyFixture {
  private static final int KILLS = Boolean.getBoolean(Proxies.ALL) ? 50 : 2;

  @Test
  void noEventIsLostOrDoubledWhenTheUpstreamMemberIsKilled(TestReporter reporter) {
    TestCluster cluster = closing(TestCluster.start(3));
    GrpcProxy proxy = proxy(CACHING.withEndpoints(cluster.endpoints()));
    RawClient client = client(proxy.endpoint());
    Client writer = closing(cluster.newClient());
    var streams = IntStream.range(0, 40).mapToObj(i -> client.watch(range("k", "l"))).toList();
    List<List<Event>> seen = streams.stream().<List<Event>>map(any -> new ArrayList<>()).toList();

    long last = 0;
    for (int kill = 0; kill < KILLS; kill++) {
      TestMember upstream = awaitUpstream(cluster);
      var puts =
          IntStream.range(0, 100)
              .mapToObj(i ->
                  writer
                      .kv()
                      .withTimeout(Duration.ofSeconds(1))
                      .put("k" + i, "")
                      .handle((result, failure) -> true))
              .toList();
      puts.get(kill % 10).join();
      upstream.kill();
      puts.forEach(CompletableFuture::join);
      last = putSurely(writer);
      for (int i = 0; i < streams.size(); i++) {
        seen.get(i).addAll(eventsUntil(streams.get(i), last));
      }
      cluster.restartAll();
    }

    int count = (int) last - 1; // Every revision from 2 on has one event.
    List<Event> history =
        eventsUntil(
                client(cluster.endpoints().get(0)).watch(range("k", "l").setStartRevision(1)), last)
            .subList(0, count);
    assertThat(seen).allSatisfy(events -> assertThat(events.subList(0, count)).isEqualTo(history));
    reporter.publishEntry(
        "%d kills, %d events for each of %d watchers".formatted(KILLS, count, seen.size()));
  }

  @Test
  void aClientThatDoesNotReadDelaysNobodyAndLosesNothing() {
    Chain chain = chain(ONE, CACHING.withBacklogBytesMax(100_000));
    var slow = client(chain.proxy().endpoint()).watch(range("a", ""));
    var fast = chain.client().watch(range("a", ""));
    List<Event> all = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      all.addAll(eventsUntil(fast, chain.direct().put("a", "x".repeat(20_000))));
    }
    assertThat(Proxies.metric(chain.proxy().endpoint(), "grpc_server_msg_sent_total.*Watch"))
        .as("responses are not queued for the slow client")
        .isLessThan(70);

    assertThat(eventsUntil(slow, 51)).isEqualTo(all);
    Proxies.awaitUpstreamWatches(chain.proxy(), 1);
  }

  @Test
  void syncedEndpointsReplaceALostOne() {
    Chain chain = chain(ONE, CACHING.withEndpointSyncInterval(Duration.ofMillis(50)));
    var stream = chain.client().watch(range("a", ""));
    long before = chain.memberMetric("grpc_server_started_total.*MemberList");
    until("a sync", () -> chain.memberMetric("grpc_server_started_total.*MemberList") > before + 1);

    chain.link().refuse();

    assertThat(eventsUntil(stream, chain.direct().put("a", ""))).hasSize(1);
  }

  @Test
  @EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
  void watchersLeaveAnIsolatedMemberAndLearnOfALostQuorumIfTheyAsk() {
    TestCluster cluster = closing(TestCluster.start(3));
    RawClient client = client(proxy(CACHING.withEndpoints(cluster.endpoints())).endpoint());
    var patient = client.watch(range("k", ""));
    TestMember isolated = awaitUpstream(cluster);
    TestMember other = cluster.member(cluster.member(0) == isolated ? 1 : 0);
    Client writer = closing(Client.connect(other.endpoint()));

    cluster.faults().isolate(isolated);
    eventsUntil(patient, putSurely(writer));

    var strict = client.with("hasleader", "true").watches().send(create(range("k", "")));
    cluster.faults().isolate(other);
    assertThat(strict.awaitEnd().getDescription()).isEqualTo("etcdserver: no leader");
    cluster.faults().heal();
    eventsUntil(patient, putSurely(writer));
  }

  @Test
  @EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
  void streamsEndIfNoMemberIsReachableForLong() {
    Chain chain = chain();
    var stream = chain.client().watch(range("a", ""));

    chain.link().refuse();

    assertThat(stream.awaitEnd().getDescription()).isEqualTo("grpc-proxy: no member is reachable");
  }

  private static TestMember awaitUpstream(TestCluster cluster) {
    List<TestMember> watched = new ArrayList<>();
    until(
        "one member with a watcher",
        () -> {
          watched.clear();
          cluster.members().stream()
              .filter(member ->
                  Proxies.metric(member.endpoint(), "etcd_debugging_mvcc_watcher_total") > 0)
              .forEach(watched::add);
          return watched.size() == 1;
        });
    return watched.get(0);
  }

  private static long putSurely(Client writer) {
    AtomicLong revision = new AtomicLong();
    until(
        "an acknowledged put",
        () ->
            revision.addAndGet(
                    writer
                        .kv()
                        .put("k", "")
                        .handle((result, failure) -> failure == null ? result.revision() : 0L)
                        .join())
                > 0);
    return revision.get();
  }
}
