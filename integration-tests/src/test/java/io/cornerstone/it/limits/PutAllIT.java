package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutAllException;
import io.cornerstone.client.kv.PutAllResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Writes many keys to members whose limits are far below the defaults. */
@Timeout(120)
class PutAllIT {
  private static final ClientConfig PATIENT =
      ClientConfig.DEFAULT.withCallTimeout(TestCluster.PATIENCE);

  private static TestCluster cluster;

  @BeforeAll
  static void start() {
    cluster =
        TestCluster.start(
            TestClusterConfig.DEFAULT
                .withMembers(1)
                .withBackend(Backend.parse("jvm"))
                .withFlags("--max-txn-ops=50", "--max-request-bytes=100000"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void keepsWithinTheLimitsOfAMember() {
    try (Client client = connect(PATIENT.withKeyPrefix("socket/"))) {
      checkLimits(client);
    }
  }

  @Test
  void keepsWithinTheLimitsWithoutASocket() {
    try (Client client = cluster.member(0).server().newClient(PATIENT)) {
      checkLimits(Namespace.of(client, "local/"));
    }
  }

  @Test
  void keepsWithinTheLimitsOfEtcd() {
    assumeTrue(RealEtcd.find().isPresent(), "no etcd on the PATH");
    ServerBinary binary = ServerBinary.of(RealEtcd.find().orElseThrow());
    try (ProcessCluster etcd =
            ProcessCluster.start(binary, 1, "--max-txn-ops=50", "--max-request-bytes=100000");
        Client client =
            Client.connect(PATIENT.withEndpoints(List.of(etcd.endpoints().get(0).toString())))) {
      checkLimits(client);
    }
  }

  private static void checkLimits(Keyspace keys) {
    long before = keys.kv().put("start", "").join().revision();
    assertThat(keys.kv().putAll(entries("small/", 320, 1)).join().revision())
        .isEqualTo(before + 10);
    assertThat(keys.kv().putAll(entries("large/", 40, 30_000)).join().count()).isEqualTo(40);
    assertThat(count(keys, "small/")).isEqualTo(320);
    assertThat(count(keys, "large/")).isEqualTo(40);

    for (int bytes : List.of(200_000, 2_000_000)) { // The second exceeds the limit of gRPC too.
      Map<String, String> entries = entries(bytes + "/", 9, 1);
      String key = bytes + "/00004" + "ü".repeat(70);
      entries.put(key, "x".repeat(bytes));
      RevisionGuard guard = RevisionGuard.readYourWrites(keys);
      assertThatThrownBy(guard.kv().putAll(entries)::join)
          .cause()
          .hasMessageContaining(key + "' was not written")
          .isInstanceOfSatisfying(
              PutAllException.class, e -> assertThat(e.confirmed()).isEqualTo(5));
      assertThat(count(keys, bytes + "/")).isEqualTo(5);
      assertThat(guard.seenRevision()).isEqualTo(keys.kv().get("start").join().revision());
    }
  }

  @Test
  void theLaterEntryWinsAndAllKeysGetTheLease() {
    Client client = cluster.newClient();
    LeaseId lease = client.leases().grant(Duration.ofMinutes(10)).join().id();
    RevisionGuard guard = RevisionGuard.readYourWrites(Namespace.of(client, "leased/"));
    Stream<Map.Entry<Bytes, Bytes>> entries =
        IntStream.range(0, 7).mapToObj(i -> Map.entry(Bytes.of("k" + i % 3), Bytes.of("v" + i)));

    PutAllResult result = guard.kv().putAll(entries::iterator, lease).join();

    assertThat(result.count()).isEqualTo(7);
    assertThat(guard.seenRevision()).isEqualTo(result.revision());
    assertThat(client.kv().get(KeyRange.prefix("leased/")).join().kvs())
        .allMatch(kv -> kv.lease().equals(lease))
        .extracting(kv -> kv.value().utf8())
        .containsExactly("v6", "v4", "v5");
  }

  @Test
  void readsOnItsOwnThreadsEvenWithADirectExecutor() {
    List<String> threads = new CopyOnWriteArrayList<>();
    try (Client client = connect(PATIENT.withCallbackExecutor(Runnable::run))) {
      client
          .kv()
          .putAll(source("direct/", i -> threads.add(Thread.currentThread().getName())))
          .join();
    }
    assertThat(threads).hasSize(300).allMatch(name -> name.startsWith("cornerstone-callback"));
  }

  @Test
  void theDefaultOfAWrapperReadsOnNoNetworkThread() {
    List<String> threads = new CopyOnWriteArrayList<>();
    try (Client client = connect(PATIENT.withCallbackExecutor(Runnable::run))) {
      InvocationHandler wrapper =
          (proxy, method, arguments) ->
              method.isDefault()
                  ? InvocationHandler.invokeDefault(proxy, method, arguments)
                  : method.invoke(client.kv(), arguments);
      Class<?>[] types = {Kv.class};
      Kv kv = (Kv) Proxy.newProxyInstance(Kv.class.getClassLoader(), types, wrapper);
      kv.putAll(source("wrapped/", i -> threads.add(Thread.currentThread().getName()))).join();
    }
    String caller = Thread.currentThread().getName();
    assertThat(threads)
        .hasSize(300)
        .allMatch(name -> name.equals(caller) || name.startsWith("cornerstone-callback"));
  }

  @Test
  void theOnlyCallbackThreadCanWaitForIt() throws Exception {
    ExecutorService single = Executors.newSingleThreadExecutor();
    try (Client client = connect(PATIENT.withKeyPrefix("single/").withCallbackExecutor(single))) {
      assertThat(single.submit(() -> client.kv().putAll(entries("", 300, 1)).get()).get().count())
          .isEqualTo(300);
    } finally {
      single.shutdownNow();
    }
  }

  @Test
  void failsIfTheClientIsClosedDuringOrBeforeTheCall() {
    Client client = connect(PATIENT);
    for (long confirmed : List.of(192L, 0L)) {
      CompletableFuture<PutAllResult> result =
          client
              .kv()
              .putAll(
                  source(
                      "closed/",
                      i -> {
                        if (i == 200) {
                          client.close();
                        }
                      }));
      assertThatThrownBy(result::get)
          .cause()
          .isInstanceOfSatisfying(
              PutAllException.class, e -> assertThat(e.confirmed()).isEqualTo(confirmed))
          .cause()
          .isInstanceOfSatisfying(
              EtcdException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.CANCELLED));
    }
  }

  private static Client connect(ClientConfig config) {
    return Client.connect(config.withEndpoints(cluster.endpoints()));
  }

  private static Iterable<Map.Entry<Bytes, Bytes>> source(String prefix, Consumer<Integer> onRead) {
    return () ->
        IntStream.range(0, 300)
            .boxed()
            .peek(onRead)
            .map(i -> Map.entry(Bytes.of(prefix + i), Bytes.EMPTY))
            .iterator();
  }

  private static Map<String, String> entries(String prefix, int count, int valueBytes) {
    Map<String, String> entries = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      entries.put("%s%05d".formatted(prefix, i), "x".repeat(valueBytes));
    }
    return entries;
  }

  private static long count(Keyspace keys, String prefix) {
    return keys.kv()
        .get(KeyRange.prefix(prefix), GetOptions.DEFAULT.withCountOnly())
        .join()
        .count();
  }
}
