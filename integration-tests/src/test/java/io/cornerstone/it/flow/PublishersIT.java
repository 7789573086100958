package io.cornerstone.it.flow;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.testkit.cluster.TestCluster;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Scans and watches of a real client, alone and through a namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PublishersIT {
  private static final String PREFIX = "app/";
  private static final long COMPACTED = 1;

  private final TestCluster cluster = TestCluster.start(1);
  private final Client client = cluster.newClient();
  private final List<Client> watching = new CopyOnWriteArrayList<>();
  private final ExecutorService feeder = Executors.newSingleThreadExecutor();
  private final AtomicLong watches = new AtomicLong();

  PublishersIT() {
    Kv kv = client.kv().withTimeout(TestCluster.PATIENCE);
    long revision = 0;
    for (int i = 0; i < Rules.ELEMENTS_MAX; i++) {
      kv.put(key(i), "").join();
      revision = kv.put(PREFIX + key(i), "").join().revision();
    }
    kv.compact(revision).join();
  }

  private static String key(long number) {
    return "key/" + (100 + number);
  }

  @AfterAll
  void close() {
    feeder.shutdownNow();
    client.close();
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> scan() {
    return scanRules(client.kv());
  }

  @TestFactory
  Stream<DynamicTest> scanOfANamespace() {
    return scanRules(Namespace.of(client, PREFIX).kv());
  }

  @TestFactory
  Stream<DynamicTest> watch() {
    return watchRules(own -> own, "");
  }

  @TestFactory
  Stream<DynamicTest> watchOfANamespace() {
    return watchRules(own -> Namespace.of(own, PREFIX), PREFIX);
  }

  private Stream<DynamicTest> scanRules(Kv view) {
    Kv kv = view.withTimeout(TestCluster.PATIENCE);
    ScanOptions options = ScanOptions.DEFAULT.withPageSize(2);
    Flow.Publisher<KeyValue> compacted = kv.scan(KeyRange.all(), options.withRevision(COMPACTED));
    // A scan reads nothing without demand, so only a request can make it fail.
    Flow.Publisher<KeyValue> failing =
        subscriber -> compacted.subscribe(new Tap<>(subscriber, s -> s.request(1), () -> {}));
    return tests(
        Rules.all().stream(),
        () ->
            new Rules<>(
                count -> kv.scan(KeyRange.between(Bytes.of("key/"), Bytes.of(key(count))), options),
                failing));
  }

  /** Each subscriber has events of its own, so the rules for a multicast do not apply. */
  private Stream<DynamicTest> watchRules(Function<Client, Keyspace> view, String prefix) {
    Flow.Publisher<WatchBatch> failing =
        view.apply(client).watch().range(KeyRange.all()).from(COMPACTED).publish();
    return tests(
        Rules.all().stream().filter(rule -> !rule.getName().contains("_multicast_")),
        () ->
            new Rules<WatchBatch>(
                count -> subscriber -> watch(view, prefix, count, subscriber), failing));
  }

  /**
   * Makes a watch finite. A put follows the delivery of the previous one, so each is a batch, and
   * closing the client completes the watch. With room for one batch, each one restarts the watcher.
   */
  private void watch(
      Function<Client, Keyspace> view,
      String prefix,
      long count,
      Flow.Subscriber<? super WatchBatch> subscriber) {
    Client own = cluster.newClient();
    watching.add(own);
    Kv writer = client.kv().withTimeout(TestCluster.PATIENCE);
    String key = "watched/" + watches.incrementAndGet();
    long next = writer.get(key).join().revision() + 1;
    AtomicLong left = new AtomicLong(count);
    Runnable feed =
        () -> {
          CompletableFuture<?> _ =
              left.getAndDecrement() > 0
                  ? writer.put(prefix + key, "")
                  : CompletableFuture.runAsync(own::close, feeder);
        };
    view.apply(own)
        .watch()
        .key(key)
        .from(next)
        .publish(1)
        .subscribe(subscriber == null ? null : new Tap<>(subscriber, _ -> {}, feed));
    feed.run();
  }

  private Stream<DynamicTest> tests(Stream<Method> rules, Supplier<Rules<?>> publisher) {
    return rules.map(rule ->
        DynamicTest.dynamicTest(
            rule.getName(),
            () -> {
              try {
                publisher.get().check(rule);
              } finally {
                watching.forEach(Client::close);
                watching.clear();
              }
            }));
  }
}
