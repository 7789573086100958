package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.host.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.Test;

/** Client and recipes behind a gRPC proxy. */
@SuppressWarnings("NullAway.Init") // Each test calls start first.
abstract class BehindProxyContract extends ProxyFixture {
  private final int port = Ports.free();
  private TestCluster cluster;
  private FaultProxy link; // Between the proxy and the member.
  private AutoCloseable proxy;
  private Client direct;

  /** One member. */
  abstract TestClusterConfig member();

  /** Starts a proxy that listens on this address. */
  abstract AutoCloseable startProxy(String address, String member);

  /** A TTL for which this proxy answers every renewal within the patience of a test. */
  abstract Duration answeredTtl();

  @Test
  void eachWatcherGetsItsOwnEventsAcrossCancellationsAndARestart() throws Exception {
    Client client = start(member());
    List<Seen> kept = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      Seen seen = new Seen(client.watch().key("k" + i));
      if (i % 3 == 0) {
        seen.watcher.close();
      } else {
        kept.add(seen);
      }
    }
    Seen range = new Seen(client.watch().range(KeyRange.between("k1", "k2")));
    Seen all = new Seen(client.watch().range(KeyRange.all()));
    get(all.watcher.created());

    direct.kv().put("k1\0", "").join();
    putAll(IntStream.range(0, 50).mapToObj(i -> "k" + i).toList());
    until("the first events", () -> all.keys.size() == 51);
    proxy.close();
    putAll(IntStream.range(0, 50).mapToObj(i -> "k" + i).toList());
    proxy = closing(startProxy(address(), link.endpoint()));

    List<String> keys =
        IntStream.range(0, 50).filter(i -> i % 3 > 0).mapToObj(i -> "k" + i).toList();
    for (int i = 0; i < keys.size(); i++) {
      kept.get(i).await(2).containsExactly(keys.get(i), keys.get(i));
    }
    range.await(23).allMatch(key -> key.startsWith("k1"));
    all.await(101);
  }

  @Test
  void aValueThatIsTooLargeIsRefusedAndForgotten() throws Exception {
    Client client = start(member());
    Bytes large = Bytes.of(new byte[3_000_000]);
    assertThatThrownBy(() -> client.kv().put(Bytes.of("k"), large).join())
        .hasCauseExactlyInstanceOf(EtcdException.class);

    try (SessionKeeper sessions = SessionKeeper.start(client, Session.TTL_DEFAULT);
        EphemeralKey key = EphemeralKey.start(sessions, "k", Bytes.of("first"))) {
      get(key.update(Bytes.of("small")));
      assertThatThrownBy(() -> key.update(large).join())
          .hasCauseExactlyInstanceOf(EtcdException.class);

      get(direct.leases().revoke(get(sessions.session()).leaseId()));
      until("the key", () -> direct.kv().get("k").join().count() == 1);
      assertThat(get(direct.kv().get("k")).first().orElseThrow().value().utf8()).isEqualTo("small");
    }
  }

  /** A member sends at most 1,000 revisions in one message. */
  @Test
  void aWatcherThatCatchesUpBesideACurrentOneMissesNothing() throws Exception {
    Client client = start(member());
    get(new Seen(connect().watch().prefix("k")).watcher.created());
    for (int round = 0; round < 11; round++) {
      putAll(IntStream.range(0, 100).mapToObj(i -> "k" + i).toList());
    }

    new Seen(client.watch().prefix("k").from(1)).await(1100);
  }

  @Test
  void aCompactedWatcherOfAnotherClientSilencesNone() throws Exception {
    Client client = start(member());
    RawClient raw = client(cluster.endpoints().get(0));
    raw.put("k", "");
    long compacted = raw.put("k", "");
    raw.compact(compacted);
    var other = client("http://" + address()).watches();
    other.send(RawClient.create(RawClient.range("k", "").setStartRevision(1)));
    until("the compaction", () -> other.take().getCompactRevision() > 0);

    Seen old = new Seen(client.watch().key("k").from(1));
    Seen next = new Seen(client.watch().key("k").from(compacted + 1));
    assertThat(get(next.watcher.created())).isEqualTo(compacted);
    raw.put("k", "");

    next.await(1);
    assertThat(get(old.end)).isInstanceOf(WatchEnd.Compacted.class);
  }

  @Test
  void aRefusalEndsOnlyItsOwnWatcher() throws Exception {
    start(member().withAccessControl());
    cluster.newClient("anna", Permission.readWrite(KeyRange.prefix("a/"))).close();
    Client client =
        closing(Client.connect(config().withCredentials(new Credentials("anna", "anna"))));
    Seen before = new Seen(client.watch().prefix("a/"));
    Seen forbidden = new Seen(client.watch().prefix("b/"));
    Seen empty = new Seen(client.watch().range(KeyRange.between("a/2", "a/1")));
    Seen after = new Seen(client.watch().key("a/2"));
    get(after.watcher.created());

    direct.kv().put("a/1", "").join();
    direct.kv().put("a/2", "").join();

    before.await(2).containsExactly("a/1", "a/2");
    after.await(1).containsExactly("a/2");
    assertThat(((WatchEnd.Refused) get(forbidden.end)).error())
        .contains(EtcdError.PERMISSION_DENIED);
    assertThat(get(empty.end)).isInstanceOf(WatchEnd.Refused.class);
    assertThatThrownBy(client.kv().get("b/1")::join)
        .cause()
        .matches(e -> ((EtcdException) e).code() == StatusCode.PERMISSION_DENIED);
  }

  @Test
  void waitersAreAdmittedWhenThereIsRoomAndNotBefore() throws Exception {
    Session waiting = closing(get(Session.open(start(member()), Proxies.PATIENCE)));
    Session holding = closing(get(Session.open(direct, Proxies.PATIENCE)));
    Hold lock = get(new Mutex(holding, "lock").acquire());
    List<Hold> permits = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      permits.add(get(new Semaphore(holding, "pool", 10).acquire()));
    }
    CompletableFuture<Hold> nextPermit = new Semaphore(waiting, "pool", 10).acquire();
    CompletableFuture<? extends Hold> nextLock = new Mutex(waiting, "lock").acquire();
    until(
        "both to watch",
        () -> {
          var watchers = waiting.client().diagnose().join().watchers();
          return watchers.running() >= 2 && watchers.waiting() == 0;
        });

    get(lock.release());
    get(nextLock);
    assertThat(nextPermit).isNotDone();
    get(permits.get(0).release());
    get(nextPermit);
  }

  @Test
  void aConfigurationDoesNotComeFromTheCacheOfReads() throws Exception {
    Client client = start(member());
    direct.kv().put("limit", "1").join();
    get(client.kv().get("limit", GetOptions.DEFAULT.withSerializable()));
    direct.kv().put("limit", "2").join();

    var limit = closing(Coordinator.of(client)).config("limit", Codec.UTF8, "none");
    assertThat(limit.get()).isEqualTo("2");
    direct.kv().put("limit", "3").join();
    until("the new value", () -> limit.get().equals("3"));
  }

  @Test
  void aSingleKeepAliveIsAnswered() throws Exception {
    Client client = start(member());
    LeaseId lease = get(client.leases().grant(answeredTtl())).id();

    assertThat(get(client.leases().keepAliveOnce(lease)).ttl()).contains(answeredTtl());
  }

  @Test
  void aHolderGivesUpBeforeARivalIsAdmittedWhenTheProxyIsCutOff() throws Exception {
    Session holding = get(Session.open(start(member()), Duration.ofSeconds(5)));
    Hold hold = get(new Mutex(holding, "lock").acquire());
    Session rival = closing(get(Session.open(direct, Proxies.PATIENCE)));
    var wasHeld = new Mutex(rival, "lock").acquire().thenApply(next -> hold.isHeld());

    link.refuse();

    assertThat(get(wasHeld)).isFalse();
  }

  /** Starts the member and the proxy, and returns a client of the proxy. */
  final Client start(TestClusterConfig member) {
    cluster = closing(TestCluster.start(member));
    direct = closing(cluster.newClient());
    link = closing(FaultProxy.before(cluster.endpoints().get(0)));
    proxy = closing(startProxy(address(), link.endpoint()));
    return connect();
  }

  private Client connect() {
    return closing(Client.connect(config()));
  }

  final ClientConfig config() {
    return ClientConfig.DEFAULT
        .withEndpoints(List.of("http://" + address()))
        .withCallTimeout(Proxies.PATIENCE);
  }

  private String address() {
    return "127.0.0.1:" + port;
  }

  private void putAll(List<String> keys) {
    keys.stream().map(key -> direct.kv().put(key, "")).toList().forEach(CompletableFuture::join);
  }

  static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(Proxies.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** A watcher and what it has received. */
  private static final class Seen implements WatchListener {
    final List<String> keys = new CopyOnWriteArrayList<>();
    final CompletableFuture<WatchEnd> end = new CompletableFuture<>();
    final Watcher watcher;

    Seen(Watch watch) {
      watcher = watch.listen(this);
    }

    @Override
    public void onEvents(WatchBatch batch) {
      keys.addAll(batch.events().stream().map(event -> event.key()).map(Bytes::utf8).toList());
    }

    @Override
    public void onClosed(WatchEnd reason) {
      end.complete(reason);
    }

    ListAssert<String> await(int events) {
      until(events + " events", () -> keys.size() >= events);
      return assertThat(keys).hasSize(events);
    }
  }
}
